package dialog

import (
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// newEchoForm returns a form with one field, whose result is the typed text. It
// refuses the initial value.
func newEchoForm(value string) *Form {
	explain := func(err error) string { return err.Error() }
	return NewForm("", []Field{{Value: value}}, explain, func(v []string) (request.Request, error) {
		if v[0] == value {
			return nil, &meeting.Refusal{Why: meeting.ErrNoChange}
		}
		return testAnswer{v[0]}, nil
	})
}

// dispatchKeys sends keys to the top dialog and returns its answer to the last
// one, or nil.
func dispatchKeys(s *Stack, keys ...tea.KeyPressMsg) (answer any) {
	for _, key := range keys {
		answer = nil
		s.Dispatch(widget.Frame{}, key, func(a request.Request, _ bool) tea.Cmd { answer = unwrap(a); return nil })
	}
	return answer
}

var (
	letter      = tea.KeyPressMsg{Code: 'x', Text: "x"}
	escKey      = tea.KeyPressMsg{Code: tea.KeyEscape}
	nextStepKey = tea.KeyPressMsg{Code: tea.KeyF4}
)

func TestStack_TopDialogReceivesKeys(t *testing.T) {
	t.Parallel()
	var s Stack
	below, top := newEchoForm(""), newEchoForm("")
	s.Open(below)
	s.Open(top)
	if got := dispatchKeys(&s, letter, enter); got != "x" || s.Top() != Dialog(below) || below.AllText() != "" {
		t.Errorf("the answer is %v, and the lower form contains %q", got, below.AllText())
	}
}

// Cancelling the follow-up question reopens the form with its input. Answering
// it does not.
func TestStack_ReopensFormIfFollowUpIsCancelled(t *testing.T) {
	t.Parallel()
	for key, back := range map[tea.KeyPressMsg]bool{escKey: true, enter: false} {
		var s Stack
		form, question := newEchoForm(""), newEchoForm("?")
		s.Open(form)
		form.Update(widget.Frame{}, letter)
		s.Dispatch(widget.Frame{}, enter, func(request.Request, bool) tea.Cmd { s.OpenFollowUp(question); return nil })
		if key == enter {
			dispatchKeys(&s, letter)
		}
		dispatchKeys(&s, key)
		reopened := s.Top() == Dialog(form)
		lostInput := reopened && form.values()[0] != "x"
		if reopened != back || lostInput {
			t.Errorf("after %s: form reopened = %v, input lost = %v", key, reopened, lostInput)
		}
	}
}

// A form can be reopened while its answer is being handled, and is forgotten
// afterwards.
func TestStack_ReopensAnsweredForm(t *testing.T) {
	t.Parallel()
	var s Stack
	form := newEchoForm("")
	s.Open(form)
	s.Dispatch(widget.Frame{}, letter, func(request.Request, bool) tea.Cmd { return nil })
	s.Dispatch(widget.Frame{}, enter, func(request.Request, bool) tea.Cmd { s.ReopenAnswered(); return nil })
	if s.Top() != Dialog(form) || s.Answered() != nil {
		t.Errorf("%v is on top", s.Top())
	}
}

// The next-step key saves a changed form, even after one Esc, and skips an
// unchanged form.
func TestStack_NextStepKeyInForm(t *testing.T) {
	t.Parallel()
	var s Stack
	s.Open(newEchoForm("as it was"))
	if got := dispatchKeys(&s, nextStepKey); got != nil || s.Top() != nil {
		t.Errorf("an untouched form answers %v", got)
	}
	s.Open(newEchoForm(""))
	if got := dispatchKeys(&s, letter, nextStepKey); got != "x" || s.Top() != nil {
		t.Errorf("a form answers %v", got)
	}
	s.Open(newEchoForm(""))
	if got := dispatchKeys(&s, letter, escKey, nextStepKey); got != "x" || s.Top() != nil {
		t.Errorf("a form that asks whether to leave it answers %v", got)
	}
}
