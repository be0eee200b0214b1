package export

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/meeting/lang"
)

// ErrName is a name of which nothing is left that could name a file.
var ErrName = errors.New("no name for a file")

// FileError says which step of writing a file failed, and where. It wraps the cause.
type FileError struct {
	Step string // "make folder", "name", "create", "render", "write" or "replace"
	Path string // of the folder or the file
	Err  error
}

func (e *FileError) Error() string { return fmt.Sprintf("%s %s: %v", e.Step, e.Path, e.Err) }

// Unwrap gives the cause.
func (e *FileError) Unwrap() error { return e.Err }

// Sentence says it for a person.
func (e *FileError) Sentence() lang.Text {
	said := lang.Text{
		"Chưa ghi được %s: kiểm tra đĩa hoặc chọn thư mục khác rồi làm lại.",
		"%s was not written: check the disk or choose another folder, and do it again.",
	}
	switch {
	case errors.Is(e.Err, ErrName):
		said = lang.Text{
			"Không có tên để ghi tệp trong %s: chọn tên khác.", "There is no name for a file in %s: choose another.",
		}
	case e.InTheWay():
		said = lang.Text{
			"Không lập được thư mục %s vì có một tệp trên đường dẫn ấy: chọn thư mục khác.",
			"The folder %s cannot be made since a file stands on its path: choose another folder.",
		}
	case errors.Is(e.Err, fs.ErrPermission) && e.Step == "replace":
		said = lang.Text{
			"Không thay được %s: đóng tệp ấy trong chương trình khác rồi làm lại.",
			"%s cannot be replaced: close it in the other program and do it again.",
		}
	case errors.Is(e.Err, fs.ErrPermission):
		said = lang.Text{
			"Không có quyền ghi %s: kiểm tra quyền truy cập hoặc chọn thư mục khác.",
			"No permission to write %s: check its permissions, or choose another folder.",
		}
	case errors.Is(fault.Saving(e.Path, e.Err), fault.ErrReadOnly):
		said = lang.Text{
			"Không ghi được %s vì nơi ấy chỉ đọc được: chọn thư mục khác.",
			"%s lies where nothing can be written: choose another folder.",
		}
	case errors.Is(fault.Saving(e.Path, e.Err), fault.ErrFull):
		said = lang.Text{
			"Đĩa đã đầy, chưa ghi được %s: giải phóng chỗ trống hoặc chọn thư mục khác rồi làm lại.",
			"The disk is full and %s was not written: make room or choose another folder, and do it again.",
		}
	case e.Step == "render":
		said = lang.Text{
			"Không trình bày được %s: xuất riêng các văn bản khác.",
			"%s cannot be laid out: export the other papers without it.",
		}
	}
	return said.With(e.Path)
}

// InTheWay says whether a file stands where there must be a folder.
func (e *FileError) InTheWay() bool {
	if e.Step != "make folder" {
		return false
	}
	for path := e.Path; ; path = filepath.Dir(path) {
		if info, err := os.Stat(path); err == nil {
			return !info.IsDir()
		}
		if path == filepath.Dir(path) {
			return false
		}
	}
}

// Write puts what render writes into the file name in dir, which it makes (0700) if need be, and gives the path of
// the file (0600). Name is taken through [FileName] first.
//
// The file is written beside, synced, and renamed: whatever fails, an old file of that name stays whole and no half
// of a new one is left. Where the old file cannot be replaced, as on Windows while Word holds it, the new one is
// called "name-2.ext", or "-3" up to "-9"; the caller sees it from the path. Every error is a [*FileError].
func Write(dir, name string, render func(io.Writer) error) (path string, err error) {
	return write(dir, name, render, disk.Rename)
}

func write(dir, name string, render func(io.Writer) error, rename func(from, to string) error) (string, error) {
	safe, err := FileName(name)
	if err != nil {
		return "", &FileError{Step: "name", Path: dir, Err: err}
	}
	return writeAs(dir, safe, render, rename)
}

// writeAs is write for a name that is safe.
func writeAs(dir, safe string, render func(io.Writer) error, rename func(from, to string) error) (string, error) {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", &FileError{Step: "make folder", Path: dir, Err: err}
	}
	path := filepath.Join(dir, safe)
	placed, step := "", "create"
	err := disk.Write(path, func(beside *os.File) error {
		step = "render"
		if err := render(beside); err != nil {
			return err
		}
		step = "write"
		return nil
	}, func(from, _ string) (err error) {
		step = "replace"
		placed, err = replace(from, path, rename)
		return err
	})
	if err != nil {
		return "", &FileError{Step: step, Path: path, Err: err}
	}
	return placed, nil
}

// replace renames from to path or, where something stands there that gives no way, to the next free name.
func replace(from, path string, rename func(from, to string) error) (string, error) {
	const most = 9
	ext := filepath.Ext(path)
	to := path
	for n := 2; ; n++ {
		err := rename(from, to)
		if err == nil {
			return to, nil
		}
		// The reasons differ between systems; that something stands in the way does not.
		if _, missing := os.Lstat(to); missing != nil || n > most {
			return "", err
		}
		to = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(path, ext), n, ext)
	}
}
