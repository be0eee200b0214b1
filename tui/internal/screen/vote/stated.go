package vote

import (
	"thuky/tui/internal/screen/motions"
	"thuky/tui/internal/screen/ui"
)

// RecordResultWithoutCountAction returns the menu command that records a
// motion's outcome, such as "agreed", without counting votes. If the vote
// screen v is showing an open motion, the command applies to that motion.
// Otherwise it asks for a new one. onVoteScreen is true if v is the current
// screen.
func RecordResultWithoutCountAction(c *ui.Context, v *Screen, onVoteScreen bool) ui.Action {
	r := c.Meeting.Round(v.CurrentOpenRound(c.Meeting))
	if !onVoteScreen || r == nil || r.Title != "" {
		return motions.StateResultAction(c)
	}
	action := motions.EndWithoutCountAction(c, r)
	action.Keys, action.HideFromHelp = nil, v.shownRound(c) != nil && !r.Counted() // the screen lists it
	return action
}
