package procedure_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/story"
)

func TestHouseStyle_ChangesThePreview(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("xung ho")
	s.Press("right", "right", "tab", "right", "tab", "ctrl+u", "Bến Mây", "ctrl+s")
	s.Find("ai ky")
	s.Press("left", "ctrl+s")
	want := meeting.HouseStyle{Address: meeting.Comrades, Masthead: meeting.PartyMasthead}.
		WithSigners("minutes", meeting.AllMembersSign)
	s.Assert(s.M().HouseStyle.Equal(want), "the house style is %+v", s.M().HouseStyle)
	s.WantMinutes(document.PartyName, "Bến Mây, ngày", "NGƯỜI GHI BIÊN BẢN", "VĂN PHÒNG BỘ")
}
