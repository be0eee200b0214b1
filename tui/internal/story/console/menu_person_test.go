package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

// withJoanAbsent opens a committee of five, of whom only Joan Whitby is absent.
func withJoanAbsent(t *testing.T) *story.Story {
	absent := meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(5)}, Status: meeting.Absent}
	return story.OpenIn(t, lang.English, append(story.Committee(4), absent))
}

func TestMenu_PassesNameToWho(t *testing.T) {
	for _, search := range []string{"Joan arrives", "Joan Whitby has arrived", "mark whitby present"} {
		s := withJoanAbsent(t)
		s.WantNoEvents(func() { s.Find(search) })
		s.Want("Mark present · Who?")
		s.Press("enter")
		s.Assert(s.M().Present() == 5, "%q did not mark Joan present", search)
	}
}

func TestMenu_DoubledEnterMarksNobodyPresent(t *testing.T) {
	s := withJoanAbsent(t)
	s.WantNoEvents(func() { s.Press("f2", "arrived", "enter", "enter") })
}

func TestMenu_NameInOtherSearchChoosesNobody(t *testing.T) {
	for _, search := range []string{"remove member Joan", "Joan arrives next week with the keys"} {
		s := withJoanAbsent(t)
		s.WantNoEvents(func() { s.Find(search) })
		s.WantNot("▸ Joan Whitby")
	}
}
