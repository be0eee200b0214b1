// Package licenses embeds the licence notices of the libraries that are built
// into the program. [Write] prints them. The package imports only the standard
// library.
package licenses

import (
	"embed"
	"fmt"
	"io"
	"io/fs"
	"strings"
)

//go:embed *.txt
var notices embed.FS

// Write writes every licence notice to w, each under its module path.
func Write(w io.Writer) error {
	return fs.WalkDir(notices, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := notices.ReadFile(path)
		if err != nil {
			return err
		}
		_, err = fmt.Fprintf(w, "== %s\n\n%s\n", modulePath(path), text)
		return err
	})
}

// modulePath returns the module that a notice's file name refers to.
func modulePath(file string) string {
	return strings.ReplaceAll(strings.TrimSuffix(file, ".txt"), "_", "/")
}
