package terminal

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode"

	"thuky/tui/internal/widget/theme"

	"github.com/charmbracelet/x/ansi"
)

// After replacement, the golden screens contain only symbols that the console's
// fonts have, and their width is unchanged.
func TestWindowsConsole_ReplacesMissingSymbols(t *testing.T) {
	checked := 0
	console := New(theme.Dark)
	console.WindowsConsole = true
	check := func(path string, file fs.DirEntry, err error) error {
		if err != nil || file.IsDir() {
			return err
		}
		golden, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		checked++
		screen := console.NewView(string(golden), nil).Content
		for _, r := range screen {
			if r > unicode.MaxASCII && !unicode.IsLetter(r) && !strings.ContainsRune(wgl4+quadrantBlocks, r) {
				t.Errorf("%s has %c, %U", path, r, r)
				break
			}
		}
		if ansi.StringWidth(screen) != ansi.StringWidth(string(golden)) {
			t.Errorf("the width of %s changed", path)
		}
		return nil
	}
	for _, folder := range []string{
		"../../story/console/testdata/TestFrames", "../../story/projector/testdata", "../../roomview/testcard/testdata",
	} {
		if err := filepath.WalkDir(folder, check); err != nil {
			t.Fatal(err)
		}
	}
	if checked == 0 {
		t.Fatal("no golden files were found")
	}
}

// wgl4 lists the symbols of Windows Glyph List 4 that the program uses. Every
// console font has them.
const wgl4 = "\u00a0·×–—‘’“”•…′›»−≤≥←↑→↓─│├┤┬┴┼═║╔╗╚╝┌┐└┘▀▄█▌■□▪►◄○●◦√"

// quadrantBlocks appear only in large letters and bars, which are drawn without them in
// the Windows console.
const quadrantBlocks = "▘▖▝▞▛▗▚▙▐▜▟▆"
