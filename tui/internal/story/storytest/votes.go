package storytest

import (
	"fmt"
	"slices"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
)

// HoldElection nominates two members for title, and holds its vote.
func HoldElection(m *meeting.Meeting, election *meeting.Election) {
	for _, u := range m.Units[:2] {
		TryToRecord(m, meeting.Nominated{
			Election: election.ID, ID: election.ID + "-" + u.ID, Unit: u.ID,
		})
	}
	round := election.ID + "-round"
	TryToRecord(m, meeting.NominationsClosed{Election: election.ID},
		meeting.RoundOpened{ID: round, Election: election.ID})
	if r := m.Round(round); r != nil {
		CountAndDeclare(m, r)
	}
}

// CountAndDeclare ends the vote r with every vote for its first names.
func CountAndDeclare(m *meeting.Meeting, r *meeting.Round) {
	marks, totals := make(tally.Marks, len(r.Candidates)), tally.Totals{Returned: r.Voters(), Valid: r.Voters()}
	totals.Names = slices.Repeat([]tally.Votes{{None: r.Voters()}}, len(marks))
	for i := range min(max(1, r.Rule.Quota), len(marks)) {
		marks[i], totals.Names[i] = tally.Agree, tally.Votes{Agree: r.Voters()}
	}
	TryToRecord(m, meeting.PapersIssued{Round: r.ID, Issued: r.Voters()},
		meeting.TotalsEntered{Round: r.ID, Totals: totals})
	for range r.Voters() - len(r.Papers) {
		TryToRecord(m, meeting.PaperSealed{Round: r.ID, Marks: marks})
	}
	if verdict, err := r.Count(); err == nil {
		TryToRecord(m, meeting.RoundDeclared{Round: r.ID, Verdict: verdict, Calculator: tally.Version})
	}
}

// OpenMotionBy returns a meeting of nine with an open vote on a motion.
func OpenMotionBy(method meeting.Method) []meeting.Body {
	rule := story.HandsRule()
	if method == meeting.Poll {
		opened := meeting.RoundOpened{ID: "m", Question: "Mua bàn", Rule: rule}
		return append(story.Begun(9, 9), opened, meeting.PollDemanded{Round: "m"})
	}
	rule.Method = method
	return append(story.Begun(9, 9), meeting.RoundOpened{ID: "m", Question: "Mua bàn", Rule: rule})
}

// ThreeWinners returns a count that elects three of four candidates. By votes,
// their order is the second, the first and the third.
func ThreeWinners() []meeting.Body {
	return story.WithSetup(story.Counting(5, 5, 4, "aaa-", "aaa-", "aaa-", "aa--", "-a--"), func(s *meeting.Setup) {
		s.Elections[0].Rule.Quota, s.Elections[0].Rule.Marks = 3, 3
	})
}

// OpenNominations returns a meeting whose nominations are open, with the given
// number of nominees.
func OpenNominations(nominees int) []meeting.Body {
	closed := story.Nominated(5, 5, nominees)
	return closed[:len(closed)-1]
}

// NomineeIDs returns the members who are nominated for the first award.
func NomineeIDs(s *story.Story) (ids []meeting.ID) {
	for _, n := range s.M().Elections[0].Nominees {
		s.Assert(n.By == "", "%q was recorded as a proposer", n.By)
		ids = append(ids, n.Unit)
	}
	return ids
}

// WithCandidates extends begun to the voting item, with titles as its
// elections. Election i has candidateCounts[i] candidates, starting at member
// i+1, and its nominations are closed.
func WithCandidates(begun []meeting.Body, elections []meeting.NewElection, candidateCounts ...int) []meeting.Body {
	bodies := append(story.WithSetup(begun, func(s *meeting.Setup) { s.Elections = elections }),
		meeting.ItemBegun{Item: story.ItemID(4)})
	for i, e := range elections {
		for n := range candidateCounts[i] {
			nominee := meeting.NewNominee{ID: meeting.ID(fmt.Sprint(e.ID, "-", n)), Unit: story.MemberID(i + n + 1)}
			bodies = append(bodies, meeting.Nominated{Election: e.ID, NewNominee: nominee})
		}
		bodies = append(bodies, meeting.NominationsClosed{Election: e.ID})
	}
	return bodies
}

// CouncilOfNine returns the events of a council with one of nine members
// absent. Six candidates for three awards share a combined ballot paper.
func CouncilOfNine() []meeting.Body {
	election := func(id meeting.ID, name string, share tally.Fraction) meeting.NewElection {
		rule := meeting.Rule{Method: meeting.SecretPapers, Rule: tally.Default(tally.Members)}
		rule.Threshold, rule.Strict = share, false
		return meeting.NewElection{ID: id, Name: name, Rule: rule, Shared: true}
	}
	return WithCandidates(story.Begun(9, 8), []meeting.NewElection{
		election("a", "Cờ thi đua", tally.Fraction{Num: 4, Den: 5}),
		election("b", "Huân chương", tally.Fraction{Num: 9, Den: 10}),
		election("c", "Bằng khen", tally.Fraction{Num: 1, Den: 2}),
	}, 3, 1, 2)
}
