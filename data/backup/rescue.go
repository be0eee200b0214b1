package backup

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"thuky/data/archive"
	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// A RescueError wraps an error about a damaged database, and lists the files
// from which the user can recover.
type RescueError struct {
	Err      error            // the damage, usually a *fault.Error
	Backup   string           // path of the newest valid automatic backup, or ""
	Archives []RescuedArchive // the salvaged records, written next to the database
}

// A RescuedArchive describes a file that holds the events of one meeting,
// recovered from a damaged database.
type RescuedArchive struct {
	Path   string
	Events int
	Gaps   *archive.Gaps // nil if no event is missing
}

func (e *RescueError) Error() string { return e.Err.Error() }

// Unwrap returns the error that describes the damage.
func (e *RescueError) Unwrap() error { return e.Err }

// maxArchivesInMessage is the number of archives that a message names.
const maxArchivesInMessage = 3

// Sentence returns the message for the user. It names the damaged part, the
// newest valid backup and the archives of salvaged events.
func (e *RescueError) Sentence() lang.Text {
	where := lang.Text{"tệp", "the file"}
	if faultErr, ok := errors.AsType[*fault.Error](e.Err); ok {
		where = faultErr.Where()
	}
	backup := lang.Text{"Không còn bản sao lưu tự động nào dùng được.", "There is no usable automatic backup."}
	if e.Backup != "" {
		backup = lang.Text{
			"Hãy đổi tên tệp hỏng, rồi chép bản sao lưu tốt gần nhất %s vào thay.",
			"Rename the damaged file, then copy the newest good backup %s to its place.",
		}.With(fault.OneLine(e.Backup))
	}
	return lang.Text{"%s bị hỏng. %s %s", "%s is damaged. %s %s"}.With(where, backup, e.describeArchives())
}

// describeArchives returns the sentences that list the archives and say how
// to restore them.
func (e *RescueError) describeArchives() lang.Text {
	if len(e.Archives) == 0 {
		return lang.Text{"Không khôi phục được gì từ tệp hỏng.", "Nothing could be recovered from the damaged file."}
	}

	advice := lang.Text{
		"Để đưa vào cơ sở dữ liệu mới, hãy chạy “thuky --db MỚI.db restore TỆP”.",
		"To import them into a new database, run “thuky --db NEW.db restore FILE”.",
	}
	var named []lang.Text
	for i, a := range e.Archives {
		if i == maxArchivesInMessage {
			named = append(named, lang.Text{
				"%d tệp khác trong cùng thư mục", "%d more in the same folder",
			}.With(len(e.Archives)-i))
			break
		}

		completeness := lang.Text{"đầy đủ", "complete"}
		if a.Gaps != nil {
			completeness = a.Gaps.Words()
			advice = lang.Text{
				"Để đưa vào cơ sở dữ liệu mới đến chỗ thiếu đầu tiên, hãy chạy “thuky --db MỚI.db restore TỆP”.",
				"To import them into a new database up to the first gap, run “thuky --db NEW.db restore FILE”.",
			}
		}
		entry := lang.Text{"%s (%d bản ghi, %s)", "%s (%d event(s), %s)"}
		named = append(named, entry.With(fault.OneLine(a.Path), a.Events, completeness))
	}

	list := lang.Join(named, ", ")
	return lang.Text{
		"Các bản ghi còn đọc được đã lưu vào %s. %s", "The readable events were saved to %s. %s",
	}.With(list, advice)
}

// Rescue turns an error about a damaged database into a *RescueError, and
// returns any other error unchanged. It finds the newest valid automatic
// backup. It also writes the events that store.Salvage can still read to
// archive files (mode 0600) next to the database.
//
// Rescue never changes the database, replaces a file or duplicates an earlier
// rescue. It skips archives that it cannot write, and recovers nothing while a
// program has the database open.
//
// A file that has lost both of bbolt's meta pages no longer looks like a
// database. Rescue treats it as damaged if it contains events or has backups.
func Rescue(err error) error {
	faultErr, ok := errors.AsType[*fault.Error](err)
	if !ok || faultErr.Path == "" || faultErr.Line != 0 { // an error with a line is about an archive
		return err
	}
	if !errors.Is(faultErr.Kind, fault.ErrDamaged) && !errors.Is(faultErr.Kind, fault.ErrNotDatabase) {
		return err
	}
	// If salvage fails too, err already reports the damage.
	salvaged, _ := store.Salvage(faultErr.Path)
	if errors.Is(faultErr.Kind, fault.ErrNotDatabase) {
		if _, backupErr := Newest(faultErr.Path, store.Any); len(salvaged) == 0 && backupErr != nil {
			return err
		}
		err = fault.Damaged(faultErr.Path, "%w", err)
	}
	return rescueRecords(err, faultErr.Path, salvaged)
}

// rescueRecords writes the salvaged records to archives next to the database at
// path, and returns a *RescueError that wraps err.
func rescueRecords(err error, path string, salvaged []archive.Archive) error {
	r := &RescueError{Err: err}
	if backup, backupErr := Newest(path, store.Any); backupErr == nil {
		r.Backup = backup
	}
	for _, s := range salvaged {
		if archivePath, writeErr := writeRescueArchive(filepath.Dir(path), s); writeErr == nil {
			r.Archives = append(r.Archives, RescuedArchive{archivePath, len(s.Events), s.Gaps})
		}
	}
	return r
}

// maxRescuesPerMeeting limits the number of rescue archives of one meeting in a
// folder.
const maxRescuesPerMeeting = 99

// writeRescueArchive writes the recovered meeting record s to folder under the
// first free name, and returns the path. If an identical archive is already
// there, it returns that file's path instead.
func writeRescueArchive(folder string, s archive.Archive) (path string, err error) {
	for n := 1; n <= maxRescuesPerMeeting; n++ {
		path = filepath.Join(folder, s.ID+"-cuu-duoc.jsonl")
		if n > 1 {
			path = filepath.Join(folder, fmt.Sprintf("%s-cuu-duoc-%d.jsonl", s.ID, n))
		}
		if isSameArchive(path, s) {
			return path, nil
		}
		err = disk.Write(path, s.File, disk.Link)
		if !errors.Is(err, fs.ErrExist) {
			return path, err
		}
	}
	return "", err
}

// isSameArchive reports whether the archive at path has exactly the ID and
// events of s.
func isSameArchive(path string, s archive.Archive) bool {
	existing, err := archive.ReadFile(path)
	if err != nil || existing.Old || existing.ID != s.ID {
		return false
	}
	return (existing.Gaps == nil) == (s.Gaps == nil) &&
		slices.EqualFunc(existing.Events, s.Events, func(a, b meeting.Event) bool { return a.Hash == b.Hash })
}

// salvageIfDamaged handles damage that is found while the store is open. If err reports
// damage, it writes the readable events to archive files and returns a
// *RescueError that lists them. It does this once for each meeting, and then
// returns the same error again. Any other error is returned unchanged.
func (k *Keeper) salvageIfDamaged(err error) error {
	faultErr, ok := errors.AsType[*fault.Error](err)
	if !ok || !errors.Is(faultErr.Kind, fault.ErrDamaged) {
		return err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.rescues[faultErr.Meeting] == nil {
		salvaged, _ := k.Salvage() // err already reports the damage
		k.rescues[faultErr.Meeting] = rescueRecords(err, k.Path(), salvaged)
	}
	return k.rescues[faultErr.Meeting]
}

// rescueUnbackedEvents is called after the database file was overwritten. It
// finds the meetings whose recently saved events are not in the backup at path,
// writes those events to archives, and returns a *RescueError that lists them.
// It returns nil if the backup is complete.
func (k *Keeper) rescueUnbackedEvents(path string) error {
	var unbacked []archive.Archive
	err := checkBackup(path, func(backup *store.Store) error {
		for _, tail := range k.Saved() {
			if _, rest, err := backup.Lacks(tail); err == nil && len(rest) == 0 {
				continue
			}
			if gaps := archive.GapsIn(tail.Events, tail.Events[len(tail.Events)-1].Seq); len(gaps.Missing) > 0 {
				tail.Gaps = gaps
			}
			unbacked = append(unbacked, tail)
		}
		return nil
	})
	if err != nil || len(unbacked) == 0 {
		return err
	}
	return rescueRecords(&fault.Error{Kind: fault.ErrMoved, Path: k.Path()}, k.Path(), unbacked)
}
