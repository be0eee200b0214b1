package typing_test

import (
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/tui/internal/story/storytest"
)

func TestDraggedFile_IsAPasteOnWindowsConsole(t *testing.T) {
	path, err := filepath.Abs("/back.docx")
	fixture.Must(t, err)
	for _, keys := range []string{path, `"` + path + `"`} {
		pasted := storytest.OnWindowsConsole(t, storytest.ClosedPage())
		pasted.Paste(keys)

		s := storytest.OnWindowsConsole(t, storytest.ClosedPage())
		storytest.SendBurst(s, keys)
		s.Assert(s.Screen() == pasted.Screen(), "a paste shows\n%s", pasted.Screen())
		s.Press("esc")
		s.Assert(!strings.Contains(s.MinutesText(), "back.docx"), "the minutes have the path")
	}
}
