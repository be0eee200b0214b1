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

// What is not verified is not restored: such events form a chain and no meeting.
func TestRestoringOpensNothingForABadArchive(t *testing.T) {
	dir := t.TempDir()
	path, db := filepath.Join(dir, "m.jsonl"), filepath.Join(dir, "thuky.db")
	must(t, archive.WriteFile(path, "m", chain(meeting.Event{}, 3, "")))
	_, err := Restore(db, path)
	if !fault.DoesNotHold(err) || !fault.Misused(err) {
		t.Errorf("no meeting: %v", err)
	}
	_, err = Restore(db, filepath.Join(dir, "missing.jsonl"))
	fails(t, err, fault.ErrNoFile)
	if _, err := os.Stat(db); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a database was made: %v", err)
	}
}

// cutUp writes the archive of a finished meeting that has lost some of its events.
func cutUp(t *testing.T, lost ...uint64) (path string, events []meeting.Event) {
	t.Helper()
	events, err := demo.Finished()
	must(t, err)
	left := slices.DeleteFunc(slices.Clone(events), func(e meeting.Event) bool { return slices.Contains(lost, e.Seq) })
	path = filepath.Join(t.TempDir(), "m-cuu-duoc.jsonl")
	must(t,
		disk.Write(path, archive.Archive{ID: "m", Events: left, Gaps: archive.GapsIn(left, uint64(len(events)))}.File,
			disk.Link))
	return path, events
}

func TestOfASalvageTheBeginningIsRestored(t *testing.T) {
	path, events := cutUp(t, 5, 96)
	db := filepath.Join(t.TempDir(), "thuky.db")
	id, err := Restore(db, path)
	if id != "m" || !archive.Partial(err) {
		t.Fatalf("%q, %v", id, err)
	}
	said, _ := lang.Sentence(err)
	for l, want := range (lang.Text{"Đã đưa vào " + db + " 4 bản ghi đầu", "the 90 events after them stay readable in " + path}) {
		if !strings.Contains(said[l], want) {
			t.Error(said[l])
		}
	}
	s := openAt(t, db)
	holds(t, s, "m", events[:4])
	must(t, s.Close())

	path, _ = cutUp(t, 1)
	db = filepath.Join(t.TempDir(), "none.db")
	_, err = Restore(db, path)
	fails(t, err, fault.ErrNoBeginning)
	if said, _ := lang.Sentence(err); !fault.Misused(err) || !strings.Contains(said[lang.English], "lacks its first event") {
		t.Error(err)
	}
	if _, err := OpenReadOnly(db); !errors.Is(err, fault.ErrNoDatabase) {
		t.Errorf("a database was made: %v", err)
	}
}

func TestAnArchiveOfEveryVersionIsRestored(t *testing.T) {
	for _, version := range []string{"1", "2"} {
		path := filepath.Join("archive", "testdata", "archive-"+version+".jsonl")
		if id, err := Restore(filepath.Join(t.TempDir(), "thuky.db"), path); err != nil || id != demo.ID {
			t.Errorf("%s: %q, %v", path, id, err)
		}
	}
}

// What today's rules would not have allowed is taken, and told: here who moved a motion was set right after the meeting.
func TestADoubtIsToldOfWhatIsTaken(t *testing.T) {
	events, err := demo.Finished()
	must(t, err)
	raw, err := meeting.EncodeBody(meeting.MoversCorrected{Round: "motion-minutes", Mover: "Thanh tra Bộ"})
	must(t, err)
	last := events[len(events)-1]
	late := meeting.Event{At: last.At, Occurred: last.At, Seat: last.Seat, Kind: "movers-corrected/1", Body: raw}.Seal(last)
	path := filepath.Join(t.TempDir(), "m.jsonl")
	must(t, archive.WriteFile(path, "m", append(events, late)))

	id, err := Restore(filepath.Join(t.TempDir(), "thuky.db"), path)
	if fails(t, err, fault.ErrDoubted); id != "m" {
		t.Errorf("restored is %q", id)
	}
	s := openAt(t, filepath.Join(t.TempDir(), "thuky.db"))
	id, err = Backend{Keeper: backup.Keep(s), Out: t.TempDir()}.TakeOver(path)
	if fails(t, err, fault.ErrDoubted); id != "m" {
		t.Errorf("taken over is %q", id)
	}
	said, _ := lang.Sentence(err)
	for l, want := range (lang.Text{"có 1 việc mà quy tắc hiện nay không cho phép, từ bản ghi số 97", "1 event that today's rules would not allow, from event 97"}) {
		if !strings.Contains(said[l], want) {
			t.Error(said[l])
		}
	}
}
