package export

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"thuky/data/disk"
	"thuky/data/internal/exportdir"
)

// This file moves an exported file to another export folder, with its entries in the manifest.

// move moves an unedited file to the folder to, where it is called target. It replaces nothing. The
// manifest of to is saved first, so that the file counts as unedited wherever a crash leaves it.
func (f *exportFolder) move(file string, to *exportFolder, target string) error {
	isSafe := func() error { // Word may save the file while the rename waits for it
		if to.has(target) || !f.isUnedited(file) {
			return fs.ErrExist
		}
		return nil
	}

	to.checksums[target] = f.checksums[file]
	to.setContent(target, f.contentOf(file))
	err := disk.MakeFolder(to.dir)
	if err == nil {
		err = to.checksums.Write(to.dir)
	}
	if err == nil {
		err = disk.RenameIf(filepath.Join(f.dir, file), filepath.Join(to.dir, target), isSafe)
	}
	if err != nil {
		to.forget(target)
		to.saveManifest()
		return err
	}

	if errors.Join(disk.SyncFolder(to.dir), disk.SyncFolder(f.dir)) == nil { // otherwise a power cut may undo it
		f.forget(file)
		f.saveManifest()
	}
	return nil
}

// has reports whether the folder has a file or folder with the given name.
func (f *exportFolder) has(file string) bool {
	_, err := os.Lstat(filepath.Join(f.dir, file))
	return err == nil
}

// isUnedited reports whether a file can be read, and is as it was exported.
func (f *exportFolder) isUnedited(file string) bool {
	sum, err := fileChecksum(filepath.Join(f.dir, file))
	return err == nil && sum == f.checksums[file]
}

// isEdited reports whether a file can be read, and differs from its export.
func (f *exportFolder) isEdited(file string) bool {
	sum, err := fileChecksum(filepath.Join(f.dir, file))
	return err == nil && sum != f.checksums[file]
}

// unusedName returns file, or else the first of "file-2.ext", "file-3.ext" and so on that the folder lacks.
func (f *exportFolder) unusedName(file string) string {
	ext := filepath.Ext(file)
	unused := file
	for n := 2; f.has(unused); n++ {
		unused = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(file, ext), n, ext)
	}
	return unused
}

// originalName returns the name that an export gives to the document in a file.
func (f *exportFolder) originalName(file string) string {
	return filepath.Base(cmp.Or(f.checksums[originalPrefix+file], f.checksums[copyOfPrefix+file], file))
}

// forget removes a file from the manifest.
func (f *exportFolder) forget(file string) {
	prefixes := []string{
		"", exportdir.ContentPrefix, exportdir.EventPrefix, copyOfPrefix, reprintPrefix, originalPrefix,
	}
	for _, prefix := range prefixes {
		delete(f.checksums, prefix+file)
	}
}

// removeIfEmpty removes the folder if it has only its manifest. It ignores errors.
func (f *exportFolder) removeIfEmpty() {
	if entries := f.entries(); len(entries) == 1 && entries[0].Name() == exportdir.ManifestName {
		_ = disk.Remove(filepath.Join(f.dir, exportdir.ManifestName))
		_ = os.Remove(f.dir)
	}
}
