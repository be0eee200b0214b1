package handover

import (
	"archive/zip"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"thuky/data/attachments"
	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/meeting"
)

// WriteDocuments creates a plain ZIP file with no record. It has the documents in the subfolders of dir, and
// the attachments from files that signed maps from their names in the ZIP file. The results are those of [Write].
func WriteDocuments(
	to, dir string, files attachments.Folder, signed map[string]meeting.Attachment,
) (skipped, err error) {
	names, err := fs.Glob(os.DirFS(dir), "*/*")
	if err != nil {
		return nil, err
	}

	fill := func(f *os.File) error {
		z := zip.NewWriter(f)
		for _, name := range names {
			if isDocument(filepath.Base(name)) {
				skipped = errors.Join(skipped, addFile(z, name, filepath.Join(dir, name)))
			}
		}
		for _, name := range slices.Sorted(maps.Keys(signed)) {
			checkErr, err := addAttachment(z, name, files, signed[name])
			if err != nil {
				return err
			}
			skipped = errors.Join(skipped, checkErr)
		}
		return z.Close()
	}
	err = fault.Writing(to, disk.Write(to, fill, disk.Rename))
	return skipped, err
}
