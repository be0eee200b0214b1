package dialog

import (
	"slices"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/widget"
)

// Stack is the dialogs that are open, one over the other. The one on top takes the keys.
type Stack struct {
	open     []Dialog
	answered Dialog // has closed with an answer, which is being dealt with
	led      led
	closed   string // under which the text is kept that was left last
}

// led is a form, and the question to which its answer has led.
type led struct {
	form     *Form
	question Dialog
}

// Drafted is a dialog whose text is kept under a key while it is typed.
type Drafted interface{ Draft() (key, text string) }

// Open puts a dialog on top.
func (s *Stack) Open(d Dialog) { s.open = append(s.open, d) }

// Ask opens the dialog to which an answer has led. A form comes back with what was typed in it where that is answered with no.
func (s *Stack) Ask(d Dialog) {
	if form, ok := s.answered.(*Form); ok {
		s.led = led{form, d}
	}
	s.Open(d)
}

// Top is the dialog that takes the keys; nil where none is open.
func (s *Stack) Top() Dialog {
	if len(s.open) == 0 {
		return nil
	}
	return s.open[len(s.open)-1]
}

// Clone is the same dialogs in the same order, whatever is opened and closed later.
func (s *Stack) Clone() Stack { return Stack{open: s.All(), led: s.led, closed: s.closed} }

// All are the open dialogs, the one on top last.
func (s *Stack) All() []Dialog { return slices.Clone(s.open) }

// Kept are all dialogs with their text: the open ones, and the one that may come back.
func (s *Stack) Kept() []Dialog {
	if s.led.form == nil {
		return s.All()
	}
	return append(s.All(), s.led.form)
}

// Has reports whether a dialog is open.
func (s *Stack) Has(d Dialog) bool { return slices.Contains(s.open, d) }

// Close takes a dialog away, wherever it lies.
func (s *Stack) Close(d Dialog) {
	s.open = slices.DeleteFunc(s.open, func(open Dialog) bool { return open == d })
}

// Clear closes all of them.
func (s *Stack) Clear() { *s = Stack{answered: s.answered} }

// Take gives a message to the dialog on top, and has do deal with what it answers. Where it closes with that, it is Answered until do is
// done; left says that nothing was decided in it.
func (s *Stack) Take(f widget.Frame, msg tea.Msg, do func(answer request.Request, left bool) tea.Cmd) tea.Cmd {
	top := s.Top()
	if paste, ok := msg.(tea.PasteMsg); ok {
		if err := checkPaste(top, paste.Content); err != nil {
			return do(Rejected{err}, false)
		}
	}
	done, answer := top.Update(f, repairInput(f, top, meant(top, msg)))
	if !done {
		return do(answer, false)
	}
	s.open = s.open[:len(s.open)-1]
	was, left := s.led, answer == nil
	if s.led = (led{}); left {
		if d, ok := top.(Drafted); ok { // a decision ends its draft itself
			s.closed, _ = d.Draft()
		}
		if was.form != nil && top == was.question {
			s.Open(was.form)
		}
	}
	return s.During(top, func() tea.Cmd { return do(answer, left) })
}

// During has something done that a dialog has asked for.
func (s *Stack) During(asked Dialog, do func() tea.Cmd) tea.Cmd {
	s.answered = asked
	defer func() { s.answered = nil }()
	return do()
}

// Answered is the dialog whose answer is being dealt with, or nil.
func (s *Stack) Answered() Dialog { return s.answered }

// Return opens the dialog once more whose answer is refused, with all that was typed. A question has nothing, and would only be refused
// again.
func (s *Stack) Return() {
	if _, question := s.answered.(*Confirm); s.answered != nil && !question {
		s.Open(s.answered)
	}
}

// Left is under which the text is kept that was left last, said once.
func (s *Stack) Left() (key string) {
	key, s.closed = s.closed, ""
	return key
}

// meant is what the key for what comes next means in a dialog.
func meant(d Dialog, msg tea.Msg) tea.Msg {
	if key, ok := msg.(tea.KeyPressMsg); ok && (key.String() == "f4" || key.String() == "ctrl+b") {
		if next, _ := d.Keys(); next.Name != "" {
			return next.press()
		}
	}
	return msg
}
