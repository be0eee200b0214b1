package vote

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/request"
)

// Esc is easily pressed once too often, and leaves the count. The digits of the next ballot
// paper or card therefore lead back to it, instead of switching screens.

// NeedsDigits reports whether digit keys belong to a count, whether or not it is shown.
func (v *Screen) NeedsDigits(c *ui.Context) bool {
	return v.CapturesDigits(c) || v.countToResume(c) != nil
}

// countToResume returns the open count to which a digit would return: the selected one, or else
// the newest. It returns nil if there is none, or if an open vote is shown.
func (v *Screen) countToResume(c *ui.Context) *meeting.Round {
	if c.IsPast || v.CurrentOpenRound(c.Meeting) != "" {
		return nil
	}
	var newest *meeting.Round
	for _, r := range c.Meeting.Piles() {
		isDebated := r.IsMotion() && r.Method == meeting.ShowOfHands // its count has not begun
		takesDigits := isCountingPapers(r) || r.Method == meeting.Poll || (awaitsEntry(r) && !isDebated)
		if !takesDigits || remoteTellerName(c, r) != "" {
			continue
		}
		if slices.ContainsFunc(r.Parts(), func(part *meeting.Round) bool { return part.ID == v.Selection(c) }) {
			return r
		}
		newest = r
	}
	return newest
}

// resumeCountActions returns the action that takes a digit to [Screen.countToResume], or nil.
func (v *Screen) resumeCountActions(c *ui.Context) []ui.Action {
	r := v.countToResume(c)
	if r == nil {
		return nil
	}
	return []ui.Action{{Keys: digitKeys, HideFromHelp: true, OpensField: true, DoKey: func(key string) request.Request {
		return ui.GoTo{Screen: ui.VoteScreen, Round: r.ID, TypeDigit: key}
	}}}
}
