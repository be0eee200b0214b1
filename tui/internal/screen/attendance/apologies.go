package attendance

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/people"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// AskAboutApologies returns record(mark). If mark would mark a member present whose apologies are
// in the minutes, it instead returns a request that first asks about that member.
func AskAboutApologies(
	c *ui.Context, mark meeting.UnitsMarked, record func(meeting.UnitsMarked) request.Request,
) request.Request {
	mentioned := label.MentionedInApologies(c.Meeting.Public())
	away, others := meeting.UnitsMarked{Status: meeting.Excused}, meeting.UnitsMarked{Status: mark.Status}
	for _, id := range mark.Units {
		if slices.Contains(mentioned, id) {
			away.Units = append(away.Units, id)
		} else {
			others.Units = append(others.Units, id)
		}
	}
	if mark.Status != meeting.Present || away.Units == nil {
		return record(mark)
	}

	names := ui.JoinNames(away.Units, func(id meeting.ID) string { return people.MemberName(c.Meeting, id) })
	if others.Units == nil {
		return ui.OpenDialog{Dialog: dialog.NewPick(c.T(text.ApologiesQuestion, names), []dialog.Option{
			{Label: c.T(text.MarkRestLater), Result: ui.SkipStep{}},
			{Label: c.T(text.ApologiesExcused), Result: ui.RecordOf(away)},
			{Label: c.T(text.ApologiesIgnored), Result: record(mark)},
		}, nil)}
	}

	// The first row is selected, and so must claim nothing about those who are mentioned.
	return ui.OpenDialog{Dialog: dialog.NewPick(c.T(text.ApologiesQuestion, names), []dialog.Option{
		{Label: c.T(text.ApologiesOthers), Result: record(others)},
		{Label: c.T(text.ApologiesExcused), Result: ui.RecordOf(away).AndThen(record(others))},
		{Label: c.T(text.ApologiesIgnored), Result: record(mark)},
	}, nil)}
}
