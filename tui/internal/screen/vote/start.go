package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// Enter opens a vote, and in a roll call, a poll or a consensus it also answers in favour.
// Such a vote therefore opens with nobody selected, and the first Enter only starts it.

// awaitsStart reports whether Enter would start the vote r instead of answering. After the number of a
// card it always answers, even in a finished poll that has had no other key, as in a correction.
func (v *Screen) awaitsStart(c *ui.Context, r *meeting.Round) bool {
	isUntouched := v.justOpened && v.poll.typed == ""
	if !isUntouched || r == nil || r.State != meeting.Open || r.Method.Secret() {
		return false
	}
	enter, _ := ui.FindAction(v.viewActions(c, r), "enter")
	return enter.RecordsAtOnce
}

// actionsWithStart returns the actions for the vote r, or for the list if r is nil. If r
// awaits its start, Enter and Down only start it. Any other action starts it too.
func (v *Screen) actionsWithStart(c *ui.Context, r *meeting.Round) []ui.Action {
	actions := v.viewActions(c, r)
	if !v.awaitsStart(c, r) {
		return actions
	}
	start := ui.Action{Keys: []string{"enter", "down"}, Command: text.VoteStart, Do: func() request.Request {
		v.justOpened = false
		return nil
	}}
	starts := func(key string) bool { return slices.Contains(start.Keys, key) }
	for i, a := range actions {
		actions[i].Keys = slices.DeleteFunc(slices.Clone(a.Keys), starts)
		if a.Do != nil {
			actions[i].Do = func() request.Request { v.justOpened = false; return a.Do() }
		}
		if a.DoKey != nil {
			actions[i].DoKey = func(key string) request.Request { v.justOpened = false; return a.DoKey(key) }
		}
	}
	return append([]ui.Action{start}, actions...)
}

// pageWithStart returns the page p of the vote r, with nobody selected if r awaits its start.
func (v *Screen) pageWithStart(c *ui.Context, r *meeting.Round, p widget.Page) widget.Page {
	if v.awaitsStart(c, r) {
		p.List.Cursor, p.Remarks = -1, []widget.Span{widget.Strong.Span(c.T(text.VoteStartHint))}
	}
	return p
}
