package roster_test

import (
	"errors"
	"strconv"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
)

// The import records members, criteria and scores. Repeating it changes
// nothing.
func TestNewPlan_ImportsIntoNewMeeting(t *testing.T) {
	h := newTestMeeting(t)
	rows := [][]string{
		{"STT", "Đơn vị", "Họ và tên", "Chức vụ", "SĐT", "Tiêu chí I (60 điểm) tự chấm", "Tiêu chí I (60 điểm) chấm chéo", "Điểm thưởng", "Điểm trừ", "Tổng điểm"},
		{"1", "Văn phòng Bộ", "Ông Nguyễn Văn A", "Chánh Văn phòng", "912345678", "58,5", "57", "2", "-1", "58"},
		{"2", "Thanh tra Bộ", "", "", "", "60", "", "", "", ""},
		{"", "Tổng cộng", "", "", "", "118,5", "", "", "", ""},
	}
	p := h.planImport(rows...)
	if got := stateSymbols(p); got != "++" {
		t.Fatal(got)
	}
	bodies := p.Bodies()
	if len(bodies) != 3 {
		t.Fatalf("%+v", bodies)
	}
	h.mustRecord(bodies...)
	u := h.memberNamed("văn phòng bộ")
	want := meeting.Person{Honorific: "ông", Name: "Nguyễn Văn A", Office: "Chánh Văn phòng"}
	if u.Representative != want || u.Phone != "0912345678" {
		t.Errorf("%+v", u)
	}
	if total, _ := h.m.Total(u.ID); total != 5800 {
		t.Errorf("total %v", total)
	}
	got := h.m.Criteria
	if len(got) != 3 {
		t.Fatalf("%+v", got)
	}
	if got[0].Name != "Tiêu chí I" || got[0].Max != 6000 || got[1].Kind != meeting.Bonus ||
		got[2].Kind != meeting.Penalty {
		t.Errorf("%+v", got)
	}
	if again := h.planImport(rows...); stateSymbols(again) != "==" || len(again.Bodies()) != 0 {
		t.Errorf("%s %+v", stateSymbols(again), again.Bodies())
	}
}

// Blank cells erase nothing, but a new representative does not inherit the
// previous one's office or telephone number.
func TestNewPlan_BlankCellsPreserveData(t *testing.T) {
	h := newTestMeeting(t)
	head := []string{"Đơn vị", "Người đại diện", "Chức vụ", "Điện thoại"}
	h.mustRecord(h.planImport(head,
		[]string{"Vụ A", "bà Trần Thị B", "Vụ trưởng", "0912 345 678"},
		[]string{"Vụ B", "ông Lê Văn C", "Vụ trưởng", "0913 345 678"},
		[]string{"Vụ C", "", "Đại diện Vụ C", ""}).Bodies()...)
	p := h.planImport(head,
		[]string{"VỤ A", "", "", ""},
		[]string{"vụ b", "Phạm Văn D", "", ""},
		[]string{"Vụ C", "Hoàng E", "", "024 3733 1131"})
	if got := stateSymbols(p); got != "=~~" {
		t.Fatal(got)
	}
	wantChange := roster.Change{Field: roster.Representative, From: "Lê Văn C", To: "Phạm Văn D"}
	if got := p.Entries[1].Changes; len(got) != 4 || got[0] != wantChange {
		t.Errorf("%+v", got)
	}
	h.mustRecord(p.Bodies()...)
	for member, want := range map[string]meeting.RosterUnit{
		"Vụ A": {Representative: meeting.Person{Honorific: "bà", Name: "Trần Thị B", Office: "Vụ trưởng"}, Phone: "0912 345 678"},
		"Vụ B": {Representative: meeting.Person{Name: "Phạm Văn D"}},
		"Vụ C": {Representative: meeting.Person{Name: "Hoàng E", Office: "Đại diện Vụ C"}, Phone: "024 3733 1131"},
	} {
		u := h.memberNamed(member)
		if u.Name != member || u.Representative != want.Representative || u.Phone != want.Phone {
			t.Errorf("%s: %+v", member, u)
		}
	}
}

// A meeting that has begun accepts changes but no new members. A closed meeting
// accepts neither.
func TestNewPlan_RespectsMeetingPhase(t *testing.T) {
	h := newTestMeeting(t, "Vụ A", "Vụ B")
	rows := [][]string{{"Đơn vị", "Họ tên", "Điểm"}, {"Vụ A", "Trần B", "95"}, {"Vụ C", "Lê D", "90"}}
	h.beginMeeting()
	p := h.planImport(rows...)
	if got := stateSymbols(p); got != "~x" || len(p.Kept) != 1 || p.Kept[0] != "Vụ B" {
		t.Fatal(got, p.Kept)
	}
	const want = "dòng 3, cột 1: hội nghị đã khai mạc"
	problems := p.Entries[1].Problems
	if len(problems) != 1 || problems[0].Kind != roster.UnitsFixed ||
		!strings.HasPrefix(problems[0].Words()[lang.Vietnamese], want) {
		t.Errorf("%+v", problems)
	}
	h.mustRecord(p.Bodies()...)
	h.closeMeeting()
	rows[1][1] = "Trần C"
	p = h.planImport(rows...)
	got := stateSymbols(p)
	if got != "xx" || p.Entries[0].Problems[0].Kind != roster.MeetingClosed || len(p.Bodies()) != 0 {
		t.Errorf("%s %+v", got, p.Bodies())
	}
	rows[1][1] = "Trần B"
	if got := stateSymbols(h.planImport(rows...)); got != "=x" {
		t.Error(got)
	}
}

// Existing criteria keep their ID, kind and maximum, and a total is never
// imported alongside its components.
func TestNewPlan_ExistingCriteriaTakePrecedence(t *testing.T) {
	h := newTestMeeting(t, "Vụ A", "Vụ B")
	existing := []meeting.Criterion{
		{ID: "c1", Name: "Tiêu chí I", Max: 5000}, {ID: "c2", Name: "Điểm trừ", Kind: meeting.Basic},
	}
	h.mustRecord(meeting.CriteriaSet{Criteria: existing})
	p := h.planImport([]string{"Đơn vị", "tiêu chí I (60 điểm)", "Tiêu chí II", "Điểm trừ"},
		[]string{"Vụ A", "55", "", ""},
		[]string{"Vụ B", "50", "20", ""})
	if got := stateSymbols(p); got != "=~" || p.Entries[0].Problems[0].Kind != roster.OverMaximum {
		t.Fatalf("%s %+v", got, p.Entries[0].Problems)
	}
	got := p.Entries[0].Problems[0].Words()[lang.English]
	if got != "row 2, column 2: the score 55 is above the maximum of 50: correct the score or the maximum" {
		t.Error(got)
	}
	h.mustRecord(p.Bodies()...)
	if got := h.m.Criteria; len(got) != 3 || got[0] != existing[0] || got[1] != existing[1] ||
		got[2].Name != "Tiêu chí II" {
		t.Errorf("%+v", got)
	}
	p = h.planImport([]string{"Đơn vị", "Tổng điểm"}, []string{"Vụ A", "99"})
	if got := stateSymbols(p); got != "=" || len(p.LeftOut) != 1 || len(p.Bodies()) != 0 {
		t.Errorf("%s %+v", got, p.LeftOut)
	}
	other := newTestMeeting(t, "Vụ A")
	other.mustRecord(meeting.CriteriaSet{Criteria: []meeting.Criterion{{ID: "c1", Name: "Điểm"}}})
	p = other.planImport([]string{"Đơn vị", "Tổng điểm chấm chéo"}, []string{"Vụ A", "99"})
	if got := p.Bodies(); len(got) != 1 || got[0].(meeting.ScoresEntered).Scores[0].Criterion != "c1" {
		t.Errorf("the meeting's total is not found: %+v", got)
	}
	p = other.planImport([]string{"Đơn vị", "Tiêu chí I"}, []string{"Vụ A", "99"})
	if len(p.Bodies()) != 0 || len(p.LeftOut) != 1 {
		t.Errorf("%+v", p)
	}
	p = h.planImport([]string{"Đơn vị", "Điểm trừ"}, []string{"Vụ A", "-3"})
	if got := stateSymbols(p); got != "=" || len(p.LeftOut) != 1 || p.LeftOut[0].Why != roster.Unlike {
		t.Errorf("%s %+v", got, p.LeftOut)
	}
}

// Scores in refused rows do not add a criterion either.
func TestNewPlan_UnusedColumnAddsNoCriterion(t *testing.T) {
	h := newTestMeeting(t)
	p := h.planImport([]string{"Đơn vị", "Điện thoại", "Tiêu chí I", "Tiêu chí II"}, []string{"Vụ A", "", "", "-"},
		[]string{"Vụ A", "", "10", "5"})
	if got := p.Bodies(); len(got) != 1 || stateSymbols(p) != "+x" || p.Count(roster.New) != 1 ||
		p.Count(roster.Refused) != 1 {
		t.Errorf("%s %+v", stateSymbols(p), got)
	}
}

// No event may exceed 1 MiB, and one undo must reverse the whole import.
func TestBodies_SplitsLongListWithinOneAction(t *testing.T) {
	fixture.OutsideSample(t)
	h := newTestMeeting(t, "Vụ A")
	rows := [][]string{
		{"Unit", "Position", "Tiêu chí 1", "Tiêu chí 2", "Tiêu chí 3", "Tiêu chí 4", "Tiêu chí 5", "Tiêu chí 6"},
	}
	for i := range 9_000 {
		rows = append(rows, []string{
			"Unit-" + strconv.Itoa(i) + strings.Repeat("x", 180), strings.Repeat("x", 190), "1", "2", "3", "4", "5",
			"6",
		})
	}
	bodies := h.planImport(rows...).Bodies()
	for _, b := range bodies {
		if raw, err := meeting.EncodeBody(b); err != nil || len(raw) > 1<<20 {
			t.Errorf("%s has %d bytes, %v", b.Kind(), len(raw), err)
		}
	}
	h.mustRecord(bodies...)
	if got := h.planImport(rows...); got.Count(roster.Same) != 9_000 || len(bodies) < 5 {
		t.Errorf("%d of 9000 by %d events", got.Count(roster.Same), len(bodies))
	}
	last, err := h.m.LastAction()
	if err != nil {
		t.Fatal(err)
	}
	h.mustRecord(meeting.Undone{Seq: last.Event.Seq})
	if len(h.m.Units) != 1 || len(h.m.Criteria) != 0 {
		t.Errorf("after undo there are %d members and %d criteria", len(h.m.Units), len(h.m.Criteria))
	}
}

func TestNewPlan_MeetingNotSetUp(t *testing.T) {
	r := mustFind(t, []string{"Đơn vị"}, []string{"Vụ A"})
	h := newTestMeeting(t)
	p := roster.NewPlan(&meeting.Meeting{}, r, h.newID)
	if err := (&meeting.Meeting{}).Check(p.Bodies()[0], h.now); !errors.Is(err, meeting.ErrNotCreated) {
		t.Error(err)
	}
	h.mustRecord(p.Bodies()...)
}

// Before anything is recorded, the plan reports a possible rename, different
// spellings, a different order, missing members and a duplicate row.
func TestNewPlan_ReportsDifferencesInSecondImport(t *testing.T) {
	h := newTestMeeting(t)
	head := []string{"Đơn vị", "Người đại diện", "Chức vụ", "Điện thoại"}
	h.mustRecord(h.planImport(head,
		[]string{"Vụ A", "bà Trần Thị B", "Vụ trưởng", "0912 345 678"},
		[]string{"Vụ B", "ông Lê Văn C", "Vụ trưởng", "0913345678"},
		[]string{"Vụ C", "", "", ""}, []string{"Vụ D", "", "", ""}).Bodies()...)
	p := h.planImport(head,
		[]string{"Vụ C", "", "", ""},
		[]string{"VỤ A", "bà Đỗ Thị E", "Vụ trưởng", ""},
		[]string{"Vụ Bình đẳng giới", "", "", "0913.345.678"},
		[]string{"vụ  c", "", "", ""})
	if got := stateSymbols(p); got != "=~+x" {
		t.Fatal(got)
	}
	e := p.Entries
	matched := e[0].Held == "Vụ C" && e[1].Held == "Vụ A" && e[1].Changes[0].To == "Đỗ Thị E"
	renameSuggested := e[2].Held == "" && e[2].Like == "Vụ B"
	if !matched || !renameSuggested || e[3].Problems[0].Kind != roster.SameUnit {
		t.Errorf("%+v", e)
	}
	if !p.Moved || strings.Join(p.Kept, ", ") != "Vụ B, Vụ D" {
		t.Errorf("moved %v, kept %q", p.Moved, p.Kept)
	}
	again := h.planImport(head,
		[]string{"Vụ A", "", "", ""}, []string{"Vụ X", "", "", ""}, []string{"Vụ D", "", "", ""})
	if again.Moved || again.Entries[1].Like != "" {
		t.Errorf("%+v", again)
	}
}
