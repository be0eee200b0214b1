package data

import (
	"archive/zip"
	"bytes"
	"fmt"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/paper"
)

// A signingFixture is the sample conference, closed but not signed, in a database.
type signingFixture struct {
	t *testing.T
	Backend
	events []meeting.Event
	m      *meeting.Meeting
}

func newSigningFixture(t *testing.T, store *store.Store) *signingFixture {
	t.Helper()
	events, err := demo.Finished()
	must(t, err)
	closes := func(e meeting.Event) bool { return e.Kind == meeting.Closed{}.Kind() }
	f := &signingFixture{t: t, Keeper: backup.NewKeeper(store), Out: t.TempDir()}
	f.events = slices.Clip(events[:slices.IndexFunc(events, closes)])
	f.record(meeting.Closed{Draft: true})
	return f
}

func (f *signingFixture) record(bodies ...meeting.Body) {
	f.t.Helper()
	later, err := meeting.Continue(f.events, bodies, f.events[len(f.events)-1].At, meeting.SecretarySeat)
	must(f.t, err)
	f.events = append(f.events, later...)
	must(f.t, f.Import("demo", f.events))
	f.m, err = meeting.Fold(f.events)
	must(f.t, err)
}

func (f *signingFixture) exportMinutes(formats ...string) []string {
	f.t.Helper()
	paths, err := f.Export(f.m, []string{"minutes"}, formats, func(int, int) {})
	must(f.t, err)
	return paths
}

func TestSigning_ChangesNoExportedFile(t *testing.T) {
	t.Parallel()
	f := newSigningFixture(t, newStore(t))
	unsigned := map[string][]byte{}
	for _, path := range f.exportMinutes("md", "html", "pdf") {
		unsigned[path] = readFile(t, path)
	}
	f.record(paper.Sign(f.m)...)
	for _, path := range f.exportMinutes("md", "html", "pdf") {
		if !bytes.Equal(readFile(t, path), unsigned[path]) {
			t.Errorf("signing changed %s", filepath.Base(path))
		}
	}
}

func TestReprint_KeepsFilesOfEarlierSigning(t *testing.T) {
	t.Parallel()
	f := newSigningFixture(t, newStore(t))
	original := f.exportMinutes("md")[0]
	signed := readFile(t, original)
	f.record(meeting.MinutesSigned{})
	for range 2 {
		for _, path := range f.exportMinutes("md", "html") {
			isMarked := bytes.Contains(readFile(t, path), []byte("có thể khác với bản đã ký"))
			if !isMarked || !strings.HasPrefix(filepath.Base(path), "bien-ban-hoi-nghi-in-lai.") {
				t.Errorf("%s is no reprint", path)
			}
		}
	}
	if !bytes.Equal(readFile(t, original), signed) {
		t.Error("the signed file was replaced")
	}

	fixture.Slow(t, "a handover exports every document")
	file, err := f.HandOver("demo", func(int, int) {})
	must(t, err)
	z, err := zip.OpenReader(file)
	must(t, err)
	defer func() { must(t, z.Close()) }()
	if !slices.ContainsFunc(z.File, func(f *zip.File) bool { return f.Name == "papers/"+filepath.Base(original) }) {
		t.Error("the handover lacks the signed file")
	}
}

func TestReprint_KeepsOtherRewordedDocuments(t *testing.T) {
	t.Parallel()
	f := newSigningFixture(t, newStore(t))
	exportAll := func() []string {
		paths, err := f.Export(f.m, []string{"count", "extract", "reading"}, []string{"md"}, func(int, int) {})
		must(t, err)
		return paths
	}
	earlier := exportAll()
	f.record(meeting.MinutesSigned{})
	later := exportAll()
	if len(later) == 0 || slices.ContainsFunc(later, func(path string) bool { return slices.Contains(earlier, path) }) {
		t.Errorf("%q replaced some of %q", later, earlier)
	}
}

func TestReprint_HasUsualNameInFolderWithoutSignedFiles(t *testing.T) {
	t.Parallel()
	f := newSigningFixture(t, newStore(t))
	f.record(meeting.MinutesSigned{})
	first := f.exportMinutes("md")
	f.record(meeting.FormallyCorrected{
		Text: "Sửa tên", Reason: "Gõ nhầm", By: "Thư ký",
	})
	second := f.exportMinutes("md")
	if !slices.Equal(first, second) || filepath.Base(first[0]) != "bien-ban-hoi-nghi.md" {
		t.Errorf("the exports wrote %q and %q", first, second)
	}
}

func TestSigning_StoresMinutesLargerThanAnEvent(t *testing.T) {
	t.Parallel()
	fixture.Slow(t, "the minutes have more than 4 MiB")
	path := filepath.Join(t.TempDir(), "thuky.db")
	store := openAt(t, path)
	f := newSigningFixture(t, store)
	lines := slices.Repeat([]string{strings.Repeat("Hội nghị đã nghe báo cáo. ", 600) + "Hết."}, 25)
	var edits []meeting.Body
	for i := range meeting.MaxEventSize/len(strings.Join(lines, "")) + 1 {
		key := meeting.TypedTextKey(meeting.ID(fmt.Sprint("long", i)))
		section := meeting.ItemSection(f.m.Items[i].ID)
		edits = append(edits, meeting.MinutesEdited{
			Entries: []meeting.EntryEdit{{Key: key, Lines: lines}},
			Orders:  []meeting.SectionOrder{{Section: section, Keys: []meeting.EntryKey{key}}},
		})
	}
	f.record(edits...)
	unsigned, signing := paper.Minutes(f.m), paper.Sign(f.m)
	f.record(signing...)
	must(t, store.Close())

	events, err := openAt(t, path).Events("demo")
	must(t, err)
	m, err := meeting.Fold(events)
	must(t, err)
	text, _ := m.SignedText()
	size := len(strings.Join(text.Public, ""))
	if size <= meeting.MaxEventSize {
		t.Fatalf("only %d bytes were stored", size)
	}
	if signed := paper.Minutes(m); !reflect.DeepEqual(signed.Body, unsigned.Body) || signed.Notice != unsigned.Notice {
		t.Error("the reopened minutes differ")
	}
	t.Logf("%d bytes in %d events", size, len(signing)-1)
	f.Backend, f.events = Backend{Keeper: backup.NewKeeper(newStore(t))}, events
	f.record(meeting.Undone{Seq: uint64(len(events) - len(signing) + 1)})
	if !f.m.Finishing() {
		t.Error("one undo left the minutes signed")
	}
}
