package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// openWithEqualHeadings opens a committee meeting at its first item. The agenda is
// unnumbered, and its second and third items are both headed "Reports".
func openWithEqualHeadings(t *testing.T, then ...meeting.Body) *story.Story {
	t.Helper()
	outline := meeting.OutlineSet{Unnumbered: true}
	bodies := story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		s.Items[1].Name, s.Items[2].Name = "Reports", "Reports"
		for _, it := range s.Items {
			outline.Items = append(outline.Items, meeting.OutlineItem{Item: it.ID, Level: 1})
		}
	})
	return story.OpenIn(t, lang.English, append(append(bodies, outline), then...))
}

func TestUnderItem_TellsEqualHeadingsApart(t *testing.T) {
	s := openWithEqualHeadings(t, append(storytest.AtThirdItem(nil), meeting.Closed{Draft: true})...)
	s.Show(ui.DecisionsScreen).Press("+", "To mend the gate", "tab", "right", "right", "right", "ctrl+s")
	storytest.WantPrintedUnder(s, meeting.DecisionKey(s.M().Decisions[0].ID), 3)
}

func TestInterest_TellsEqualHeadingsApart(t *testing.T) {
	s := openWithEqualHeadings(t, meeting.ItemBegun{Item: story.ItemID(3)})
	s.Show(ui.AttendanceScreen).Find("interest")
	s.Press("down", "enter", "ctrl+s")
	s.Assert(s.M().Interest(story.ItemID(3), story.MemberID(1)) != nil, "the interest is not in the running item")
}
