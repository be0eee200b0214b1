package data

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"thuky/data/archive"
	"thuky/data/backup"
	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/handover"
	"thuky/data/place"
	"thuky/data/table"
	"thuky/meeting"
)

// Standby gives what brings the second place up to date, if there is one: it writes each meeting that is near, has a file there, or has
// changed since the first time, to a file that TakeOver takes, and copies the last backup. busy is for how long the first kept the
// processor.
func (be Backend) Standby() func() (busy time.Duration, err error) {
	return NewMirror(be, place.Drives).Sync
}

// ChooseSecondPlace makes a folder the second backup location, after testing it
// with a backup. If the test fails, the current location stays in use. The path
// may be quoted or begin with "~". An empty path turns the second location off.
func (be Backend) ChooseSecondPlace(path string) error {
	if strings.TrimSpace(path) == "" {
		return be.SaveSetting(backup.SecondPlace, nil)
	}
	folder, err := folderPath(path)
	if err != nil {
		return &fault.Error{Kind: fault.ErrNoFolder, Path: path, Output: true, Cause: err}
	}
	return backup.Choose(be, folder)
}

// folderPath returns the absolute path of a folder that was typed or pasted.
func folderPath(typed string) (string, error) {
	path := table.Pasted(typed)
	if path == "" { // an empty pair of quotes must not mean the working directory
		return "", fs.ErrInvalid
	}
	if path == "~" || strings.HasPrefix(path, "~/") { // Pasted expands only `~\` on Windows
		home, err := os.UserHomeDir()
		if err != nil {
			return "", err
		}
		path = filepath.Join(home, path[1:])
	}
	return filepath.Abs(path)
}

// isWanted reports whether a meeting is near, or has a file in the second place, which may be behind.
func (be Backend) isWanted(folder, id string) bool {
	events, _ := be.File().Events(id)
	m, err := meeting.Fold(events)
	if err != nil || len(events) == 0 {
		return false
	}
	if near := m.Near(time.Now()); near || folder == "" {
		return near
	}
	_, err = os.Lstat(asideName(folder, events) + handover.Extension)
	return err == nil
}

// asideName is that of a record's file without its ending. It stays when the title is changed.
func asideName(folder string, events []meeting.Event) string {
	created, _ := meeting.Fold(events[:1])
	return filepath.Join(folder, export.MeetingFolder(created))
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
	second, _ := backup.Locate(be, place.Drives)
	program, _ := os.Executable()
	started := filepath.Dir(program)
	for _, path := range table.Files([]string{second, started}, handover.Extension) {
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
