package decisions

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// outcomeMark returns a cross if d records a lost motion or an election that nobody won, and a
// tick if it records any other vote. It returns "" for a decision without a vote.
func outcomeMark(m *meeting.Meeting, d *meeting.Decision) string {
	r := m.Round(d.Round)
	if r == nil || d.Struck != "" || r.State != meeting.Declared {
		return ""
	}

	succeeded := r.Carried()
	if !r.IsMotion() {
		isSomebody := func(winner string) bool { return !r.IsNobody(winner) }
		succeeded = r.RatesEveryCandidate() || slices.ContainsFunc(r.Winners(), isSomebody)
	}
	if succeeded {
		return "✓"
	}
	return "✗"
}

// formatVotes returns the votes for and against the motion r, which may be nil. It returns ""
// unless both were counted.
func formatVotes(c *ui.Context, r *meeting.Round) string {
	if r == nil || r.State != meeting.Declared || !r.IsMotion() {
		return ""
	}
	x := r.Verdict.Names[0]
	if r.Stated != nil || r.Consensus != nil || x.Uncounted > 0 {
		return ""
	}
	return c.T(text.DecisionVotes, r.FormatVotes(c.Lang, x.Agree), r.FormatVotes(c.Lang, x.Disagree))
}
