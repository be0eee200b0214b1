package export_test

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// A heldFolder is an export folder in which a file can be held open.
type heldFolder struct {
	t        *testing.T
	dir      string
	warnings []string
}

func (f *heldFolder) export(file, text string) {
	f.t.Helper()
	office := export.Office{OnWarning: func(err error) { f.warnings = append(f.warnings, err.Error()) }}
	d := paper.Document{File: file, Body: []document.Block{document.Heading{Text: text}}}
	_, err := office.Document(d, f.dir, []string{"md"})
	fixture.Must(f.t, err)
}

// whileHeld calls do while a folder, which cannot be replaced either, takes the file's place.
func (f *heldFolder) whileHeld(file string, do func()) {
	path, aside := filepath.Join(f.dir, file), filepath.Join(f.t.TempDir(), file)
	fixture.Must(f.t, os.Rename(path, aside))
	fixture.Must(f.t, os.Mkdir(path, 0o700))
	do()
	fixture.Must(f.t, os.Remove(path))
	fixture.Must(f.t, os.Rename(aside, path))
}

func (f *heldFolder) want(files ...string) {
	f.t.Helper()
	paths, _ := filepath.Glob(filepath.Join(f.dir, "*.md"))
	for i, path := range paths {
		paths[i] = filepath.Base(path)
	}
	if !slices.Equal(paths, files) {
		f.t.Errorf("the folder has %q, want %q", paths, files)
	}
}

func TestExport_NamesCopyOfHeldFileAndLaterRemovesIt(t *testing.T) {
	f := heldFolder{t: t, dir: t.TempDir()}
	f.export("minutes", "First")
	f.whileHeld("minutes.md", func() { f.export("minutes", "Second"); f.export("minutes", "Third") })
	f.want("minutes-2.md", "minutes.md")
	f.export("minutes", "Fourth")
	f.want("minutes.md")
	if len(f.warnings) != 2 || !strings.Contains(f.warnings[0], "The new version is minutes-2.md") {
		t.Errorf("warnings: %q", f.warnings)
	}
}

func TestExport_KeepsEditedCopy(t *testing.T) {
	f := heldFolder{t: t, dir: t.TempDir()}
	f.export("minutes", "First")
	f.whileHeld("minutes.md", func() { f.export("minutes", "Second") })
	fixture.Write(t, filepath.Join(f.dir, "minutes-2.md"), []byte("Her own words"))
	f.export("minutes", "Third")
	f.want("minutes-2.md", "minutes.md")
}

func TestExport_CopyLeavesNumberedDocumentAlone(t *testing.T) {
	f := heldFolder{t: t, dir: t.TempDir()}
	f.export("ballot", "Chair")
	f.export("ballot-2", "Treasurer")
	f.whileHeld("ballot.md", func() { f.export("ballot", "President") })
	f.want("ballot-2.md", "ballot-3.md", "ballot.md")
	f.export("ballot", "President")
	f.want("ballot-2.md", "ballot.md")
}
