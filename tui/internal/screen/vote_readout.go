package screen

import (
	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
)

// announce declares a result. Several winners are read out, and one before a tie: the hall sees the first, and each of the others as its name
// comes. It is told so beforehand, lest it sees them all for a moment.
func announce(r *meeting.Round, body meeting.RoundDeclared) tea.Msg {
	record := Record{Body: body}
	if won := len(body.Verdict.Elected); r.Title == "" || won == 0 || won == 1 && body.Verdict.Status != tally.Tied {
		return record
	}
	return Show{Scene: roomview.Scene{Kind: roomview.Result, ID: r.ID}, Read: 1, Then: record}
}

// reading are the keys that have the hall see a declared result: its winners as the chair reads them out, then all of them, or
// the table with the numbers.
func (c *Context) reading(r *meeting.Round) []Action {
	won, read := len(roomview.Winners(r)), c.read(r)
	if won == 0 {
		return nil
	}
	names, table := roomview.Scene{Kind: roomview.Result, ID: r.ID}, roomview.Scene{Kind: roomview.Table, ID: r.ID}
	show := func(name lang.Text, s Show, keys ...string) Action {
		return Action{Keys: keys, Name: name, Do: func() tea.Msg { return s }}
	}
	turn := show(text.ReadTable, Show{Scene: table, Read: read}, "space")
	if c.Choice.Shown(c.M) == table {
		back := Show{} // to what the meeting has come to
		if read > 0 {
			back = Show{Scene: names, Read: read}
		}
		turn = show(text.ReadNames, back, "space")
	}
	switch {
	case won == 1 && !roomview.Level(r):
		return []Action{turn}
	case read == 0 || read > won:
		return []Action{turn, show(text.ReadAgain, Show{Scene: names, Read: 1})}
	}
	next := show(shown(r, read+1), Show{Scene: names, Read: read + 1}, "enter")
	next.Decides = true
	return []Action{next, turn}
}

// shown names the step that has brought the reading as far: another name, or after the last all of them.
func shown(r *meeting.Round, read int) lang.Text {
	switch {
	case read <= len(roomview.Winners(r)):
		return text.ReadNext.With(read)
	case roomview.Level(r):
		return text.ReadTie
	}
	return text.ReadAll
}

// read is how far the winners of a round have been read out to the hall; 0 while they are not.
func (c *Context) read(r *meeting.Round) int {
	if c.Choice.Scene.ID != r.ID {
		return 0
	}
	return c.Choice.Read
}

// unread takes back what the hall was shown last of the winners; there is nothing where none is being read out but the first.
func (c *Context) unread(r *meeting.Round) (Action, bool) {
	back := Show{Scene: c.Choice.Scene, Read: c.read(r) - 1}
	return Action{Name: text.UndoOf.With(shown(r, c.read(r))), Do: func() tea.Msg { return back }}, back.Read > 0
}
