package storytest

import (
	"strings"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

// PressNextUntil presses F4 until it offers the step with the given label.
func PressNextUntil(s *story.Story, label string) {
	s.T.Helper()
	for presses := 0; !strings.Contains(s.Footer(), label); presses++ {
		s.Assert(presses < 20, "F4 never offers %q", label)
		s.Press("f4")
	}
}

// PointerAt returns the left button of the mouse on the first cell of label.
func PointerAt(s *story.Story, label string) tea.Mouse {
	s.T.Helper()
	for y, line := range strings.Split(s.Screen(), "\n") {
		if before, _, found := strings.Cut(line, label); found {
			return tea.Mouse{X: ansi.StringWidth(before), Y: y, Button: tea.MouseLeft}
		}
	}
	s.T.Fatalf("there is no %q\n%s", label, s.Screen())
	return tea.Mouse{}
}

// ClickText clicks in the middle of the first occurrence of label on the
// screen.
func ClickText(s *story.Story, label string) {
	s.T.Helper()
	s.Wait(1)
	at := PointerAt(s, label)
	at.X += ansi.StringWidth(label) / 2
	s.Send(tea.MouseClickMsg(at))
}

// WantStep fails the test unless F4 offers the step with the given label, in the
// language l.
func WantStep(s *story.Story, l lang.Lang, label lang.Text, args ...any) {
	s.T.Helper()
	want := story.Truncate(label.In(l, args...), 50)
	s.Assert(strings.Contains(s.NextStepLine(), want), "F4 does not offer %q", want)
}

// SendBurst sends keys all at once and then pauses, as the Windows console does
// for a paste or an input method. In keys, a NUL stands for a press of a
// modifier.
func SendBurst(s *story.Story, keys string) {
	s.T.Helper()
	s.TypeBurst(keys)
	for _, alarm := range s.TakeTimers() {
		s.Send(alarm)
	}
}

// PickEach types each query into the open picker, and chooses its first match.
func PickEach(s *story.Story, queries ...string) {
	for _, query := range queries {
		s.Type(query)
		s.Press("enter")
	}
}
