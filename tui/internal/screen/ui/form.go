package ui

import (
	"errors"
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// QuestionForm returns a form that asks the given questions. It stores the answers,
// in order, in a shallow copy of initial, and passes the copy to submit. It skips
// questions that are marked Hidden, but not those that only ShowIf hides. An invalid
// answer gets the focus. See [dialog.NewForm] for explain and submit.
func QuestionForm[T any](
	explain func(error) string, title string, questions []Question[T], initial T,
	submit func(T) (request.Request, error),
) *dialog.Form {
	return EditForm(explain, title, questions, func() T { return initial }, submit)
}

// EditForm is like [QuestionForm], for questions about part of a stored value. It
// reads that value from current when it is submitted, because another computer may
// change the other parts while the form is open.
func EditForm[T any](
	explain func(error) string, title string, questions []Question[T], current func() T,
	submit func(T) (request.Request, error),
) *dialog.Form {
	return dialog.NewForm(title, FormFields(questions), explain, func(values []string) (request.Request, error) {
		answers, err := parseAnswers(questions, values, current())
		if err != nil {
			return nil, err
		}
		return submit(answers)
	})
}

// EventForm returns a [QuestionForm] that records an event. The payload function
// converts the answers to the event payload. If that fails or the meeting rejects
// the payload, the form stays open and shows the error. An optional final request
// is handled after the event is saved.
func EventForm[T any](
	c *Context, title string, questions []Question[T], initial T, payload func(T) (meeting.Body, error),
	then ...request.Request,
) *dialog.Form {
	return QuestionForm(c.Explain, title, questions, initial, recordFunc(c, payload, then))
}

// AsPayload is the payload function of an [EventForm] whose questions store their
// answers directly in the event payload.
func AsPayload[T meeting.Body](answers T) (meeting.Body, error) { return answers, nil }

// FieldForm returns a form with one field, whose value it passes to submit.
func (c *Context) FieldForm(
	title string, field dialog.Field, submit func(string) (request.Request, error),
) *dialog.Form {
	return dialog.NewForm(title, []dialog.Field{field}, c.Explain, func(values []string) (request.Request, error) {
		return submit(values[0])
	})
}

// FieldEventForm is like [EventForm], for a form with one field.
func (c *Context) FieldEventForm(
	title string, field dialog.Field, payload func(string) (meeting.Body, error), then ...request.Request,
) *dialog.Form {
	return c.FieldForm(title, field, recordFunc(c, payload, then))
}

// FromField is like [FromAnswers], for a form with one field.
func FromField[R any](f func(string) R) func(values []string) R {
	return func(values []string) R { return f(values[0]) }
}

// recordFunc returns a submit function that records the result of payload.
func recordFunc[T any](
	c *Context, payload func(T) (meeting.Body, error), then []request.Request,
) func(T) (request.Request, error) {
	return func(answers T) (request.Request, error) {
		b, err := payload(answers)
		if err != nil {
			return nil, err
		}
		return c.CheckedRecord(b, then...)
	}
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
	return Record{Bodies: WithMarks(b, marks), Then: request.Batch(then)}, nil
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
	return recordThen(b, then), nil
}

// recordThen returns a request that records b, and then handles the first request of then, if there is one.
func recordThen(b meeting.Body, then []request.Request) Record {
	r := RecordOf(b)
	if len(then) > 0 {
		r.Then = then[0]
	}
	return r
}

// RecordTogether is like [Context.CheckedRecord] for any number of events, which one undo
// then reverses. It returns [meeting.ErrNoChange] if there are none. then may be nil.
func (c *Context) RecordTogether(bodies []meeting.Body, then request.Request) (request.Request, error) {
	switch len(bodies) {
	case 0:
		return nil, &meeting.Refusal{Why: meeting.ErrNoChange}
	case 1: // checking one event needs no copy of the meeting
		return c.CheckedRecord(bodies[0], then)
	}
	if !c.IsPast { // a correction is undone as a whole
		bodies = meeting.AsOneAction(bodies...)
	}
	if _, err := c.PreviewAtCursor(bodies...); err != nil {
		return nil, err
	}
	return Record{Bodies: bodies, Then: then}, nil
}

// PreviewAtCursor is like [Context.Preview], but on a page it puts new business under the item
// of the cursor, as recording does.
func (c *Context) PreviewAtCursor(bodies ...meeting.Body) (*meeting.Meeting, error) {
	return c.Preview(UnderItem(c.Meeting, c.CursorItem, bodies)...)
}

// UnderItem returns bodies after the event that resumes it, if they start business and it is
// not running. it may be nil.
func UnderItem(m *meeting.Meeting, it *meeting.Item, bodies []meeting.Body) []meeting.Body {
	if it == nil || it.State() == meeting.ItemRunning || !slices.ContainsFunc(bodies, m.StartsBusiness) {
		return bodies
	}
	return append([]meeting.Body{meeting.ItemBegun{Item: it.ID}}, bodies...)
}

// MarkDefault adds d to marks: as a proposal if the secretary gave no value, or as
// confirmed if she has now given a value that she had left out.
func (c *Context) MarkDefault(marks *meeting.DefaultsMarked, d meeting.Default, given bool) {
	switch {
	case !given:
		marks.Proposed = append(marks.Proposed, d)
	case c.Meeting.Footing(d, marks.Of) == meeting.OnlyProposed:
		marks.Confirmed = append(marks.Confirmed, d)
	}
}

// WithMarks returns b followed by marks, unless those are empty.
func WithMarks(b meeting.Body, marks meeting.DefaultsMarked) []meeting.Body {
	if len(marks.Proposed)+len(marks.Confirmed) == 0 {
		return []meeting.Body{b}
	}
	marks.With = true
	return []meeting.Body{b, marks}
}
