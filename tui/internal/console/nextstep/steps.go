package nextstep

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/decisions"
	"thuky/tui/internal/screen/minutes"
	"thuky/tui/internal/screen/setup"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A situation is everything from which a step is built.
type situation struct {
	c               *ui.Context
	due             meeting.Due
	screen          int // the number of the current screen
	voting          *vote.Screen
	hasShownMembers bool // F4 has already led to the list of members
}

// A step returns the label and the handler for a suggested next step. If the
// step belongs to a screen, the handler also switches to that screen.
type step func(situation) (lang.Text, handler)

// stepForDue holds the step for every duty, except those that only the checklist covers, and those
// whose rows have their own.
var stepForDue = map[meeting.Duty]step{
	meeting.NamePlace:      formStep(text.DuePlace, setup.PlaceForm),
	meeting.NameChair:      appointStep(text.DueChair, meeting.Chair),
	meeting.NameSecretary:  appointStep(text.DueSecretary, meeting.Secretary),
	meeting.NameTellers:    appointStep(text.DueTellers, meeting.HeadTeller),
	meeting.ReplaceTeller:  replaceTellerStep,
	meeting.ReplaceOfficer: replaceOfficerStep,
	meeting.WritePledge:    formStep(text.DuePledgeText, setup.PledgeForm),
	meeting.PlanItem:       requestStep(text.DuePlan, ui.GoTo{Screen: ui.AgendaScreen, Run: text.ItemInsert}),
	meeting.BeginItem:      beginItemStep,
	meeting.MarkAttendance: whoIsHereStep,
	meeting.CountHeads:     formStep(text.DueHeadCount, attendance.HeadCountForm),
	meeting.MeetQuorum:     noQuorumStep,
	meeting.PutMotion:      putMotionStep,
	meeting.EndSpeech:      endSpeechStep,
	meeting.AddElection:    addElectionStep,
	meeting.PlaceElection:  placeElectionStep,
	meeting.Nominate:       nominateStep,
	meeting.CloseList:      closeNominationsStep,
	meeting.OpenVote:       decideElectionStep,
	meeting.DeclareElected: declareUnopposedStep,
	meeting.IssuePapers:    countingStep,
	meeting.CountVotes:     countingStep,
	meeting.CompareCounts:  countingStep,
	meeting.DeclareResult:  countingStep,
	meeting.SettleSeats:    settleSeatsStep,
	meeting.NameHeads:      formStep(text.DueHeads, decisions.AnnounceHeadsDialog),
	meeting.SignPledge:     signPledgeStep,
	meeting.MarkAbsent:     markAbsentStep,
	meeting.CloseMeeting:   closingStep(text.DueClose),
	meeting.NameAddressee:  formStep(text.DueAddressee, setup.AwardProposalForm),
	meeting.PrintNotice:    formStep(text.DueNotice, setup.NoticeForm),
	meeting.PrintMinutes:   requestStep(text.DueMinutes, ui.ExportDocuments{}),
	meeting.SignMinutes:    closingStep(text.DueSign),
	meeting.HandOver:       requestStep(text.DueBook, LeaveMeeting{}), // few meetings change hands
}

// requestStep returns a step that always makes the request r.
func requestStep(label lang.Text, r request.Request) step {
	return func(situation) (lang.Text, handler) { return label, requestHandler(r) }
}

// formStep returns a step that opens a form about the meeting.
func formStep[D dialog.Dialog](label lang.Text, form func(*ui.Context) D) step {
	return func(s situation) (lang.Text, handler) {
		return label, dialogHandler(func() dialog.Dialog { return form(s.c) })
	}
}

// appointStep returns a step that names an officer with the given role.
func appointStep(label lang.Text, role meeting.Role) step {
	return formStep(label, func(c *ui.Context) dialog.Dialog { return attendance.NewOfficerForm(c, role) })
}

// closingStep returns a step that does the same as F8: it closes the meeting or
// marks the minutes as signed, whichever comes next.
func closingStep(label lang.Text) step {
	return func(s situation) (lang.Text, handler) { return label, minutes.CloseAction(s.c).Do }
}
