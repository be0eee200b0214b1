package papertest_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/prose"
	"thuky/meeting/tally"
)

func TestVotesCastSentence_FollowsWhatTheQuorumCounts(t *testing.T) {
	m := papertest.NewMeeting(t).At(13, 0, meeting.QuorumBasisSet{Basis: meeting.VotesCast}).M
	r := &meeting.Round{
		Method: meeting.Poll, Rule: tally.Rule{Weighted: true}, Members: 6,
		Verdict: tally.Verdict{Names: []tally.NameResult{{Agree: 250}}, Votes: &tally.WeightResult{}},
	}
	r.InVotes.Members = 300
	for inVotes, want := range map[bool]string{
		true:  " Số phiếu đã biểu quyết: 250; túc số: 200.",
		false: " Túc số đòi hỏi ít nhất 4 đơn vị biểu quyết.",
	} {
		r.Weighting = meeting.Weighting{Measure: meeting.Shares, QuorumInVotes: inVotes}
		if got := attendance.NewWriter(prose.NewWriter(m)).VotesCastAndQuorumNeededSentence(r); got != want {
			t.Errorf("in votes %t: got %q, want %q", inVotes, got, want)
		}
	}
}
