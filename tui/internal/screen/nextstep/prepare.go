package nextstep

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/agenda"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// reviewTopicStep returns the step that reviews one part of a new meeting's setup.
func reviewTopicStep(s situation) (lang.Text, handler) {
	return text.DueSetUp[s.due.Topic], reviewTopicHandler(s.c, s.due.Topic)
}

// reviewTopicHandler returns a handler that opens the screen and form where the
// user enters or reviews one part of a new meeting's setup.
func reviewTopicHandler(c *ui.Context, topic meeting.Topic) handler {
	screen := ui.GoTo{Screen: ui.AgendaScreen}
	var form func() dialog.Dialog
	switch topic {
	case meeting.AskMembers:
		screen = ui.GoTo{Screen: ui.AttendanceScreen, Tab: 1}
		form = func() dialog.Dialog { return attendance.MemberListForm(c) }
	case meeting.AskPeople:
		screen = ui.GoTo{Screen: ui.AttendanceScreen, Tab: 2}
		form = func() dialog.Dialog { return attendance.GuestForm(c) }
	case meeting.AskPapers:
		form = func() dialog.Dialog { return setup.DetailsForm(c, setup.DocumentFields...) }
	case meeting.AskBallots: // no single form covers all elections
		return requestHandler(ui.GoTo{Screen: ui.NominationsScreen})
	default:
		return func() request.Request { return agenda.Review(c) }
	}
	return requestHandler(request.Batch{screen, ui.BuildDialog(form)})
}

// nameTellersStep returns the step that names the head teller, or a further teller.
func nameTellersStep(s situation) (lang.Text, handler) {
	if !s.due.Another {
		return appointStep(text.DueTellers, meeting.HeadTeller)(s)
	}
	return text.DueMoreTellers, dialogHandler(func() dialog.Dialog {
		return attendance.NewOfficerForm(s.c, meeting.Teller).AsksForAnother()
	})
}

// replaceTellerStep returns the step that replaces a teller who is absent or is a
// candidate.
func replaceTellerStep(s situation) (lang.Text, handler) {
	label := text.DueTeller
	if s.due.Title != nil {
		label = text.DueStanding
	}
	return s.c.Literal(label, s.due.Officer.Person.Called()),
		dialogHandler(func() dialog.Dialog { return attendance.ReplaceOfficerForm(s.c, s.due.Officer) })
}
