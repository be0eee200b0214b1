package editor

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A Note describes a text for a [NoteDialog] to edit, such as the secretary's
// note on a speech.
type Note struct {
	Title    string
	Recorded string // the text in the record
	DraftKey string
	Draft    string // replaces Recorded as the initial text, unless it is empty
	// VisibleToRoom masks the private notes, because the audience can see the screen.
	VisibleToRoom bool
	// EndSpeech, if not nil, is the request that follows a save with F4.
	EndSpeech request.Request
	// Reopen, if not nil, returns the request that opens the note again after a command of
	// the menu has interrupted old. See [NoteDialog.Continue].
	Reopen func(old *NoteDialog) request.Request
	// Submit returns the request that records the edited text, or the reason why
	// it cannot be recorded. The request then, which may be nil, follows the save.
	Submit func(edited string, then request.Request) (request.Request, error)
}

// NoteDialog edits a [Note] with the same keys and markup as the minutes
// editor. Leaving the dialog saves the text in the meeting record.
type NoteDialog struct {
	note    Note
	buffer  *Buffer
	refusal error // why the last key could not record the text
}

var _ dialog.StripDialog = (*NoteDialog)(nil)

// NewNoteDialog returns a dialog that edits n, with the cursor at the end.
func NewNoteDialog(n Note) *NoteDialog {
	initial, b := n.Recorded, New("note")
	if n.Draft != "" {
		initial = n.Draft
	}
	b.rows = rowsFromLines(b.rows[0].entry, strings.Split(initial, "\n"))
	b.placeCursor(b.documentEnd())
	isPrivate := privateLineFunc(n.Recorded)
	for i := range b.rows {
		b.rows[i].fresh = isPrivate(b.rows[i].text)
	}
	b.isolateLines()
	return &NoteDialog{note: n, buffer: b}
}

// StartParagraph moves the cursor to a new line, unless the note is empty. It
// returns d.
func (d *NoteDialog) StartParagraph() *NoteDialog {
	if d.Text() != "" {
		d.buffer.breakLine()
	}
	return d
}

// Continue takes over the cursor and the undo history of old, which has been saved. If the
// record has other words than old, it starts a paragraph instead. It returns d.
func (d *NoteDialog) Continue(old *NoteDialog) *NoteDialog {
	if name.NormalizeText(old.Text()) != d.note.Recorded {
		return d.StartParagraph()
	}
	d.buffer = old.buffer
	return d
}

// Traits implements [dialog.Dialog]. The note has a draft of its own, and may belong to a speech that has ended.
func (*NoteDialog) Traits() dialog.Traits {
	return dialog.Traits{
		Typing: dialog.Text, TakesRows: true, BlocksCommands: true, MayBeOutdated: true, IsOneOff: true,
	}
}

// Line implements [dialog.Dialog]. Every character goes to the note.
func (*NoteDialog) Line(bool) (dialog.Line, bool) { return dialog.Line{}, false }

// Describe implements [dialog.Dialog]. A command may interrupt the note once its text is in the record.
func (d *NoteDialog) Describe() dialog.Content {
	c := dialog.Content{Title: dialog.OtherTitle, Text: d.Text(), DraftKey: d.note.DraftKey}
	if d.hasChanged() {
		c.Draft = c.Text // with any final space, after which typing goes on
	} else if d.note.Reopen != nil {
		c.Reopen, c.IsDisposable = d.note.Reopen(d), true
	}
	return c
}

func (d *NoteDialog) hasChanged() bool { return name.NormalizeText(d.Text()) != d.note.Recorded }

// HasUnsavedParagraph reports whether the record lacks a printed line other than the cursor's.
func (d *NoteDialog) HasUnsavedParagraph() bool {
	recorded := strings.Split(d.note.Recorded, "\n")
	for i, r := range d.buffer.rows {
		line := name.Normalize(r.textToSave())
		isFinished := i != d.buffer.cursor.row && line != "" && !r.private
		if isFinished && !slices.Contains(recorded, line) {
			return true
		}
	}
	return false
}

// Text returns the text as it is being typed.
func (d *NoteDialog) Text() string { return strings.Join(linesToSave(d.buffer.rows), "\n") }

// IsOnPrivateNote reports whether the cursor's line is a private note.
func (d *NoteDialog) IsOnPrivateNote() bool {
	return privateLineFunc(d.note.Recorded)(d.buffer.cursorRow().text)
}

// Update implements [dialog.Dialog]. Esc and Ctrl+S save the text in the
// meeting record. F2 and F5 save it too, and then open the menu or the
// form for a motion. If the text is rejected, a second Esc discards it.
func (d *NoteDialog) Update(f widget.Frame, msg tea.Msg) (done bool, result request.Request) {
	key, _ := msg.(tea.KeyPressMsg)
	wasRefused := d.refusal != nil
	d.refusal = nil
	d.buffer.ScrollToCursor(d.noteTextArea(f))
	switch key.String() {
	case "esc", "ctrl+s", "ctrl+b", "f2", "ctrl+p", "f4", "f5":
		if wasRefused && key.String() == "esc" {
			return true, nil
		}
		return d.Save(d.requestAfterSaving(key))
	case "ctrl+z":
		d.buffer.Undo()
	case "ctrl+y":
		d.buffer.Redo()
	default:
		result, _ = d.buffer.Update(f, msg)
	}
	d.buffer.ScrollToCursor(d.noteTextArea(f))
	return false, result
}

// Save returns the request that records the note, if it has changed, and goes on to then, which
// may be nil. If the note is refused, ok is false and the dialog shows why.
func (d *NoteDialog) Save(then request.Request) (ok bool, result request.Request) {
	edited := name.NormalizeText(d.Text())
	if edited == d.note.Recorded {
		return true, then
	}

	result, d.refusal = d.note.Submit(edited, then)
	return d.refusal == nil, result
}

// requestAfterSaving returns what key does besides saving the note, or nil.
func (d *NoteDialog) requestAfterSaving(key tea.KeyPressMsg) request.Request {
	switch key.String() {
	case "f2", "ctrl+p":
		if d.note.Reopen != nil && d.hasChanged() { // the menu opens above the saved note
			return request.Batch{d.note.Reopen(d), request.ForwardKey{Key: key}}
		}
		return request.ForwardKey{Key: key}
	case "f5":
		return request.ForwardKey{Key: key}
	case "f4": // not Ctrl+B, which may be meant as bold
		return d.note.EndSpeech
	}
	return nil
}

// noteTextArea returns the area in which the dialog shows the note's text, given
// the space f that is available to the whole dialog.
func (d *NoteDialog) noteTextArea(f widget.Frame) widget.Frame {
	const maxHeight = 16
	return f.WithSize(f.W-4, min(f.H, maxHeight)-2)
}

// lastSaveErrorMessage returns the message that says why the last attempt to
// save the note was rejected, or "" if it was not.
func (d *NoteDialog) lastSaveErrorMessage(f widget.Frame) string {
	if d.refusal == nil {
		return ""
	}
	return "! " + f.T(text.NoteRefused, text.Explain(f, d.refusal))
}

// View draws the note in a box, with any error from saving below the text. It
// also returns the cursor. It implements [dialog.Dialog].
func (d *NoteDialog) View(f widget.Frame) (string, *tea.Cursor) {
	inner := d.noteTextArea(f)
	message := widget.StyleLines(f.Theme.Bad, widget.FirstLines(d.lastSaveErrorMessage(f), inner.W, 1+inner.H/2))
	height := max(1, inner.H-len(message))
	inner.MarkClicks = false // or the text would be padded to the full height
	lines := append(d.bufferToDraw(f).Draw(inner.WithSize(inner.W, height), true), message...)
	box := strings.Split(widget.Box(f.WithSize(f.W, len(lines)+2), d.note.Title, lines), "\n")
	cursor := widget.ExtractCursorMark(box)
	return strings.Join(box, "\n"), cursor
}

// bufferToDraw returns the buffer, without the words of its private notes if the
// audience can see the screen.
func (d *NoteDialog) bufferToDraw(f widget.Frame) *Buffer {
	isPrivate := privateLineFunc(d.note.Recorded)
	return d.buffer.masked(f, func(r row) bool { return d.note.VisibleToRoom && isPrivate(r.text) })
}

// Keys implements [dialog.Dialog]. It returns all the keys shown in the note
// dialog's hints. The result named next is Ctrl+S, which saves the note. F4
// (next step) also saves it, and ends a speech that is in progress.
func (d *NoteDialog) Keys() (next dialog.Key, all []dialog.Key) {
	next = dialog.Key{Name: "ctrl+s", Description: text.FormSave.Label}
	save := next
	if d.note.EndSpeech != nil {
		next = dialog.Key{Name: dialog.DefaultKey, Description: text.NoteEndsSpeech}
	}
	return next, []dialog.Key{
		save,
		{Name: "esc", Description: text.FormSave.Label},
		{Name: "tab", Description: text.EditorLevel.Label},
		{Name: "ctrl+z", Description: text.UndoTyping.Label},
		{Name: "f2", Description: text.MenuName.Label},
	}
}

// ToControlStrip implements [dialog.StripDialog]. It returns the compact form
// of the dialog, for use while the audience sees the screen. It never has the words
// of a private note.
func (d *NoteDialog) ToControlStrip(f widget.Frame) widget.ControlStrip {
	input := d.buffer.InputFieldForControlStrip(f.T(text.Note))
	input.DrawEditor = func(f widget.Frame) []string {
		return d.buffer.DrawForRoom(f, func(EntryInfo) bool { return false })
	}
	return widget.ControlStrip{
		Title: d.note.Title, Input: input,
		Message: []widget.Span{widget.Bad.Span(d.lastSaveErrorMessage(f))},
	}
}
