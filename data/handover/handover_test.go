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

// The recipient gets the record, the documents and the templates, and keeps any
// templates of its own.
func TestHandover_RoundTrip(t *testing.T) {
	t.Parallel()
	events, err := demo.Finished()
	fixture.Must(t, err)
	documentDir, templateDir := t.TempDir(), t.TempDir()
	fixture.Write(t, filepath.Join(documentDir, "bien-ban.pdf"), []byte("giấy"))
	fixture.Write(t, filepath.Join(documentDir, ".thuky-papers.json"), []byte("{}"))
	standard := templates.Files(lang.English, time.Now())
	for _, f := range standard {
		fixture.Write(t, filepath.Join(templateDir, f.Name), f.Content)
	}
	phrases := filepath.Join(templateDir, templates.PhrasesFile)
	fixture.Must(t, os.Rename(phrases, phrases+notepadSuffix))
	file := filepath.Join(documentDir, "ban-giao"+Extension)
	for range 2 { // the second file must not contain the first
		record := archive.Archive{ID: "demo-2020", Events: events}
		skipped, err := Write(file, record, Attached{}, documentDir, templateDir, []byte("[]"))
		fixture.Must(t, errors.Join(skipped, err))
	}

	a, err := archive.ReadFile(file)
	if err != nil || a.ID != "demo-2020" || len(a.Events) != len(events) {
		t.Fatalf("read %q with %d events, %v", a.ID, len(a.Events), err)
	}
	if got := string(Rules(file)); got != "[]" {
		t.Errorf("the rules kept are %q", got)
	}
	newDocumentDir, newTemplateDir := filepath.Join(t.TempDir(), "new", "papers"), t.TempDir()
	fixture.Write(t, filepath.Join(newTemplateDir, templates.RulesFile+notepadSuffix), []byte("# của mình"))
	fixture.Must(t, Unpack(file, newDocumentDir, newTemplateDir))
	if got := string(fixture.Read(t, filepath.Join(newDocumentDir, "bien-ban.pdf"))); got != "giấy" {
		t.Errorf("the document holds %q", got)
	}
	if got := listFileNames(t, newDocumentDir); !slices.Equal(got, []string{"bien-ban.pdf"}) {
		t.Errorf("the documents are %v", got)
	}
	want := []string{templates.AgendaFile, templates.PhrasesFile, templates.RulesFile + notepadSuffix}
	if got := listFileNames(t, newTemplateDir); !slices.Equal(got, want) {
		t.Errorf("the templates are %v, want %v", got, want)
	}

	// Replacing the file with a plain archive would lose the documents.
	if err := archive.WriteFile(file, "demo-2020", events); !errors.Is(err, fault.ErrOccupied) {
		t.Errorf("archive.WriteFile returned %v, want ErrOccupied", err)
	}
}

func listFileNames(t *testing.T, dir string) []string {
	t.Helper()
	entries, err := os.ReadDir(dir)
	fixture.Must(t, err)
	var names []string
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

// writeZip writes a handover file with arbitrary entries, and returns its path.
func writeZip(t *testing.T, content map[string][]byte) string {
	t.Helper()
	var buffer bytes.Buffer
	z := zip.NewWriter(&buffer)
	for name, data := range content {
		w, err := z.Create(name)
		fixture.Must(t, err)
		_, err = w.Write(data)
		fixture.Must(t, err)
	}
	fixture.Must(t, z.Close())
	path := filepath.Join(t.TempDir(), "x"+Extension)
	fixture.Write(t, path, buffer.Bytes())
	return path
}

// An untrusted file can create only documents, and only in the document folder.
func TestUnpack_IgnoresUnsafePaths(t *testing.T) {
	t.Parallel()
	content := map[string][]byte{"papers/good.pdf": nil}
	for _, name := range []string{
		"papers/../../out.pdf", "../out.pdf", "/out.pdf", `papers/..\out.pdf`, "papers/deep/out.pdf", "thuky.db",
		"agenda.toml rules.toml",
		"papers/.thuky-papers.json", "papers/a.lnk", "papers/desktop.ini", "papers/rules.toml",
	} {
		content[name] = []byte("null")
	}
	file, root := writeZip(t, content), t.TempDir()
	documentDir, templateDir := filepath.Join(root, "a", "papers"), filepath.Join(root, "a", "office")
	fixture.Must(t, Unpack(file, documentDir, templateDir))
	var found []string
	fixture.Must(t, filepath.WalkDir(root, func(path string, d os.DirEntry, err error) error {
		if !d.IsDir() {
			found = append(found, filepath.Base(path))
		}
		return err
	}))
	if !slices.Equal(found, []string{"good.pdf"}) {
		t.Errorf("unpacked %v", found)
	}
	if _, err := archive.ReadFile(file); !errors.Is(err, fault.ErrNotArchive) {
		t.Errorf("reading a file without a record returned %v", err)
	}
}

// Invalid and oversized files are reported, and the others are still unpacked.
func TestUnpack_ContinuesAfterBadEntries(t *testing.T) {
	t.Parallel()
	file := writeZip(t, map[string][]byte{
		"papers/large.pdf":  make([]byte, MaxPaper+1),
		"papers/small.pdf":  []byte("x"),
		templates.RulesFile: []byte("[[rule]]\nbase = 5"),
	})
	documentDir, templateDir := t.TempDir(), t.TempDir()
	err := Unpack(file, documentDir, templateDir)
	if !errors.Is(err, fault.ErrTooLarge) || !strings.Contains(err.Error(), templates.RulesFile) {
		t.Errorf("Unpack returned %v", err)
	}
	got := slices.Concat(listFileNames(t, documentDir), listFileNames(t, templateDir))
	if !slices.Equal(got, []string{"small.pdf"}) {
		t.Errorf("unpacked %v", got)
	}
}

func TestUnpack_TakesChecksumsOnlyOfNewDocuments(t *testing.T) {
	t.Parallel()
	file, dir := writeZip(t, map[string][]byte{
		"papers/new.pdf": nil, "papers/own.pdf": nil, "papers/../out.pdf": nil,
		"papers/.thuky-papers.json": []byte(`{"new.pdf":"1","own.pdf":"2","absent.pdf":"3","../out.pdf":"4"}`),
	}), t.TempDir()
	fixture.Write(t, filepath.Join(dir, "own.pdf"), []byte("her own"))
	fixture.Must(t, Unpack(file, dir, t.TempDir()))
	if got := string(fixture.Read(t, filepath.Join(dir, ".thuky-papers.json"))); got != `{"new.pdf":"1"}`+"\n" {
		t.Errorf("the manifest is %s", got)
	}
}
