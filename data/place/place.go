// Package place finds the standard locations on this computer: the database
// ([DefaultPath]), the user's folders ([UserFolders]) and removable drives
// ([Sticks]). It also saves the user's [Preferences].
//
// It opens no database. Under data it may import only disk, fault, regular and
// sandbox.
package place

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"

	"thuky/data/fault"
)

// DefaultPath returns the default path of the database, thuky/thuky.db in the
// user's data folder. It creates nothing.
func DefaultPath() (string, error) {
	dir, err := dataFolder(runtime.GOOS, os.Getenv, os.UserHomeDir)
	if err != nil {
		return "", &fault.Error{Kind: fault.ErrNoPlace, Cause: err}
	}
	return filepath.Join(dir, "thuky", "thuky.db"), nil
}

// ScratchPath returns the path of the demo database. It is in the user's cache
// folder, because losing it does no harm. ScratchPath creates nothing.
func ScratchPath() (string, error) {
	dir, err := os.UserCacheDir()
	if err != nil {
		return "", &fault.Error{Kind: fault.ErrNoPlace, Cause: err}
	}
	return filepath.Join(dir, "thuky", "demo.db"), nil
}

// dataFolder returns the folder for a user's application data on the operating
// system goos.
func dataFolder(goos string, getenv func(string) string, home func() (string, error)) (string, error) {
	switch goos {
	case "windows":
		if dir := getenv("LocalAppData"); dir != "" {
			return dir, nil
		}
		return "", errors.New("data: no data folder: %LocalAppData% is not set")
	case "darwin":
		dir, err := home()
		if err != nil {
			return "", fmt.Errorf("data: no data folder: %w", err)
		}
		return filepath.Join(dir, "Library", "Application Support"), nil
	}
	// The XDG specification says to ignore a relative path. It would select a
	// different database in each working directory.
	if dir := getenv("XDG_DATA_HOME"); filepath.IsAbs(dir) {
		return dir, nil
	}
	dir, err := home()
	if err != nil {
		return "", fmt.Errorf("data: no data folder: %w", err)
	}
	return filepath.Join(dir, ".local", "share"), nil
}

// The English and Vietnamese names of the standard folders in the home folder.
var (
	documentsNames = []string{"Documents", "Tài liệu"}
	downloadsNames = []string{"Downloads", "Tải xuống"}
	desktopNames   = []string{"Desktop", "Màn hình nền"}
)

// candidateFolders returns the possible paths of a standard folder, such as
// Documents, given its names in each language. The path from the lookup
// function comes first, because OneDrive moves these folders.
func candidateFolders(names []string, lookup func(name string) string) (dirs []string) {
	if dir := lookup(names[0]); dir != "" {
		dirs = append(dirs, dir)
	}
	if home, err := os.UserHomeDir(); err == nil {
		for _, name := range names {
			if dir := filepath.Join(home, name); !slices.Contains(dirs, dir) {
				dirs = append(dirs, dir)
			}
		}
	}
	return dirs
}

// UserFolders returns the folders in which users are likely to have files:
// documents, downloads, the desktop and [Sticks]. They need not exist.
func UserFolders() (dirs []string) {
	for _, names := range [][]string{documentsNames, downloadsNames, desktopNames} {
		dirs = append(dirs, candidateFolders(names, systemFolder)...)
	}
	return append(dirs, Sticks()...)
}

// WritableSticks returns the path of the folder "thuky" on each removable drive
// that is not read-only. It writes nothing to find them.
func WritableSticks() []string { return slices.DeleteFunc(Sticks(), isReadOnly) }

// PapersFolder returns the default folder for exported documents. It is the
// user's documents folder if that exists, otherwise the home folder, otherwise
// the working directory.
func PapersFolder() string { return exportFolder(systemFolder) }

// exportFolder implements PapersFolder. Tests replace lookup.
func exportFolder(lookup func(name string) string) string {
	for _, dir := range candidateFolders(documentsNames, lookup) {
		if info, err := os.Stat(dir); err == nil && info.IsDir() {
			return dir
		}
	}
	if home, err := os.UserHomeDir(); err == nil {
		return home
	}
	return "."
}
