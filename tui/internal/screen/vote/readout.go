package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/questions"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
)

// declareResultRequest returns a request that declares the result of the vote
// r.
//
// If an election has several winners over its rounds, or one and a tie, the audience
// sees them one by one as the chair reads them out. The request limits the room
// view before it records the event, so that they do not appear for a moment. The
// audience first sees a title, so that a doubled key reveals only one winner.
func declareResultRequest(c *ui.Context, r *meeting.Round, body meeting.RoundDeclared) request.Request {
	record := ui.RecordOf(body)
	winners := len(body.Verdict.Elected)
	soleWinner := winners == 1 && !r.HasTie(body.Verdict) && !hasEarlierWinners(c.Meeting, r)
	nothingToRead := winners == 0 || (r.Reopened != nil && !r.ChangesOutcome(body.Verdict))
	if r.IsMotion() || r.RatesEveryCandidate() || nothingToRead || soleWinner {
		return record
	}
	result := roomview.Scene{Kind: roomview.Result, ID: r.ID}
	declare := ui.ShowScene{Scene: result, WinnersShown: roomview.BeforeWinners, Then: record}
	return ui.WithContext(func(c *ui.Context) request.Request {
		if ask := questions.BeforeRecording(c, declare, nil, body); ask != nil {
			return ask
		}
		if ask := c.AskReasonFirst(declare, body); ask != nil {
			return ask
		}
		return declare
	})
}

// RevealAction returns the action that reveals the next winner of r, and reports whether there is one.
func RevealAction(c *ui.Context, r *meeting.Round) (ui.Action, bool) {
	for _, act := range readOutActions(c, r) {
		if act.RecordsAtOnce {
			return act, true
		}
	}
	return ui.Action{}, false
}

// hasEarlierWinners reports whether a round before r has filled a seat in the same election.
func hasEarlierWinners(m *meeting.Meeting, r *meeting.Round) bool {
	isEarlier := func(w meeting.Win) bool { return w.Round != nil && w.Round.Number < r.Number }
	return !r.IsMotion() && slices.ContainsFunc(m.Wins(m.Election(r.Election)), isEarlier)
}

// readOutActions returns the actions that reveal the declared result of r to
// the audience. They show each winner as the chair reads out the name, then all
// winners together, or the table of figures. There are none for a confidential
// vote, of which the audience sees nothing.
func readOutActions(c *ui.Context, r *meeting.Round) []ui.Action {
	winners, revealed := len(roomview.DeclaredWinners(r)), WinnersShown(c, r)
	if winners == 0 || c.Meeting.Secrets().IsConfidential(r.ID) {
		return nil
	}
	names := roomview.Scene{Kind: roomview.Result, ID: r.ID}
	table := roomview.Scene{Kind: roomview.ResultTable, ID: r.ID}
	toggle := ui.RequestAction(text.ReadTable, ui.ShowScene{Scene: table, WinnersShown: revealed}, "space")
	if c.RoomChoice.VisibleScene(c.Meeting) == table {
		back := ui.ShowScene{} // let the room view follow the meeting
		if revealed != 0 {
			back = ui.ShowScene{Scene: names, WinnersShown: revealed}
		}
		toggle = ui.RequestAction(text.ReadNames, back, "space")
	}

	soleWinner := winners == 1 && !roomview.HasUnsettledTie(r) && !hasEarlierWinners(c.Meeting, r)
	switch {
	case soleWinner && revealed != roomview.BeforeWinners:
		return []ui.Action{toggle}
	case revealed == 0 || revealed > winners:
		return []ui.Action{toggle, ui.RequestAction(text.ReadAgain, ui.ShowScene{Scene: names, WinnersShown: 1})}
	}
	step := max(0, revealed) + 1
	reveal := ui.ShowScene{Scene: names, WinnersShown: step}
	next := ui.RequestAction(text.AdHoc(revealStepLabel(r, step)), reveal, "enter")
	next.RecordsAtOnce = true
	return []ui.Action{next, toggle}
}

// revealStepLabel returns the label of a step in reading out the result of r,
// counted from 1. Each step reveals one winner. The step after the last winner
// shows the tie, if there is one, or else all the winners.
func revealStepLabel(r *meeting.Round, revealed int) lang.Text {
	switch {
	case revealed <= len(roomview.DeclaredWinners(r)):
		return text.ReadNext.With(revealed)
	case roomview.HasUnsettledTie(r):
		return text.ReadTie
	}
	return text.ReadAll
}

// WinnersShown returns how many winners of the vote r the audience has been
// shown, or 0 if the room view is showing something else. It may be [roomview.BeforeWinners].
func WinnersShown(c *ui.Context, r *meeting.Round) int {
	if c.RoomChoice.Scene.ID != r.ID {
		return 0
	}
	return c.RoomChoice.WinnersRead
}

// undoRevealAction returns the action that reverses the last step in reading
// out the result of r. It reports false unless more than the first winner has
// been revealed, and the user has recorded nothing since.
func undoRevealAction(c *ui.Context, r *meeting.Round) (ui.Action, bool) {
	back := ui.ShowScene{Scene: c.RoomChoice.Scene, WinnersShown: WinnersShown(c, r) - 1}
	action := ui.Action{
		Command: text.UndoOf.With(revealStepLabel(r, WinnersShown(c, r))),
		Do:      func() request.Request { return back },
	}
	last, err := c.Meeting.LastActionAt(c.Machine)
	recordedSince := err == nil && last.Event.Seq > c.RoomChoice.ChosenAfter
	return action, back.WinnersShown > 0 && !recordedSince
}
