package backup

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"thuky/data/disk"
	"thuky/data/fault"
	"thuky/data/place"
	"thuky/data/regular"
	"thuky/data/store"
)

// SecondPlace is the setting that names a folder, such as one on a USB stick, into which every automatic backup goes
// too.
const SecondPlace = "backup-folder"

// Placing is the reason of the first backup into a second place.
const Placing = "place"

// The marker tells the folder that was chosen from an empty one of the same name: where a stick is mounted, such a folder
// stays on the disk when the stick is gone.
const (
	markerFile = "thuky-sao-luu.txt"
	markerText = "Thư mục này nhận bản sao lưu của thuky. Xin giữ lại tệp này: không có nó, thuky không ghi vào đây nữa.\n" +
		"This folder takes backups of thuky. Please keep this file: without it thuky writes here no more.\n"
)

// makeInto is makeBeside into another folder, such as one on a USB stick. The first backup there, for the reason
// "place", marks it, and none makes it (ErrNoFolder): a stick that was pulled out must not become a folder on the disk, nor
// the folder on which it was mounted take its place; nor may it be where the first copies are (ErrFirstPlace). Where the
// folder is gone or not marked nothing is written: ErrAway. from has what is written, so that s need not wait for a slow stick.
func makeInto(
	s *store.Store, from store.Source, folder, reason string, now time.Time, keep int,
) (path string, err error) {
	if reason == Placing {
		err = elsewhere(folder, s.Path())
		if err == nil {
			err = mark(folder)
		}
	} else {
		err = checkMarker(folder, s.Path())
	}
	if err != nil {
		return "", err
	}
	path, err = backUp(from, aside(s, folder), reason, now, keep)
	if _, gone := os.Lstat(filepath.Join(folder, markerFile)); err == nil && gone != nil { // pulled out meanwhile
		return "", errors.Join(away(folder, gone), disk.Remove(path))
	}
	return path, err
}

// IsPlace reports whether a folder was chosen as a second place, on whatever computer.
func IsPlace(folder string) bool {
	_, err := os.Lstat(filepath.Join(folder, markerFile))
	return err == nil
}

// BringProgram puts this program into a second place: on Windows, where a double click there starts it.
func BringProgram(folder string) error {
	program, err := os.Executable()
	if err != nil || !IsPlace(folder) || runtime.GOOS != "windows" {
		return nil //nolint:nilerr // the backups are there all the same
	}
	return bring(program, filepath.Join(folder, "thuky.exe"))
}

func bring(program, to string) error {
	if same, err := sameBytes(program, to); err == nil && same {
		return nil
	}
	content, err := os.ReadFile(program)
	if err != nil {
		return fault.Reading(program, err, fault.ErrNoFile)
	}
	return fault.Writing(to, disk.Write(to, disk.Holding(content), disk.Rename))
}

// elsewhere reports as an error that a folder is where a database or its backups are: one disk lost would take both.
func elsewhere(folder, path string) error {
	at, err := os.Stat(folder)
	if err != nil {
		return nil //nolint:nilerr // what is not there is told by mark
	}
	for _, first := range []string{filepath.Dir(path), Folder(path)} {
		if there, err := os.Stat(first); err == nil && os.SameFile(at, there) {
			return &fault.Error{Kind: fault.ErrFirstPlace, Path: folder}
		}
	}
	return nil
}

// mark marks a folder as a second place. One that was proposed is made.
func mark(folder string) error {
	marker := filepath.Join(folder, markerFile)
	if slices.Contains(place.Sticks(), folder) {
		if err := disk.MakeFolder(folder); err != nil {
			return fault.MakingFolder(folder, err)
		}
	}
	if err := disk.CheckFolder(marker); err != nil {
		return err
	}
	err := disk.Write(marker, disk.Holding([]byte(markerText)), disk.Link)
	if err != nil && !errors.Is(err, fs.ErrExist) {
		return fault.Writing(folder, err)
	}
	return nil
}

// checkMarker reports as an error that a folder is not the one that was chosen for a database. One that was never noted, in
// which backups of it were made before there were markers, is marked now.
func checkMarker(folder, path string) error {
	if _, err := os.Stat(folder); err != nil {
		return away(folder, err)
	}
	_, err := os.Lstat(filepath.Join(folder, markerFile))
	if err == nil {
		return nil
	}
	if all, listErr := backups(series{folder, backupPrefix(path)}); listErr == nil && len(all) > 0 && notedPlace(path).folder != folder {
		return mark(folder)
	}
	return away(folder, err)
}

func away(folder string, err error) error {
	if !errors.Is(err, fs.ErrNotExist) {
		return fault.Saving(folder, err)
	}
	return &fault.Error{Kind: fault.ErrAway, Path: folder, Cause: err}
}

// aside is how the backups of a database lie in the second place, where there may be others of its name: with its
// identity in theirs.
func aside(s *store.Store, folder string) series { return asideOf(s.Path(), folder, s.Identity()) }

func asideOf(path, folder, identity string) series {
	if identity == "" {
		return series{folder, backupPrefix(path)} // as before there were identities
	}
	return series{folder, backupPrefix(path) + identity + "-"}
}

// placeFile is where the second place of a database is noted beside it, with its identity: the setting is lost with the
// database, just when the backups are looked for.
func placeFile(path string) string {
	return filepath.Join(filepath.Dir(path), backupPrefix(path)+"noi-sao-luu.txt")
}

// notePlace notes the second place, unless that has been done.
func notePlace(s *store.Store, folder string) error {
	if notedPlace(s.Path()) == aside(s, folder) {
		return nil
	}
	note := folder + "\n" + s.Identity() + "\n"
	file := placeFile(s.Path())
	return fault.Writing(file, disk.Write(file, disk.Holding([]byte(note)), disk.Rename))
}

// forgetPlace takes back what notePlace noted.
func forgetPlace(path string) error {
	file := placeFile(path)
	if err := disk.Remove(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fault.Writing(file, err)
	}
	return nil
}

// notedPlace is the second place as it was noted; zero where none was.
func notedPlace(path string) series {
	f, err := regular.Open(placeFile(path))
	if err != nil {
		return series{}
	}
	const longest = 1 << 15 // letters of a path
	b, readErr := io.ReadAll(io.LimitReader(f, longest))
	if errors.Join(readErr, f.Close()) != nil {
		return series{}
	}
	folder, rest, _ := strings.Cut(string(b), "\n")
	if !filepath.IsAbs(folder) {
		return series{}
	}
	identity, _, _ := strings.Cut(rest, "\n")
	if !store.IsIdentity(identity) {
		identity = ""
	}
	return asideOf(path, folder, identity)
}
