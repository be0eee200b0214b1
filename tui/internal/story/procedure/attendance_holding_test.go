package procedure_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// withAbsentVoter returns an English meeting of five members, of whom the first
// three are present. The fourth votes by the given route. A proxy is held by
// the member with the given number.
func withAbsentVoter(t *testing.T, route meeting.Route, holder int) []meeting.Body {
	t.Helper()
	h := meeting.Holding{ID: "h1", Route: route, People: 1, Votes: 1, Principal: meeting.Party{Unit: story.MemberID(4)}}
	if route == meeting.ByProxy {
		h.Holder.Unit = story.MemberID(holder)
	}
	return story.InEnglish(t, append(story.Begun(5, 3), meeting.HoldingGiven{Holding: h}))
}

func TestMemberList_ShowsProxyAsStatus(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, withAbsentVoter(t, meeting.ByProxy, 1)).Show(ui.AttendanceScreen)
	absent := s.M().Units[3].Name
	s.WantRow(absent, "○ by proxy")
	s.WantNot("? " + absent)
	s.WantRow(s.M().Units[4].Name, "· not marked")

	s = story.OpenIn(t, lang.English, withAbsentVoter(t, meeting.ByProxy, 5)).Show(ui.AttendanceScreen)
	s.WantRow(absent, "holder absent", "○ by proxy")
}

func TestDoor_ShowsVoteByPostAsSuch(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, withAbsentVoter(t, meeting.ByPost, 0)).Show(ui.AttendanceScreen).Press("ctrl+d")
	s.Want("by post · card 4")
}

// openProxyForm opens the form for a proxy, and names the last of five members
// as absent.
func openProxyForm(s *story.Story) {
	s.Find("phieu gui ve")
	s.Type(story.MemberNames[4])
}

func TestProxyForm_TellsApartSubItemsOfSameName(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(story.Begun(5, 3), func(s *meeting.Setup) {
		s.Items[2].Name, s.Items[4].Name = "Kinh phí", "Kinh phí"
	})
	outline := meeting.OutlineSet{Items: []meeting.OutlineItem{
		{Item: story.ItemID(1), Level: 1},
		{Item: story.ItemID(2), Level: 1},
		{Item: story.ItemID(3), Level: 2, Label: "a)"},
		{Item: story.ItemID(4), Level: 1},
		{Item: story.ItemID(5), Level: 2, Label: "a)"},
	}}
	s := story.Open(t, append(bodies, outline))
	openProxyForm(s)
	s.Press("tab", "tab", "left", "ctrl+s") // the last item
	s.Assert(len(s.M().Holdings) == 1, "no proxy was recorded")
	s.Assert(s.M().Holdings[0].Item == story.ItemID(5), "the proxy is for the item %q", s.M().Holdings[0].Item)
}

func TestProxyForm_HidesInstructionsFromRoom(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 3))
	openProxyForm(s)
	s.Press("tab", "tab", "tab", "tab", "right", "tab", "right", "right")
	s.WantNot("không tán thành")
	s.Press("f9").Want("không tán thành")
}
