package paper

import (
	"slices"
	"testing"

	"thuky/meeting"
)

// TestEverybodyAtATableHasOnePlate, whoever has two parts in the meeting too; who is known by a body alone has its name.
func TestEverybodyAtATableHasOnePlate(t *testing.T) {
	h := newHall(t, func(s *meeting.Setup) {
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
	if got, want := lines(NamePlates(h.m)[0]), []string{
		"Ông Lê An / Thứ trưởng Bộ Nội vụ", "Ban Thi đua / ", "Bà Lê A / Sở A", "Sở B / ", "Bà Lê C / Sở C",
		"Bà Lê D / Sở D", "Bà Lê E / Sở E",
		"Võ Bình / Chuyên viên Sở A",
	}; !slices.Equal(got, want) {
		t.Errorf("%q", got)
	}
}

// TestAPersonsPlateHasHerOffice, and no name twice.
func TestAPersonsPlateHasHerOffice(t *testing.T) {
	if got, want := lines(NamePlates(club(t).m)[0]), []string{"Member K / Chair", "Member L / Treasurer", "Member A / ", "Member B / "}; !slices.Equal(got[:len(want)], want) {
		t.Errorf("%q", got)
	}
}
