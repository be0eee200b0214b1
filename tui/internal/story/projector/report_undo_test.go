package projector_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// showLongReport returns a story whose slide has the first of several pages of the second item's report.
func showLongReport(t *testing.T, more ...meeting.Body) *story.Story {
	var lines []string
	for _, heading := range []string{"Results", "Problems", "Plans"} {
		lines = append(lines, "# "+heading)
		for team := range strings.SplitSeq("ABCDE", "") {
			lines = append(lines, "- "+heading+" of kite team "+team+".")
		}
	}

	item := story.ItemID(2)
	bodies := append(story.Begun(5, 5), storytest.TypedText(item, lines...), meeting.ItemBegun{Item: item})
	s := story.OpenMirrored(t, append(bodies, more...))
	storytest.WantStep(s, lang.Vietnamese, text.ShowReport)
	return s.Press("f4")
}

func TestReport_IsOfferedAgainIfLeavingItEarlyIsUndone(t *testing.T) {
	for name, more := range map[string][]meeting.Body{
		"public item follows":       nil,
		"confidential item follows": {meeting.ConfidentialitySet{Item: story.ItemID(3), Confidential: true}},
	} {
		t.Run(name, func(t *testing.T) {
			s := showLongReport(t, more...).Press("pgdown", "f4")
			s.Assert(s.M().RunningItem().ID == story.ItemID(3), "F4 did not start the next item")

			s.Press("ctrl+z", "esc") // Esc accepts any warning that typing is public again
			slide, _ := s.App.RoomPicture()
			s.Assert(slide.State != "text", "the report returned unasked")

			slide, _ = s.Press("f4").App.RoomPicture()
			s.Assert(slide.State == "text" && slide.Page.Number == 1, "the slide is\n%s", slide)
		})
	}
}

func TestReport_IsNotOfferedAgainAfterLastPage(t *testing.T) {
	s := showLongReport(t)
	slide, _ := s.App.RoomPicture()
	for range slide.Page.Of - 1 {
		s.Press("pgdown")
	}

	s.Press("f4", "ctrl+z").WantNot(text.ShowReport[lang.Vietnamese])
	s.Assert(s.M().RunningItem().ID == story.ItemID(2), "undo did not return to the report's item")
}
