package procedure_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// closedWithoutHonorifics returns a conference that has closed, and in which only
// the guest has an honorific. The secretary typed the presenter of the report,
// and the conference elected its tellers.
func closedWithoutHonorifics(t *testing.T) *story.Story {
	t.Helper()
	bodies := story.WithSetup(storytest.AtReport(), func(s *meeting.Setup) {
		s.Units = slices.Clone(s.Units)
		s.Units[0].Representative = meeting.Person{Name: "Lê Văn Giáp", Office: "Chánh Văn phòng"}
		s.Units[1].Representative = meeting.Person{Name: "Đỗ Thị Bính", Office: "Vụ trưởng"}
		s.Guests = []meeting.Guest{
			{ID: "g1", Person: meeting.Person{Honorific: "đồng chí", Name: "Phan Văn Mẫu", Office: "Thứ trưởng"}},
		}
		s.Officers = []meeting.Officer{
			{ID: "o1", Role: meeting.Chair, Person: meeting.Person{Name: "Lê Văn Giáp"}},
			{ID: "o2", Role: meeting.Secretary, Person: meeting.Person{Name: "Trần Thị Ất"}},
			{ID: "o3", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Vũ Văn Kỷ"}},
			{ID: "o4", Role: meeting.Teller, Person: meeting.Person{Name: "Ngô Thị Canh"}},
		}
		s.Items[2].Type, s.Items[2].Name, s.Elections = meeting.Tellers, "Bầu Tổ kiểm phiếu", nil
		s.Items[3].Type = meeting.NewHeads
	})
	s := story.Open(t, append(bodies, storytest.ConciseStyle))
	s.Press("space", "Lê Văn Giáp, Chánh Văn phòng Bộ, trình bày báo cáo.", "esc", "f4", "f4")
	s.Press("shift+tab", "end", " gồm Vũ Văn Kỷ (Tổ trưởng); Ngô Thị Canh", "tab").CountHands("5")
	s.Press("f4", "f4", "Đỗ Thị Bính", "tab", "tab", "left", "ctrl+s")
	s.Press("f8", "enter")
	s.WantMinutes("Lê Văn Giáp, Chánh Văn phòng Bộ, trình bày", "gồm Vũ Văn Kỷ (Tổ trưởng); Ngô Thị Canh")
	return s
}

func TestHonorifics_ComradesReachStoredSentencesBeforePrinting(t *testing.T) {
	t.Parallel()
	s := closedWithoutHonorifics(t)
	s.WantText(text.DueHonorifics)
	s.Press("f4").Want("5 người chưa có xưng hô", "Ví dụ: Đồng chí Lê Văn Giáp")
	s.Press("enter").WantText(text.TidyOption, 2)
	s.Press("f4", "enter").WantText(text.DueMinutes)
	s.WantMinutes("Đồng chí Trần Thị Ất", "Đồng chí Lê Văn Giáp, Chánh Văn phòng Bộ, trình bày",
		"gồm đồng chí Vũ Văn Kỷ (Tổ trưởng); đồng chí Ngô Thị Canh", "đồng chí Đỗ Thị Bính")
	s.Press("f7").WantNot("xưng hô")
}

func TestHonorifics_EachPersonIsAskedOnce(t *testing.T) {
	t.Parallel()
	s := closedWithoutHonorifics(t)
	const mr, ms = 1, 2
	s.Press("f4", "down", "enter")
	for _, choice := range []int{mr, ms, mr, ms, ms} {
		s.Press(slices.Repeat([]string{"right"}, choice)...).Press("enter")
	}
	s.Skip() // the guest stays "đồng chí"
	s.Press("f4", "enter").WantText(text.DueMinutes)
	s.WantMinutes("Bà Trần Thị Ất", "Ông Lê Văn Giáp, Chánh Văn phòng Bộ, trình bày",
		"gồm ông Vũ Văn Kỷ (Tổ trưởng); bà Ngô Thị Canh", "bà Đỗ Thị Bính, Vụ trưởng", "Đồng chí Phan Văn Mẫu")
}

func TestHonorifics_DecliningRecordsNothing(t *testing.T) {
	t.Parallel()
	for _, decline := range [][]string{{"f3"}, {"nhu da nhap", "enter"}} {
		s := closedWithoutHonorifics(t)
		s.WantNoEvents(func() { s.Press("f4").Press(decline...).WantText(text.DueMinutes) })
		s.Press("f7").Want("5 người chưa có xưng hô")
	}
}

func TestHonorifics_NamesakesAreAskedSeparately(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.WithSetup(story.Begun(2, 2), func(s *meeting.Setup) {
		s.Units, s.Guests, s.Officers = slices.Clone(s.Units), nil, nil
		for i := range s.Units {
			s.Units[i].Representative = meeting.Person{Name: "Lê Thanh Mẫu"}
		}
	}), meeting.Closed{Draft: true}))
	s.Press("f7", "chua co xung ho", "enter", "down", "enter", "right", "enter", "right", "right", "enter")
	first, second := s.M().Units[0].Representative, s.M().Units[1].Representative
	s.Assert(first.Honorific == text.Mr && second.Honorific == text.Ms, "they are %v and %v", first, second)
}

func TestHonorifics_DecliningAmongDocumentsSkipsNoOtherStep(t *testing.T) {
	t.Parallel()
	s := closedWithoutHonorifics(t)
	s.Skip().WantText(text.DueMinutes)
	s.Press("f4", "chua co xung ho", "enter", "nhu da nhap", "enter").WantText(text.DueMinutes)
}

// withTwoRepresentatives returns a planned conference whose two representatives have no honorifics. The first
// is its chair.
func withTwoRepresentatives(change func(*meeting.Setup)) []meeting.Body {
	return story.WithSetup(story.Created(2), func(s *meeting.Setup) {
		s.Units, s.Guests = slices.Clone(s.Units), nil
		s.Units[0].Representative = meeting.Person{Name: "Lê Văn Giáp", Office: "Chánh Văn phòng"}
		s.Units[1].Representative = meeting.Person{Name: "Đỗ Thị Bính", Office: "Vụ trưởng"}
		s.Officers = []meeting.Officer{{ID: "o1", Role: meeting.Chair, Person: meeting.Person{Name: "Lê Văn Giáp"}}}
		change(s)
	})
}

func TestHonorifics_GivenElsewhereAreNotAsked(t *testing.T) {
	t.Parallel()
	open := func(lead, note string) *story.Story {
		bodies := withTwoRepresentatives(func(s *meeting.Setup) {
			s.Officers[0].Person.Honorific, s.Items[1].Who = text.Mr, lead
		})
		item := story.ItemID(2)
		s := story.Open(t, append(bodies, meeting.ItemBegun{Item: item}, storytest.TypedText(item, note),
			meeting.Closed{Draft: true}))
		return s.Press("f7", "chua co xung ho", "enter")
	}
	wantHonorifics := func(s *story.Story) {
		first, second := s.M().Units[0].Representative, s.M().Units[1].Representative
		s.Assert(first.Honorific == text.Mr && second.Honorific == text.Ms, "they are %v and %v", first, second)
	}

	wantHonorifics(open("Bà Đỗ Thị Bính", "Đã đọc báo cáo."))
	wantHonorifics(open("", "Báo cáo do bà Đỗ Thị Bính, Vụ trưởng, đọc."))
	for _, doubtful := range []string{"Ông Đỗ Thị Bính Tý đọc.", "Bà Đỗ Thị Bính đọc, đ/c Đỗ Thị Bính ký."} {
		s := open("", doubtful)
		s.Want("1 người chưa có xưng hô")
		wantHonorifics(s.Press("down", "enter", "right", "right", "enter"))
	}
}

func TestHonorifics_OfProgrammeReachListedOfficers(t *testing.T) {
	t.Parallel()
	s := story.Open(t, withTwoRepresentatives(func(*meeting.Setup) {})).Show(ui.AgendaScreen)
	s.Paste("Chủ trì: Ông Lê Văn Giáp\nThư ký: Bà Đỗ Thị Bính\n1. Báo cáo\n2. Thảo luận")
	s.Press("ctrl+s", "ctrl+s")
	s.Choose(text.OfficerAdd).Press("right", "f4")

	chair, secretaries := s.M().LookUpParticipant(s.M().Officers[0].Person), s.M().With(meeting.Secretary)
	s.Assert(chair.Honorific == text.Mr, "the chair is %v", chair)
	s.Assert(len(secretaries) == 1 && secretaries[0].Person.Honorific == text.Ms, "the secretaries are %v", secretaries)
}
