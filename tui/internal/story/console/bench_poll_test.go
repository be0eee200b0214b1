package console_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// BenchmarkKeyInPoll measures entering the answers of 5,000 members, in a roll call with
// one vote each and in a poll by shares. One operation is one key, with its frame.
func BenchmarkKeyInPoll(b *testing.B) {
	const members = 5000
	shares := meeting.VotesWeighted{Measure: meeting.Shares}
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
			timeKeys(b, s, func(answer int) []string {
				if name == "roll-call" {
					return []string{"enter", "space"}
				}
				return append(strings.Split(strconv.Itoa(members-answer%members), ""), "enter")
			})
			s.Assert(s.Press("enter").M().Round("r1").Counted(), "no answer was entered")
		})
	}
}

// BenchmarkKeyInCount measures typing ballot papers of two marks, on the console and in the control
// strip. One operation is one key, with its frame.
func BenchmarkKeyInCount(b *testing.B) {
	for _, members := range []int{13, 5000} {
		events := append(story.Counting(13, 13, 13), meeting.PapersIssued{Round: "r1", Issued: 1_000_000})
		if members > 13 {
			events = largeCongress(members, members+100)
		}
		d, now := storeUnchecked(b, events)
		for _, view := range []string{"console", "strip"} {
			b.Run(fmt.Sprintf("members=%d/%s", members, view), func(b *testing.B) {
				s := &story.Story{T: b, Backend: cloneBackend(d), Clock: now}
				s.Restart()
				s.Show(ui.VoteScreen).Press("home", "enter")
				if view == "strip" {
					s.Press("f9")
				}
				before := s.Backend.EventCount()
				timeKeys(b, s, func(int) []string { return []string{"2", "3", "enter"} })
				s.Assert(s.Backend.EventCount()-before == b.N/3, "not every ballot paper was entered")
			})
		}
	}
}

// timeKeys presses one key in each operation. keysOf returns the keys of each entry in turn.
func timeKeys(b *testing.B, s *story.Story, keysOf func(entry int) []string) {
	var keys []string
	for entry := 0; b.Loop(); keys = keys[1:] {
		if len(keys) == 0 {
			keys = keysOf(entry)
			entry++
		}
		s.Press(keys[0]).View()
	}
}
