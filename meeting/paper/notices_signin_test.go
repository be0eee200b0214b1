package paper_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
)

// TestNamePlates_OnePerPerson covers people with two roles, and people who are
// known only by their organisation.
func TestNamePlates_OnePerPerson(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Units[1].Representative = meeting.Person{Office: "Đại diện Sở B"}
		s.Guests = []meeting.Guest{
			{ID: "g1", Person: meeting.Person{Honorific: "ông", Name: "Lê An", Office: "Thứ trưởng Bộ Nội vụ"}},
			{ID: "g2", Person: meeting.Person{Office: "Đại diện Ban Thi đua"}},
		}
		s.Officers = []meeting.Officer{
			{ID: "o1", Role: meeting.Chair, Person: meeting.Person{Name: "Lê A", Office: "Giám đốc Sở A"}},
			{ID: "o2", Role: meeting.Teller, Person: meeting.Person{Office: "Đại diện Sở E"}},
			{ID: "o3", Role: meeting.Secretary, Person: meeting.Person{Name: "Võ Bình", Office: "chuyên viên Sở A"}},
		}
	})
	if got, want := papertest.BodyLines(paper.KindNamed("name-plates").Build(h.M)[0]), []string{
		"Ông Lê An / Thứ trưởng Bộ Nội vụ", "Đại diện Ban Thi đua / ", "Bà Lê A / Sở A", "Sở B / ",
		"Bà Lê C / Sở C", "Bà Lê D / Sở D", "Bà Lê E / Sở E",
		"Võ Bình / Chuyên viên Sở A",
	}; !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

func TestNamePlates_ShowsPersonsOffice(t *testing.T) {
	got := papertest.BodyLines(paper.KindNamed("name-plates").Build(papertest.NewClub(t).M)[0])
	want := []string{"Member K / Chair", "Member L / Treasurer", "Member A / ", "Member B / "}
	if !slices.Equal(got[:len(want)], want) {
		t.Errorf("%q", got)
	}
}
