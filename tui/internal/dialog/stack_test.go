package dialog

import (
	"testing"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/widget"
)

// asks is a form with one field, whose answer is what was typed in it.
func asks(value string) *Form {
	explain := func(err error) string { return err.Error() }
	return NewForm("", []Field{{Value: value}}, explain, func(v []string) (request.Request, error) {
		if v[0] == value {
			return nil, &meeting.Refusal{Why: meeting.ErrNoChange}
		}
		return answerOf{v[0]}, nil
	})
}

// answers gives the dialog on top keys, and says what the last one has answered, if anything.
func answers(s *Stack, keys ...tea.KeyPressMsg) (answer any) {
	for _, key := range keys {
		answer = nil
		s.Take(widget.Frame{}, key, func(a request.Request, _ bool) tea.Cmd { answer = unwrap(a); return nil })
	}
	return answer
}

var (
	letter = tea.KeyPressMsg{Code: 'x', Text: "x"}
	escKey = tea.KeyPressMsg{Code: tea.KeyEscape}
	onward = tea.KeyPressMsg{Code: tea.KeyF4}
)

func TestTheDialogOnTopTakesTheKeys(t *testing.T) {
	t.Parallel()
	var s Stack
	below, top := asks(""), asks("")
	s.Open(below)
	s.Open(top)
	if got := answers(&s, letter, enter); got != "x" || s.Top() != Dialog(below) || below.Said() != "" {
		t.Errorf("it answers %v, and %q stands below", got, below.Said())
	}
}

// A form has led to a question. No to that gives the form back with what was typed in it; yes lets go of it.
func TestAFormComesBackWhereItsQuestionIsAnsweredWithNo(t *testing.T) {
	t.Parallel()
	for key, back := range map[tea.KeyPressMsg]bool{escKey: true, enter: false} {
		var s Stack
		form, question := asks(""), asks("?")
		s.Open(form)
		form.Update(widget.Frame{}, letter)
		s.Take(widget.Frame{}, enter, func(request.Request, bool) tea.Cmd { s.Ask(question); return nil })
		if key == enter {
			answers(&s, letter)
		}
		answers(&s, key)
		if got := s.Top() == Dialog(form); got != back || back && form.values()[0] != "x" {
			t.Errorf("after %s the form is there: %v", key, got)
		}
	}
}

// What is refused is given back while its answer is dealt with, and not later.
func TestWhatIsRefusedIsGivenBack(t *testing.T) {
	t.Parallel()
	var s Stack
	form := asks("")
	s.Open(form)
	s.Take(widget.Frame{}, letter, func(request.Request, bool) tea.Cmd { return nil })
	s.Take(widget.Frame{}, enter, func(request.Request, bool) tea.Cmd { s.Return(); return nil })
	if s.Top() != Dialog(form) || s.Answered() != nil {
		t.Errorf("%v is on top", s.Top())
	}
}

// The key for what comes next saves a form, also one that asks whether to leave it, and leaves one in which nothing has changed.
func TestWhatComesNextInAForm(t *testing.T) {
	t.Parallel()
	var s Stack
	s.Open(asks("as it was"))
	if got := answers(&s, onward); got != nil || s.Top() != nil {
		t.Errorf("an untouched form answers %v", got)
	}
	s.Open(asks(""))
	if got := answers(&s, letter, onward); got != "x" || s.Top() != nil {
		t.Errorf("a form answers %v", got)
	}
	s.Open(asks(""))
	if got := answers(&s, letter, escKey, onward); got != "x" || s.Top() != nil {
		t.Errorf("a form that asks whether to leave it answers %v", got)
	}
}
