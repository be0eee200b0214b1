package data

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/archive"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fault"
	"thuky/data/fixture"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

func newBookBackend(t *testing.T) Backend {
	t.Helper()
	return Backend{Keeper: backup.NewKeeper(newStore(t)), Out: t.TempDir()}
}

// appendTo records one more event in the meeting id.
func appendTo(t *testing.T, be Backend, id string, body meeting.Body) {
	t.Helper()
	events, err := be.Events(id)
	must(t, err)
	more, err := meeting.Continue(events, []meeting.Body{body}, time.Now(), meeting.SecretarySeat)
	must(t, err)
	must(t, be.Append(id, more[0]))
}

func formalCorrection(words string) meeting.Body {
	return meeting.FormallyCorrected{
		Text: words, Reason: "a slip", By: "the chair",
	}
}

func TestTakeOverBook_KeepsNewerAndDivergedRecords(t *testing.T) {
	t.Parallel()
	events, err := demo.Finished()
	must(t, err)
	from, to, ids := newBookBackend(t), newBookBackend(t), []string{"new", "newer", "apart"}
	for _, id := range ids {
		must(t, from.Import(id, events))
	}
	for _, id := range ids[1:] {
		must(t, to.Import(id, events))
		appendTo(t, to, id, formalCorrection("here"))
	}
	appendTo(t, from, "apart", formalCorrection("there"))
	keepScanAsEarlierRelease(t, from, "new")
	file, err := from.HandOverBook(ids)
	must(t, err)

	for _, added := range []int{len(events) + 1, 0} {
		imported, err := to.TakeOverBook(file)
		must(t, err)
		got := ""
		for _, c := range imported {
			got += fmt.Sprintf("%s %d %d;", c.ID, c.Here, c.There)
		}
		stored, _ := to.IDs()
		if want := fmt.Sprintf("new 0 %d;newer 1 0;apart-2 1 1;", added); got != want || len(stored) != 4 {
			t.Errorf("imported %s as %v, want %s", got, stored, want)
		}
	}
	if got := scanOf(t, to, "new"); got != "signed" {
		t.Errorf("the scan is %q", got)
	}
	if _, err := archive.ReadFile(file); !errors.Is(err, fault.ErrNotArchive) {
		t.Errorf("the reader of one meeting returned %v", err)
	}
}

func TestHandOverDocuments_PacksNoRecordOrEarlierFile(t *testing.T) {
	t.Parallel()
	be, _ := withMeeting(t, demo.Conference(lang.English).Finished)
	keepScanAsEarlierRelease(t, be, demo.ID)
	m := folded(t, be, demo.ID)
	writeFile(t, filepath.Join(be.meetingFolder(m), "minutes-edited.docx"), []byte("words that she deleted"))

	agenda := func(*meeting.Meeting) []string { return []string{"programme"} }
	tables := paper.Document{File: "book", Lang: lang.English, Body: []document.Block{document.Text("No actions.")}}
	file, err := be.HandOverDocuments([]*meeting.Meeting{m}, agenda, tables, func(int, int) {})
	must(t, err)

	folder := filepath.Base(be.meetingFolder(m)) + "/"
	want := []string{folder + "agenda.docx", folder + "agenda.pdf", folder + m.SignedCopy.File, "book/book.docx"}
	if got := slices.Sorted(maps.Keys(fixture.Unzip(t, readFile(t, file)))); !slices.Equal(got, want) {
		t.Errorf("%s has %q, want %q", file, got, want)
	}
}

const storedBook = "handover/testdata/book.thuky"

func TestRestoreBook_OpensStoredFile(t *testing.T) {
	t.Parallel()
	imported, err := RestoreBook(filepath.Join(t.TempDir(), "x.db"), storedBook)
	if err != nil || len(imported) != 2 || imported[0].There != 3 || imported[1].There != 5 {
		t.Errorf("imported %+v, %v", imported, err)
	}
}

func TestTakeOverBook_DamagedFileImportsNothing(t *testing.T) {
	t.Parallel()
	whole, to, file := readFile(t, storedBook), newBookBackend(t), filepath.Join(t.TempDir(), "book.thuky")
	last := []byte("meetings/second.jsonl")
	for _, at := range []int{bytes.Index(whole, last) + 200, bytes.LastIndex(whole, last) + 10} { // content, name
		damaged := bytes.Clone(whole)
		damaged[at] ^= 1
		writeFile(t, file, damaged)
		_, err := to.TakeOverBook(file)
		sentence, _ := lang.Sentence(err)
		if stored, _ := to.IDs(); len(stored) > 0 || !strings.Contains(sentence[lang.English], "second.jsonl") {
			t.Errorf("damage at byte %d: imported %v, %v", at, stored, err)
		}
	}
}

func TestTakeOverBook_CountsMeetingsAndResumesAfterFullDisk(t *testing.T) {
	t.Parallel()
	events, err := demo.Planned()
	must(t, err)
	from, ids := newBookBackend(t), []string{"a", "b", "c"}
	for _, id := range ids {
		must(t, from.Import(id, events))
	}
	file, err := from.HandOverBook(ids)
	must(t, err)
	savesLeft := 100
	fill := func(committed bool) error {
		if committed {
			savesLeft--
		} else if savesLeft == 0 {
			return fixture.DiskFull
		}
		return nil
	}
	s, err := store.OpenWith(filepath.Join(t.TempDir(), "thuky.db"), store.Options{Create: true, Fault: fill})
	must(t, err)
	defer func() { must(t, s.Close()) }()
	to := Backend{Keeper: fileKeeper{backup.NewKeeper(s)}, Out: t.TempDir()}

	savesLeft = 1
	_, err = to.TakeOverBook(file)
	if message, _ := lang.Sentence(err); !errors.Is(err, fault.ErrFull) ||
		!strings.Contains(message.In(lang.English), "1 of 3 meetings") {
		t.Errorf("the message is %q", message)
	}
	checkError(t, to.Put("d", events, true), fault.ErrFull)
	if listed, err := to.Summaries(); err != nil || len(listed) != 1 {
		t.Errorf("%d meetings are listed: %v", len(listed), err)
	}
	savesLeft = 100
	if imported, err := to.TakeOverBook(file); err != nil || len(imported) != 3 {
		t.Errorf("%d meetings arrived once there was space: %v", len(imported), err)
	}
}
