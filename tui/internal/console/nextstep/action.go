package nextstep

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Keys are the keys that run the next step on every screen. The second is for
// keyboards whose function keys need a modifier.
var Keys = []string{"f4", "ctrl+b"}

// Action returns the action for F4. It performs the suggested next step as far
// as it can without the user's input, and is named after that step. The screen
// parameter is the number of the current screen.
func Action(c *ui.Context, due meeting.Due, screen int, voting *vote.Screen) ui.Action {
	label, do := stepForDue[due.Duty](situation{c: c, due: due, screen: screen, voting: voting})
	return ui.Action{Keys: Keys, Name: label, Step: due, Do: do}
}

// revealWinnerAction returns the action for F4 that reveals the next winner in the
// room view. It reports false if no winners are being read out, or if they are
// confidential. If nobody would see them, it also reports false, unless the user is
// looking at a result whose seats are due to be settled: its winners and its tie are
// announced first. shown is the vote on the user's screen, if any.
func revealWinnerAction(c *ui.Context, due meeting.Due, shown meeting.ID) (ui.Action, bool) {
	r := c.Meeting.Round(c.RoomChoice.Scene.ID)
	if r == nil || vote.WinnersShown(c, r) == 0 {
		return ui.Action{}, false
	}
	onSlide := c.RoomChoice.VisibleScene(c.Meeting) == roomview.Scene{Kind: roomview.Result, ID: r.ID}
	watched := onSlide && (c.HasProjector || c.VisibleToRoom)
	settlesNext := due.Duty == meeting.SettleSeats && due.Round.ID == r.ID && shown == r.ID
	next, found := ui.FindAction(vote.ReadOutActions(c, r), "enter")
	return ui.Action{Keys: Keys, Name: capitalise(next.Name), Do: next.Do}, found && (watched || settlesNext)
}

// capitalise returns t with an upper-case first letter in every language.
func capitalise(t lang.Text) lang.Text {
	for l := range t {
		t[l] = text.Capitalise(t[l])
	}
	return t
}

// A handler performs a suggested next step when the user presses F4. It is used
// as [ui.Action.Do].
type handler = func() request.Request

// requestHandler returns a handler that returns r.
func requestHandler(r request.Request) handler {
	return func() request.Request { return r }
}

// dialogHandler returns a handler that builds a dialog and opens it.
func dialogHandler(build func() dialog.Dialog) handler { return requestHandler(ui.BuildDialog(build)) }

// recordHandler returns a handler that records an event payload. Any further
// requests are handled after the event is saved.
func recordHandler(body meeting.Body, then ...request.Request) handler {
	return requestHandler(ui.Record{Body: body, Then: request.Batch(then)})
}
