package interruptions_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestSidePane_AsksWhetherUntickedMemberHasLeft(t *testing.T) {
	s := openClub(t, fieldItem)
	s.Resize(120, 40)
	s.Press("The plans were discussed.")
	storytest.ClickText(s, "[✓]")
	s.Want("Has Ada Reed left?")
	wantStatus(s.Press("enter"), "Ada Reed", meeting.Left)
}

func TestMarkRest_StartsAtPresentAfterOnlyExceptions(t *testing.T) {
	mark := func(member string, status meeting.Status) meeting.Body {
		return meeting.UnitsMarked{Units: []meeting.ID{memberID(member)}, Status: status}
	}
	exceptions := slices.Clip(append(plannedClub(), meeting.ItemBegun{Item: story.ItemID(1)},
		meeting.SubstituteNamed{Unit: memberID("Iris Bell"), Person: meeting.Person{Name: "Lena Fox"}},
		mark("Iris Bell", meeting.Present), mark("Jon Wick", meeting.Excused)))

	s := story.OpenIn(t, lang.English, exceptions).Press("f4")
	s.Want("▸ Mark 8 members present", "Ada Reed, Ben Holt")
	wantStatus(s.Press("f4"), "Ada Reed", meeting.Present)

	story.OpenIn(t, lang.English, append(exceptions, mark("Ben Holt", meeting.Present))).Press("f4").
		Want("▸ Leave unmarked for now")
}

func TestMinutes_KeepOpeningCountAfterRecount(t *testing.T) {
	count := func(present, members int) meeting.Body {
		return meeting.AttendanceCounted{Present: present, Members: members}
	}
	unlisted := story.WithSetup(plannedClub(), func(s *meeting.Setup) { s.Units = nil })
	events := slices.Clip(append(unlisted, meeting.ItemBegun{Item: story.ItemID(1)}, count(65, 66),
		meeting.ItemBegun{Item: story.ItemID(fieldItem)}, count(70, 71)))

	minutes := storytest.MinutesAsMarkdown(t, story.Open(t, events).M())
	opening, business, _ := strings.Cut(minutes, "Field")
	keepsOpening := strings.Contains(opening, "65 of 66") && !strings.Contains(opening, "71")
	if !keepsOpening || !strings.Contains(business, "70 of 71") {
		t.Errorf("the minutes are\n%s", minutes)
	}

	hidden := append(events, meeting.ConfidentialitySet{Item: story.ItemID(fieldItem), Confidential: true})
	opening, _, _ = strings.Cut(storytest.MinutesAsMarkdown(t, story.Open(t, hidden).M()), "Field")
	if !strings.Contains(opening, "65 of 66") || !strings.Contains(opening, "70 of 71") {
		t.Errorf("with a confidential item, the opening is\n%s", opening)
	}
}

func TestPeople_SpaceNamesItsEffectOnLeaver(t *testing.T) {
	s := openClub(t, fieldItem).Show(ui.AttendanceScreen).Sign("-")
	s.Assert(strings.Contains(s.KeyHints(), "present"), "Space is not named after its effect")
	wantStatus(s.Press("space"), "Ada Reed", meeting.Present)
}
