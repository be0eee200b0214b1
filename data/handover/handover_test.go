package handover

import (
	"archive/zip"
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/archive"
	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/templates"
	"thuky/meeting/lang"
)

// What another office gets is the record, the papers as they lie there, and the words that the office has; what it has itself stays.
func TestAFileIsHandedOver(t *testing.T) {
	t.Parallel()
	events, err := demo.Finished()
	fixture.Must(t, err)
	papers, office := t.TempDir(), t.TempDir()
	fixture.Write(t, filepath.Join(papers, "bien-ban.pdf"), []byte("giấy"))
	fixture.Write(t, filepath.Join(papers, ".thuky-papers.json"), []byte("{}"))
	own := templates.Files(lang.English, time.Now())
	for _, f := range own {
		fixture.Write(t, filepath.Join(office, f.Name), f.Content)
	}
	fixture.Must(t,
		os.Rename(filepath.Join(office, templates.PhrasesFile), filepath.Join(office, templates.PhrasesFile+notepad)))
	file := filepath.Join(papers, "ban-giao"+Extension)
	for range 2 { // written again it has not itself in it
		left, err := Write(file, archive.Archive{ID: "demo-2020", Events: events}, papers, office, []byte("[]"))
		fixture.Must(t, errors.Join(left, err))
	}

	a, err := archive.ReadFile(file)
	if err != nil || a.ID != "demo-2020" || len(a.Events) != len(events) {
		t.Fatalf("read was %q of %d events, %v", a.ID, len(a.Events), err)
	}
	if got := string(Rules(file)); got != "[]" {
		t.Errorf("the rules kept are %q", got)
	}
	there, theirs := filepath.Join(t.TempDir(), "new", "papers"), t.TempDir()
	fixture.Write(t, filepath.Join(theirs, templates.RulesFile+notepad), []byte("# của mình"))
	fixture.Must(t, Unpack(file, there, theirs))
	if got := string(fixture.Read(t, filepath.Join(there, "bien-ban.pdf"))); got != "giấy" {
		t.Errorf("the paper is %q", got)
	}
	if got := files(t, there); !slices.Equal(got, []string{"bien-ban.pdf"}) {
		t.Errorf("the papers are %v", got)
	}
	if got := files(t, theirs); !slices.Equal(got, []string{templates.AgendaFile, templates.PhrasesFile, templates.RulesFile + notepad}) {
		t.Errorf("the office has %v", got)
	}

	// An archive alone would take the place of the papers.
	if err := archive.WriteFile(file, "demo-2020", events); !errors.Is(err, fault.ErrOccupied) {
		t.Errorf("an archive is written over it: %v", err)
	}
}

func files(t *testing.T, dir string) []string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	fixture.Must(t, err)
	var names []string
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

// packed makes a file that somebody else may have made.
func packed(t *testing.T, content map[string][]byte) string {
	t.Helper()
	var all bytes.Buffer
	z := zip.NewWriter(&all)
	for name, said := range content {
		w, err := z.Create(name)
		fixture.Must(t, err)
		_, err = w.Write(said)
		fixture.Must(t, err)
	}
	fixture.Must(t, z.Close())
	path := filepath.Join(t.TempDir(), "x"+Extension)
	fixture.Write(t, path, all.Bytes())
	return path
}

// A file that somebody else has made writes only papers, and only where they lie.
func TestNothingIsUnpackedElsewhere(t *testing.T) {
	t.Parallel()
	content := map[string][]byte{"papers/good.pdf": nil}
	for _, name := range []string{
		"papers/../../out.pdf", "../out.pdf", "/out.pdf", `papers/..\out.pdf`, "papers/deep/out.pdf", "thuky.db",
		"agenda.toml rules.toml",
		"papers/.thuky-papers.json", "papers/a.lnk", "papers/desktop.ini", "papers/rules.toml",
	} {
		content[name] = []byte("null")
	}
	file, root := packed(t, content), t.TempDir()
	papers, office := filepath.Join(root, "a", "papers"), filepath.Join(root, "a", "office")
	fixture.Must(t, Unpack(file, papers, office))
	var found []string
	fixture.Must(t, filepath.WalkDir(root, func(path string, d os.DirEntry, err error) error {
		if !d.IsDir() {
			found = append(found, filepath.Base(path))
		}
		return err
	}))
	if !slices.Equal(found, []string{"good.pdf"}) {
		t.Errorf("written was %v", found)
	}
	if _, err := archive.ReadFile(file); !errors.Is(err, fault.ErrNotArchive) {
		t.Errorf("without a record it is read: %v", err)
	}
}

// What cannot be used or is too large is said, and everything else is taken.
func TestTheRestIsTakenAllTheSame(t *testing.T) {
	t.Parallel()
	file := packed(t, map[string][]byte{
		"papers/large.pdf":  make([]byte, MaxPaper+1),
		"papers/small.pdf":  []byte("x"),
		templates.RulesFile: []byte("[[rule]]\nbase = 5"),
	})
	papers, office := t.TempDir(), t.TempDir()
	err := Unpack(file, papers, office)
	if !errors.Is(err, fault.ErrTooLarge) || !strings.Contains(err.Error(), templates.RulesFile) {
		t.Errorf("it says %v", err)
	}
	if got := slices.Concat(files(t, papers), files(t, office)); !slices.Equal(got, []string{"small.pdf"}) {
		t.Errorf("taken was %v", got)
	}
}
