package projector_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// ownConference returns a planned conference whose agenda has no roll call and adopts nothing.
func ownConference() []meeting.Body {
	created := storytest.AtReport()[0].(meeting.Created)
	created.Items = []meeting.NewItem{
		{ID: "a", Name: "Phát biểu khai mạc", Type: meeting.Opening},
		{ID: "b", Name: "Việc cái cổng:", Type: meeting.Other, Who: "Đ/c Lê Thị Na, Trưởng phòng Mây"},
		{ID: "c", Name: "Bế mạc", Type: meeting.Closing},
	}
	return []meeting.Body{created}
}

func slideOf(s *story.Story) string {
	p, _ := s.App.RoomPicture()
	return p.String()
}

func TestRoom_SeesProgrammeThenWholeRollUnderAnyItem(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, append(ownConference(), meeting.ItemBegun{Item: "a"}))
	s.Press("f4")
	s.Assert(strings.Contains(slideOf(s), "2 Việc cái cổng\n3 Bế mạc"), "the room sees %q", slideOf(s))
	s.Press("f4", "space")
	for _, u := range s.M().Units {
		s.Assert(strings.Contains(slideOf(s), u.Name), "the roll lacks %s: %q", u.Name, slideOf(s))
	}
	s.Assert(strings.Count(slideOf(s), "✓") == 1, "the roll is %q", slideOf(s))
}

func TestRoom_LongRollShowsPageOfMemberJustMarked(t *testing.T) {
	t.Parallel()
	bodies := story.Created(5)
	for i := range 120 {
		id := meeting.ID("m" + strconv.Itoa(i))
		bodies = append(bodies, meeting.UnitAdded{ID: id, Name: "Tổ Mây " + strconv.Itoa(i)})
	}
	story.OpenMirrored(t, append(bodies, meeting.ItemBegun{Item: story.ItemID(1)},
		meeting.UnitsMarked{Units: []meeting.ID{"m100"}, Status: meeting.Present})).Want("Tổ Mây 100")
}

func TestItemSlide_HasTitleAndPresenterOnly(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, append(ownConference(), meeting.ItemBegun{Item: "a"}, meeting.ItemBegun{Item: "b"}))
	want := "Việc cái cổng\nĐồng chí Lê Thị Na\nTrưởng phòng Mây"
	s.Assert(slideOf(s) == want, "the room sees %q", slideOf(s))
}

func TestStrip_OffersWithdrawalUntilVotingOpens(t *testing.T) {
	t.Parallel()
	created := storytest.AtReport()[0].(meeting.Created)
	award, bodies := created.Elections[0].ID, storytest.AtReport()
	for _, id := range []meeting.ID{"x", "y", "z"} {
		nominee := meeting.NewNominee{ID: id, Name: "Tổ " + string(id)}
		bodies = append(bodies, meeting.Nominated{Election: award, NewNominee: nominee})
	}
	closed := append(slices.Clip(bodies), meeting.NominationsClosed{Election: award})
	for _, bodies := range [][]meeting.Body{bodies, closed} {
		s := story.OpenMirrored(t, bodies).Show(ui.NominationsScreen).Press("home")
		s.Want("- Enter xin rút")
		s.Sign("-").Press("enter")
		s.Assert(len(s.M().Candidates(s.M().Election(award))) == 2, "nobody withdrew:\n%s", s.Screen())
		s.Press("end", "enter").WantNot("không đủ điều kiện")
	}
}

func TestCount_HasBarsForEightNamesInSmallWindow(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(9, 9, 8, "11000000")).Show(ui.VoteScreen).Press("enter")
	s.Resize(120, 30)
	for _, x := range s.M().Rounds[0].Candidates {
		s.Assert(strings.ContainsAny(s.LineWith(x.Name), "■·"), "%s has no bar", x.Name)
	}
}

func TestOpeningAddress_IsMinutedWithItsSpeaker(t *testing.T) {
	t.Parallel()
	created := ownConference()[0].(meeting.Created)
	created.Items[0].Who, created.Guests = "Đ/c Tạ Văn Mít, Trưởng phòng Gió", nil
	created.Units[0].Representative = meeting.Person{Honorific: "đồng chí", Name: "Tạ Văn Mít"}
	present := meeting.UnitsMarked{Status: meeting.Present}
	for _, u := range created.Units {
		present.Units = append(present.Units, u.ID)
	}
	story.Open(t, []meeting.Body{created, storytest.ConciseStyle, meeting.ItemBegun{Item: "a"}, present}).
		WantMinutes("Phụ trách nội dung: Đồng chí Tạ Văn Mít")
}
