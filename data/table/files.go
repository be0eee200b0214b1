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
	drive   = lazy.Regexp(`^/[A-Za-z]:/`) // of Windows, in an address
	escaped = lazy.Regexp(`\\(.)`)        // a space, a bracket: as a shell would want it
)

// Pasted gives the path in what a terminal pastes when a file is dragged there: quoted, or as an address. It may begin with "~".
func Pasted(path string) string {
	path = strings.TrimSpace(path)
	for _, quote := range []string{`"`, `'`} {
		if len(path) > 1 && strings.HasPrefix(path, quote) && strings.HasSuffix(path, quote) {
			path = path[1 : len(path)-1]
		}
	}
	if at, err := url.Parse(path); err == nil && at.Scheme == "file" {
		path = at.Path
		if drive().MatchString(path) {
			path = filepath.FromSlash(path[1:])
		}
	}
	if runtime.GOOS != "windows" { // whose paths have backslashes of their own
		path = escaped().ReplaceAllString(path, "$1")
	}
	if rest, ok := strings.CutPrefix(path, "~"+string(filepath.Separator)); ok {
		if home, err := os.UserHomeDir(); err == nil {
			path = filepath.Join(home, rest)
		}
	}
	return path
}

// Files lists the files of some kinds in some folders, the newest first.
func Files(folders []string, extensions ...string) []string {
	type found struct {
		path string
		info fs.FileInfo
	}
	var all []found
	for _, dir := range folders {
		entries, err := os.ReadDir(dir)
		if err != nil { // a folder that is not there holds nothing
			continue
		}
		for _, e := range entries {
			ext := strings.ToLower(filepath.Ext(e.Name()))
			info, err := e.Info()
			if err != nil || e.IsDir() || strings.HasPrefix(e.Name(), "~$") || !slices.Contains(extensions, ext) {
				continue
			}
			all = append(all, found{filepath.Join(dir, e.Name()), info})
		}
	}
	slices.SortStableFunc(all, func(a, b found) int {
		return cmp.Or(b.info.ModTime().Compare(a.info.ModTime()), cmp.Compare(a.path, b.path))
	})
	const most = 50 // an older one is named by its path
	var out []string
	for _, f := range all {
		if abs, err := filepath.Abs(f.path); err == nil && !slices.Contains(out, abs) && len(out) < most {
			out = append(out, abs)
		}
	}
	return out
}
