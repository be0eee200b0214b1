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

// backupsPerReason is the number of automatic backups retained for each reason.
const backupsPerReason = 20

// Folder returns the folder for the automatic backups of the database at path.
func Folder(path string) string { return filepath.Join(filepath.Dir(path), "backups") }

// backUpLocally writes a backup of s to the backups folder next to the
// database, and returns its path. The keep argument is the number of backups
// with the same reason to retain; see writeAndRotate.
func backUpLocally(s *store.Store, reason string, now time.Time, keep int) (path string, err error) {
	series := localSeries(s.Path())
	if err := makeBackupFolder(series.folder); err != nil {
		return "", fault.Saving(series.folder, err)
	}
	return writeAndRotate(s, series, reason, now, keep)
}

// milestoneReasons lists the occasions, such as declaring a result, that get
// their own backup even if the previous backup, made for another reason, is
// identical. That earlier backup could be deleted as routine opening and
// closing adds newer ones.
var milestoneReasons = map[string]bool{"declared": true, "adjourned": true, "differing": true, reasonDeleting: true}

// writeAndRotate writes a new backup of a database to the folder of the given
// series, and returns its path. It then deletes the oldest backups with the
// same reason; the keep argument is the number to retain. If the previous
// backup is identical, it returns that one instead, except as milestoneReasons
// describes.
//
// The reason is a lower-case word such as "opening". The given time is used
// only in the file name. Backups are ordered by number, so setting the clock
// back deletes nothing.
func writeAndRotate(
	from store.Source, series backupSeries, reason string, now time.Time, keep int,
) (path string, err error) {
	if !reasonPattern().MatchString(reason) {
		return "", fmt.Errorf("data: %q is no reason for a backup: lower-case letters only", reason)
	}
	existing, err := listBackups(series)
	if err != nil {
		return "", err
	}
	made := backupFile{number: 1, reason: reason}
	if n := len(existing); n > 0 {
		made.number = existing[n-1].number + 1
	}
	name := fmt.Sprintf("%s%06d-%s-%s.db", series.prefix, made.number, now.Format("20060102T150405"), reason)
	made.path = filepath.Join(series.folder, name)
	if err := store.BackupFile(from, made.path); err != nil {
		return "", err
	}
	if n := len(existing); n > 0 && (!milestoneReasons[reason] || existing[n-1].reason == reason) {
		if same, err := sameBytes(existing[n-1].path, made.path); err != nil || same {
			if err == nil {
				return existing[n-1].path, disk.Remove(made.path)
			}
			// The old backup is unreadable, so keep the new one.
			return made.path, nil
		}
	}
	return made.path, pruneBackups(append(existing, made), reason, keep)
}

// makeBackupFolder creates folder, but not its parents, if it is missing. It
// syncs the parent, so that a power cut cannot lose the folder with its
// backups.
func makeBackupFolder(folder string) error {
	err := os.Mkdir(folder, 0o700)
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	if err != nil {
		return err
	}
	return disk.SyncFolder(filepath.Dir(folder))
}

// Newest returns the path of the newest usable automatic backup of the database
// at path. A backup is usable if all its records are readable and the accept
// function returns nil for it. Newest searches [Folder] and the second backup
// location. The error wraps fs.ErrNotExist if there is none.
func Newest(path string, accept func(*store.Store) error) (string, error) {
	var newest backupFile
	for _, series := range []backupSeries{localSeries(path), readLocationNote(path)} {
		// The two folders are numbered independently, so compare times.
		if b, ok := newestInSeries(series, accept); ok && b.timestamp > newest.timestamp {
			newest = b
		}
	}
	if newest.path == "" {
		return "", fmt.Errorf("data: no good backup in %q: %w", Folder(path), fs.ErrNotExist)
	}
	return newest.path, nil
}

// newestInSeries returns the newest usable backup in the given series, or false
// if there is none. A backup is usable if all its records are readable and the
// accept function returns nil for it. An unreadable folder counts as empty.
func newestInSeries(series backupSeries, accept func(*store.Store) error) (backupFile, bool) {
	if series.folder == "" {
		return backupFile{}, false
	}
	files, err := listBackups(series)
	if err != nil {
		return backupFile{}, false
	}
	for _, b := range slices.Backward(files) {
		if checkBackup(b.path, accept) == nil {
			return b, true
		}
	}
	return backupFile{}, false
}

// checkBackup checks every record of the database at path, and then calls
// accept on it.
func checkBackup(path string, accept func(*store.Store) error) (err error) {
	s, err := store.OpenReadOnly(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, s.Close()) }()
	if err := s.CheckRecords(); err != nil {
		return err
	}
	return accept(s)
}

// A backupFile describes an automatic backup, as parsed from its name.
type backupFile struct {
	path      string
	number    int
	timestamp string // "20201218T080000"
	reason    string
}

var (
	reasonPattern     = lazy.Regexp(`^[a-z]{1,20}$`)
	backupNamePattern = lazy.Regexp(`^(\d{6,9})-(\d{8}T\d{6})-([a-z]+)\.db$`)
)

// A backupSeries locates the backups of one database by their folder and file
// name prefix.
type backupSeries struct{ folder, prefix string }

// localSeries returns the series of backups next to the database at path.
func localSeries(path string) backupSeries { return backupSeries{Folder(path), backupPrefix(path)} }

// backupPrefix returns the file name prefix that distinguishes the backups of
// several databases in one folder.
func backupPrefix(path string) string {
	base := filepath.Base(path)
	return strings.TrimSuffix(base, filepath.Ext(base)) + "-"
}

// listBackups returns the backups in series, oldest first. It ignores other
// files.
func listBackups(series backupSeries) ([]backupFile, error) {
	names, err := os.ReadDir(series.folder)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, fault.Opening(series.folder, err)
	}
	var files []backupFile
	for _, name := range names {
		rest, ours := strings.CutPrefix(name.Name(), series.prefix)
		parts := backupNamePattern().FindStringSubmatch(rest)
		if !ours || parts == nil {
			continue
		}
		number, err := strconv.Atoi(parts[1])
		if err != nil {
			continue // cannot happen: the pattern allows at most nine digits
		}
		files = append(files, backupFile{filepath.Join(series.folder, name.Name()), number, parts[2], parts[3]})
	}
	slices.SortFunc(files, func(a, b backupFile) int { return a.number - b.number })
	return files, nil
}

// pruneBackups deletes the oldest backups with the given reason. The keep
// argument is the number to retain, and at least one always remains. It deletes
// nothing if the newest backup is invalid, so that backups of a damaged
// database do not displace good ones.
func pruneBackups(files []backupFile, reason string, keep int) error {
	newest := files[len(files)-1].path
	files = slices.DeleteFunc(files, func(b backupFile) bool { return b.reason != reason })
	if len(files) <= max(keep, 1) || checkBackup(newest, store.Any) != nil {
		return nil
	}
	var errs []error
	for i := range len(files) - max(keep, 1) {
		errs = append(errs, disk.Remove(files[i].path))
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
