package terminal

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode"

	"thuky/tui/internal/theme"

	"github.com/charmbracelet/x/ansi"
)

// Its fonts have every sign that is drawn anywhere, in a cell as wide, and those of different votes differ.
func TestTheConsoleHasEverySign(t *testing.T) {
	looks := 0
	console := New(theme.Dark)
	console.Console = true
	check := func(path string, file fs.DirEntry, err error) error {
		if err != nil || file.IsDir() {
			return err
		}
		golden, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		looks++
		look := console.Show(string(golden), nil).Content
		for _, r := range look {
			if r > unicode.MaxASCII && !unicode.IsLetter(r) && !strings.ContainsRune(wgl4+quarters, r) {
				t.Errorf("%s has %c, %U", path, r, r)
				break
			}
		}
		if ansi.StringWidth(look) != ansi.StringWidth(string(golden)) {
			t.Errorf("%s has another width", path)
		}
		return nil
	}
	for _, folder := range []string{"../../testdata", "../testcard/testdata"} {
		if err := filepath.WalkDir(folder, check); err != nil {
			t.Fatal(err)
		}
	}
	if looks == 0 {
		t.Fatal("there is nothing to look at")
	}
}

// wgl4 is what is drawn of the signs in Windows Glyph List 4, which the fonts of every console have.
const wgl4 = "\u00a0·×–—‘’“”•…′›»−≤≥←↑→↓─│┬┴┼═┌┐└┘▀▄█▌■□▪►◄○●◦√"

// quarters are of large letters, which are set without them for a console.
const quarters = "▘▖▝▞▛▗▚▙▐▜▟"
