package dialog

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// Retype is a dialog that makes the user type a name to confirm a step that
// cannot be undone. Unlike [Confirm], it cannot be passed by a single key or by
// habit.
type Retype struct {
	title        string
	lines        []string
	prompt       string
	yesLabel     string
	matches      func(typed string) bool
	mismatchText string
	onYes        request.Request
	line         *lineInput
	mismatched   bool // Enter was just pressed with a wrong name
}

// NewRetype returns a dialog that shows some text and a prompt, and waits for
// the user to type a name. The matches function checks the name. If it is
// right, the dialog's result is onYes; otherwise the dialog shows mismatchText.
// yesLabel describes the effect of Enter.
func NewRetype(
	title string, lines []string, prompt, yesLabel string,
	matches func(string) bool, mismatchText string, onYes request.Request,
) *Retype {
	r := &Retype{
		title: title, lines: lines, prompt: prompt, yesLabel: yesLabel,
		matches: matches, mismatchText: mismatchText, onYes: onYes, line: newLineInput(""),
	}
	r.line.setFocus(true)
	return r
}

// Update implements [Dialog]. Enter confirms if the name matches, and Esc
// cancels.
func (r *Retype) Update(_ widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, isKey := msg.(tea.KeyPressMsg)
	r.mismatched = false
	switch {
	case isKey && key.String() == "esc":
		return true, nil
	case isKey && key.String() == "enter":
		if r.matches(r.line.value()) {
			return true, r.onYes
		}
		r.mismatched = true
	default:
		r.line.update(msg)
	}
	return false, nil
}

// View implements [Dialog]. If the text is too tall, it shows only the end.
func (r *Retype) View(f widget.Frame) (string, *tea.Cursor) {
	f = dialogFrame(f, 84, f.H)
	inner := f.WithSize(f.W-4, f.H)
	lines := widget.StyleLines(f.Theme.Text, wrapAll(r.lines, inner.W))
	lines = append(append(lines, ""), widget.StyleLines(f.Theme.Strong, widget.Wrap(r.prompt, inner.W))...)
	footer := []string{""}
	if r.mismatched {
		footer[0] = f.Theme.Bad.Render("! " + r.mismatchText)
	}
	height := max(0, f.H-2-len(footer)-1)
	lines = lines[max(0, len(lines)-height):]
	input, cursor := r.line.view(inner.WithSize(inner.W-2, 1))
	if cursor != nil {
		cursor.X, cursor.Y = cursor.X+4, cursor.Y+1+len(lines)
	}
	lines = append(append(lines, f.Theme.Key.Render("› ")+input[0]), footer...)
	return widget.Box(f.WithSize(f.W, len(lines)+2), r.title, lines), cursor
}

// Keys implements [Dialog].
func (r *Retype) Keys() (next Key, all []Key) { return yesNoKeys(r.yesLabel) }
