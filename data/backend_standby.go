package data

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"time"

	"thuky/data/archive"
	"thuky/data/backup"
	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/handover"
	"thuky/data/table"
	"thuky/meeting"
)

// Standby gives what brings the second place up to date, if there is one: it writes each meeting that is near, has a file there, or has
// changed since the first time, to a file that TakeOver takes, and copies the last backup. busy is for how long the first kept the
// processor.
func (be Backend) Standby() func() (busy time.Duration, err error) {
	there := map[string]meeting.Hash{} // the last event of each record, by folder and meeting; zero where it has yet to be written
	away := false
	return func() (busy time.Duration, err error) {
		folder, _ := be.Setting(backup.SecondPlace) // where the database cannot be read, its backup is wanted there all the more
		ids, _ := be.File().IDs()
		if len(folder) == 0 {
			return 0, be.Aside()
		}
		was := away
		if away = !backup.IsPlace(string(folder)); was && !away { // what it holds is looked at anew: it may be another stick
			maps.DeleteFunc(there, func(_ string, last meeting.Hash) bool { return last != meeting.Hash{} })
		}
		for _, id := range ids {
			at := filepath.Join(string(folder), id)
			last, known := there[at]
			head, _ := be.File().Head(id) // one that cannot be read is told where the meeting is opened
			if head.Hash == last {
				continue
			}
			if !known && !be.isWanted(string(folder), id) {
				there[at] = head.Hash
				continue
			}
			there[at] = meeting.Hash{}
			took, wrong := be.putAside(string(folder), id)
			if wrong == nil {
				there[at] = head.Hash
			}
			busy, err = busy+took, errors.Join(err, wrong)
		}
		return busy, errors.Join(err, be.Aside()) // last: the running meeting comes first
	}
}

// isWanted reports whether a meeting is near, or has a file in the second place, which may be behind.
func (be Backend) isWanted(folder, id string) bool {
	events, _ := be.File().Events(id)
	m, err := meeting.Fold(events)
	if err != nil || len(events) == 0 {
		return false
	}
	_, err = os.Lstat(asideName(folder, events) + handover.Extension)
	return err == nil || m.Near(time.Now())
}

// asideName is that of a record's file without its ending. It stays when the title is changed.
func asideName(folder string, events []meeting.Event) string {
	created, _ := meeting.Fold(events[:1])
	return filepath.Join(folder, export.MeetingFolder(created))
}

// putAside writes a record into the second place. A file that is there stays until all of the new one is; one that has what this record
// lacks stays for good, and the new one stands beside it.
func (be Backend) putAside(folder, id string) (busy time.Duration, err error) {
	begun := time.Now()
	events, err := be.File().Events(id)
	if err != nil {
		return 0, err
	}
	if !backup.IsPlace(folder) {
		return 0, &fault.Error{Kind: fault.ErrAway, Path: folder}
	}
	name := asideName(folder, events)
	to := name + handover.Extension
	for n := 2; ; n++ {
		there, err := archive.ReadFile(to)
		both := shared(events, there.Events)
		if both == len(events) { // another computer may have gone on from it
			return 0, nil
		}
		if errors.Is(err, fault.ErrNoFile) || err == nil && both == len(there.Events) {
			break
		}
		if errors.As(err, new(*fs.PathError)) { // the stick does not answer, whatever the name
			return 0, err
		}
		to = fmt.Sprintf("%s-%d%s", name, n, handover.Extension)
	}
	busy = 2 * time.Since(begun)                // packing takes no longer than reading
	rules, _ := be.Setting(meeting.ProfilesKey) // the record is worth more than all that goes with it
	_, err = handover.Write(to, archive.Archive{ID: id, Events: events}, "", be.folder(), rules)
	return busy, err
}

// shared is how many events two records begin with alike.
func shared(a, b []meeting.Event) int {
	n := min(len(a), len(b))
	for n > 0 && a[n-1].Hash != b[n-1].Hash {
		n--
	}
	return n
}

// Ahead lists the files, oldest first, with something that is not here: in the second place of records that are, and of any where this
// program lies in such a place, since who starts it there goes on from it.
func (be Backend) Ahead() (files []string) {
	place, _ := be.Setting(backup.SecondPlace)
	program, _ := os.Executable()
	started := filepath.Dir(program)
	for _, path := range table.Files([]string{string(place), started}, handover.Extension) {
		a, err := archive.ReadFile(path)
		if err != nil || !backup.IsPlace(filepath.Dir(path)) {
			continue
		}
		id, _ := be.belongs(a)
		if here, _ := be.Events(id); len(here) < len(a.Events) && (len(here) > 0 || id != a.ID || filepath.Dir(path) == started) {
			files = append([]string{path}, files...)
		}
	}
	return files
}

// belongs says under which id a record is here, or is to be: one of its own where two computers went on apart.
func (be Backend) belongs(a archive.Archive) (id string, apart *meeting.ApartError) {
	id = a.ID
	for n := 2; ; n++ {
		here, _ := be.Events(id)
		both := shared(here, a.Events)
		if both == 0 || both == min(len(here), len(a.Events)) {
			return id, apart
		}
		if apart == nil {
			apart = &meeting.ApartError{Shared: both, Here: len(here) - both, There: len(a.Events) - both}
		}
		id = fmt.Sprintf("%s-%d", a.ID, n)
	}
}
