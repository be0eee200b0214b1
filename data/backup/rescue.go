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

// RescueError is a damaged database, with what there is to go on from. It wraps the damage.
type RescueError struct {
	Err      error            // the damage: an *Error
	Backup   string           // the newest automatic backup that holds; empty where there is none
	Archives []RescuedArchive // of what could be read, beside the database
}

// RescuedArchive is an archive of what could be read of one meeting.
type RescuedArchive struct {
	Path   string
	Events int
	Gaps   *archive.Gaps // nil where nothing is missing
}

func (e *RescueError) Error() string { return e.Err.Error() }

// Unwrap gives the damage.
func (e *RescueError) Unwrap() error { return e.Err }

// mostNamed is how many archives a sentence names.
const mostNamed = 3

// Sentence says it for a person: what is damaged, which backup holds, and where what could be read was written.
func (e *RescueError) Sentence() lang.Text {
	where := lang.Text{"tệp", "the file"}
	if known, ok := errors.AsType[*fault.Error](e.Err); ok {
		where = known.Where()
	}
	backup := lang.Text{"không có bản sao lưu tự động nào còn dùng được", "no automatic backup holds"}
	if e.Backup != "" {
		backup = lang.Text{
			"giữ lại tệp hỏng dưới tên khác rồi chép vào chỗ ấy bản sao lưu tốt gần nhất %s",
			"keep the damaged file under another name and copy the newest good backup %s to its place",
		}.With(fault.OneLine(e.Backup))
	}
	return lang.Text{"%s bị hỏng: %s; %s.", "%s is damaged: %s; %s."}.With(where, backup, e.written())
}

// written says where what could be read was written, and how to take it in.
func (e *RescueError) written() lang.Text {
	if len(e.Archives) == 0 {
		return lang.Text{"không ghi riêng được gì từ tệp ấy", "nothing of it could be written elsewhere"}
	}
	take := lang.Text{
		"đưa vào tệp mới bằng “thuky --db MỚI.db restore”", "bring it into a new file with “thuky --db NEW.db restore”",
	}
	var named []lang.Text
	for i, a := range e.Archives {
		if i == mostNamed {
			named = append(named, lang.Text{"%d tệp khác cùng chỗ", "%d more beside them"}.With(len(e.Archives)-i))
			break
		}
		what := lang.Text{"đủ", "all of them"}
		if a.Gaps != nil {
			what = a.Gaps.Words()
			take = lang.Text{
				"“thuky --db MỚI.db restore” đưa vào tệp mới đến chỗ thiếu đầu tiên",
				"“thuky --db NEW.db restore” takes it into a new file up to the first gap",
			}
		}
		named = append(named,
			lang.Text{"%s (%d bản ghi, %s)", "%s (%d event(s), %s)"}.With(fault.OneLine(a.Path), a.Events, what))
	}
	return lang.Text{"phần đọc được đã ghi vào %s, %s", "what could be read was written to %s, %s"}.With(lang.Join(named,
		", "),
		take)
}

// Rescue adds to the news that a database is damaged what there is to go on from, and leaves every other error as it
// is. It finds the newest good automatic backup and writes what Salvage reads into archives beside the database, for
// this user only; no file is replaced, and what an earlier rescue wrote is not written again. What cannot be
// written, or read because a program holds the database, is left out. The database itself stays as it is.
//
// A file that has lost both its head pages does not look like a database any more: it is taken for a damaged one
// where events are found in it, or backups of it.
func Rescue(err error) error {
	known, ok := errors.AsType[*fault.Error](err)
	if !ok || known.Path == "" || known.Line != 0 || !errors.Is(known.Kind, fault.ErrDamaged) && !errors.Is(known.Kind, fault.ErrNotDatabase) {
		return err
	}
	// What cannot be read is left out: the damage itself has been told.
	found, _ := store.Salvage(known.Path)
	if errors.Is(known.Kind, fault.ErrNotDatabase) {
		if _, none := Newest(known.Path, store.Any); len(found) == 0 && none != nil {
			return err
		}
		err = fault.Damaged(known.Path, "%w", err)
	}
	return rescued(err, known.Path, found)
}

// rescued is Rescue for what has been salvaged.
func rescued(err error, path string, found []archive.Archive) error {
	r := &RescueError{Err: err}
	if backup, backupErr := Newest(path, store.Any); backupErr == nil {
		r.Backup = backup
	}
	for _, s := range found {
		if at, writeErr := archiveRescued(filepath.Dir(path), s); writeErr == nil {
			r.Archives = append(r.Archives, RescuedArchive{at, len(s.Events), s.Gaps})
		}
	}
	return r
}

// mostRescues is how many different archives of one meeting are written into a folder.
const mostRescues = 99

// archiveRescued writes an archive under a name that is free, unless it stands there already.
func archiveRescued(folder string, s archive.Archive) (path string, err error) {
	for n := 1; n <= mostRescues; n++ {
		path = filepath.Join(folder, s.ID+"-cuu-duoc.jsonl")
		if n > 1 {
			path = filepath.Join(folder, fmt.Sprintf("%s-cuu-duoc-%d.jsonl", s.ID, n))
		}
		if holdsRecord(path, s) {
			return path, nil
		}
		err = disk.Write(path, s.File, disk.Link)
		if !errors.Is(err, fs.ErrExist) {
			return path, err
		}
	}
	return "", err
}

// holdsRecord reports whether the archive at path is of these events and no others.
func holdsRecord(path string, s archive.Archive) bool {
	there, err := archive.ReadFile(path)
	return err == nil && !there.Old && there.ID == s.ID && (there.Gaps == nil) == (s.Gaps == nil) &&
		slices.EqualFunc(there.Events, s.Events, func(a, b meeting.Event) bool { return a.Hash == b.Hash })
}

// rescue is Rescue for damage that is found while the store is open. A second time it says the same again.
func (k *Keeper) rescue(err error) error {
	known, ok := errors.AsType[*fault.Error](err)
	if !ok || !errors.Is(known.Kind, fault.ErrDamaged) {
		return err
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.rescues[known.Meeting] == nil {
		found, _ := k.Salvage() // what cannot be read is left out
		k.rescues[known.Meeting] = rescued(err, k.Path(), found)
	}
	return k.rescues[known.Meeting]
}

// rescueUnjoined writes every meeting of which the backup at path does not hold what was saved into an archive beside the
// database, as it stands, and names them in a *RescueError about its overwriting.
func (k *Keeper) rescueUnjoined(path string) error {
	var unjoined []archive.Archive
	err := checkFile(path, func(made *store.Store) error {
		for _, end := range k.Saved() {
			if _, rest, err := made.Lacks(end); err == nil && len(rest) == 0 {
				continue
			}
			if gaps := archive.GapsIn(end.Events, end.Events[len(end.Events)-1].Seq); len(gaps.Missing) > 0 {
				end.Gaps = gaps
			}
			unjoined = append(unjoined, end)
		}
		return nil
	})
	if err != nil || len(unjoined) == 0 {
		return err
	}
	return rescued(&fault.Error{Kind: fault.ErrMoved, Path: k.Path()}, k.Path(), unjoined)
}
