package pdf

import (
	"bytes"
	"compress/zlib"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"slices"
	"strconv"
	"strings"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/lazy"
)

// objectList holds the objects of a PDF that fpdf produced, so that they can be
// completed with the features that fpdf lacks.
type objectList struct {
	objects       [][]byte     // the content of each object, by its number; there is no object 0
	info, catalog int          // the numbers of the document's properties and of its root object
	compressor    *zlib.Writer // reused, because a new one is large
}

var errPDFStructure = errors.New("unexpected file structure from fpdf")

// splitPDF splits a PDF that fpdf produced into its objects. It relies on fpdf
// writing one cross-reference table, and the properties and the root last.
func splitPDF(file []byte) (*objectList, error) {
	tableAt := bytes.LastIndex(file, []byte("\nxref\n")) + 1
	var starts []int
	for line := range bytes.Lines(file[tableAt:]) {
		if offset, found := bytes.CutSuffix(line, []byte(" 00000 n \n")); found {
			start, err := strconv.Atoi(string(offset))
			if err != nil || start >= tableAt {
				return nil, errPDFStructure
			}
			starts = append(starts, start)
		}
	}
	if len(starts) <= resourcesObject {
		return nil, errPDFStructure
	}
	boundaries := append(slices.Sorted(slices.Values(starts)), tableAt)
	f := &objectList{objects: [][]byte{nil}, info: len(starts) - 1, catalog: len(starts)}
	for i, start := range starts {
		at, _ := slices.BinarySearch(boundaries, start)
		content, begins := bytes.CutPrefix(file[start:boundaries[at+1]], fmt.Appendf(nil, "%d 0 obj\n", i+1))
		content, ends := bytes.CutSuffix(content, []byte("\nendobj\n"))
		if !begins || !ends {
			return nil, errPDFStructure
		}
		f.objects = append(f.objects, slices.Clip(content))
	}
	return f, nil
}

// resourcesObject is the number of the dictionary in which fpdf lists the fonts
// and images of all pages.
const resourcesObject = 2

// addObject appends an object and returns its number.
func (f *objectList) addObject(format string, args ...any) int {
	f.objects = append(f.objects, fmt.Appendf(nil, format, args...))
	return len(f.objects) - 1
}

// addStream appends a compressed stream and returns its object number.
func (f *objectList) addStream(data []byte) int {
	return f.addObject("%s", f.compressedStream("", data))
}

// compressedStream returns the content of a stream object that holds data. The
// entries are added to the stream's dictionary.
func (f *objectList) compressedStream(entries string, data []byte) []byte {
	var packed bytes.Buffer
	if f.compressor == nil {
		f.compressor, _ = zlib.NewWriterLevel(&packed, zlib.BestSpeed) // the level is valid
	}
	f.compressor.Reset(&packed)
	_, _ = f.compressor.Write(data) // writing to memory cannot fail
	_ = f.compressor.Close()
	return fmt.Appendf(nil, "<<%s/Length %d /Filter /FlateDecode>>\nstream\n%s\nendstream", entries, packed.Len(),
		packed.Bytes())
}

// insertAfter inserts text into the numbered object, after the first occurrence
// of mark.
func (f *objectList) insertAfter(object int, mark, text string) error {
	head, tail, found := bytes.Cut(f.objects[object], []byte(mark))
	if !found {
		return errPDFStructure
	}
	f.objects[object] = slices.Concat(head, []byte(mark+text), tail)
	return nil
}

// assemble returns the complete file. Its identifier is a hash of its content.
func (f *objectList) assemble() []byte {
	out := []byte("%PDF-1.7\n%µ¶\n") // the comment marks the file as binary
	table := fmt.Appendf(nil, "xref\n0 %d\n0000000000 65535 f \n", len(f.objects))
	for i, content := range f.objects[1:] {
		table = fmt.Appendf(table, "%010d 00000 n \n", len(out))
		out = append(append(fmt.Appendf(out, "%d 0 obj\n", i+1), content...), "\nendobj\n"...)
	}
	sum := sha256.Sum256(out)
	return fmt.Appendf(append(out, table...),
		"trailer\n<<\n/Size %d\n/Root %d 0 R\n/Info %d 0 R\n/ID [<%x> <%[4]x>]\n>>\nstartxref\n%d\n%%%%EOF\n",
		len(f.objects), f.catalog, f.info, sum[:16], len(out))
}

// The name of a font subset must be six capital letters, a plus sign and the
// font's name, as in "ABCDEF+LiberationSerif" (ISO 32000-1, 9.6.4 and 9.9.2).
// Otherwise viewers and printers that cache fonts by name confuse the subsets
// of different files. fpdf has no option for this, so its font names are
// replaced in the finished file. Each new name has the same length as the old
// one, so no offsets change.

// fpdfFontName matches a font name that fpdf writes: its own prefix, then the
// family.
var fpdfFontName = lazy.Regexp(`/utf8of-[a-z-]+`)

// fpdfFamily returns the family name under which f is registered with fpdf,
// which requires lower case.
func fpdfFamily(f *typeface.Face) string { return "of-" + strings.ToLower(f.Name) }

// subsetName returns the name under which a PDF embeds a subset of the font f.
// Such a name starts with six letters, which it derives from textHash, the hash
// of all the text drawn in that font.
func subsetName(f *typeface.Face, textHash uint64) string {
	const letters = 26
	var tag [6]byte
	for i := range tag {
		tag[i], textHash = 'A'+byte(textHash%letters), textHash/letters
	}
	return string(tag[:]) + "+" + f.Name
}

// withSubsetNames renames the given fonts in a PDF that fpdf produced, so that
// their names mark them as subsets. It leaves other names unchanged.
func withSubsetNames(file []byte, used map[*typeface.Face]hash.Hash64) []byte {
	names := map[string][]byte{}
	for f, textHash := range used {
		names["/utf8"+fpdfFamily(f)] = []byte("/" + subsetName(f, textHash.Sum64()))
	}
	return fpdfFontName().ReplaceAllFunc(file, func(name []byte) []byte {
		if part, known := names[string(name)]; known {
			return part
		}
		return name
	})
}
