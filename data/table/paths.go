package table

import (
	"cmp"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"thuky/meeting/lazy"
)

var (
	driveLetterPattern = lazy.Regexp(`^/[A-Za-z]:/`) // a Windows drive in a file URL
	shellEscapePattern = lazy.Regexp(`\\(.)`)        // such as an escaped space or bracket
)

// Pasted converts the text that a terminal pastes for a dragged file into a
// path. It handles quotes, file URLs, backslash escapes and a leading "~".
func Pasted(path string) string {
	path = strings.TrimSpace(path)
	for _, quote := range []string{`"`, `'`} {
		if len(path) > 1 && strings.HasPrefix(path, quote) && strings.HasSuffix(path, quote) {
			path = path[1 : len(path)-1]
		}
	}
	if address, err := url.Parse(path); err == nil && address.Scheme == "file" {
		path = address.Path
		if driveLetterPattern().MatchString(path) {
			path = filepath.FromSlash(path[1:])
		}
	}
	if runtime.GOOS != "windows" { // there, a backslash is the path separator
		path = shellEscapePattern().ReplaceAllString(path, "$1")
	}
	if rest, ok := strings.CutPrefix(path, "~"+string(filepath.Separator)); ok {
		if home, err := os.UserHomeDir(); err == nil {
			path = filepath.Join(home, rest)
		}
	}
	return path
}

// Files returns the absolute paths of the newest 50 files in folders that have
// one of the given extensions, newest first. Extensions are in lower case and
// include the dot. Office lock files are skipped.
func Files(folders []string, extensions ...string) []string {
	type found struct {
		path string
		info fs.FileInfo
	}
	var files []found
	for _, dir := range folders {
		entries, err := os.ReadDir(dir)
		if err != nil { // treat a missing folder as empty
			continue
		}
		for _, e := range entries {
			ext := strings.ToLower(filepath.Ext(e.Name()))
			info, err := e.Info()
			if err != nil || e.IsDir() || strings.HasPrefix(e.Name(), "~$") || !slices.Contains(extensions, ext) {
				continue
			}
			files = append(files, found{filepath.Join(dir, e.Name()), info})
		}
	}

	slices.SortStableFunc(files, func(a, b found) int {
		return cmp.Or(b.info.ModTime().Compare(a.info.ModTime()), cmp.Compare(a.path, b.path))
	})
	const maxFiles = 50 // the user can type the path of an older file
	var out []string
	for _, f := range files {
		if abs, err := filepath.Abs(f.path); err == nil && !slices.Contains(out, abs) && len(out) < maxFiles {
			out = append(out, abs)
		}
	}
	return out
}
