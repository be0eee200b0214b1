package handover

import (
	"io/fs"
	"slices"
	"testing"
	"testing/fstest"
)

func TestListDocuments_IncludesFilesInOneDrive(t *testing.T) {
	names, err := contents{}.listDocuments(fstest.MapFS{
		"minutes.docx":       {},
		"signed-minutes.pdf": {Mode: fs.ModeIrregular},
		"folder.pdf":         {Mode: fs.ModeIrregular | fs.ModeDir},
		"pipe.pdf":           {Mode: fs.ModeNamedPipe},
		"device.pdf":         {Mode: fs.ModeDevice},
	})
	if want := []string{"minutes.docx", "signed-minutes.pdf"}; err != nil || !slices.Equal(names, want) {
		t.Errorf("got %q, %v; want %q", names, err, want)
	}
}
