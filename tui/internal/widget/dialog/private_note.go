package dialog

import (
	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// PrivateNote is a dialog for one line that the audience never sees. It leaves the screen
// or dialog below it as it was.
type PrivateNote struct {
	line *lineInput
	save func(line string, isFinished bool)
}

// NewPrivateNote returns an empty note. It calls save after each key, with the note behind
// [widget.NoteMark].
func NewPrivateNote(save func(line string, isFinished bool)) *PrivateNote {
	n := &PrivateNote{line: newLineInput(""), save: save}
	n.line.setFocus(true)
	return n
}

// Traits implements [Dialog]. The note has a draft of its own, which a restart records.
func (*PrivateNote) Traits() Traits {
	return Traits{Typing: PrivateText, TakesRows: true, IsOneOff: true}
}

// Line implements [Dialog]. Every character goes to the note.
func (*PrivateNote) Line(bool) (Line, bool) { return Line{}, false }

// Describe implements [Dialog].
func (n *PrivateNote) Describe() Content {
	return Content{Title: OtherTitle, Text: widget.NoteMark + " " + n.line.value()}
}

// Update implements [Dialog]. Enter and Esc both end the note, and keep it.
func (n *PrivateNote) Update(_ widget.Frame, msg tea.Msg) (bool, request.Request) {
	key, _ := msg.(tea.KeyPressMsg)
	ends := key.Code == tea.KeyEnter || key.Code == tea.KeyEscape
	n.line.update(msg)
	return ends, request.Call(func() { n.save(n.Describe().Text, ends) })
}

// View implements [Dialog].
func (n *PrivateNote) View(f widget.Frame) (string, *tea.Cursor) {
	f = f.WithSize(f.W, 3)
	lines, cursor := n.line.view(f.WithSize(f.W-4-len(widget.NoteMark), 1))
	if f.HidesNotes {
		lines, cursor = []string{" " + f.Theme.Dim.Render(f.T(text.PrivateNoteHidden))}, tea.NewCursor(0, 0)
	}
	if cursor != nil { // allow for the border and its padding
		cursor.X, cursor.Y = cursor.X+2+len(widget.NoteMark), 1
	}
	return widget.Box(f, f.T(text.PrivateNoteTitle), []string{f.Theme.Key.Render(widget.NoteMark) + lines[0]}), cursor
}

// Keys implements [Dialog].
func (*PrivateNote) Keys() (next Key, all []Key) {
	next = Key{Name: "enter", Description: text.PrivateNoteEnd}
	return next, []Key{next}
}

// ToControlStrip implements [StripDialog].
func (*PrivateNote) ToControlStrip(widget.Frame) widget.ControlStrip {
	in := &widget.StripInput{Text: widget.NoteMark, Col: len(widget.NoteMark), Private: true}
	return widget.ControlStrip{Input: in}
}

// TextBeforeCursor returns the part of the focused line of d that typing would follow, which
// is empty if d takes no text. isPath reports whether that line names a file or folder.
func TextBeforeCursor(d Dialog, f widget.Frame) (before string, isPath bool) {
	switch d := focusedIn(d).(type) {
	case *Pick:
		return newControlStripInput("", d.filter).BeforeCursor(), d.takesPath
	case *Form:
		isPath = d.fields[d.focus].TextBox.IsPath
	}
	if d.Traits().Typing == Search {
		return d.Describe().Text, false
	}
	if in := ControlStripFor(d, f).Input; in != nil {
		before = in.BeforeCursor()
	}
	return before, isPath
}
