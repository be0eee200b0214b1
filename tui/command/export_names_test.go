package command

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

func TestFindDocumentKind_AcceptsFileAndScreenNames(t *testing.T) {
	t.Parallel()
	for _, kind := range export.Papers() {
		file, screen := paper.FileName(kind), paper.Title(kind)
		for _, name := range slices.Concat(file[:], screen[:]) {
			if got, _ := findDocumentKind(name); got != kind {
				t.Errorf("%q selects %q, want %q", name, got, kind)
			}
		}
	}
	for _, name := range []string{"", "-", "agendas"} {
		if kind, ok := findDocumentKind(name); ok {
			t.Errorf("%q selects %q", name, kind)
		}
	}
}

func TestDocumentFileNames_MatchExportedFiles(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		events, err := demo.Of("", l).Finished()
		fixture.Must(t, err)
		m, err := meeting.Fold(events)
		fixture.Must(t, err)
		for _, kind := range paper.Kinds() {
			for _, d := range kind.Build(m) {
				if want := paper.FileName(kind.Name)[l]; !strings.HasPrefix(d.File, want) {
					t.Errorf("the file %s is listed as %s", d.File, want)
				}
			}
		}
	}
}

func TestExport_AcceptsNameOfFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	db := filepath.Join(dir, "a.db")
	runThuky(t, "--db", db, "demo", "--kind", "annual", "--finished")
	for _, name := range []string{"agenda", "attendance-sheet", "ballot-paper-chair"} {
		paths, status := runThuky(t, "--db", db, "export", "--out", dir, "--format", "md", "--paper", name)
		if status != exitOK || !strings.Contains(paths, name+".md\n") {
			t.Errorf("--paper %s: exit status %d, wrote %s", name, status, paths)
		}
	}
}

func TestExport_WritesOnlyNamedFileOfType(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	db := filepath.Join(dir, "a.db")
	runThuky(t, "--db", db, "demo", "--kind", "annual", "--finished")
	count := func(names string) int {
		paths, _ := runThuky(t, "--db", db, "export", "--out", dir, "--format", "md", "--paper", names)
		return strings.Count(paths, ".md\n")
	}
	one, all, both := count("ballot-paper-chair"), count("ballot-paper"), count("ballot-paper-chair,ballot")
	if one != 1 || all < 2 || both != all {
		t.Errorf("got %d files for one ballot paper, %d for the type and %d for both", one, all, both)
	}
}

func TestExport_SaysThatDraftIsNotInDocuments(t *testing.T) {
	record, err := story.Open(t, story.Begun(5, 5)).Backend.Events(story.MeetingID)
	fixture.Must(t, err)
	for key, warns := range map[string]bool{ui.MinutesDraftKey: true, ui.PrivateNotesDraftKey: false} {
		db := newDatabase(t, record, 1)
		store, err := data.Open(db)
		fixture.Must(t, err)
		id, err := data.Find(store, "")
		fixture.Must(t, errors.Join(err, store.SaveDraft(id, key, []byte("typed")), store.Close()))
		var out, errOut strings.Builder
		status := Run([]string{
			"export", "--lang", "en", "--db", db, "--out", t.TempDir(), "--format", "md", "--paper", "minutes",
		}, &out, &errOut)
		if status != exitOK || strings.Contains(errOut.String(), "latest typing") != warns {
			t.Errorf("%s: status %d, errors %q", key, status, &errOut)
		}
	}
}

func TestUnknownDocumentError_SuggestsNearestName(t *testing.T) {
	t.Parallel()
	for value, want := range map[string]string{
		"mintues": "Did you mean “minutes”? The valid names are: minutes, ", "agendas": "Did you mean “agenda”?",
		"chuong-trin": "Did you mean “chuong-trinh”?", "poem": "Use one of: ", "zzzzzzzz": "Use one of: ",
	} {
		got := (&program{lang: lang.English}).errorMessage(unknownDocumentError(value, lang.English))
		if !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", value, got, want)
		}
	}
}

func TestNearestDocumentName_PrefersMinutes(t *testing.T) {
	t.Parallel()
	for value, want := range map[string]string{
		"bien-ban": "bien-ban-hoi-nghi", "bienban": "bien-ban-hoi-nghi", "bien-bam": "bien-ban-hoi-nghi",
		"minutes.docx": "minutes",
	} {
		if got := nearestDocumentName(value, lang.Vietnamese); got != want {
			t.Errorf("%s: got %q, want %q", value, got, want)
		}
	}
}
