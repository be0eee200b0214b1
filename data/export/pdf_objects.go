package export

import (
	"bytes"
	"compress/zlib"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strconv"
)

// pdfObjects holds the objects of a PDF that fpdf produced, so that they can be
// completed with the features that fpdf lacks.
type pdfObjects struct {
	objects       [][]byte     // the content of each object, by its number; there is no object 0
	info, catalog int          // the numbers of the document's properties and of its root object
	compressor    *zlib.Writer // reused, because a new one is large
}

var errPDFStructure = errors.New("unexpected file structure from fpdf")

// splitPDF splits a PDF that fpdf produced into its objects. It relies on fpdf
// writing one cross-reference table, and the properties and the root last.
func splitPDF(file []byte) (*pdfObjects, error) {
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
	f := &pdfObjects{objects: [][]byte{nil}, info: len(starts) - 1, catalog: len(starts)}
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
func (f *pdfObjects) addObject(format string, args ...any) int {
	f.objects = append(f.objects, fmt.Appendf(nil, format, args...))
	return len(f.objects) - 1
}

// addStream appends a compressed stream and returns its object number.
func (f *pdfObjects) addStream(data []byte) int {
	return f.addObject("%s", f.compressedStream("", data))
}

// compressedStream returns the content of a stream object that holds data. The
// entries are added to the stream's dictionary.
func (f *pdfObjects) compressedStream(entries string, data []byte) []byte {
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
func (f *pdfObjects) insertAfter(object int, mark, text string) error {
	head, tail, found := bytes.Cut(f.objects[object], []byte(mark))
	if !found {
		return errPDFStructure
	}
	f.objects[object] = slices.Concat(head, []byte(mark+text), tail)
	return nil
}

// assemble returns the complete file. Its identifier is a hash of its content.
func (f *pdfObjects) assemble() []byte {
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
