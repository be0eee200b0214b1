package meeting

import (
	"strconv"
	"testing"
)

// TestRosterTaken_UpdatesOnlyListedMembers includes two members who swap names.
func TestRosterTaken_UpdatesOnlyListedMembers(t *testing.T) {
	r := newHarnessAt(t, "planned")
	before := r.snapshot()
	r.do(RosterTaken{Units: []RosterUnit{
		{"u2", "Thanh tra Bộ", Person{Name: "Lê D"}, "0912", ""},
		{"u4", "Vụ Tổ chức cán bộ", Person{}, "", ""},
		{"u9", "Báo Pháp luật", Person{}, "0913", ""},
	}})
	u := r.m.Unit("u2")
	if u.Name != "Thanh tra Bộ" || u.Representative.Name != "Lê D" || u.Phone != "0912" || u.Status != Present {
		t.Errorf("%+v", u)
	}
	if u := r.m.Units[5]; len(r.m.Units) != 6 || u.ID != "u9" || u.Phone != "0913" {
		t.Errorf("%+v", u)
	}
	r.do(UnitChanged{NewUnit{ID: "u2", Name: "Thanh tra"}})
	if u := r.m.Unit("u2"); u.Phone != "0912" {
		t.Errorf("renaming the member cleared its telephone number: %+v", u)
	}
	r.wantRefusal(UnitAdded{NewUnit{ID: "u8", Name: "báo pháp luật"}}, ErrSameName)
	r.undo()
	r.undo()
	wantSameState(t, r.m, before)
}

// TestUnitAdded_KeepsLookalikeNamesDistinct ensures that records from before
// lookalike letters were normalised still replay.
func TestUnitAdded_KeepsLookalikeNamesDistinct(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(UnitAdded{NewUnit{ID: "u8", Name: "Sở Đà Nẵng"}}, UnitAdded{NewUnit{ID: "u9", Name: "Sở \u00d0à Nẵng"}})
	if n := len(r.m.Units); n != 7 || r.m.Unit("u9").Name != "Sở \u00d0à Nẵng" {
		t.Errorf("%d units", n)
	}
}

// BenchmarkRoster10000 imports 10,000 members and a score for each.
func BenchmarkRoster10000(b *testing.B) {
	var roster RosterTaken
	var scores ScoresEntered
	for i := range 10_000 {
		id := ID("d" + strconv.Itoa(i))
		roster.Units = append(roster.Units, RosterUnit{
			id, "Đơn vị số " + strconv.Itoa(i), Person{"ông", "Nguyễn Văn A", "Giám đốc"}, "0912 345 678", "",
		})
		scores.Scores = append(scores.Scores, Score{id, "c1", SelfScored, pointsPtr(9500)})
	}
	for b.Loop() {
		r := newHarnessAt(b, "planned")
		r.do(roster, scores)
		if got := len(r.m.Ranking()); got != 10_002 {
			b.Fatal(got)
		}
	}
}
