package nextstep

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// whoIsHereStep returns the step that takes attendance. A meeting without an agenda
// stays on its page, and asks which of the expected people have come.
func whoIsHereStep(s situation) (lang.Text, handler) {
	if !s.c.Meeting.HasOpenAgenda() {
		return attendanceStep(s)
	}
	return text.DueAttendance, dialogHandler(func() dialog.Dialog { return expectedPeopleChecklist(s.c) })
}

// expectedPeopleChecklist returns a list of the expected members, none of them ticked.
// It marks those whom the secretary ticks as present.
func expectedPeopleChecklist(c *ui.Context) dialog.Dialog {
	expected := c.Meeting.ExpectedMembers()
	group := dialog.Group{
		Name:    text.WhoIsHere,
		Items:   slice.Map(expected, func(u *meeting.Unit) string { return u.Name }),
		Checked: make([]bool, len(expected)),
	}
	return dialog.NewChecks(c.T(text.DueAttendance), []dialog.Group{group}, func(g []dialog.Group) request.Request {
		marked := meeting.UnitsMarked{Status: meeting.Present}
		for i, u := range expected {
			if g[0].Checked[i] {
				marked.Units = append(marked.Units, u.ID)
			}
		}
		return ui.RecordOf(marked)
	})
}
