package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const absentChair = "Ruth Pemberton"

func openWithoutChair(t *testing.T) *story.Story {
	bodies := story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		s.Officers = []meeting.Officer{
			{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: absentChair}},
			{ID: "clerk", Role: meeting.Secretary, Person: meeting.Person{Name: "Priya Nair"}},
		}
	})
	absent := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(1)}, Status: meeting.Absent}
	s := story.OpenIn(t, lang.English, append(bodies, absent))
	storytest.WantStep(s, lang.English, text.DueStandIn, absentChair, text.Roles[meeting.Chair][lang.English])
	return s
}

func TestAbsentChair_NextStepAsksWhoPresides(t *testing.T) {
	s := openWithoutChair(t).Press("f4", "Helen Carter", "f4")
	s.WantMinutes("Helen Carter")
	s.Assert(s.M().With(meeting.Chair)[0].Person.Name == "Helen Carter", "the chair is %v", s.M().With(meeting.Chair))
	s.WantNot("stand-in")
}

func TestAbsentChair_IsAskedAboutOnceAndNeverPrinted(t *testing.T) {
	s := openWithoutChair(t).Skip()
	s.Assert(!strings.Contains(s.NextStepLine(), "stand-in"), "F4 still offers %s", s.NextStepLine())
	for _, kind := range paper.Kinds() {
		for _, d := range kind.Build(s.M()) {
			for line := range strings.Lines(storytest.MarkdownText(t, d)) {
				namesRole := strings.Contains(strings.ToLower(line), "chair")
				s.Assert(!namesRole || !strings.Contains(line, absentChair), "%s has %q", kind.Name, line)
			}
			for _, signature := range d.Signatures {
				s.Assert(signature.Name != absentChair, "the absent chair signs %s", kind.Name)
			}
		}
	}
}

func TestNextStep_StartsItemAfterFinishedConfidentialItem(t *testing.T) {
	first := story.ItemID(1)
	s := storytest.InCommittee(t, meeting.ConfidentialitySet{Item: first, Confidential: true},
		meeting.ItemFinished{Item: first})
	s.Press("f4")
	s.Assert(s.M().RunningItem() != nil, "no item has begun")
}
