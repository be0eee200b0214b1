package pdf

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"
	"time"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// This file makes a PDF conform to PDF/A-2u (ISO 19005-2), the format for
// long-term storage in which all text can be extracted as Unicode.

// makeArchival adds what PDF/A-2u requires to the PDF of d.
func (f *objectList) makeArchival(d paper.Document) error {
	for i, object := range f.objects {
		switch {
		case bytes.HasPrefix(object, []byte("<</Type /Page\n")): // links must be flagged as printable
			f.objects[i] = bytes.ReplaceAll(object, []byte("/Subtype /Link "), []byte("/Subtype /Link /F 4 "))
		case bytes.Contains(object, []byte(fpdfUnicodeRange)):
			f.objects[i] = f.compressedStream("", mainFontUnicodeMap())
		}
	}
	recorded := d.Recorded.UTC()
	packet := xmpPacket(fileTitle(d), recorded)
	metadata := f.addObject("<</Type /Metadata /Subtype /XML /Length %d>>\nstream\n%s\nendstream", len(packet), packet)
	profile := f.addObject("%s", f.compressedStream("/N 3 ", sRGBProfile()))
	entries := fmt.Sprintf("/Metadata %d 0 R\n/OutputIntents [<</Type /OutputIntent /S /GTS_PDFA1 "+
		"/OutputConditionIdentifier (sRGB) /DestOutputProfile %d 0 R>>]\n", metadata, profile)
	return errors.Join(f.setDate(recorded), f.insertAfter(f.catalog, "/Type /Catalog\n", entries))
}

// setDate replaces the dates in the properties of f with t, which must be in
// UTC. It removes them if t is zero.
func (f *objectList) setDate(t time.Time) error {
	at := bytes.LastIndex(f.objects[f.info], []byte("/CreationDate ")) // fpdf writes the dates last
	if at < 0 {
		return errPDFStructure
	}
	var dates []byte
	if !t.IsZero() {
		dates = fmt.Appendf(nil, "/CreationDate (D:%sZ)\n/ModDate (D:%[1]sZ)\n", t.Format("20060102150405"))
	}
	f.objects[f.info] = slices.Concat(f.objects[f.info][:at], dates, []byte(">>"))
	return nil
}

// xmpPacket returns the metadata that declares a file to be PDF/A-2u. It repeats
// the file's properties, and omits an empty title and a zero date.
func xmpPacket(title string, date time.Time) string {
	properties := "<pdfaid:part>2</pdfaid:part><pdfaid:conformance>U</pdfaid:conformance>\n" +
		"<xmp:CreatorTool>" + layout.Creator + "</xmp:CreatorTool><pdf:Producer>" + layout.Creator + "</pdf:Producer>\n"
	if title != "" {
		properties += `<dc:title><rdf:Alt><rdf:li xml:lang="x-default">` + layout.XMLEscape.Replace(title) +
			"</rdf:li></rdf:Alt></dc:title>\n"
	}
	if !date.IsZero() {
		properties += fmt.Sprintf("<xmp:CreateDate>%s</xmp:CreateDate><xmp:ModifyDate>%[1]s</xmp:ModifyDate>\n",
			date.Format(time.RFC3339))
	}
	return "<?xpacket begin=\"\ufeff\"" + ` id="W5M0MpCehiHzreSzNTczkc9d"?>
<x:xmpmeta xmlns:x="adobe:ns:meta/"><rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
<rdf:Description rdf:about="" xmlns:pdfaid="http://www.aiim.org/pdfa/ns/id/" xmlns:pdf="http://ns.adobe.com/pdf/1.3/"
 xmlns:dc="http://purl.org/dc/elements/1.1/" xmlns:xmp="http://ns.adobe.com/xap/1.0/">
` + properties + `</rdf:Description></rdf:RDF></x:xmpmeta>
<?xpacket end="w"?>`
}

// fileTitle returns the title in the properties of the PDF of d.
func fileTitle(d paper.Document) string { return shortenLabel(layout.DocumentTitle(d)) }

// shortenLabel returns a title or bookmark that fits the limit of PDF/A on the
// length of a string. The pages still have the whole text.
func shortenLabel(s string) string {
	const maxRunes = 4000
	if runes := []rune(s); len(runes) > maxRunes {
		return string(runes[:maxRunes]) + "…"
	}
	return s
}

// fpdfUnicodeRange is the one range with which fpdf maps the codes of a font to
// Unicode. It is invalid, because a range may span only 256 codes.
const fpdfUnicodeRange = "1 beginbfrange\n<0000> <FFFF> <0000>\nendbfrange"

// mainFontUnicodeMap returns the map from the codes of the main font to
// Unicode. Each code is the number of its character.
var mainFontUnicodeMap = sync.OnceValue(func() []byte {
	const blockSize = 256
	widths := typeface.FaceFor(document.Run{}).Widths[:] // all faces have the same characters
	var ranges []byte
	for first := 0; first < len(widths); first += blockSize {
		if slices.Max(widths[first:first+blockSize]) != typeface.NoGlyph {
			ranges = fmt.Appendf(ranges, "1 beginbfrange <%04X> <%04X> <%04X> endbfrange\n",
				first, first+blockSize-1, first)
		}
	}
	return unicodeMap("<0000> <FFFF>", ranges)
})

// unicodeMap returns a map that lets a reader extract the text of a font
// (ISO 32000-1, 9.10.3). The codes are the font's first and last, and the
// entries give their characters.
func unicodeMap(codes string, entries []byte) []byte {
	return fmt.Appendf(nil, "/CIDInit /ProcSet findresource begin\n12 dict begin\nbegincmap\n"+
		"/CIDSystemInfo <</Registry (Adobe) /Ordering (UCS) /Supplement 0>> def\n"+
		"/CMapName /Adobe-Identity-UCS def\n/CMapType 2 def\n1 begincodespacerange\n%s\nendcodespacerange\n"+
		"%sendcmap\nCMapName currentdict /CMap defineresource pop\nend\nend", codes, entries)
}

// sRGBProfile returns an ICC profile (version 2.1) of the colour space sRGB. An
// archival PDF includes it to define its colours.
func sRGBProfile() []byte {
	const headerSize, entrySize = 128, 12
	white, curve := iccColour(0.9642, 1, 0.8249), sRGBCurve()
	const unusedTranslations = 78 // bytes
	tags := []struct {
		name string
		data []byte
	}{
		{"desc", append([]byte("desc\x00\x00\x00\x00\x00\x00\x00\x05sRGB\x00"), make([]byte, unusedTranslations)...)},
		{"cprt", []byte("text\x00\x00\x00\x00No copyright\x00")},
		{"wtpt", white},
		{"rXYZ", iccColour(0.4361, 0.2225, 0.0139)},
		{"gXYZ", iccColour(0.3851, 0.7169, 0.0971)},
		{"bXYZ", iccColour(0.1431, 0.0606, 0.7141)},
		{"rTRC", curve},
		{"gTRC", curve},
		{"bTRC", curve},
	}

	table := binary.BigEndian.AppendUint32(nil, uint32(len(tags)))
	dataStart := headerSize + len(table) + entrySize*len(tags)
	var data []byte
	for _, tag := range tags {
		table = binary.BigEndian.AppendUint32(append(table, tag.name...), uint32(dataStart+len(data)))
		table = binary.BigEndian.AppendUint32(table, uint32(len(tag.data)))
		data = slices.Concat(data, tag.data, make([]byte, -len(tag.data)&3)) // tags start at multiples of four
	}

	header := make([]byte, headerSize)
	binary.BigEndian.PutUint32(header, uint32(dataStart+len(data)))
	copy(header[8:], "\x02\x10\x00\x00"+"mntr"+"RGB "+"XYZ ") // the version, the class and the two colour spaces
	copy(header[24:], "\x07\xea\x00\x01\x00\x01")             // a fixed year, month and day
	copy(header[36:], "acsp")                                 // the signature of the format
	copy(header[68:], white[8:])                              // the illuminant, D50
	return slices.Concat(header, table, data)
}

// iccColour returns the tag of an ICC profile that holds a colour in CIE XYZ.
func iccColour(x, y, z float64) []byte {
	tag := []byte("XYZ \x00\x00\x00\x00")
	for _, value := range []float64{x, y, z} {
		tag = binary.BigEndian.AppendUint32(tag, uint32(math.Round(value*(1<<16))))
	}
	return tag
}

// sRGBCurve returns the tag of an ICC profile that converts a channel of sRGB to
// linear light (IEC 61966-2-1).
func sRGBCurve() []byte {
	const points = 64
	tag := binary.BigEndian.AppendUint32([]byte("curv\x00\x00\x00\x00"), points)
	for i := range points {
		value := float64(i) / (points - 1)
		light := value / 12.92
		if value > 0.04045 {
			light = math.Pow((value+0.055)/1.055, 2.4)
		}
		tag = binary.BigEndian.AppendUint16(tag, uint16(math.Round(light*math.MaxUint16)))
	}
	return tag
}
