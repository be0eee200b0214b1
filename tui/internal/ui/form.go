package ui

import (
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
)

// NewForm returns a form that records an event when it is submitted. The body
// function converts the form's values to the event payload. If that fails or
// the meeting rejects the payload, the form stays open and shows the error. An
// optional final request is handled after the event is saved.
func (c *Context) NewForm(
	title string, fields []dialog.Field, body func([]string) (meeting.Body, error), then ...request.Request,
) *dialog.Form {
	return dialog.NewForm(title, fields, c.Explain, func(values []string) (request.Request, error) {
		b, err := body(values)
		if err != nil {
			return nil, err
		}
		return c.CheckedRecord(b, then...)
	})
}

// CheckedRecord returns a [Record] request for the event payload b. It returns
// an error if b cannot be encoded or the meeting rejects it. An optional final
// request is handled after the event is saved.
func (c *Context) CheckedRecord(b meeting.Body, then ...request.Request) (request.Request, error) {
	if _, err := meeting.EncodeBody(b); err != nil {
		return nil, err
	}
	now := c.Clock()
	if last := c.Meeting.Head().At; now.Before(last) {
		now = last
	}
	if err := c.Meeting.Check(b, now); err != nil {
		return nil, err
	}
	r := Record{Body: b}
	if len(then) > 0 {
		r.Then = then[0]
	}
	return r, nil
}

// NewNoteForm returns a form that edits a note for the minutes, given the ID of
// its agenda item or speech. The field's value is the initial text. The input
// is autosaved as a draft, so it survives a restart.
func (c *Context) NewNoteForm(
	title string, id meeting.ID, field dialog.Field, body func(string) (meeting.Body, error),
) *dialog.Form {
	value := field.Value
	field.Label, field.Lines, field.Hint = text.Note, 8, c.T(text.NoteHint)
	field.Private = true
	form := c.NewForm(title, []dialog.Field{field}, func(v []string) (meeting.Body, error) { return body(v[0]) })
	draft := c.Draft(noteDraftKey(id))
	shared := c.Machine != "" || c.Helpers[meeting.NotesSeat] != ""
	if shared && draft != "" && !strings.Contains(draft, value) {
		// Another machine has edited the note since the draft was saved.
		// Keep both texts.
		draft = value + "\n" + draft
	}
	return form.WithDraft(noteDraftKey(id), draft)
}
