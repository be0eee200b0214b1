package export

import (
	"errors"
	"io/fs"
	"path/filepath"
	"strings"

	"thuky/data/disk"
	"thuky/meeting/lang"
)

// This file looks after the copy that an export writes if it cannot replace a file, as on
// Windows while Word has it open.

// copyOfPrefix precedes the name of such a copy in a key of the manifest. The value is the
// name of the file that it stands in for. The name alone does not tell, because a meeting
// may also have the documents "ballot" and "ballot-2".
const copyOfPrefix = "copy:"

// A heldWarning reports that a document was written under another name.
type heldWarning struct{ held, written string }

func (w heldWarning) Error() string { return w.Sentence()[lang.English] }

// Warning returns true, because the document was written.
func (heldWarning) Warning() bool { return true }

// Sentence returns the message for the user, in each language.
func (w heldWarning) Sentence() lang.Text {
	return lang.Text{
		"%s đang mở trong phần mềm khác nên vẫn là bản cũ. Bản mới là %s. Để chỉ còn một tệp, hãy đóng rồi xuất lại.",
		"%s is open in another program, so it is out of date. The new version is %s. " +
			"To have one file again, close it and repeat the export.",
	}.With(w.held, w.written)
}

// isOtherDocument reports whether the folder has a file with the given name that was
// exported in its own right.
func (f *exportFolder) isOtherDocument(name string) bool {
	return f.checksums[name] != "" && f.checksums[copyOfPrefix+name] == ""
}

// noteWritten records that the document called wanted is now in the file called written. It
// removes the document's earlier copies, unless the user has edited them.
func (f *exportFolder) noteWritten(wanted, written string) {
	for key, original := range f.checksums {
		if name, isCopy := strings.CutPrefix(key, copyOfPrefix); isCopy && original == wanted {
			f.removeCopy(filepath.Base(name))
		}
	}
	if written == wanted {
		return
	}
	f.checksums[copyOfPrefix+written] = wanted
	f.held = append(f.held, wanted)
	f.warn(heldWarning{wanted, written})
}

// removeCopy removes the named copy if it is unedited. If that fails, the next export tries again.
func (f *exportFolder) removeCopy(name string) {
	path := filepath.Join(f.dir, name)
	sum, err := fileChecksum(path)
	if err == nil && sum == f.checksums[name] {
		err = disk.Remove(path)
	}
	if err == nil || errors.Is(err, fs.ErrNotExist) {
		f.forget(name)
	}
}
