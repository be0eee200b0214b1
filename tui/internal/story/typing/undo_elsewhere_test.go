package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

func TestUndo_ReversesLineTypedAfterAttendance(t *testing.T) {
	t.Parallel()
	for _, line := range []string{"The Mayor attended as a guest.", "Action: ring the Mayor."} {
		s := story.OpenIn(t, lang.English, append(story.Created(5), meeting.ItemBegun{Item: story.ItemID(1)}))
		s.Show(ui.AgendaScreen).Press("The Chair welcomed everybody.", "enter")
		for range 2 {
			if s.M().Present() == 0 {
				s.Press("f4")
			}
		}
		s.Assert(!s.App.Controls().IsInEditor(), "F4 has not left the editor")
		s.Press(line, "enter")
		s.Assert(s.M().Present() == 5 && strings.Contains(minutesWords(s), "Mayor"), "the line was not written")

		s.Press("ctrl+z")
		s.Assert(s.M().Present() == 5, "the attendance was undone")
		s.Assert(!strings.Contains(minutesWords(s), "Mayor"), "the line stays")
		wantWords(s, "welcomed everybody")

		wantWords(s.Press("esc", "ctrl+y"), "Mayor")
		s.Press("ctrl+z", "esc", "ctrl+z")
		s.Assert(s.M().Present() == 0, "the second undo missed the attendance")
		s.Assert(s.Press("ctrl+z").M().RunningItem() != nil, "the third undo passed over the first sentence")
	}
}
