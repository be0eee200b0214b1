package attachments

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"thuky/data/backup"
	"thuky/data/disk"
	"thuky/data/pages"
	"thuky/data/regular"
	"thuky/meeting"
	"thuky/meeting/lazy"
)

// sumLength is the number of digits with which the name of a stored file starts.
const sumLength = 64

var storedNamePattern = lazy.Regexp(`^[0-9a-f]{64}(\.[a-z0-9]+)?$`)

// Unused returns the paths of the files in f that belong to none of the given attachments. It
// ignores files that this package cannot have stored.
func (f Folder) Unused(used []meeting.Attachment) (paths []string) {
	isUsed := map[string]bool{}
	for _, a := range used {
		isUsed[Name(a.File)] = true
	}

	entries, _ := os.ReadDir(string(f)) // there may be no folder
	for _, e := range entries {
		if storedNamePattern().MatchString(e.Name()) && !isUsed[e.Name()] {
			paths = append(paths, filepath.Join(string(f), e.Name()))
		}
	}
	return paths
}

// RemoveUnused deletes the files beside a database whose hash occurs in no database, archive or automatic
// backup that shares their folder. It spares those stored since the given time, whose event may be on its
// way. If it cannot read a possible record, it deletes nothing.
func RemoveUnused(database string, since time.Time) {
	unnamed := slices.DeleteFunc(In(filepath.Dir(database)).Unused(nil), func(path string) bool {
		info, err := os.Stat(path)
		return err != nil || info.ModTime().After(since)
	})
	if len(unnamed) == 0 {
		return
	}

	records := []string{database} // it usually names them all
	for _, dir := range []string{filepath.Dir(database), backup.Folder(database)} {
		entries, err := os.ReadDir(dir)
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return
		}
		for _, e := range slices.Backward(entries) {
			if !e.IsDir() && e.Type()&os.ModeSocket == 0 {
				records = append(records, filepath.Join(dir, e.Name()))
			}
		}
	}

	for _, record := range records {
		var err error
		if unnamed, err = withoutNamedIn(record, unnamed); err != nil || len(unnamed) == 0 {
			return
		}
	}
	for _, path := range unnamed {
		_ = disk.Remove(path) // the next call tries again
	}
}

// withoutNamedIn removes from paths the files whose hash occurs in a database or an archive. It searches the
// raw bytes, so that a damaged record counts too. A handover file is compressed, and may name any file.
func withoutNamedIn(record string, paths []string) ([]string, error) {
	f, err := regular.Open(record)
	if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // it was only read

	_, isDatabase, _ := pages.ReadHead(f, 0)
	switch extension := filepath.Ext(record); {
	case extension == ".thuky":
		return nil, nil
	case !isDatabase && extension != ".db" && extension != ".jsonl":
		return paths, nil
	}

	block := make([]byte, 1<<20)
	for offset := int64(0); len(paths) > 0; offset += int64(len(block) - sumLength) {
		n, err := f.ReadAt(block, offset)
		paths = slices.DeleteFunc(paths, func(path string) bool {
			return bytes.Contains(block[:n], []byte(filepath.Base(path)[:sumLength]))
		})
		if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, err
		}
	}
	return paths, nil
}
