package export

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"thuky/data/disk"
	"thuky/meeting/lang"
)

// manifest is the file in a folder of papers that tells what was written there, so that a paper somebody has edited
// since is told from one that may be replaced.
const manifest = ".thuky-papers.json"

// folder is where the papers of a meeting go. A file of an earlier time is replaced, unless it was edited meanwhile.
type folder struct {
	dir   string
	lang  lang.Lang         // of the names of its files
	sums  map[string]string // of each file as it was written, by its name
	paths []string          // written, and kept aside
}

// leftOver is the age from which a file that is being written is of no writer any more: one that was killed left it.
const leftOver = time.Minute

// openFolder reads what was written into a folder, if it is there, and removes what a writer that was killed left in it.
// What cannot be read is not known: then every file is taken for edited, and kept.
func openFolder(dir string, l lang.Lang) *folder {
	disk.RemoveLeft(dir, leftOver)
	f := &folder{dir: dir, lang: l, sums: map[string]string{}}
	if raw, err := os.ReadFile(filepath.Join(dir, manifest)); err == nil {
		_ = json.Unmarshal(raw, &f.sums)
	}
	if f.sums == nil { // "null"
		f.sums = map[string]string{}
	}
	return f
}

// edited marks the name of a file that is kept since somebody has edited it.
var edited = lang.Text{"-da-sua", "-edited"}

// write writes a file. One of that name that was edited is kept beside it first, as "name-edited.ext".
func (f *folder) write(name string, render func(io.Writer) error) error {
	sum := sha256.New()
	path, err := write(f.dir, name, func(w io.Writer) error { return render(io.MultiWriter(w, sum)) },
		func(from, to string) error {
			kept, err := f.keepEdited(to, from)
			if err != nil {
				return err
			}
			if err := disk.Rename(from, to); err != nil {
				return err
			}
			if kept != "" {
				f.paths = append(f.paths, kept)
			}
			return nil
		})
	if err != nil {
		return err
	}
	f.sums[filepath.Base(path)] = hex.EncodeToString(sum.Sum(nil))
	f.paths = append(f.paths, path)
	return nil
}

// keepEdited gives an edited file another name, and says which; a file that is as it was written, or as it will be, is left to
// be replaced.
func (f *folder) keepEdited(path, coming string) (kept string, err error) {
	now, err := sumOf(path)
	if errors.Is(err, fs.ErrNotExist) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	next, err := sumOf(coming)
	if err != nil || now == next || now == f.sums[filepath.Base(path)] {
		return "", err
	}
	ext := filepath.Ext(path)
	name := strings.TrimSuffix(path, ext) + edited[f.lang]
	for n := 1; ; n++ {
		kept = name + ext
		if n > 1 {
			kept = fmt.Sprintf("%s-%d%s", name, n, ext)
		}
		if _, err := os.Lstat(kept); errors.Is(err, fs.ErrNotExist) {
			return kept, disk.Rename(path, kept)
		}
	}
}

func sumOf(path string) (string, error) {
	file, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer func() { _ = file.Close() }()
	sum := sha256.New()
	if _, err := io.Copy(sum, file); err != nil {
		return "", err
	}
	return hex.EncodeToString(sum.Sum(nil)), nil
}

// close keeps what is known of the files for the next time. That it could not is no reason to say that no papers were
// written: they are kept then, instead of replaced.
func (f *folder) close() {
	if len(f.paths) == 0 {
		return
	}
	_, _ = writeAs(f.dir, manifest, func(w io.Writer) error { return json.NewEncoder(w).Encode(f.sums) }, disk.Rename)
}
