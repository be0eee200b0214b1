// Package handover makes one file of all that next year's secretary needs, in another office and on another computer, and takes it
// there: the record, the folder of papers, and the office's own kinds of meeting, rules and words. It knows no database, and does
// not look into the papers.
package handover

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"thuky/data/archive"
	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/regular"
	"thuky/data/templates"
)

// Extension is that of the file: a ZIP, so that its papers can be read without this program too.
const Extension = ".thuky"

// Named reports whether a path is that of such a file.
func Named(path string) bool { return strings.EqualFold(filepath.Ext(path), Extension) }

// kept are the rules that were kept from meetings: see meeting.ProfilesKey.
const kept = "kept-rules.json"

// papers is their folder in it; what is not in a folder is the record and the office's own files.
const papers = "papers/"

// What is packed and unpacked beside the record at most, whoever made the file, in bytes.
const (
	MaxPaper = 64 << 20 // a scan of many pages
	maxAll   = 1 << 30
)

// kinds are the extensions of papers, and of copies of what was signed.
var kinds = []string{".docx", ".pdf", ".md", ".html", ".xlsx", ".csv", ".json", ".ics", ".jpg", ".jpeg", ".png"}

func isPaper(name string) bool {
	return !strings.HasPrefix(name, ".") && slices.Contains(kinds, strings.ToLower(filepath.Ext(name)))
}

// own are the office's own files, and what finds out whether one can be used.
var own = map[string]func(name string, content io.Reader) error{
	templates.AgendaFile:  func(name string, r io.Reader) error { _, err := templates.Agendas(name, r); return err },
	templates.RulesFile:   func(name string, r io.Reader) error { _, err := templates.Rules(name, r); return err },
	templates.PhrasesFile: func(name string, r io.Reader) error { _, err := templates.Phrases(name, r); return err },
}

// notepad is what Notepad may have put behind the name of an office's own file.
const notepad = ".txt"

// Write writes a meeting's record to a file, with the papers in a folder and the office's own files in another; left says which of
// those could not be packed, where all else is in the file. rules are those kept from meetings, as they are stored.
func Write(to string, a archive.Archive, folder, office string, rules []byte) (left, err error) {
	return WriteWith(to, a, folder, office, rules, disk.Rename)
}

// WriteWith is like Write, but calls rename to move the finished file into
// place. If rename returns an error, the file at to stays as it was.
func WriteWith(
	to string, a archive.Archive, folder, office string, rules []byte, rename func(from, to string) error,
) (left, err error) {
	fill := func(f *os.File) error {
		z := zip.NewWriter(f)
		w, err := z.Create(archive.Packed)
		if err == nil {
			err = a.Write(w)
		}
		if w, none := z.Create(kept); none == nil {
			_, none = w.Write(rules)
			err = errors.Join(err, none)
		}
		for name := range own {
			if from := filepath.Join(office, name); !there(from) {
				left = errors.Join(left, add(z, name, from+notepad))
			} else {
				left = errors.Join(left, add(z, name, from))
			}
		}
		entries, readErr := os.ReadDir(folder)
		left = errors.Join(left, readErr)
		for _, e := range entries {
			if e.Type().IsRegular() && isPaper(e.Name()) {
				left = errors.Join(left, add(z, papers+e.Name(), filepath.Join(folder, e.Name())))
			}
		}
		return errors.Join(err, z.Close())
	}
	err = fault.Writing(to, disk.Write(to, fill, rename))
	return left, err
}

func there(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// add packs a file, where there is one.
func add(z *zip.Writer, name, from string) (err error) {
	f, err := regular.Open(from)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	if err != nil {
		return fault.Reading(from, err, fault.ErrNoFile)
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	info, err := f.Stat()
	if err != nil {
		return fault.Reading(from, err, fault.ErrNoFile)
	}
	if info.Size() > MaxPaper {
		return &fault.Error{Kind: fault.ErrTooLarge, Path: from}
	}
	w, err := z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: info.ModTime()})
	if err == nil {
		_, err = io.Copy(w, f)
	}
	return err
}

// Unpack puts what lies beside the record in its place: papers into one folder, the office's own files into another. What is there
// already stays as it is, and one that cannot be used is left out. Where something could not be taken the error says what; all else
// is. An archive alone has nothing beside it.
func Unpack(from, folder, office string) error {
	z, err := zip.OpenReader(from)
	if errors.Is(err, zip.ErrFormat) {
		return nil
	}
	if err != nil {
		return fault.Reading(from, err, fault.ErrNotArchive)
	}
	var left error
	room := int64(maxAll)
	for _, f := range z.File {
		dir, name := path.Split(f.Name)
		check, isOwn := own[name]
		to := filepath.Join(folder, name)
		switch {
		case !filepath.IsLocal(name) || strings.ContainsAny(name, `\:`):
			continue
		case dir == "" && isOwn:
			to = filepath.Join(office, name)
			if there(to + notepad) {
				continue
			}
		case dir != papers || !isPaper(name):
			continue
		}
		content, err := read(f, min(MaxPaper, room))
		if err == nil && dir == "" {
			err = check(f.Name, bytes.NewReader(content))
		}
		if err == nil {
			room -= int64(len(content))
			err = put(to, content)
		}
		left = errors.Join(left, err)
	}
	return errors.Join(left, z.Close())
}

// Rules are the rules kept from meetings in such a file, as they are stored; none where there are none.
func Rules(from string) []byte {
	z, err := zip.OpenReader(from)
	if err != nil {
		return nil
	}
	defer func() { _ = z.Close() }()
	for _, f := range z.File {
		if f.Name == kept {
			rules, _ := read(f, MaxPaper)
			return rules
		}
	}
	return nil
}

// read reads a file that is packed, of at most so many bytes.
func read(f *zip.File, most int64) (content []byte, err error) {
	r, err := f.Open()
	if err != nil {
		return nil, fault.Reading(f.Name, err, fault.ErrNotArchive)
	}
	defer func() { err = errors.Join(err, r.Close()) }()
	content, err = io.ReadAll(io.LimitReader(r, most+1))
	switch {
	case err != nil:
		return nil, fault.Reading(f.Name, err, fault.ErrNotArchive)
	case int64(len(content)) > most:
		return nil, &fault.Error{Kind: fault.ErrTooLarge, Path: f.Name}
	}
	return content, nil
}

// put writes a file where none stands.
func put(to string, content []byte) error {
	if err := disk.MakeFolder(filepath.Dir(to)); err != nil {
		return fault.MakingFolder(filepath.Dir(to), err)
	}
	if err := disk.Write(to, disk.Holding(content), disk.Link); !errors.Is(err, fs.ErrExist) {
		return fault.Writing(to, err)
	}
	return nil
}
