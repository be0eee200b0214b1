package data

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"thuky/data/archive"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// These events form a valid hash chain but not a meeting, so verification fails
// and no database is created.
func TestRestore_CreatesNothingForInvalidArchive(t *testing.T) {
	dir := t.TempDir()
	path, db := filepath.Join(dir, "m.jsonl"), filepath.Join(dir, "thuky.db")
	must(t, archive.WriteFile(path, "m", makeChain(meeting.Event{}, 3, "")))
	_, err := Restore(db, path)
	if !fault.IsInvalidRecord(err) || !fault.Misused(err) {
		t.Errorf("no meeting: %v", err)
	}
	_, err = Restore(db, filepath.Join(dir, "missing.jsonl"))
	checkError(t, err, fault.ErrNoFile)
	if _, err := os.Stat(db); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a database was made: %v", err)
	}
}

// writeSalvage writes an archive of the finished demo meeting without the
// events in lost. It returns the path and the complete record.
func writeSalvage(t *testing.T, lost ...uint64) (path string, events []meeting.Event) {
	t.Helper()
	events, err := demo.Finished()
	must(t, err)
	left := slices.DeleteFunc(slices.Clone(events), func(e meeting.Event) bool { return slices.Contains(lost, e.Seq) })
	path = filepath.Join(t.TempDir(), "m-cuu-duoc.jsonl")
	salvage := archive.Archive{ID: "m", Events: left, Gaps: archive.GapsIn(left, uint64(len(events)))}
	must(t, disk.Write(path, salvage.File, disk.Link))
	return path, events
}

func TestRestore_ImportsSalvageUpToFirstGap(t *testing.T) {
	path, events := writeSalvage(t, 5, 96)
	db := filepath.Join(t.TempDir(), "thuky.db")
	id, err := Restore(db, path)
	if id != "m" || !archive.Partial(err) {
		t.Fatalf("%q, %v", id, err)
	}
	messages, _ := lang.Sentence(err)
	phrases := lang.Text{"Đã đưa vào " + db + " 4 bản ghi đầu", "read 90 later events in " + path}
	for l, want := range phrases {
		if !strings.Contains(messages[l], want) {
			t.Error(messages[l])
		}
	}
	s := openAt(t, db)
	checkRecord(t, s, "m", events[:4])
	must(t, s.Close())

	path, _ = writeSalvage(t, 1)
	db = filepath.Join(t.TempDir(), "none.db")
	_, err = Restore(db, path)
	checkError(t, err, fault.ErrNoBeginning)
	messages, _ = lang.Sentence(err)
	if !fault.Misused(err) || !strings.Contains(messages[lang.English], "lacks the first event") {
		t.Error(err)
	}
	if _, err := openReadOnly(db); !errors.Is(err, fault.ErrNoDatabase) {
		t.Errorf("a database was made: %v", err)
	}
}

func TestRestore_ReadsEveryArchiveVersion(t *testing.T) {
	for _, version := range []string{"1", "2"} {
		path := filepath.Join("archive", "testdata", "archive-"+version+".jsonl")
		if id, err := Restore(filepath.Join(t.TempDir(), "thuky.db"), path); err != nil || id != demo.ID {
			t.Errorf("%s: %q, %v", path, id, err)
		}
	}
}

// A record that breaks the current rules is imported with a warning. Here the
// mover of a motion was corrected after the meeting closed.
func TestRestore_WarnsAboutRuleBreach(t *testing.T) {
	events, err := demo.Finished()
	must(t, err)
	raw, err := meeting.EncodeBody(meeting.MoversCorrected{Round: "motion-minutes", Mover: "Thanh tra Bộ"})
	must(t, err)
	last := events[len(events)-1]
	late := meeting.Event{At: last.At, Occurred: last.At, Seat: last.Seat, Kind: "movers-corrected/1", Body: raw}
	late = late.Seal(last)
	path := filepath.Join(t.TempDir(), "m.jsonl")
	must(t, archive.WriteFile(path, "m", append(events, late)))

	id, err := Restore(filepath.Join(t.TempDir(), "thuky.db"), path)
	checkError(t, err, fault.ErrDoubted)
	if id != "m" {
		t.Errorf("Restore returned the ID %q", id)
	}
	s := openAt(t, filepath.Join(t.TempDir(), "thuky.db"))
	id, err = Backend{Keeper: backup.NewKeeper(s), Out: t.TempDir()}.TakeOver(path)
	checkError(t, err, fault.ErrDoubted)
	if id != "m" {
		t.Errorf("TakeOver returned the ID %q", id)
	}
	messages, _ := lang.Sentence(err)
	phrases := lang.Text{
		"có 1 bản ghi trái với quy tắc hiện hành, bắt đầu từ bản ghi số 97",
		"current rules would reject 1 event, starting with event 97",
	}
	for l, want := range phrases {
		if !strings.Contains(messages[l], want) {
			t.Error(messages[l])
		}
	}

	book, err := Backend{Keeper: backup.NewKeeper(s), Out: t.TempDir()}.HandOverBook([]string{"m"})
	must(t, err)
	_, err = newBookBackend(t).TakeOverBook(book)
	checkError(t, err, fault.ErrDoubted)
	_, err = RestoreBook(filepath.Join(t.TempDir(), "thuky.db"), book)
	checkError(t, err, fault.ErrDoubted)
}
