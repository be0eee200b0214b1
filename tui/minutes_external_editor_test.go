package tui_test

import (
	"flag"
	"os"
	"strings"
	"testing"

	"thuky/tui"
	"thuky/tui/internal/story"
)

// fakeEditorVariable is set in the copy of the test binary that acts as $EDITOR.
const fakeEditorVariable = "THUKY_TEST_FAKE_EDITOR"

// editAsNotepad adds two list items to the file at path, with the line endings
// of Windows. It fails the test, and so the process, if the file asks it to.
func editAsNotepad(t *testing.T, path string) {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, append(content, "- Thu 5\r\n- Chi 3\r\n"...), 0o600); err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(content), "hỏng") {
		t.Fatal("the editor fails after writing")
	}
}

func TestEditor_ExternalEditorChangesText(t *testing.T) {
	if os.Getenv(fakeEditorVariable) != "" {
		editAsNotepad(t, flag.Arg(0))
		return
	}
	self, err := os.Executable()
	if err != nil || strings.Contains(self, " ") {
		t.Skipf("$EDITOR cannot name the test binary %q with an argument: %v", self, err)
	}
	t.Setenv(fakeEditorVariable, "1")
	t.Setenv("VISUAL", "")
	t.Setenv("EDITOR", self+" -test.run=^"+t.Name()+"$")

	s := story.Open(t, atReport(), func(o *tui.Options) { o.ExternalEditor = true })
	s.Press("Số liệu quý I", "f2", "$EDITOR", "enter")
	s.Want("Thu 5", "Chi 3")
	wantEntries(s, reportItem, "Số liệu quý I", "- Thu 5", "- Chi 3")

	s.Press("esc", "space", " hỏng", "f2", "$EDITOR", "enter")
	s.Want("Trình soạn thảo ngoài gặp lỗi")
	s.Press("esc")
	wantEntries(s, reportItem, "Số liệu quý I", "- Thu 5", "- Chi 3 hỏng")
}
