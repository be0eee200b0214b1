package typing_test

import (
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// fakeEditorVariable is set in the copy of the test binary that acts as $EDITOR.
const fakeEditorVariable = "THUKY_TEST_FAKE_EDITOR"

// editAsNotepad adds two list items to the file at path, with the line endings
// of Windows. It fails the test, and so the process, if the file asks it to. The
// file can also ask it to return at once, or to add a private note.
func editAsNotepad(t *testing.T, path string) {
	t.Helper()
	content, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(content), "chờ") { // as if another process had taken over
		return
	}
	added := "- Thu 5 triệu\r\n- Chi 3\r\n"
	if strings.Contains(string(content), "riêng") {
		added = "Mua bàn. //hỏi lại giá\r\n"
	}
	if err := os.WriteFile(path, append(content, added...), 0o600); err != nil {
		t.Fatal(err)
	}
	if strings.Contains(string(content), "hỏng") {
		t.Fatal("the editor fails after writing")
	}
}

// useFakeEditor makes a copy of the running test act as $EDITOR. In that copy, it
// edits the file and ends the test.
func useFakeEditor(t *testing.T) {
	t.Helper()
	if os.Getenv(fakeEditorVariable) != "" {
		editAsNotepad(t, flag.Arg(0))
		t.SkipNow()
	}
	self, err := os.Executable()
	if err != nil || strings.Contains(self, " ") {
		t.Skipf("$EDITOR cannot name the test binary %q with an argument: %v", self, err)
	}
	t.Setenv(fakeEditorVariable, "1")
	t.Setenv("VISUAL", "")
	t.Setenv("EDITOR", self+" -test.run=^"+t.Name()+"$")
}

func TestEditor_ExternalEditorChangesText(t *testing.T) {
	useFakeEditor(t)
	s := story.Open(t, storytest.AtReport(), func(o *tui.Options) { o.ExternalEditor = true })
	s.Press("Số liệu quý I", "f2", "$EDITOR", "enter")
	s.Want("Thu 5", "Chi 3")
	storytest.WantEntries(s, storytest.ReportItem, "Số liệu quý I", "- Thu 5 triệu", "- Chi 3")

	s.Press("esc", "space", " hỏng", "f2", "$EDITOR", "enter")
	s.Want("Trình soạn thảo ngoài gặp lỗi")
	s.Press("esc")
	storytest.WantEntries(s, storytest.ReportItem, "Số liệu quý I", "- Thu 5 triệu", "- Chi 3 hỏng")
}

func TestEditor_ExternalEditorAsksBeforePublishing(t *testing.T) {
	useFakeEditor(t)
	events := append(story.Begun(5, 5), meeting.ItemNoted{Item: story.ItemID(2), Note: "Thu 5 triệu"},
		storytest.SecondItemHidden,
		meeting.ItemBegun{Item: story.ItemID(3)})
	s := story.Open(t, events, func(o *tui.Options) { o.ExternalEditor = true })
	s.Show(ui.AgendaScreen).Press("Số liệu", "f2", "$EDITOR", "enter").WantText(text.PublishAsk)
	s.Press("esc", "esc")
	s.Assert(s.ItemText(2) == "Số liệu", "after a refusal, the item reads %q", s.ItemText(2))
	s.Press("space", "f2", "$EDITOR", "enter", "ctrl+y")
	s.Assert(strings.Contains(s.ItemText(2), "Chi 3"), "after consent, the item reads %q", s.ItemText(2))
}

func TestEditor_WaitsForExternalEditorThatReturnsAtOnce(t *testing.T) {
	useFakeEditor(t)
	folder := t.TempDir()
	t.Setenv("TMPDIR", folder)
	t.Setenv("TMP", folder)
	s := story.Open(t, storytest.AtReport(), func(o *tui.Options) { o.ExternalEditor = true })
	wantFiles := func(n int) []string {
		t.Helper()
		files, err := filepath.Glob(filepath.Join(folder, "thuky-*"))
		if err != nil || len(files) != n {
			t.Fatalf("the temporary files are %q, want %d (%v)", files, n, err)
		}
		return files
	}
	s.Press("Xin chờ", "f2", "$EDITOR", "enter").WantText(text.ExternalWaiting)
	s.Press("enter").WantText(text.ExternalWaiting)
	if err := os.WriteFile(wantFiles(1)[0], []byte("\ufeffĐã chờ xong\r\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s.Press("enter")
	storytest.WantEntries(s, storytest.ReportItem, "Đã chờ xong")
	wantFiles(0)

	s.Press("f2", "$EDITOR", "enter")
	wantFiles(1)
	s.Press("esc")
	wantFiles(0)
	storytest.WantEntries(s, storytest.ReportItem, "Đã chờ xong")
}

func TestEditor_ExternalEditorKeepsNotePrivate(t *testing.T) {
	useFakeEditor(t)
	s := story.Open(t, storytest.AtReport(), func(o *tui.Options) { o.ExternalEditor = true })
	s.Press("Việc riêng", "f2", "$EDITOR", "enter")
	s.Want("//hỏi lại giá")
	s.WantMinutes("Mua bàn.")
	s.Assert(!strings.Contains(storytest.RecordText(s), "hỏi lại"), "the note is in the record")
}
