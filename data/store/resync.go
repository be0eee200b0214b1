package store

import (
	"errors"
	"fmt"
	"io"
	"os"

	"thuky/data/fault"
	"thuky/data/pages"
)

// rewriteAndSync rewrites a database with its own bytes and syncs it, data pages first
// and meta pages last. After a failed sync, a system may mark cached pages as
// written although they never reached the disk. Writing them again makes it
// retry. The caller must hold the file lock.
func rewriteAndSync(path string) (err error) {
	f, err := os.OpenFile(path, os.O_RDWR, 0)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	head, _, err := pages.FindHead(f, info.Size())
	if err != nil {
		return err
	}
	metaEnd, end := int64(2*head.PageSize), int64(head.Pages*head.PageSize)
	if err := rewriteRange(f, metaEnd, end); err != nil {
		return err
	}
	return rewriteRange(f, 0, metaEnd)
}

// rewriteRange reads the bytes in [from, to), writes them back and syncs the
// file.
func rewriteRange(f *os.File, from, to int64) error {
	buf := make([]byte, 1<<20)
	for from < to {
		n, err := f.ReadAt(buf[:min(int64(len(buf)), to-from)], from)
		if err != nil && !errors.Is(err, io.EOF) {
			return err
		}
		if n == 0 {
			return fmt.Errorf("%w: the file is cut short", fault.ErrDamaged)
		}
		if _, err := f.WriteAt(buf[:n], from); err != nil {
			return err
		}
		from += int64(n)
	}
	return f.Sync()
}
