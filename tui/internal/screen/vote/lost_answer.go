package vote

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/countview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// An answer that the secretary types during a stop is lost. A count of ballot papers then ends short,
// but in a roll call or a poll, * or the next answer fills the gap unseen. The question whether to declare
// such a vote is therefore guarded, and says who voted how.

// mostVotersNamed is the number of names that the question gives for one side. The vote's own page has all.
const mostVotersNamed = 20

// NoteStop remembers that the answers of the vote on screen were stopped. A question of consent counts once
// it has an answer, because the secretary may have tried to replace it.
func (v *Screen) NoteStop(m *meeting.Meeting) {
	r := m.Round(v.roundID)
	if r == nil || slices.Contains(v.disturbed, r.ID) {
		return
	}

	if isEnteredByVoter(r) || (r.Method == meeting.Consensus && r.Counted()) {
		v.disturbed = append(v.disturbed, r.ID)
	}
}

// NoteRestart treats each open roll call or poll that has answers as if it had been stopped, because
// stops are not stored.
func (v *Screen) NoteRestart(m *meeting.Meeting) {
	for _, r := range m.Rounds {
		if r.State == meeting.Open && r.Counted() && isEnteredByVoter(r) {
			v.disturbed = append(v.disturbed, r.ID)
		}
	}
}

// mayLackAnswer reports whether a stop or a restart may have cost the vote r an answer, unseen.
func (v *Screen) mayLackAnswer(r *meeting.Round) bool {
	return slices.Contains(v.disturbed, r.ID) && r.Reopened == nil
}

// isEnteredByVoter reports whether r is a roll call, or a poll that has more than the tellers' totals.
func isEnteredByVoter(r *meeting.Round) bool {
	hasCards := slices.ContainsFunc(r.Poll, func(l meeting.PollLine) bool { return l.Totals == nil })
	return !r.Uncounted() && (r.Method == meeting.RollCallVote || hasCards)
}

// withAnswersToCheck returns the lines of the question whether to declare the result v of r, with a warning
// and the voters to check. It repeats the totals at the top, because the names may cover the page that has
// them. It gives the room no names.
func withAnswersToCheck(c *ui.Context, r *meeting.Round, v tally.Verdict, lines []string) []string {
	warning := c.T(text.LineStopCheck)
	if !isEnteredByVoter(r) || withholdsTotals(c, r) || isMirrored(c) {
		return slices.Insert(lines, 0, warning)
	}

	lines = slices.DeleteFunc(lines, func(line string) bool { return line == "" })
	return slices.Concat([]string{totalsLine(c, r, v)}, lines, []string{"", warning}, voterLines(c, r))
}

// totalsLine returns the votes on each side of a motion, or for each candidate, in the result v of r.
func totalsLine(c *ui.Context, r *meeting.Round, v tally.Verdict) string {
	if r.IsMotion() {
		return strings.TrimSpace(countview.MotionVotesLine(c.Frame, r, v)) + "."
	}

	var totals []string
	for _, x := range v.Names {
		totals = append(totals, x.Name+": "+r.FormatVotes(c.Lang, x.Agree))
	}
	return strings.Join(totals, " · ")
}

// voterLines names those who were against or abstained in the roll call or poll r. Between rivals, it
// names the supporters of each.
func voterLines(c *ui.Context, r *meeting.Round) (lines []string) {
	sides := []tally.Mark{tally.Disagree, tally.None}
	if r.TakesOneAnswer() {
		sides = []tally.Mark{tally.Agree}
	}
	votersOn := membersOn
	if r.Method == meeting.Poll {
		votersOn = cardHoldersOn
	}

	for i, candidate := range r.Candidates {
		for _, side := range sides {
			label := name.Capitalise(c.T(text.PollSides[side]))
			if !r.IsMotion() {
				label = candidate.Name + ", " + c.T(text.PollSides[side])
			}
			if names := votersOn(c.Meeting, r, i, side); names != nil {
				lines = append(lines, label+": "+abridgedList(c, names, mostVotersNamed)+".")
			}
		}
	}
	return lines
}

// membersOn returns the names of the members who took the given side on a candidate in the roll call r.
func membersOn(m *meeting.Meeting, r *meeting.Round, candidate int, side tally.Mark) (names []string) {
	for _, u := range m.Units {
		hasVoted := r.Answered(u.ID, candidate) && !r.Recused(u.ID, r.Candidates[candidate])
		if hasVoted && r.Vote(u.ID).Marks[candidate] == side {
			names = append(names, u.Name)
		}
	}
	return names
}

// cardHoldersOn returns the names of those who cast any votes for the given side on a candidate in the poll r.
func cardHoldersOn(m *meeting.Meeting, r *meeting.Round, candidate int, side tally.Mark) (names []string) {
	for _, card := range r.Cards {
		if votes, _ := r.CardVotes(candidate, card); hasVotesOn(votes, side) {
			names = append(names, m.CardHolderName(card))
		}
	}
	return names
}

// hasVotesOn reports whether any of the votes are for the given side.
func hasVotesOn(votes meeting.Split, side tally.Mark) bool {
	switch side {
	case tally.Agree:
		return votes.For > 0
	case tally.Disagree:
		return votes.Against > 0
	default:
		return votes.Abstain > 0
	}
}
