package reprint

import (
	"cmp"
	"fmt"
	"slices"

	"thuky/meeting"
)

// A numbering is the lines that one vote has on its ballot paper.
type numbering struct {
	Offset int      `json:"offset,omitempty"` // the number of lines above them on a combined ballot paper
	Names  []string `json:"names"`
}

// equal reports whether n and other give the same numbers to the same names.
func (n numbering) equal(other numbering) bool {
	return n.Offset == other.Offset && slices.Equal(n.Names, other.Names)
}

// A voteKey identifies a vote both before and after it opens.
type voteKey string

// An uncountedVote is a secret vote of which nothing has been counted yet.
type uncountedVote struct {
	numbering
	key     voteKey
	id      meeting.ID // of the election, award or open motion
	subject string
	final   bool // the ballot paper is no longer a draft
	open    bool
}

// uncountedVotes returns the secret votes of m that have numbered lines, and whose
// ballot papers may still be handed out.
func uncountedVotes(m *meeting.Meeting) []uncountedVote {
	if m.Phase() == meeting.Ended {
		return nil
	}
	return slices.Concat(openVotes(m), comingElections(m), comingMotions(m))
}

// openVotes returns the open secret votes of which nothing has been counted.
func openVotes(m *meeting.Meeting) (votes []uncountedVote) {
	for _, r := range m.OpenRounds() {
		if !r.Method.Secret() || r.Counted() {
			continue
		}
		v := uncountedVote{id: cmp.Or(r.Election, r.ID), subject: r.Subject, final: true, open: true}
		sheet := m.OnSheet(r)
		for _, above := range sheet[:slices.Index(sheet, r)] {
			v.Offset += len(above.Candidates)
		}
		switch e := m.Election(r.Election); {
		case e != nil:
			v.key, v.Names = electionKey(m, e), meeting.Names(r.Candidates)
		case r.IsMotionOnCombinedPaper():
			v.key, v.Names = motionKey(r.AsMoved), []string{r.Subject}
		default: // a motion on its own ballot paper has no number
			continue
		}
		votes = append(votes, v)
	}
	return votes
}

// comingElections returns the next round of each election or award that is decided
// by secret ballot and has candidates.
func comingElections(m *meeting.Meeting) (votes []uncountedVote) {
	for _, e := range m.Elections {
		lines, final := nextLines(m, e)
		if !e.Rule.Method.Secret() || len(lines) == 0 {
			continue
		}
		v := uncountedVote{
			id: e.ID, key: electionKey(m, e), subject: e.Name, final: final,
			Names: meeting.Names(lines),
		}
		sheet := m.SheetOf(e)
		for i, other := range sheet {
			otherLines, otherFinal := nextLines(m, other)
			v.final = v.final && otherFinal
			if i < slices.Index(sheet, e) {
				v.Offset += len(otherLines)
			}
		}
		votes = append(votes, v)
	}
	return votes
}

// nextLines returns the lines of the ballot paper for the next round of e, or nil
// after its first: a further round has a ballot paper only once it has opened. final is false while
// nominations are open.
func nextLines(m *meeting.Meeting, e *meeting.Election) (lines []meeting.Candidate, final bool) {
	if m.LastRound(e) != nil {
		return nil, false
	}
	if next, err := m.NextRound(e); err == nil {
		return next.Candidates, true
	}
	return m.Ballot(e, m.Candidates(e)), false
}

// comingMotions returns the submitted motions that are printed on one numbered
// ballot paper, which are those with secret, weighted votes. Their list is never
// closed, so it is not final until the vote opens.
func comingMotions(m *meeting.Meeting) (votes []uncountedVote) {
	for _, it := range m.Items {
		for _, s := range m.Waiting(it) {
			if s.Rule.Method.Secret() && s.Rule.Weighted {
				line := numbering{Offset: len(votes), Names: []string{s.Question}}
				votes = append(votes, uncountedVote{numbering: line, key: motionKey(s.Question), subject: s.Question})
			}
		}
	}
	return votes
}

// electionKey returns the key of the open or next round of e. A round that repeats
// a cancelled one has the same key, because it may use the same ballot papers.
func electionKey(m *meeting.Meeting, e *meeting.Election) voteKey {
	return voteKey(fmt.Sprint("election/", e.ID, "/", len(m.DeclaredOn(e))))
}

// motionKey returns the key of the vote on the motion that was submitted with the
// given text.
func motionKey(question string) voteKey { return voteKey("motion/" + question) }
