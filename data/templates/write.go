package templates

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/meeting/lang"
)

// allFiles returns every template file in language l: the blank member lists,
// then the files that belong in the database's folder.
func allFiles(l lang.Lang) ([]File, error) {
	var files []File
	for _, kind := range Kinds() {
		content, err := List(kind, l)
		if err != nil {
			return nil, err
		}
		files = append(files, File{Name: kind.FileName(l), Content: content})
	}
	return append(files, Files(l, time.Now())...), nil
}

// Write writes the default template files in language l to dir, and returns
// their paths. It creates dir if necessary. If any of the files already exists,
// it writes nothing and returns [fault.ErrTaken].
func Write(dir string, l lang.Lang) ([]string, error) {
	files, err := allFiles(l)
	if err != nil {
		return nil, err
	}
	if err := disk.MakeFolder(dir); err != nil {
		return nil, fault.MakingFolder(dir, err)
	}
	var paths, taken []string
	for _, file := range files {
		path := filepath.Join(dir, file.Name)
		paths = append(paths, path)
		if _, err := os.Lstat(path); !errors.Is(err, fs.ErrNotExist) {
			taken = append(taken, path)
		}
	}
	if len(taken) > 0 {
		return nil, &fault.Error{Kind: fault.ErrTaken, Path: strings.Join(taken, ", "), Output: true}
	}
	for i, file := range files {
		err := disk.Write(paths[i], disk.Holding(file.Content), disk.Link)
		if errors.Is(err, fs.ErrExist) { // created since the check above
			err = &fault.Error{Kind: fault.ErrTaken, Path: paths[i], Output: true}
		}
		if err != nil {
			return paths[:i], fault.Writing(paths[i], err)
		}
	}
	return paths, nil
}
