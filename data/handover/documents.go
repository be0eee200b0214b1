package handover

import (
	"archive/zip"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"thuky/data/disk"
	"thuky/data/fault"
)

// WriteDocuments creates a plain ZIP file with no record. It has the documents in the subfolders of dir, and
// the files whose paths scans maps from their names in the ZIP file. The results are those of [Write].
func WriteDocuments(to, dir string, scans map[string]string) (skipped, err error) {
	names, err := fs.Glob(os.DirFS(dir), "*/*")
	if err != nil {
		return nil, err
	}
	paths := map[string]string{}
	maps.Copy(paths, scans)
	for _, name := range names {
		if isDocument(filepath.Base(name)) {
			paths[name] = filepath.Join(dir, name)
		}
	}

	fill := func(f *os.File) error {
		z := zip.NewWriter(f)
		for _, name := range slices.Sorted(maps.Keys(paths)) {
			skipped = errors.Join(skipped, addFile(z, name, paths[name]))
		}
		return z.Close()
	}
	err = fault.Writing(to, disk.Write(to, fill, disk.Rename))
	return skipped, err
}
