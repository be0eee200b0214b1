package procedure_test

import (
	"fmt"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// beforeVoteOnSampleFlag returns a conference with the sample agenda, whose nominations for the flag are closed.
func beforeVoteOnSampleFlag(t *testing.T) *storytest.Sitting {
	t.Helper()
	kind, last := meeting.TemplateOf("year-end", meeting.Templates()), 0
	setup := kind.For("Cụm Mây").Setup(2020, story.StartTime, func() meeting.ID {
		last++
		return meeting.ID(fmt.Sprint("t", last))
	})
	setup.Info.Start = story.StartTime
	setup.Units = []meeting.NewUnit{{ID: story.MemberID(1), Name: "Vụ Gió"}, {ID: story.MemberID(2), Name: "Vụ Mưa"}}
	setup.Officers = []meeting.Officer{
		{ID: "o1", Role: meeting.Chair, Person: meeting.Person{Name: "Lê Thị Na"}},
		{ID: "o2", Role: meeting.Secretary, Person: meeting.Person{Name: "Vũ Văn Bo"}},
	}

	events := meeting.NewMeetingEvents(setup, meeting.ConciseMinutes, kind.Defaults(), meeting.BusinessPlaced{})
	h := &storytest.Sitting{T: t, M: story.Open(t, append(events, storytest.MarkPresent(2))).M()}
	voting := slices.IndexFunc(setup.Items, func(it meeting.NewItem) bool { return it.Type == meeting.Balloting })
	return withTeller(h.Copy()).Begin(voting + 1).Nominate(1)
}

func TestSampleSeats_AreConfirmedOnceBeforeVote(t *testing.T) {
	t.Parallel()
	h := beforeVoteOnSampleFlag(t)
	for want, keys := range map[int][]string{1: {"f4", "f4"}, 2: {"f4", "2", "f4"}} {
		s := h.Open()
		storytest.WantText(t, s.NextStepLine(), "Set the number of seats: Cờ thi đua")
		storytest.WantText(t, inVietnamese(s.Press(keys...)).NextStepLine(), "Bỏ phiếu Cờ thi đua")

		rule := s.M().Elections[0].Rule
		s.Assert(rule.Quota == want && len(s.M().Rounds) == 0, "the rule is %+v", rule)
	}
}

func TestSampleSeats_AreNotAskedAfterSecretaryGaveThem(t *testing.T) {
	t.Parallel()
	h := beforeVoteOnSampleFlag(t)
	s := h.Record(h.Election(1).EventToSetSeats(2)).Open()
	storytest.WantText(t, s.NextStepLine(), "Open the vote on Cờ thi đua")

	s = withTeller(clusterAt(t, "Bình xét 01 Cờ thi đua")).Nominate(1).Open()
	storytest.WantText(t, s.NextStepLine(), "Open the vote on Cờ thi đua")
}
