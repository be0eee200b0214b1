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

// ErrName means that a name has no characters that can be used in a file name.
var ErrName = errors.New("no name for a file")

// FileError reports which step of writing a file failed. It wraps the cause.
type FileError struct {
	Step string // "make folder", "name", "create", "render", "write" or "replace"
	Path string // the folder or file concerned
	Err  error
}

func (e *FileError) Error() string { return fmt.Sprintf("%s %s: %v", e.Step, e.Path, e.Err) }

// Unwrap returns the underlying error.
func (e *FileError) Unwrap() error { return e.Err }

// Sentence returns the error message for the user, in each language.
func (e *FileError) Sentence() lang.Text {
	message := lang.Text{
		"Chưa ghi được %s. Hãy kiểm tra đĩa hoặc chọn thư mục khác rồi thử lại.",
		"Cannot write %s. Check the disk or choose another folder, then try again.",
	}
	switch {
	case errors.Is(e.Err, ErrName):
		message = lang.Text{
			"Tên tệp cần ghi trong %s không hợp lệ. Hãy chọn tên khác.",
			"The name of a file in %s is invalid. Choose another name.",
		}
	case e.InTheWay():
		message = lang.Text{
			"Không tạo được thư mục %s vì trên đường dẫn đã có tệp trùng tên. Hãy chọn thư mục khác.",
			"Cannot create the folder %s because part of its path is a file. Choose another folder.",
		}
	case errors.Is(e.Err, fs.ErrPermission) && e.Step == "replace":
		message = lang.Text{
			"Không ghi đè được %s. Hãy đóng tệp đó trong phần mềm khác rồi thử lại.",
			"Cannot replace %s. Close it in any other program, then try again.",
		}
	case errors.Is(e.Err, fs.ErrPermission):
		message = lang.Text{
			"Không có quyền ghi %s. Hãy kiểm tra quyền truy cập hoặc chọn thư mục khác.",
			"You do not have permission to write %s. Check its permissions or choose another folder.",
		}
	case errors.Is(fault.Saving(e.Path, e.Err), fault.ErrReadOnly):
		message = lang.Text{
			"Không ghi được %s vì thư mục chỉ cho phép đọc. Hãy chọn thư mục khác.",
			"Cannot write %s because the location is read-only. Choose another folder.",
		}
	case errors.Is(fault.Saving(e.Path, e.Err), fault.ErrFull):
		message = lang.Text{
			"Đĩa đã đầy, chưa ghi được %s. Hãy giải phóng dung lượng hoặc chọn thư mục khác rồi thử lại.",
			"The disk is full, so %s was not written. Free some space or choose another folder, then try again.",
		}
	case e.Step == "render":
		message = lang.Text{
			"Không dàn trang được %s. Hãy xuất riêng các văn bản còn lại.",
			"Cannot lay out %s. Export the other documents without it.",
		}
	}
	return message.With(e.Path)
}

// InTheWay reports whether a folder could not be created because part of its
// path is a file.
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

// Write creates a file in dir, fills it by calling the given function, and
// returns its path. It first sanitises the name with [fileName]. It creates dir
// with mode 0700 if necessary, and the file with mode 0600.
//
// Write fills a temporary file, syncs it and renames it. A failure therefore
// leaves any old file intact, and no partial file behind. If the old file
// cannot be replaced, as on Windows while Word has it open, the new one is
// named "name-2.ext", and so on up to "name-9.ext". Every error is a
// [*FileError].
func Write(dir, name string, render func(io.Writer) error) (path string, err error) {
	return writeFile(dir, name, render, disk.Rename)
}

// writeFile is like Write, but it uses the given function to move the finished
// file into place.
func writeFile(dir, name string, render func(io.Writer) error, rename func(from, to string) error) (string, error) {
	safeName, err := fileName(name)
	if err != nil {
		return "", &FileError{Step: "name", Path: dir, Err: err}
	}

	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", &FileError{Step: "make folder", Path: dir, Err: err}
	}
	path := filepath.Join(dir, safeName)
	disk.RemoveLeftBy(path) // the secretary may repeat a killed export at once

	placed, step := "", "create"
	err = disk.Write(path, func(temp *os.File) error {
		step = "render"
		if err := render(temp); err != nil {
			return err
		}
		step = "write"
		return nil
	}, func(from, _ string) (err error) {
		step = "replace"
		placed, err = renameWithFallbackNames(from, path, rename)
		return err
	})
	if err != nil {
		return "", &FileError{Step: step, Path: path, Err: err}
	}
	return placed, nil
}

// renameWithFallbackNames moves a file to the given path. If an existing file
// there cannot be replaced, it tries the suffixes -2 to -9. It returns the path
// that it used.
func renameWithFallbackNames(from, path string, rename func(from, to string) error) (string, error) {
	const maxSuffix = 9
	ext := filepath.Ext(path)
	to := path
	for n := 2; ; n++ {
		err := rename(from, to)
		if err == nil {
			return to, nil
		}
		// The error differs between systems, so check instead whether the
		// target exists.
		if _, missing := os.Lstat(to); missing != nil || n > maxSuffix {
			return "", err
		}
		to = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(path, ext), n, ext)
	}
}
