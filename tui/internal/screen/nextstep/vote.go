package nextstep

import (
	"errors"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/nominations"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// putMotionStep returns the label and handler that put a motion to the vote.
// The motion is the first that exists of: one whose vote must be repeated, one
// submitted in advance, and one that the agenda item proposes. If there is
// none, the handler asks for the wording.
func putMotionStep(s situation) (lang.Text, handler) {
	c, due := s.c, s.due
	if due.Round != nil {
		return c.Literal(text.DueAgain, text.PlainTextOnOneLine(due.Round.Subject)), func() request.Request {
			return motions.PutAgain(c, due.Round)
		}
	}
	if due.Motion != nil {
		return c.Literal(text.DueMotion, text.PlainTextOnOneLine(due.Motion.Question)), func() request.Request {
			return motions.PutSubmission(c, due.Item, due.Motion)
		}
	}
	question := motions.ItemMotionText(c, due.Item)
	if question == "" {
		return capitalise(text.MotionOpen), motions.OpenAction(c).Do
	}
	return c.Literal(text.DueMotion, question), func() request.Request { return motions.PutItemMotion(c, due.Item) }
}

// nominateStep returns the label and handler that nominate candidates for an
// election or award.
func nominateStep(s situation) (lang.Text, handler) {
	c, t := s.c, s.due.Title
	label := text.DueNominate
	if len(t.Nominees) > 0 {
		label = text.DueMore
	}
	show := ui.GoTo{Screen: ui.NominationsScreen, Title: t.ID}
	pick := ui.BuildDialog(func() dialog.Dialog { return nominations.NomineePicker(c, t) })
	return c.Literal(label, t.Name), requestHandler(request.Batch{show, pick})
}

// closeNominationsStep returns the label and handler that close the nominations
// for an election or award.
func closeNominationsStep(s situation) (lang.Text, handler) {
	c, t := s.c, s.due.Title
	show := ui.GoTo{Screen: ui.NominationsScreen, Title: t.ID}
	return c.Literal(text.DueList, t.Name, len(c.Meeting.Candidates(t))),
		recordHandler(meeting.NominationsClosed{Title: t.ID}, show, ui.FollowNominations{})
}

// decideElectionStep returns the step that opens the vote on an election or
// award. In a write-up, it first asks whether there was a vote. If the vote lacks a
// total, it asks for a head count instead.
func decideElectionStep(s situation) (lang.Text, handler) {
	c, t := s.c, s.due.Title
	label, open := openVoteStep(c, t)
	if c.Meeting.IsEnteredAfterMeeting() && !t.GivesEveryCandidateAGrade() {
		return writtenUpResultStep(c, t, c.T(text.DecideByVote, c.T(text.Methods[t.Rule.Method])), open)
	}
	err := c.Meeting.Check(meeting.RoundOpened{ID: "probe", Title: t.ID}, c.Now)
	if errors.Is(err, meeting.ErrBaseUnknown) || errors.Is(err, meeting.ErrNoAttendance) { // offer the remedy
		return formStep(text.DueHeadCount, attendance.HeadCountForm)(s)
	}
	return label, open
}

// openVoteStep returns the label and handler that open the vote on the election
// or award t. For a secret vote, the handler first opens a form.
func openVoteStep(c *ui.Context, t *meeting.Title) (lang.Text, handler) {
	label := text.DueVote
	if slices.ContainsFunc(c.Meeting.Rounds, func(r *meeting.Round) bool { return r.Title == t.ID }) {
		label = text.DueAgain // the earlier result was declared void
	}
	label = c.Literal(label, t.Name)
	if combined := c.Meeting.SheetOf(t); combined != nil {
		label = text.DueCombinedPaper.With(len(combined))
	}
	body := meeting.RoundOpened{ID: c.NewID(), Title: t.ID}
	open := vote.OpenRound(c, t, body, c.CountVisibility)
	if t.Rule.Method.Secret() {
		open = ui.BuildDialog(func() dialog.Dialog { return vote.OpenRoundForm(c, t, body, false) })
	}
	if !t.Closed { // the candidates come from another vote, so nobody closed the list
		return label, recordHandler(meeting.NominationsClosed{Title: t.ID}, open)
	}
	return label, requestHandler(open)
}

// declareUnopposedStep returns the step that declares candidates elected without
// a vote. In a write-up, it first asks whether the meeting did so.
func declareUnopposedStep(s situation) (lang.Text, handler) {
	c, t := s.c, s.due.Title
	label := c.Literal(text.DueElected, t.Name)
	declare := func() request.Request { return vote.UnopposedActions(c, t)[0].Do() }
	if c.Meeting.IsEnteredAfterMeeting() {
		return writtenUpResultStep(c, t, c.T(label), declare)
	}
	return label, declare
}

// writtenUpResultStep returns the step that asks how the election or award t of a
// past meeting was decided. The user either names the winners without figures, or
// takes the step that a live meeting would, which has the given label and handler.
func writtenUpResultStep(c *ui.Context, t *meeting.Title, label string, live handler) (lang.Text, handler) {
	title := c.Literal(text.DueDecide, t.Name)
	return title, dialogHandler(func() dialog.Dialog {
		return dialog.NewPick(c.T(title), []dialog.Option{
			{
				Label:  text.Capitalise(c.T(text.StateWinners)),
				Note:   c.T(text.StatedHint),
				Result: nominations.RecordWinnersWithoutCountAction(c, t).Do(),
			},
			{Label: label, Result: live()},
		}, nil)
	})
}

// countingStep returns the next step of an open vote.
func countingStep(s situation) (lang.Text, handler) {
	return vote.CountingStep(s.c, s.due, s.screen, s.voting)
}

// settleSeatsStep returns the step that decides the seats or levels that a
// declared vote left open.
func settleSeatsStep(s situation) (lang.Text, handler) {
	label := text.DueSeats
	if s.due.Round.RatesEveryCandidate() {
		label = text.DueLevels
	}
	return s.c.Literal(label, s.due.Title.Name), func() request.Request {
		return s.voting.SettleSeats(s.c, s.screen, s.due.Round)
	}
}
