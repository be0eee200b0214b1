// Package docxtest reads back the Word files that tests export. Only tests import it.
package docxtest

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"thuky/data/internal/docx"
)

// Text returns the text of a DOCX file as it prints, with one line for each paragraph.
// The number or bullet of a list item precedes its text.
func Text(t testing.TB, file []byte) string {
	t.Helper()
	document, err := docx.Read(bytes.NewReader(file), int64(len(file)))
	if err != nil {
		t.Fatal(err)
	}
	var text strings.Builder
	writeBlocks(&text, document.Blocks)
	return text.String()
}

func writeBlocks(text *strings.Builder, blocks []docx.Block) {
	for _, block := range blocks {
		switch block := block.(type) {
		case docx.Paragraph:
			text.WriteString(strings.TrimPrefix(block.Marker+" "+block.Text(), " ") + "\n")
		case docx.Table:
			writeBlocks(text, slices.Concat(slices.Concat(block.Rows...)...))
		}
	}
}
