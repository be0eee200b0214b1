package export

import (
	"bytes"
	"slices"
	"testing"

	"thuky/meeting/paper"
)

// A RenderedFile is the name and content of an exported file.
type RenderedFile struct {
	Name    string
	Content []byte
}

// RenderFiles returns the files that an export writes for d in one format.
func RenderFiles(t *testing.T, d paper.Document, format string) (files []RenderedFile) {
	t.Helper()
	for _, file := range formats[slices.Index(Formats(), format)].files(d, Office{}) {
		var b bytes.Buffer
		if err := file.render(&b); err != nil {
			t.Fatal(err)
		}
		files = append(files, RenderedFile{file.name, b.Bytes()})
	}
	return files
}

var DescribePlace = Place.describe

const StaleTempAge = staleTempAge

var JSONFileName = jsonFileName

var MissingGlyphs = missingGlyphs

var FilesInManifest = filesInManifest
