// Package place knows where things lie on this computer, and what its user has chosen for the console. It opens no database.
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

// DefaultPath is where the database is kept unless another place is named: thuky/thuky.db in the user's data
// folder. It creates nothing.
func DefaultPath() (string, error) {
	dir, err := dataFolder(runtime.GOOS, os.Getenv, os.UserHomeDir)
	if err != nil {
		return "", &fault.Error{Kind: fault.ErrNoPlace, Cause: err}
	}
	return filepath.Join(dir, "thuky", "thuky.db"), nil
}

// ScratchPath is the demo's database, in the user's cache folder, whose loss would harm nobody. It creates nothing.
func ScratchPath() (string, error) {
	dir, err := os.UserCacheDir()
	if err != nil {
		return "", &fault.Error{Kind: fault.ErrNoPlace, Cause: err}
	}
	return filepath.Join(dir, "thuky", "demo.db"), nil
}

// dataFolder is where a system keeps what programs store for a user.
func dataFolder(system string, env func(string) string, home func() (string, error)) (string, error) {
	switch system {
	case "windows":
		if dir := env("LocalAppData"); dir != "" {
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
	// A relative path would mean another database in every folder; the specification has it ignored.
	if dir := env("XDG_DATA_HOME"); filepath.IsAbs(dir) {
		return dir, nil
	}
	dir, err := home()
	if err != nil {
		return "", fmt.Errorf("data: no data folder: %w", err)
	}
	return filepath.Join(dir, ".local", "share"), nil
}

// Folders that every user has, by their names in the home folder.
var (
	documents = []string{"Documents", "Tài liệu"}
	downloads = []string{"Downloads", "Tải xuống"}
	desktop   = []string{"Desktop", "Màn hình nền"}
)

// userFolders lists where one of those folders may be. The system is asked first: OneDrive moves them.
func userFolders(names []string, system func(name string) string) (all []string) {
	if dir := system(names[0]); dir != "" {
		all = append(all, dir)
	}
	if home, err := os.UserHomeDir(); err == nil {
		for _, name := range names {
			if dir := filepath.Join(home, name); !slices.Contains(all, dir) {
				all = append(all, dir)
			}
		}
	}
	return all
}

// UserFolders lists where people keep their files: documents, downloads and the desktop, and Sticks.
func UserFolders() (all []string) {
	for _, names := range [][]string{documents, downloads, desktop} {
		all = append(all, userFolders(names, systemFolder)...)
	}
	return append(all, Sticks()...)
}

// WritableSticks is like Sticks, but leaves out read-only drives. It writes nothing to find them.
func WritableSticks() []string { return slices.DeleteFunc(Sticks(), readOnly) }

// PapersFolder is where papers are written unless another folder is named: the user's documents, or the home
// folder, or the folder the program was started in.
func PapersFolder() string { return papersFolder(systemFolder) }

func papersFolder(system func(name string) string) string {
	for _, dir := range userFolders(documents, system) {
		if info, err := os.Stat(dir); err == nil && info.IsDir() {
			return dir
		}
	}
	if home, err := os.UserHomeDir(); err == nil {
		return home
	}
	return "."
}
