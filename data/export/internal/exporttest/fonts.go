package exporttest

import (
	"bytes"
	"encoding/binary"
	"errors"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"codeberg.org/go-fonts/dejavu/dejavusans"
	"github.com/go-text/typesetting/font"
	"github.com/go-text/typesetting/font/opentype"

	"thuky/data/export/internal/pdf"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
)

// PrintedText returns the text that a reader extracts from the PDF of d.
func PrintedText(t *testing.T, fonts *typeface.FontSet, d paper.Document) string {
	t.Helper()
	return strings.Join(strings.Fields(PDFToText(t, "-raw", FallbackPDF(t, fonts, d))), " ")
}

// FallbackPDF writes d to a file and returns its path. It skips the test if Poppler is missing.
func FallbackPDF(t *testing.T, fonts *typeface.FontSet, d paper.Document) string {
	t.Helper()
	if _, err := exec.LookPath("pdftotext"); err != nil {
		t.Skip("pdftotext is not on the PATH (Debian: poppler-utils)")
	}
	var file bytes.Buffer
	path := filepath.Join(t.TempDir(), "note.pdf")
	if err := errors.Join(pdf.Write(&file, d, fonts), os.WriteFile(path, file.Bytes(), 0o600)); err != nil {
		t.Fatal(err)
	}
	return path
}

// MakeFont returns a copy of DejaVu Sans that has only the keys of letters, and
// draws each as its value. If edit is not nil, it can change the tables.
func MakeFont(t testing.TB, letters map[rune]rune, edit func(tables map[string][]byte)) []byte {
	t.Helper()
	dejaVu := Must(font.ParseTTF(bytes.NewReader(dejavusans.TTF)))
	source, err := opentype.NewLoader(bytes.NewReader(dejavusans.TTF))
	if err != nil {
		t.Fatal(err)
	}
	byName := map[string][]byte{}
	for _, tag := range source.Tables() {
		if byName[tag.String()], err = source.RawTable(tag); err != nil {
			t.Fatal(err)
		}
	}
	// One subtable in format 12, for Windows and all of Unicode.
	cmap := []uint32{1, 3<<16 | 10, 12, 12 << 16, uint32(16 + 12*len(letters)), 0, uint32(len(letters))}
	for _, r := range slices.Sorted(maps.Keys(letters)) {
		glyph, _ := dejaVu.NominalGlyph(letters[r])
		cmap = append(cmap, uint32(r), uint32(r), uint32(glyph))
	}
	byName["cmap"], _ = binary.Append(nil, binary.BigEndian, cmap)
	if edit != nil {
		edit(byName)
	}
	var list []opentype.Table
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		list = append(list, opentype.Table{Tag: opentype.MustNewTag(name), Content: byName[name]})
	}
	return opentype.WriteTTF(list)
}

// FontCollection returns a TrueType collection that holds one font.
func FontCollection(ttf []byte) []byte {
	const header, firstOffset, entrySize = 16, 20, 16
	ttf = slices.Clone(ttf)
	for i := range int(binary.BigEndian.Uint16(ttf[4:])) {
		offset := ttf[firstOffset+i*entrySize:]
		binary.BigEndian.PutUint32(offset, binary.BigEndian.Uint32(offset)+header)
	}
	return append([]byte("ttcf\x00\x01\x00\x00\x00\x00\x00\x01\x00\x00\x00\x10"), ttf...)
}

// FontDir writes files, by name, to a temporary folder and returns its path.
func FontDir(t testing.TB, files map[string][]byte) string {
	t.Helper()
	dir := t.TempDir()
	for name, data := range files {
		if err := os.WriteFile(filepath.Join(dir, name), data, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// ChineseLetters maps a few Chinese characters to the letters whose shapes they
// have in a font from [MakeFont].
var ChineseLetters = map[rune]rune{'王': 'W', '明': 'M', '𠮷': 'J'}
