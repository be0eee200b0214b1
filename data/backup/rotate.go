package backup

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/store"
	"thuky/meeting/lazy"
)

// kept is how many automatic backups are kept for each reason.
const kept = 20

// Folder is where makeBeside keeps the backups of the database at path.
func Folder(path string) string { return filepath.Join(filepath.Dir(path), "backups") }

// makeBeside backs the database up into Folder and deletes the oldest of the same reason beyond keep; those
// made for other reasons stay. The reason is a plain word ("opening", "declared", "closing"); now is only written
// into the name, and a clock set back deletes nothing: the names are numbered. Where the newest backup already
// holds exactly this, none is made and its path returned; at a declared result, at the adjournment and before a deletion one
// is made all the same, since the other would go with those of its own reason.
func makeBeside(s *store.Store, reason string, now time.Time, keep int) (path string, err error) {
	at := beside(s.Path())
	if err := makeFolder(at.folder); err != nil {
		return "", fault.Saving(at.folder, err)
	}
	return backUp(s, at, reason, now, keep)
}

// lasting are the reasons whose backups openings and closings must not drive out.
var lasting = map[string]bool{"declared": true, "adjourned": true, "differing": true, deleting: true}

func backUp(from store.Source, at series, reason string, now time.Time, keep int) (path string, err error) {
	if !plainReason().MatchString(reason) {
		return "", fmt.Errorf("data: %q is no reason for a backup: lower-case letters only", reason)
	}
	all, err := backups(at)
	if err != nil {
		return "", err
	}
	made := backup{number: 1, reason: reason}
	if n := len(all); n > 0 {
		made.number = all[n-1].number + 1
	}
	name := fmt.Sprintf("%s%06d-%s-%s.db", at.prefix, made.number, now.Format("20060102T150405"), reason)
	made.path = filepath.Join(at.folder, name)
	if err := store.BackupFile(from, made.path); err != nil {
		return "", err
	}
	if n := len(all); n > 0 && (!lasting[reason] || all[n-1].reason == reason) {
		if same, err := sameBytes(all[n-1].path, made.path); err != nil || same {
			if err == nil {
				return all[n-1].path, disk.Remove(made.path)
			}
			// An old backup that cannot be read is no reason to give up the new one.
			return made.path, nil
		}
	}
	return made.path, discard(append(all, made), reason, keep)
}

// makeFolder makes the last part of folder where it is missing, durably: a power cut must not take the backups
// away with their folder.
func makeFolder(folder string) error {
	err := os.Mkdir(folder, 0o700)
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return disk.SyncFolder(filepath.Dir(folder))
}

// Newest finds the newest automatic backup of the database at path whose every event holds, and which fits, in Folder and in the
// second place. fs.ErrNotExist means that there is none.
func Newest(path string, fits func(*store.Store) error) (string, error) {
	var newest backup
	for _, at := range []series{beside(path), notedPlace(path)} {
		// The numbers of two folders have nothing to do with one another: the time decides.
		if b, ok := newestIn(at, fits); ok && b.made > newest.made {
			newest = b
		}
	}
	if newest.path == "" {
		return "", fmt.Errorf("data: no good backup in %q: %w", Folder(path), fs.ErrNotExist)
	}
	return newest.path, nil
}

// newestIn is Newest for one place; what cannot be read holds none.
func newestIn(at series, fits func(*store.Store) error) (backup, bool) {
	if at.folder == "" {
		return backup{}, false
	}
	all, err := backups(at)
	if err != nil {
		return backup{}, false
	}
	for _, b := range slices.Backward(all) {
		if checkFile(b.path, fits) == nil {
			return b, true
		}
	}
	return backup{}, false
}

// checkFile checks every event of a database, and asks whether it fits.
func checkFile(path string, fits func(*store.Store) error) (err error) {
	s, err := store.OpenReadOnly(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	if err := s.CheckRecords(); err != nil {
		return err
	}
	return fits(s)
}

type backup struct {
	path   string
	number int
	made   string // "20201218T080000"
	reason string
}

var (
	plainReason = lazy.Regexp(`^[a-z]{1,20}$`)
	backupName  = lazy.Regexp(`^(\d{6,9})-(\d{8}T\d{6})-([a-z]+)\.db$`)
)

// series is a folder of backups, and what the names of those of one database begin with there.
type series struct{ folder, prefix string }

// beside is where the backups of the database at path lie beside it.
func beside(path string) series { return series{Folder(path), backupPrefix(path)} }

// backupPrefix keeps the backups of several databases of one folder apart.
func backupPrefix(path string) string {
	base := filepath.Base(path)
	return strings.TrimSuffix(base, filepath.Ext(base)) + "-"
}

// backups lists what makeBeside has made for a database, oldest first. Other files are not looked at.
func backups(at series) ([]backup, error) {
	names, err := os.ReadDir(at.folder)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fault.Opening(at.folder, err)
	}
	var all []backup
	for _, name := range names {
		rest, ours := strings.CutPrefix(name.Name(), at.prefix)
		parts := backupName().FindStringSubmatch(rest)
		if !ours || parts == nil {
			continue
		}
		number, err := strconv.Atoi(parts[1])
		if err != nil {
			continue // nine digits at most are a number
		}
		all = append(all, backup{filepath.Join(at.folder, name.Name()), number, parts[2], parts[3]})
	}
	slices.SortFunc(all, func(a, b backup) int { return a.number - b.number })
	return all, nil
}

// discard deletes the oldest backups of one reason beyond keep, but never the last one, and none for a newest one that
// does not hold: backups of a damaged database must not drive out the good ones.
func discard(all []backup, reason string, keep int) error {
	newest := all[len(all)-1].path
	all = slices.DeleteFunc(all, func(b backup) bool { return b.reason != reason })
	if len(all) <= max(keep, 1) || checkFile(newest, store.Any) != nil {
		return nil
	}
	var errs []error
	for i := range len(all) - max(keep, 1) {
		errs = append(errs, disk.Remove(all[i].path))
	}
	return errors.Join(errs...)
}

// sameBytes reports whether the files a and b have the same contents. It stops
// reading at the first difference.
func sameBytes(a, b string) (bool, error) {
	var files [2]*os.File
	for i, path := range []string{a, b} {
		f, err := os.Open(path)
		if err != nil {
			return false, err
		}
		defer func() { _ = f.Close() }()
		files[i] = f
	}
	const blockSize = 64 << 10
	var blocks [2]bytes.Buffer
	for {
		for i, f := range files {
			blocks[i].Reset()
			if _, err := blocks[i].ReadFrom(io.LimitReader(f, blockSize)); err != nil {
				return false, err
			}
		}
		if same := bytes.Equal(blocks[0].Bytes(), blocks[1].Bytes()); !same || blocks[0].Len() == 0 {
			return same, nil
		}
	}
}
