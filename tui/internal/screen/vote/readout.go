package vote

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/request"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// announce declares a result. Several winners are read out, and one before a tie: the hall sees the first, and each of the others as its name
// comes. It is told so beforehand, lest it sees them all for a moment.
func announce(r *meeting.Round, body meeting.RoundDeclared) request.Request {
	record := ui.Record{Body: body}
	if won := len(body.Verdict.Elected); r.Title == "" || won == 0 || won == 1 && body.Verdict.Status != tally.Tied {
		return record
	}
	return ui.ShowScene{Scene: roomview.Scene{Kind: roomview.Result, ID: r.ID}, WinnersShown: 1, Then: record}
}

// ReadOutActions returns the actions that reveal the declared result of r to
// the room: each winner as the chair reads them out, then all winners, or the
// table of figures.
func ReadOutActions(c *ui.Context, r *meeting.Round) []ui.Action {
	won, read := len(roomview.DeclaredWinners(r)), WinnersShown(c, r)
	if won == 0 {
		return nil
	}
	names, table := roomview.Scene{Kind: roomview.Result, ID: r.ID}, roomview.Scene{
		Kind: roomview.ResultTable, ID: r.ID,
	}
	show := func(name lang.Text, s ui.ShowScene, keys ...string) ui.Action {
		return ui.Action{Keys: keys, Name: name, Do: func() request.Request { return s }}
	}
	turn := show(text.ReadTable, ui.ShowScene{Scene: table, WinnersShown: read}, "space")
	if c.RoomChoice.VisibleScene(c.Meeting) == table {
		back := ui.ShowScene{} // to what the meeting has come to
		if read > 0 {
			back = ui.ShowScene{Scene: names, WinnersShown: read}
		}
		turn = show(text.ReadNames, back, "space")
	}
	switch {
	case won == 1 && !roomview.HasUnsettledTie(r):
		return []ui.Action{turn}
	case read == 0 || read > won:
		return []ui.Action{turn, show(text.ReadAgain, ui.ShowScene{Scene: names, WinnersShown: 1})}
	}
	next := show(shown(r, read+1), ui.ShowScene{Scene: names, WinnersShown: read + 1}, "enter")
	next.RecordsAtOnce = true
	return []ui.Action{next, turn}
}

// shown names the step that has brought the reading as far: another name, or after the last all of them.
func shown(r *meeting.Round, read int) lang.Text {
	switch {
	case read <= len(roomview.DeclaredWinners(r)):
		return text.ReadNext.With(read)
	case roomview.HasUnsettledTie(r):
		return text.ReadTie
	}
	return text.ReadAll
}

// WinnersShown returns how many winners of r have been revealed to the room, or
// 0 if the room view is not on r.
func WinnersShown(c *ui.Context, r *meeting.Round) int {
	if c.RoomChoice.Scene.ID != r.ID {
		return 0
	}
	return c.RoomChoice.WinnersRead
}

// unread takes back what the hall was shown last of the winners; there is nothing where none is being read out but the first.
func unread(c *ui.Context, r *meeting.Round) (ui.Action, bool) {
	back := ui.ShowScene{Scene: c.RoomChoice.Scene, WinnersShown: WinnersShown(c, r) - 1}
	return ui.Action{Name: text.UndoOf.With(shown(r, WinnersShown(c, r))), Do: func() request.Request {
		return back
	}}, back.WinnersShown > 0
}
