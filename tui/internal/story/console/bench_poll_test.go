package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// BenchmarkKeyInPoll measures entering the answers of 5,000 members, in a roll call with
// one vote each and in a poll by shares.
func BenchmarkKeyInPoll(b *testing.B) {
	const members = 5000
	shares := meeting.VotesWeighted{Weighting: meeting.Weighting{Measure: meeting.Shares}}
	arrived := meeting.UnitsMarked{Status: meeting.Present}
	for i := 1; i <= members; i++ {
		stake := meeting.Stake(1000*i) * meeting.WholeStake
		shares.Stakes = append(shares.Stakes, meeting.MemberStake{Unit: story.MemberID(i), Stake: stake})
		arrived.Units = append(arrived.Units, story.MemberID(i))
	}
	for _, name := range []string{"roll-call", "poll"} {
		bodies := append(largeCongress(members, members+20)[:2], arrived) // the set-up and the first item
		rule := meeting.MotionRule()
		rule.Method, rule.Weighted = meeting.RollCallVote, name == "poll"
		if rule.Weighted {
			bodies = append(bodies, shares)
		}
		d, now := storeUnchecked(b, append(bodies, meeting.RoundOpened{ID: "r1", Question: "Chia cổ tức", Rule: &rule}))
		b.Run(name, func(b *testing.B) {
			s := &story.Story{T: b, Backend: cloneBackend(d), Clock: now}
			s.Restart()
			s.Show(ui.VoteScreen).Press("end", "enter")
			for i := 0; b.Loop(); i++ {
				s.Press([]string{"-", "space"}[i%2])
				s.View()
			}
			s.Assert(s.M().Round("r1").Counted(), "no answer was entered")
		})
	}
}
