package roster_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
)

// newScoringMeeting returns a meeting with two members and criteria of every
// kind.
func newScoringMeeting(t *testing.T) *testMeeting {
	h := newTestMeeting(t, "Vụ A", "Vụ B")
	h.mustRecord(meeting.CriteriaSet{Criteria: []meeting.Criterion{
		{ID: "c1", Name: "Nhiệm vụ chính trị", Max: 4000},
		{ID: "c2", Name: "Thẩm định văn bản"},
		{ID: "c3", Name: "Sáng kiến", Kind: meeting.Bonus, Max: 500},
		{ID: "c4", Name: "Vi phạm", Kind: meeting.Penalty, Max: 1000},
	}})
	return h
}

// A heading matches a criterion with or without score and stage terms.
func TestNewPlan_MatchesHeadingsToCriteria(t *testing.T) {
	for title, want := range map[string]string{
		"Nhiệm vụ chính trị":                     "c1 crossed",
		"NHIỆM VỤ CHÍNH TRỊ (tối đa 40)":         "c1 crossed",
		"Nhiem vu chinh tri":                     "c1 crossed",
		"Điểm tự chấm Nhiệm vụ chính trị":        "c1 self",
		"Điểm thẩm định nhiệm vụ chính trị":      "c1 crossed",
		"Nhiệm vụ chính trị (tự chấm)":           "c1 self",
		"Nhiệm vụ chính trị - tự chấm (40 điểm)": "c1 self",
		"Thẩm định văn bản":                      "c2 crossed",
		"Điểm thẩm định văn bản":                 "c2 crossed",
		"Tự chấm thẩm định văn bản":              "c2 self",
		"Sáng kiến (thưởng, tối đa 5)":           "c3 crossed",
		"Điểm Sáng kiến":                         "c3 crossed",
		"Điểm thưởng Sáng kiến":                  "c3 crossed",
		"Self-score Sáng kiến":                   "c3 self",
		"Vi phạm":                                "c4 crossed",
		"Điểm trừ Vi phạm":                       "c4 crossed",
		"Điểm vi phạm (chấm chéo)":               "c4 crossed",
		"Nhiệm vụ":                               "",
		"Vi phạm (ghi rõ) của ai":                "",
	} {
		h := newScoringMeeting(t)
		p := h.planImport([]string{"Đơn vị", title}, []string{"Vụ A", "3"})
		got := ""
		for _, b := range p.Bodies() {
			switch b := b.(type) {
			case meeting.ScoresEntered:
				got = fmt.Sprintf("%s %s", b.Scores[0].Criterion, b.Scores[0].Stage)
			default:
				t.Errorf("%s: %+v", title, b)
			}
		}
		if got != want {
			t.Errorf("%s: %q, want %q", title, got, want)
		}
	}
}

func TestNewPlan_CriterionAboveStageHeading(t *testing.T) {
	h := newScoringMeeting(t)
	p := h.planImport([]string{"STT", "Đơn vị", "Nhiệm vụ chính trị", "", "Sáng kiến"},
		[]string{"", "", "Tự chấm", "Thẩm định", ""}, []string{"1", "Vụ A", "38", "37", "5"})
	h.mustRecord(p.Bodies()...)
	u := h.memberNamed("Vụ A")
	for _, c := range []struct {
		criterion meeting.ID
		stage     meeting.Stage
		value     meeting.Points
	}{{"c1", meeting.SelfScored, 3800}, {"c1", meeting.CrossChecked, 3700}, {"c3", meeting.CrossChecked, 500}} {
		if got, ok := u.Score(c.criterion, c.stage); !ok || got != c.value {
			t.Errorf("%+v: %v %v", c, got, ok)
		}
	}
	if len(h.m.Criteria) != 4 {
		t.Errorf("%+v", h.m.Criteria)
	}
}

func TestNewPlan_RefusesScoreAboveMaximum(t *testing.T) {
	h := newScoringMeeting(t)
	p := h.planImport([]string{"Đơn vị", "Điểm tự chấm Nhiệm vụ chính trị", "Điểm thưởng Sáng kiến"},
		[]string{"Vụ A", "45", ""}, []string{"Vụ B", "40", "9"})
	if got := stateSymbols(p); got != "=~" || len(p.Entries[1].Changes) != 1 || p.Left() == nil {
		t.Fatalf("%s %+v", got, p.Bodies())
	}
	got := p.Entries[0].Problems[0].Words()[lang.Vietnamese]
	if got != "dòng 2, cột 2: 45 điểm vượt mức tối đa 40: hãy sửa điểm hoặc mức tối đa" {
		t.Error(got)
	}
	got = p.Entries[1].Problems[0].Words()[lang.Vietnamese]
	if got != "dòng 3, cột 3: 9 điểm vượt mức tối đa 5: hãy sửa điểm hoặc mức tối đa" {
		t.Error(got)
	}
}

// If the headings state no stage, it comes from the title lines, the worksheet
// name or the file name.
func TestFind_InfersStageFromTitleOrName(t *testing.T) {
	head, row := []string{"STT", "Đơn vị", "Nhiệm vụ chính trị (tối đa 40)"}, []string{"1", "Vụ A", "38"}
	titled := newSheet([]string{"BẢNG ĐIỂM TỰ CHẤM NĂM 2020"}, head, row)
	named, filed := newSheet(head, row), newSheet(head, row)
	both := newSheet([]string{"Bảng điểm tự chấm và thẩm định"}, head, row)
	named.Name, filed.File = "Điểm tự chấm theo từng tiêu chí", "bang-diem-diem-tu-cham-theo-tung-tieu-chi"
	named.File = "Tự chấm và thẩm định" // the worksheet name takes precedence
	for _, c := range []struct {
		sheet roster.Sheet
		want  meeting.Stage
	}{
		{titled, meeting.SelfScored},
		{named, meeting.SelfScored},
		{filed, meeting.SelfScored},
		{both, meeting.CrossChecked},
		{newSheet(head, row), meeting.CrossChecked},
	} {
		h := newScoringMeeting(t)
		r, err := roster.Find([]roster.Sheet{c.sheet}, "")
		if err != nil {
			t.Fatal(err)
		}
		bodies := roster.NewPlan(h.m, r, h.newID).Bodies()
		if len(bodies) != 1 || bodies[0].(meeting.ScoresEntered).Scores[0].Stage != c.want {
			t.Errorf("%q %q %v: %+v", c.sheet.Name, c.sheet.File, c.sheet.Lines[0].Cells, bodies)
		}
	}
}

func TestPlan_ListsAddedCriteriaAndSkippedColumns(t *testing.T) {
	h := newScoringMeeting(t)
	p := h.planImport([]string{"Đơn vị", "Chuyển đổi số (20 điểm)", "Điểm phong trào", "Điểm thưởng", "Tổng điểm"},
		[]string{"Vụ A", "3", "4", "2", "9"})
	var added, left []string
	for _, c := range p.Added() {
		added = append(added, c.Name+" "+c.Max.String())
	}
	for _, c := range p.LeftOut {
		left = append(left, c.Title)
	}
	if got := strings.Join(added, ", "); got != "Chuyển đổi số 20" {
		t.Error(got)
	}
	// "Điểm thưởng" would duplicate the meeting's own bonus criteria.
	if got := strings.Join(left, ", "); got != "Điểm phong trào, Điểm thưởng" {
		t.Error(got)
	}
}

// The headings "X" and "Điểm tự chấm X" (self-assessed score for X) are two
// stages of one criterion.
func TestNewPlan_StagePrefixSharesCriterion(t *testing.T) {
	h := newTestMeeting(t, "Vụ A")
	head := []string{
		"Đơn vị", "Nhiệm vụ chính trị (tối đa 40)", "Điểm tự chấm nhiệm vụ chính trị", "Điểm thưởng sáng kiến",
		"Điểm thường xuyên (tối đa 5)", "Điểm I (tối đa 5)", "Xây dựng Đảng, đoàn thể (5 điểm)",
	}
	h.mustRecord(h.planImport(head, []string{"Vụ A", "38", "39", "2", "3", "4", "5"}).Bodies()...)
	var names []string
	for _, c := range h.m.Criteria {
		names = append(names, strings.TrimSpace(c.Name+" "+string(c.Kind)))
	}
	got := strings.Join(names, ", ")
	if got != "Nhiệm vụ chính trị, Sáng kiến bonus, Thường xuyên, Điểm I, Xây dựng Đảng, đoàn thể" {
		t.Error(got)
	}
	if total, _ := h.m.Total(h.memberNamed("Vụ A").ID); total != 5200 {
		t.Errorf("total %v", total)
	}
}

func TestNewPlan_RecreatesCriteriaFromExportedHeadings(t *testing.T) {
	h := newTestMeeting(t, "Vụ A")
	head := []string{"STT", "Đơn vị", "Nhiệm vụ chính trị (tối đa 40)", "Sáng kiến (thưởng, tối đa 5)", "Vi phạm (trừ)"}
	h.mustRecord(h.planImport(head, []string{"1", "Vụ A", "38", "2", "1"}).Bodies()...)
	want := []meeting.Criterion{
		{Name: "Nhiệm vụ chính trị", Max: 4000},
		{Name: "Sáng kiến", Kind: meeting.Bonus, Max: 500},
		{Name: "Vi phạm", Kind: meeting.Penalty},
	}
	if len(h.m.Criteria) != len(want) {
		t.Fatalf("%+v", h.m.Criteria)
	}
	for i, c := range h.m.Criteria {
		c.ID = ""
		if c != want[i] {
			t.Errorf("%+v, want %+v", c, want[i])
		}
	}
}

// Rereading with the meeting's criteria must not switch to another worksheet
// whose headings match them.
func TestNewPlan_StaysOnChosenWorksheet(t *testing.T) {
	front := newSheet([]string{"Vi phạm", "Sáng kiến"}, []string{"1", "2"})
	list := newSheet([]string{"Đơn vị", "Vi phạm"}, []string{"Vụ A", "3"})
	front.Name, list.Name, front.Open = "Mức", "Danh sách", true
	r, err := roster.Find([]roster.Sheet{front, list}, "")
	if err != nil {
		t.Fatal(err)
	}
	h := newScoringMeeting(t)
	p := roster.NewPlan(h.m, r, h.newID)
	if p.Roster.Sheet != "Danh sách" || len(p.Bodies()) != 1 || len(p.LeftOut) > 0 {
		t.Errorf("%s %+v %+v", p.Roster.Sheet, p.Bodies(), p.LeftOut)
	}
}

func TestNewPlan_DiacriticsDistinguishCriteria(t *testing.T) {
	h := newTestMeeting(t, "Vụ A")
	h.mustRecord(meeting.CriteriaSet{
		Criteria: []meeting.Criterion{{ID: "c1", Name: "Thu chi"}, {ID: "c2", Name: "Thư chì"}},
	})
	for title, want := range map[string]meeting.ID{"Thu chi": "c1", "Thư chì": "c2"} {
		scores, ok := h.planImport([]string{"Đơn vị", title}, []string{"Vụ A", "3"}).Bodies()[0].(meeting.ScoresEntered)
		if !ok || scores.Scores[0].Criterion != want {
			t.Errorf("%s: %+v", title, scores)
		}
	}
}

func TestNewPlan_ReportsDifferentMaximum(t *testing.T) {
	h := newTestMeeting(t)
	h.mustRecord(h.planImport([]string{"Đơn vị", "Tiêu chí 1 (60đ)", "Tiêu chí 2 (40đ)"}, []string{"Vụ A", "55", "38"}).
		Bodies()...)
	p := h.planImport([]string{"Đơn vị", "Tiêu chí 1 (50đ)", "Tiêu chí 2 (40đ)"}, []string{"Vụ A", "45", "39"})
	if len(p.Maxima) != 1 || p.Maxima[0].Title != "Tiêu chí 1 (50đ)" || p.Maxima[0].Held != 6000 {
		t.Errorf("%+v", p.Maxima)
	}
}
