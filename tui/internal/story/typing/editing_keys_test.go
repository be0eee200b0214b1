package typing_test

import (
	"errors"
	"strings"
	"syscall"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// inEditorAndForm runs input on an empty line of the minutes, and on an empty field
// of a form. It fails the test unless both then read want.
func inEditorAndForm(t *testing.T, input func(*story.Story), want string, options ...func(*tui.Options)) {
	t.Helper()
	s := story.Open(t, storytest.AtReport(), options...)
	s.Press("space")
	input(s)
	s.Press("esc")
	storytest.WantEntries(s, storytest.ReportItem, want)

	s.Show(ui.DecisionsScreen).Sign("+")
	input(s)
	s.Press("ctrl+s")
	s.Assert(s.M().Decisions[0].Text == want, "the decision is %q, want %q", s.M().Decisions[0].Text, want)
}

func TestCtrlBackspace_DeletesAWordButCtrlHALetter(t *testing.T) {
	t.Parallel()
	inEditorAndForm(t, func(s *story.Story) {
		s.Type("Mua bàn ghế")
		s.Send(tea.KeyPressMsg{Code: tea.KeyBackspace, Mod: tea.ModCtrl})
		s.Type("mơ\bới")
	}, "Mua bàn mới")
}

func TestShiftInsert_Pastes(t *testing.T) {
	t.Parallel()
	inEditorAndForm(t, func(s *story.Story) {
		s.Send(tea.KeyPressMsg{Code: tea.KeyInsert, Mod: tea.ModShift})
	}, "Mua bàn", func(o *tui.Options) { o.Clipboard = func() (string, error) { return "Mua bàn", nil } })
}

func TestBackspace_TakesBackOneCodePointOfDecomposedLetters(t *testing.T) {
	t.Parallel()
	for _, backspace := range []string{"\x7f", "\b"} {
		keys := strings.ReplaceAll("An toa<<o\u0300an<<<<oa\u0300n viê\u0301<\u0323c", "<", backspace)
		inEditorAndForm(t, func(s *story.Story) { s.Type(keys) }, "An toàn việc")
	}
}

func TestBackspace_RestoresNoLetterAfterClickOrPaste(t *testing.T) {
	t.Parallel()
	for want, interrupt := range map[string]func(*story.Story){
		"Mu ghế":      func(s *story.Story) { clickBefore(s, " ghế") },
		"Mua ghế, bà": func(s *story.Story) { s.Paste(", bàn") },
	} {
		s := story.Open(t, storytest.AtReport()).Press("space")
		s.Type("Mua ghê\u0301")
		interrupt(s)
		s.Press("backspace", "esc")
		storytest.WantEntries(s, storytest.ReportItem, want)
	}
}

func TestClipboard_WithoutTextPastesNoOlderCopy(t *testing.T) {
	t.Parallel()
	for want, writeErr := range map[string]error{"Mua bàn": nil, "Mua bànMua bàn": errors.ErrUnsupported} {
		s := story.Open(t, storytest.AtReport(), func(o *tui.Options) {
			o.Clipboard = func() (string, error) { return "", syscall.Errno(0) } // as Windows reports a picture
			o.WriteClipboard = func(string) error { return writeErr }
		})
		s.Press("Mua bàn", "ctrl+a", "ctrl+c", "end", "ctrl+v", "esc")
		storytest.WantEntries(s, storytest.ReportItem, want)
	}
}
