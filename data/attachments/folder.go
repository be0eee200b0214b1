// Package attachments stores the files that meetings name by their hash.
//
// A [Folder] lies beside a database, a backup or an archive. A file in it is written once, before any
// event names it, and is checked whenever it is read. The package knows nothing about PDFs.
package attachments

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"thuky/data/backup"
	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/regular"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// FolderName is the name of every Folder, and of the folder within a handover file.
const FolderName = "attachments"

// The reasons why the file of an attachment cannot be read or stored.
var (
	ErrMissing = errors.New("the attachment is missing")
	ErrChanged = errors.New("the attachment has changed")
	ErrSize    = errors.New("the file is empty or too large")
)

// A Folder is the path of a folder of attachments, which may not exist yet.
type Folder string

// In returns the Folder within dir.
func In(dir string) Folder { return Folder(filepath.Join(dir, FolderName)) }

// Beside returns the Folder for the database, backup or archive at path. An automatic backup shares
// that of its database.
func Beside(path string) Folder {
	own := In(filepath.Dir(path))
	dir, _ := filepath.Abs(filepath.Dir(path)) // without it, path is taken for no backup
	if shared := In(filepath.Dir(dir)); dir == backup.Folder(dir) && !own.Exists() && shared.Exists() {
		return shared
	}
	return own
}

// Name returns the name under which a file is stored.
func Name(file meeting.File) string { return file.Sum + file.Extension }

// Path returns the path at which f stores a file.
func (f Folder) Path(file meeting.File) string { return filepath.Join(string(f), Name(file)) }

// Exists reports whether anything has ever been stored in f.
func (f Folder) Exists() bool {
	_, err := os.Stat(string(f))
	return err == nil
}

// Has reports whether f has a file of the right name and size. It reads nothing.
func (f Folder) Has(file meeting.File) bool {
	info, err := os.Stat(f.Path(file))
	return err == nil && (info.Size() == file.Size || file.Size == 0)
}

// Check returns an error that names a unless f has its file unchanged.
func (f Folder) Check(a meeting.Attachment) error { return Copy(io.Discard, f.Open, a) }

// Open opens the file of a without checking it.
func (f Folder) Open(a meeting.Attachment) (io.ReadCloser, error) {
	r, err := regular.Open(f.Path(a.File))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil, Missing(a)
	case err != nil:
		return nil, fault.Reading(f.Path(a.File), err, fault.ErrNoFile)
	}
	return r, nil
}

// Missing returns the error for an attachment whose file is absent.
func Missing(a meeting.Attachment) error {
	return lang.Errorf(ErrMissing, lang.Text{
		"Tệp đính kèm “%s” không có trên máy này. Hãy đính kèm lại đúng tệp đó.",
		"The attachment “%s” is not on this computer. Attach the same file again.",
	}, a.Title)
}

// Copy writes to w the file of a that open returns. If the error is ErrChanged, w has received the wrong bytes.
func Copy(w io.Writer, open Opener, a meeting.Attachment) error {
	r, err := open(a)
	if err != nil {
		return err
	}
	defer func() { _ = r.Close() }() // it was only read

	sum, _, err := copyWithSum(w, r)
	if err == nil && sum != a.File.Sum {
		return lang.Errorf(ErrChanged, lang.Text{
			"Tệp đính kèm “%s” đã bị thay đổi hoặc bị hỏng. Hãy đính kèm lại tệp gốc.",
			"The attachment “%s” has been changed or damaged. Attach the original file again.",
		}, a.Title)
	}
	return err
}

// copyWithSum copies r to w, and returns the hash and the number of the bytes. It stops one byte after
// meeting.MaxFileSize.
func copyWithSum(w io.Writer, r io.Reader) (sum string, size int64, err error) {
	hash := sha256.New()
	size, err = io.Copy(io.MultiWriter(w, hash), io.LimitReader(r, meeting.MaxFileSize+1))
	return hex.EncodeToString(hash.Sum(nil)), size, err
}

// Add stores the bytes of r, and returns their hash and size with the given extension. It first calls
// accept with the path of a temporary copy, and stores nothing if that fails. The file is on the disk when
// Add returns. It replaces a changed file of the same name.
func (f Folder) Add(r io.Reader, extension string, accept func(path string) error) (meeting.File, error) {
	file := meeting.File{Extension: extension}
	fill := func(temp *os.File) (err error) {
		file.Sum, file.Size, err = copyWithSum(temp, r)
		if err == nil && (file.Size == 0 || file.Size > meeting.MaxFileSize) {
			return ErrSize
		}
		return err
	}
	err := f.write(fill, func(temp string) error {
		if err := accept(temp); err != nil {
			return err
		}
		if f.Check(meeting.Attachment{File: file}) == nil { // a viewer may have it open
			now := time.Now()
			_ = os.Chtimes(f.Path(file), now, now) // so that RemoveUnused spares it
			return nil
		}
		return f.publish(temp, file)
	})
	return file, err
}

// Receive stores the file of a that open returns, unless its bytes differ from those that were attached.
func (f Folder) Receive(open Opener, a meeting.Attachment) error {
	r, err := open(a) // first, so that a missing file creates no folder
	if err != nil {
		return err
	}
	defer func() { _ = r.Close() }() // it was only read

	opened := func(meeting.Attachment) (io.ReadCloser, error) { return io.NopCloser(r), nil }
	fill := func(temp *os.File) error { return Copy(temp, opened, a) }
	return f.write(fill, func(temp string) error { return f.publish(temp, a.File) })
}

// write creates f if necessary, and writes a file as [disk.Write] does. An error that the user
// cannot read is taken for a failure of the disk.
func (f Folder) write(fill func(*os.File) error, publish func(temp string) error) error {
	if err := disk.MakeFolder(string(f)); err != nil {
		return fault.MakingFolder(string(f), err)
	}
	disk.RemoveLeft(string(f), time.Hour)

	err := disk.Write(filepath.Join(string(f), "new"), fill, func(temp, _ string) error { return publish(temp) })
	if _, isExplained := lang.Sentence(err); isExplained || errors.Is(err, ErrSize) {
		return err
	}
	return fault.Writing(string(f), err)
}

// publish gives a finished file its name. It makes the file read-only, so that no viewer saves over it.
func (f Folder) publish(temp string, file meeting.File) error {
	_ = os.Chmod(f.Path(file), 0o600) // Windows would not replace a changed file that is read-only
	err := disk.Rename(temp, f.Path(file))
	_ = os.Chmod(f.Path(file), 0o400) // some sticks have no permissions
	return err
}

// CopyTo copies to another folder the files of list that it lacks. The error names each that could not be copied.
func (f Folder) CopyTo(to Folder, list []meeting.Attachment) (err error) {
	for _, a := range list {
		if !to.Has(a.File) {
			err = errors.Join(err, to.Receive(f.Open, a))
		}
	}
	return err
}

// An Opener opens the file of an attachment. The error is ErrMissing if it has no such file.
type Opener func(meeting.Attachment) (io.ReadCloser, error)
