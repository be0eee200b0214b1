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

// SecondLocation is the key of the setting that holds the path of the second
// backup location. That folder, often on a USB stick, gets a copy of every
// automatic backup.
const SecondLocation = "backup-folder"

// Placing is the value of [Keeper.Backup]'s reason argument for the first
// backup to a newly chosen second backup location.
const Placing = "place"

// The marker file distinguishes the chosen folder from an empty one at the same
// path, such as the mount point that remains after a stick is removed.
const (
	markerFile = "thuky-sao-luu.txt"
	markerText = "Thư mục này nhận bản sao lưu của thuky. " +
		"Xin giữ lại tệp này: không có nó, thuky không ghi vào đây nữa.\n" +
		"This folder takes backups of thuky. Please keep this file: without it thuky writes here no more.\n"
)

// backUpToSecondLocation writes a backup of s to folder, the second backup
// location, deletes old backups there, and returns the new path. The from
// argument supplies the contents, so that s need not wait for a slow USB stick.
//
// With the reason Placing it writes a marker file to the folder, which must
// exist (fault.ErrNoFolder) and must not hold the database or its local backups
// (fault.ErrFirstPlace). With any other reason it returns fault.ErrAway if the
// folder or its marker is missing. Backups therefore never go to the local disk
// in place of a removed stick.
func backUpToSecondLocation(
	s *store.Store, from store.Source, folder, reason string, now time.Time, keep int,
) (path string, err error) {
	if reason == Placing {
		err = checkSeparateFolder(folder, s.Path())
		if err == nil {
			err = writeMarker(folder)
		}
	} else {
		err = checkMarker(folder, s.Path())
	}
	if err != nil {
		return "", err
	}
	path, err = writeAndRotate(from, secondSeries(s, folder), reason, now, keep)
	_, markerErr := os.Lstat(filepath.Join(folder, markerFile))
	if err == nil && markerErr != nil { // the stick was removed meanwhile
		return "", errors.Join(unavailableError(folder, markerErr), disk.Remove(path))
	}
	return path, err
}

// IsPlace reports whether folder has been marked as a second backup location,
// by any computer.
func IsPlace(folder string) bool {
	_, err := os.Lstat(filepath.Join(folder, markerFile))
	return err == nil
}

// BringProgram copies the running executable to folder, the second backup
// location, so that a double click starts it on another computer. It does so
// only on Windows, and only if folder is marked as a backup location.
func BringProgram(folder string) error {
	program, err := os.Executable()
	if err != nil || !IsPlace(folder) || runtime.GOOS != "windows" {
		return nil //nolint:nilerr // the backups do not depend on the program
	}
	return copyIfDifferent(program, filepath.Join(folder, "thuky.exe"))
}

// copyIfDifferent copies the executable at the first path to the second path,
// unless an identical file is already there.
func copyIfDifferent(program, to string) error {
	if same, err := sameBytes(program, to); err == nil && same {
		return nil
	}
	content, err := os.ReadFile(program)
	if err != nil {
		return fault.Reading(program, err, fault.ErrNoFile)
	}
	return fault.Writing(to, disk.Write(to, disk.Holding(content), disk.Rename))
}

// checkSeparateFolder returns fault.ErrFirstPlace if folder holds the database
// at path or its local backups. Losing one disk would then lose both copies.
func checkSeparateFolder(folder, path string) error {
	info, err := os.Stat(folder)
	if err != nil {
		return nil //nolint:nilerr // writeMarker reports a missing folder
	}
	for _, first := range []string{filepath.Dir(path), Folder(path)} {
		if firstInfo, err := os.Stat(first); err == nil && os.SameFile(info, firstInfo) {
			return &fault.Error{Kind: fault.ErrFirstPlace, Path: folder}
		}
	}
	return nil
}

// writeMarker writes the file that marks folder as a second backup location. It
// creates a missing folder only if that is the default folder on a USB stick;
// see place.Sticks.
func writeMarker(folder string) error {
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

// checkMarker returns an error unless folder has the marker file that
// identifies a second backup location.
//
// Older versions wrote no marker, so checkMarker adds one to a folder that has
// backups of the database at path. It does not do so if the file at
// locationNotePath already names the folder.
func checkMarker(folder, path string) error {
	if _, err := os.Stat(folder); err != nil {
		return unavailableError(folder, err)
	}
	_, err := os.Lstat(filepath.Join(folder, markerFile))
	if err == nil {
		return nil
	}
	existing, listErr := listBackups(backupSeries{folder, backupPrefix(path)})
	if listErr == nil && len(existing) > 0 && readLocationNote(path).folder != folder {
		return writeMarker(folder)
	}
	return unavailableError(folder, err)
}

// unavailableError classifies an error from accessing the second backup
// location. A missing file becomes fault.ErrAway.
func unavailableError(folder string, err error) error {
	if !errors.Is(err, fs.ErrNotExist) {
		return fault.Saving(folder, err)
	}
	return &fault.Error{Kind: fault.ErrAway, Path: folder, Cause: err}
}

// secondSeries returns the folder and file name prefix of the backups of s in
// the second backup location. The prefix includes the database's random ID,
// because other databases with the same file name may share the folder.
func secondSeries(s *store.Store, folder string) backupSeries {
	return secondSeriesByIdentity(s.Path(), folder, s.Identity())
}

// secondSeriesByIdentity returns the folder and file name prefix of a
// database's backups in the second backup location. Unlike secondSeries, it
// takes the database's path and random ID, so the database need not be open.
func secondSeriesByIdentity(path, folder, identity string) backupSeries {
	if identity == "" {
		return backupSeries{folder, backupPrefix(path)} // the naming that predates identities
	}
	return backupSeries{folder, backupPrefix(path) + identity + "-"}
}

// locationNotePath returns the path of the location note, a file next to the
// database that records its second backup location and identity. The setting
// alone would be lost with the database, just when the backups are needed.
func locationNotePath(path string) string {
	return filepath.Join(filepath.Dir(path), backupPrefix(path)+"noi-sao-luu.txt")
}

// writeLocationNote records, in a file next to the database, that folder is its
// second backup location. It does nothing if that file is up to date.
func writeLocationNote(s *store.Store, folder string) error {
	if readLocationNote(s.Path()) == secondSeries(s, folder) {
		return nil
	}
	note := folder + "\n" + s.Identity() + "\n"
	file := locationNotePath(s.Path())
	return fault.Writing(file, disk.Write(file, disk.Holding([]byte(note)), disk.Rename))
}

// removeLocationNote deletes the file that names the second backup location of
// the database at path, if it exists.
func removeLocationNote(path string) error {
	file := locationNotePath(path)
	if err := disk.Remove(file); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fault.Writing(file, err)
	}
	return nil
}

// readLocationNote reads the file that names the second backup location of the
// database at path, and returns the series of backups there. It returns the
// zero series if the file is missing or invalid.
func readLocationNote(path string) backupSeries {
	f, err := regular.Open(locationNotePath(path))
	if err != nil {
		return backupSeries{}
	}
	const maxBytes = 1 << 15 // enough for the longest path
	b, readErr := io.ReadAll(io.LimitReader(f, maxBytes))
	if errors.Join(readErr, f.Close()) != nil {
		return backupSeries{}
	}
	folder, rest, _ := strings.Cut(string(b), "\n")
	if !filepath.IsAbs(folder) {
		return backupSeries{}
	}
	identity, _, _ := strings.Cut(rest, "\n")
	if !store.IsIdentity(identity) {
		identity = ""
	}
	return secondSeriesByIdentity(path, folder, identity)
}
