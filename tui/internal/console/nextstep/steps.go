package nextstep

import (
	"thuky/meeting"
	"thuky/meeting/due"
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
	due             due.Step
	screen          int // the number of the current screen
	voting          *vote.Screen
	hasShownMembers bool // F4 has already led to the list of members
}

// A step returns the label and the handler for a suggested next step. If the
// step belongs to a screen, the handler also switches to that screen.
type step func(situation) (lang.Text, handler)

// stepForDue holds the step for every duty, except those that only the checklist covers, and those
// whose rows have their own.
var stepForDue = map[due.Duty]step{
	due.NamePlace:      formStep(text.DuePlace, setup.PlaceForm),
	due.NameChair:      appointStep(text.DueChair, meeting.Chair),
	due.NameSecretary:  appointStep(text.DueSecretary, meeting.Secretary),
	due.NameTellers:    appointStep(text.DueTellers, meeting.HeadTeller),
	due.ReplaceTeller:  replaceTellerStep,
	due.ReplaceOfficer: replaceOfficerStep,
	due.WritePledge:    formStep(text.DuePledgeText, setup.PledgeForm),
	due.PlanItem:       requestStep(text.DuePlan, ui.GoTo{Screen: ui.AgendaScreen, Run: text.ItemInsert}),
	due.BeginItem:      beginItemStep,
	due.MarkAttendance: whoIsHereStep,
	due.CountHeads:     formStep(text.DueHeadCount, attendance.HeadCountForm),
	due.MeetQuorum:     noQuorumStep,
	due.PutMotion:      putMotionStep,
	due.EndSpeech:      endSpeechStep,
	due.AddElection:    addElectionStep,
	due.PlaceElection:  placeElectionStep,
	due.Nominate:       nominateStep,
	due.CloseList:      closeNominationsStep,
	due.OpenVote:       decideElectionStep,
	due.DeclareElected: declareUnopposedStep,
	due.IssuePapers:    countingStep,
	due.CountVotes:     countingStep,
	due.CompareCounts:  countingStep,
	due.DeclareResult:  countingStep,
	due.SettleSeats:    settleSeatsStep,
	due.NameHeads:      formStep(text.DueHeads, decisions.AnnounceHeadsDialog),
	due.SignPledge:     signPledgeStep,
	due.MarkAbsent:     markAbsentStep,
	due.CloseMeeting:   closingStep(text.DueClose),
	due.NameAddressee:  formStep(text.DueAddressee, setup.AwardProposalForm),
	due.PrintNotice:    formStep(text.DueNotice, setup.NoticeForm),
	due.PrintMinutes:   requestStep(text.DueMinutes, ui.ExportDocuments{}),
	due.SignMinutes:    closingStep(text.DueSign),
	due.HandOver:       requestStep(text.DueBook, LeaveMeeting{}), // few meetings change hands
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
