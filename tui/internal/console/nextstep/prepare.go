package nextstep

import (
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// replaceTellerStep returns the step that replaces a teller who is absent or is a
// candidate.
func replaceTellerStep(s situation) (lang.Text, handler) {
	label := text.DueTeller
	if s.due.Election != nil {
		label = text.DueStanding
	}
	return s.c.Literal(label, s.due.Officer.Person.Called()),
		dialogHandler(func() dialog.Dialog { return attendance.ReplaceOfficerForm(s.c, s.due.Officer) })
}

// replaceOfficerStep returns the step that asks who takes the place of an absent chair or secretary.
func replaceOfficerStep(s situation) (lang.Text, handler) {
	o := s.due.Officer
	return s.c.Literal(text.DueStandIn, o.Person.Called(), s.c.T(text.Roles[o.Role])),
		dialogHandler(func() dialog.Dialog { return attendance.ReplaceOfficerForm(s.c, o) })
}
