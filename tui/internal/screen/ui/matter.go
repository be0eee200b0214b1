package ui

import (
	"cmp"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// MatterQuestion returns the form question for the category of a motion or
// decision, such as "ordinary business". wording is the question about its
// text. The answer follows the proposal for that text until the user changes it,
// and the question appears only if that proposal or current is not ordinary
// business. current is the category so far, or "" for a new text.
func MatterQuestion[T any](
	c *Context, wording Question[T], current meeting.Matter, set func(*T, meeting.Matter),
) Question[T] {
	label, proposed := LabelFunc(c, text.Matters), meeting.MatterOf(wording.Value)
	current = cmp.Or(current, proposed)
	q := ChoiceQuestion(text.MatterLabel, c.T(text.MatterHint), meeting.Matters(), current, label, set)
	q.NotPrinted = text.ChoiceNotPrinted
	if current == proposed {
		q.DeriveValue = func(values []string) string { return label(meeting.MatterOf(wording.Text(values))) }
	}
	q.ShowIf = func(values []string) bool {
		return current != meeting.Business || meeting.MatterOf(wording.Text(values)) != meeting.Business
	}
	return q
}

// ChangeMatterAction returns the menu command that changes the category of
// the motion or decision with the given ID.
func (c *Context) ChangeMatterAction(id meeting.ID) Action {
	probe := meeting.Classified{Of: id, Matter: meeting.Business}
	if c.Meeting.Matter(id) == probe.Matter {
		probe.Matter = meeting.OtherProcedure
	}
	return DialogAction(nil, text.MatterChange, c.CheckFunc(probe), func() dialog.Dialog {
		questions := []Question[meeting.Classified]{ChoiceQuestion(
			text.MatterLabel, c.T(text.MatterHint), meeting.Matters(), c.Meeting.Matter(id), LabelFunc(c, text.Matters),
			func(b *meeting.Classified, matter meeting.Matter) { b.Matter = matter },
		).WithNotPrinted(text.ChoiceNotPrinted)}
		return EventForm(c, name.Capitalise(c.T(text.MatterChange.Label)), questions, probe, AsPayload)
	})
}

// FormatMatter returns the category of the motion or decision with the given ID,
// or "" if it is ordinary business.
func (c *Context) FormatMatter(id meeting.ID) string {
	if matter := c.Meeting.Matter(id); matter != meeting.Business {
		return c.T(text.Matters[matter])
	}
	return ""
}
