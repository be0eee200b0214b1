package export_test

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/internal/exportdir"
)

// A second export renames an edited file, and replaces an unedited one.
func TestExportFolder_PreservesEditedFile(t *testing.T) {
	t.Parallel()
	m := exporttest.FinishedMeeting()
	m.Signing = time.Time{} // a reprint of signed minutes would get another name
	dir := t.TempDir()
	write := func() []string {
		t.Helper()
		paths, _, err := (export.Office{}).Meeting(m, dir, []string{"minutes"}, []string{"md", "docx"}, nil)
		if err != nil {
			t.Fatal(err)
		}
		var names []string
		for _, p := range paths {
			names = append(names, filepath.Base(p))
		}
		return names
	}
	both := []string{"bien-ban-hoi-nghi.docx", "bien-ban-hoi-nghi.md"}
	if got := write(); !slices.Equal(got, both) {
		t.Fatalf("%q", got)
	}
	m.Items[0].Note = "Điều đã bổ sung." // makes the exported files out of date
	if got := write(); !slices.Equal(got, both) {
		t.Fatalf("%q", got)
	}
	path := filepath.Join(dir, export.MeetingFolder(m), "bien-ban-hoi-nghi.md")
	for i, kept := range []string{"bien-ban-hoi-nghi-da-sua.md", "bien-ban-hoi-nghi-da-sua-2.md"} {
		if err := os.WriteFile(path, []byte("Bản của văn thư."), 0o600); err != nil {
			t.Fatal(err)
		}
		if got := write(); !slices.Equal(got, []string{both[0], kept, both[1]}) {
			t.Fatalf("%d: %q", i, got)
		}
		raw, err := os.ReadFile(filepath.Join(filepath.Dir(path), kept))
		if err != nil || string(raw) != "Bản của văn thư." {
			t.Errorf("%s, %v", raw, err)
		}
	}
	if got := write(); !slices.Equal(got, both) {
		t.Fatalf("%q", got)
	}
	// With a damaged manifest, every changed file counts as edited.
	if err := os.WriteFile(filepath.Join(filepath.Dir(path), exportdir.ManifestName), []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	m.Items[0].Note += " Và thêm."
	if got := write(); len(got) != 4 {
		t.Errorf("%q", got)
	}
}

// An export removes old temporary files, but not a recent one that another
// process may be writing.
func TestExportFolder_RemovesStaleTempFiles(t *testing.T) {
	t.Parallel()
	m, dir := exporttest.FinishedMeeting(), t.TempDir()
	folder := filepath.Join(dir, export.MeetingFolder(m))
	if err := os.MkdirAll(filepath.Join(folder, ".thuky-0.tmp"), 0o700); err != nil {
		t.Fatal(err)
	}
	old := time.Now().Add(-2 * export.StaleTempAge)
	for name, at := range map[string]time.Time{
		".thuky-1.tmp": old, ".thuky-2.tmp": time.Now(), "thuky-3.tmp": old, ".thuky-4.txt": old,
	} {
		path := filepath.Join(folder, name)
		if err := errors.Join(os.WriteFile(path, nil, 0o600), os.Chtimes(path, at, at)); err != nil {
			t.Fatal(err)
		}
	}
	if _, _, err := (export.Office{}).Meeting(m, dir, []string{"minutes"}, []string{"md"}, nil); err != nil {
		t.Fatal(err)
	}
	var names []string
	entries, err := os.ReadDir(folder)
	for _, e := range entries {
		names = append(names, e.Name())
	}
	want := []string{
		".thuky-0.tmp", ".thuky-2.tmp", ".thuky-4.txt", exportdir.ManifestName, "bien-ban-hoi-nghi.md", "thuky-3.tmp",
	}
	if err != nil || !slices.Equal(names, want) {
		t.Errorf("%q, %v", names, err)
	}
}

func TestWrite_RemovesTempFileOfKilledExport(t *testing.T) {
	t.Parallel()
	dir, left := t.TempDir(), ""
	noteTempName := func(w io.Writer) error {
		left = w.(*os.File).Name()
		return nil
	}
	if _, err := export.Write(dir, "minutes.pdf", noteTempName); err != nil {
		t.Fatal(err)
	}
	killed := left
	if err := os.WriteFile(killed, nil, 0o600); err != nil {
		t.Fatal(err)
	}

	for _, name := range []string{"agenda.pdf", "minutes.pdf"} {
		_, err := export.Write(dir, name, noteTempName)
		_, missing := os.Stat(killed)
		if err != nil || (missing != nil) != (name == "minutes.pdf") {
			t.Errorf("after the export of %s: %v, %v", name, err, missing)
		}
	}
}
