package ui

import (
	"errors"

	"thuky/meeting"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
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

// CheckedRecordWithDefaults is like [Context.CheckedRecord], but also records which of
// the values in b are only proposed or are now confirmed. If b changes nothing, it
// records the marks alone.
func (c *Context) CheckedRecordWithDefaults(
	b meeting.Body, marks meeting.DefaultsMarked, then ...request.Request,
) (request.Request, error) {
	record, err := c.CheckedRecord(b, then...)
	switch {
	case len(marks.Proposed)+len(marks.Confirmed) == 0:
		return record, err
	case errors.Is(err, meeting.ErrNoChange):
		return c.CheckedRecord(marks, then...)
	case err != nil:
		return nil, err
	}
	marks.With = true
	return RecordAll{Bodies: []meeting.Body{b, marks}, Then: request.Batch(then)}, nil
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
	if err := c.check(b, now); err != nil {
		return nil, err
	}
	r := Record{Body: b}
	if len(then) > 0 {
		r.Then = then[0]
	}
	return r, nil
}
