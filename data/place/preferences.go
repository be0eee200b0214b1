package place

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"

	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/regular"
	"thuky/meeting/lang"
)

// Preferences are the user's choices for the terminal interface. They apply to
// every database.
type Preferences struct {
	Lang  string `json:"lang,omitempty"`
	Theme string `json:"theme,omitempty"`
}

// preferencesPath returns the path of the preferences file, which is next to
// the default database.
func preferencesPath() (string, error) {
	database, err := DefaultPath()
	return filepath.Join(filepath.Dir(database), "preferences.json"), err
}

// ReadPreferences returns the saved preferences, or the zero value if there are
// none or they cannot be read.
func ReadPreferences() Preferences {
	path, err := preferencesPath()
	if err != nil {
		return Preferences{}
	}
	f, err := regular.Open(path)
	if err != nil {
		return Preferences{}
	}
	const maxBytes = 1 << 12 // about fifty times the usual size
	var p Preferences
	if errors.Join(json.NewDecoder(io.LimitReader(f, maxBytes)).Decode(&p), f.Close()) != nil {
		return Preferences{}
	}
	return p
}

// Save writes the preferences to disk for the next start.
func (p Preferences) Save() error {
	path, err := preferencesPath()
	if err == nil {
		err = disk.MakeFolder(filepath.Dir(path))
	}
	if err == nil {
		err = disk.Write(path, func(f *os.File) error { return json.NewEncoder(f).Encode(p) }, disk.Rename)
	}
	if err == nil {
		return nil
	}
	saveErr := lang.Errorf(nil, lang.Text{
		"Lần mở sau sẽ không nhớ ngôn ngữ và giao diện vừa chọn vì chưa ghi được %s: kiểm tra quyền ghi thư mục ấy và chỗ trống trên đĩa.",
		"The language and the theme are not kept for the next start, since %s was not written: check the permissions of its folder, and the room on the disk.",
	}, fault.OneLine(path))
	saveErr.Cause = err
	return saveErr
}
