package roster_test

import (
	"fmt"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// Cell values for random worksheets. They include names that fold to the same
// form, invalid values and blanks.
var (
	unitWords = []string{
		"Văn phòng Bộ", "VĂN PHÒNG BỘ", "Vụ Pháp luật hình sự - hành chính", "Vụ Pháp luật hình sự – hành chính",
		"Hoà Bình", "Hòa Bình", "Thanh tra Bộ", "Cục A", "", "Tổng cộng", "I. Khối tham mưu", "=cmd|' /C calc'!A0",
		"@A", "-", "1", "VÍ DỤ Vụ B", "#REF!", "Ghi chú:", "mất ch\ufffd",
	}
	personWords = []string{"", "", "Nguyễn Văn A", "NGUYỄN VĂN A", "bà Trần Thị B", "Đ/c Lê Văn C", "Mr", "ông", "#N/A"}
	phoneWords  = []string{"", "", "0912 345 678", "912345678", "024 3733 1131 máy lẻ 12", "không có", "12"}
	pointWords  = []string{
		"", "", "0", "7", "55", "60", "97,5", "97.5", "-3", "1.234", "1.234,5", "một", "—", "1000001",
	}
	unitTitles  = []string{"Đơn vị", "Tên đơn vị", "ĐƠN VỊ", "don vi", "Unit"}
	otherTitles = []string{
		"STT", "Họ và tên", "Người đại diện", "Danh xưng", "Chức vụ", "Điện thoại", "Ghi chú", "", "Điểm", "Tổng điểm",
		"Tổng điểm tự chấm", "Tiêu chí I (60 điểm)",
		"Tiêu chí I tự chấm", "TIÊU CHÍ I (50 điểm) chấm chéo", "Điểm thưởng", "Điểm trừ", "Thưởng", "Tự chấm",
		"Thẩm định", "Score (max 20)", "Chuyển đổi số (20 điểm)", "~ ~ (9 điểm)",
	}
)

// randomSheet generates a table with a member column, other random columns,
// optional title lines and random cells.
func randomSheet() *rapid.Generator[roster.Sheet] {
	return rapid.Custom(func(t *rapid.T) roster.Sheet {
		titles := append(rapid.SliceOfN(rapid.SampledFrom(otherTitles), 0, 7).Draw(t, "titles"),
			rapid.SampledFrom(unitTitles).Draw(t, "unit title"))
		titles = rapid.Permutation(titles).Draw(t, "columns")
		rows := [][]string{}
		for range rapid.IntRange(0, 2).Draw(t, "above") {
			rows = append(rows, []string{"DANH SÁCH ĐƠN VỊ NĂM 2020", "DANH SÁCH ĐƠN VỊ NĂM 2020"})
		}
		rows = append(rows, titles)
		for range rapid.IntRange(0, 8).Draw(t, "rows") {
			var row []string
			for range titles {
				row = append(row, rapid.OneOf(
					rapid.SampledFrom(unitWords), rapid.SampledFrom(personWords), rapid.SampledFrom(phoneWords),
					rapid.SampledFrom(pointWords), rapid.String(),
				).Draw(t, "cell"))
			}
			for i, title := range titles { // most cells suit their column
				switch {
				case rapid.IntRange(0, 9).Draw(t, "anything") == 0:
				case name.Search(title) == "don vi" || name.Search(title) == "ten don vi" || title == "Unit":
					row[i] = rapid.SampledFrom(unitWords).Draw(t, "unit")
				case title == "Điện thoại":
					row[i] = rapid.SampledFrom(phoneWords).Draw(t, "phone")
				case title == "STT":
					row[i] = rapid.SampledFrom([]string{"", "1", "2."}).Draw(t, "number")
				case title == "Họ và tên" || title == "Người đại diện" || title == "Chức vụ" || title == "Danh xưng":
					row[i] = rapid.SampledFrom(personWords).Draw(t, "person")
				default:
					row[i] = rapid.SampledFrom(pointWords).Draw(t, "points")
				}
			}
			rows = append(rows, row)
		}
		return newSheet(rows...)
	})
}

// randomMeeting draws a meeting in any phase, with random members,
// representatives, criteria and scores.
func randomMeeting(t *rapid.T) *testMeeting {
	h := newTestMeeting(t)
	for _, u := range rapid.SliceOfN(rapid.SampledFrom(unitWords), 0, 5).Draw(t, "units") {
		_ = h.record(meeting.UnitAdded{ID: meeting.ID(h.newID()), Name: u})
	}
	for range rapid.IntRange(0, 12).Draw(t, "events") {
		unit, criterion := meeting.ID("nobody"), meeting.ID("nothing")
		if n := len(h.m.Units); n > 0 {
			unit = h.m.Units[rapid.IntRange(0, n-1).Draw(t, "unit")].ID
		}
		if n := len(h.m.Criteria); n > 0 {
			criterion = h.m.Criteria[rapid.IntRange(0, n-1).Draw(t, "criterion")].ID
		}
		points := meeting.Points(rapid.IntRange(0, 7000).Draw(t, "points"))
		person := meeting.Person{
			Honorific: "ông",
			Name:      rapid.SampledFrom(personWords).Draw(t, "person"),
			Office:    rapid.SampledFrom(personWords).Draw(t, "office"),
		}
		_ = h.record(rapid.SampledFrom([]meeting.Body{
			meeting.UnitAdded{
				ID: meeting.ID(h.newID()), Name: rapid.SampledFrom(unitWords).Draw(t, "name"),
			},
			meeting.UnitAdded{
				ID: meeting.ID(h.newID()), Name: "Đơn vị " + h.newID(), Representative: person,
			},
			meeting.RosterImported{
				Units: []meeting.RosterUnit{{ID: unit, Name: "Văn phòng Bộ", Representative: person, Phone: "0900"}},
			},
			meeting.CriteriaSet{Criteria: append(h.m.Criteria[:len(h.m.Criteria):len(h.m.Criteria)], meeting.Criterion{
				ID: meeting.ID(h.newID()),
				Name: rapid.SampledFrom([]string{"tiêu chí I", "Tổng điểm", "Điểm", "Điểm thưởng", "Điểm trừ"}).
					Draw(t, "criterion's name"),
				Kind: rapid.SampledFrom([]meeting.CriterionKind{meeting.Basic, meeting.Bonus, meeting.Penalty}).
					Draw(t, "kind"),
				Max: points,
			})},
			meeting.ScoresEntered{
				Scores: []meeting.Score{{Unit: unit, Criterion: criterion, Stage: meeting.SelfScored, Points: &points}},
			},
			meeting.UnitRemoved{Unit: unit},
			meeting.ItemBegun{Item: "i1"},
			meeting.UnitsMarked{Units: []meeting.ID{unit}, Status: meeting.Present},
			meeting.Closed{},
		}).Draw(t, "body"))
	}
	return h
}

// For any worksheet and meeting, all planned events are accepted, refused rows
// are not imported, no existing data is lost, and a second import changes
// nothing.
func TestNewPlan_AppliesCleanlyAndIsIdempotent(t *testing.T) {
	stateCounts := map[roster.State]int{}
	rapid.Check(t, func(t *rapid.T) {
		r, err := roster.Find([]roster.Sheet{randomSheet().Draw(t, "sheet")}, "")
		if err != nil {
			return
		}
		h := randomMeeting(t)
		before, original := describeMembers(h.m), copyMembers(h.m)
		p := roster.NewPlan(h.m, r, h.newID)
		if p.HasChanges() != (len(p.Bodies()) > 0) {
			t.Fatalf("HasChanges is %v for %+v", p.HasChanges(), p.Bodies())
		}
		for _, b := range p.Bodies() {
			if err := h.record(b); err != nil {
				t.Fatalf("%s: %v\n%+v", b.Kind(), err, b)
			}
		}
		after := describeMembers(h.m)
		for _, e := range p.Entries {
			stateCounts[e.State]++
			old, existed := before[name.Fold(e.Unit)]
			updated, exists := after[name.Fold(e.Unit)]
			switch {
			case (e.State == roster.Refused) != slices.ContainsFunc(e.Problems, roster.Problem.Refuses),
				(e.State == roster.Changed) != (len(e.Changes) > 0):
				t.Fatalf("%+v", e)
			case e.State == roster.New && (existed || !exists),
				e.State == roster.Changed && (!existed || updated == old),
				e.State == roster.Same && updated != old:
				t.Fatalf("%+v: was %s, is %s", e, old, updated)
			case e.State == roster.Refused && updated != old && !hasOtherAcceptedRow(p, e):
				t.Fatalf("a refused row was imported: %+v: was %s, is %s", e, old, updated)
			}
			for _, problem := range e.Problems {
				for _, s := range problem.Words() {
					if len(s) < 20 {
						t.Fatalf("%+v: %q", problem, s)
					}
				}
			}
		}
		for _, u := range original {
			updated := h.m.Unit(u.ID)
			lostPhone := u.Phone != "" && updated.Phone == ""
			lostRepresentative := !u.Representative.IsZero() && updated.Representative.IsZero()
			if updated.Name != u.Name || lostPhone || lostRepresentative {
				t.Fatalf("data was lost: was %+v, is %+v", u, updated)
			}
			for _, c := range h.m.Criteria {
				_, hadScore := u.Score(c.ID, meeting.SelfScored)
				if _, hasScore := updated.Score(c.ID, meeting.SelfScored); hadScore && !hasScore {
					t.Fatalf("the score of %s is lost", u.Name)
				}
			}
		}
		for _, u := range p.Kept {
			if before[name.Fold(u)] != after[name.Fold(u)] {
				t.Fatalf("%s is not in the roster but was changed", u)
			}
		}
		again := roster.NewPlan(h.m, r, h.newID)
		if len(again.Bodies()) > 0 || again.Count(roster.New)+again.Count(roster.Changed) > 0 {
			t.Fatalf("a second import would record %+v", again.Bodies())
		}
	})
	t.Log(stateCounts)
}

// copyMembers returns shallow copies of the members of m.
func copyMembers(m *meeting.Meeting) []meeting.Unit {
	var units []meeting.Unit
	for _, u := range m.Units {
		units = append(units, *u)
	}
	return units
}

// hasOtherAcceptedRow reports whether p has another entry for the same member
// that is not refused.
func hasOtherAcceptedRow(p roster.Plan, than roster.Entry) bool {
	for _, e := range p.Entries {
		if e.Line != than.Line && name.Equal(e.Unit, than.Unit) && e.State != roster.Refused {
			return true
		}
	}
	return false
}

// describeMembers returns a description of each member's details and scores,
// keyed by folded name.
func describeMembers(m *meeting.Meeting) map[string]string {
	descriptions := map[string]string{}
	for _, u := range m.Units {
		s := fmt.Sprintf("%+v %s %s", u.NewUnit, u.Phone, u.Status)
		for _, c := range m.Criteria {
			for _, stage := range []meeting.Stage{meeting.SelfScored, meeting.CrossChecked} {
				if p, ok := u.Score(c.ID, stage); ok {
					s += fmt.Sprintf(" %s %s %s", c.ID, stage, p)
				}
			}
		}
		descriptions[name.Fold(u.Name)] = s
	}
	return descriptions
}
