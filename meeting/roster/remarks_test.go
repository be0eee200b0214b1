package roster_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/roster"
)

// planList returns the plan for list in a meeting that has the given members, who may be people.
// It reads the remarks, after the given number of toggles on the first row.
func planList(t *testing.T, persons bool, list string, toggles int, members ...string) roster.Plan {
	h := newTestMeeting(t, members...)
	h.m.Info.Settings.Persons = persons
	r := mustFind(t, splitRows(list)...).SplittingRemarks()
	for range toggles {
		r = r.TogglingWholeName(2)
	}
	return roster.NewPlan(h.m, r, h.newID)
}

func describeName(e roster.Entry) string {
	return strings.TrimRight(e.Unit+"|"+e.Representative.String()+"|"+e.Note, "|")
}

func TestNewPlan_SplitsRemarksFromPeople(t *testing.T) {
	for cell, readings := range map[string][]string{
		"Lê Văn Thử - Bí thư": {"Lê Văn Thử|Bí thư", "Lê Văn Thử - Bí thư", "Lê Văn Thử||Bí thư", "Lê Văn Thử|Bí thư"},
		"Flo Fern, Clerk (non-voting)": {
			"Flo Fern|Clerk|non-voting", "Flo Fern, Clerk (non-voting)", "Flo Fern|Clerk, non-voting",
		},
		"Lê Văn Thử-Bí thư":           {"Lê Văn Thử|Bí thư"},
		"Lê Văn Thử – Bảo vệ (dự bị)": {"Lê Văn Thử|Bảo vệ|dự bị"},
		"Flo Fern—Chair, Finance":     {"Flo Fern|Chair, Finance"},
		"Flo Fern - apologies":        {"Flo Fern||apologies"},
		"Flo Fern(Chair) [acting]":    {"Flo Fern|Chair|acting"},
		"Fern, Alma (Treasurer)":      {"Fern, Alma|Treasurer"},
		"Flo Fern, Vice-Chair":        {"Flo Fern|Vice-Chair"},
		"Flo Fern-Smith":              {"Flo Fern-Smith"},
		"Flo (Florence) Fern":         {"Flo (Florence) Fern"},
		"Flo Fern (2)":                {"Flo Fern (2)"},
		"Cục Kế hoạch - Tài chính":    {"Cục Kế hoạch - Tài chính"},
		"Ben Holt (North Ward)":       {"Ben Holt (North Ward)"}, // it tells him from the next row
	} {
		for toggles, want := range readings {
			p := planList(t, true, "Name\n"+cell+"\nBen Holt\nAda Reed", toggles)
			if got := describeName(p.Entries[0]); got != want {
				t.Errorf("%q after %d toggles: got %q, want %q", cell, toggles, got, want)
			}
		}
	}
}

func TestNewPlan_SplitsRemarksFromOffices(t *testing.T) {
	for cell, readings := range map[string][]string{
		"Clerk (non-voting)":          {"Flo Fern|Clerk|non-voting", "Flo Fern|Clerk (non-voting)"},
		"Clerk [No Vote]":             {"Flo Fern|Clerk|No Vote"},
		"Thư ký (Không biểu quyết)":   {"Flo Fern|Thư ký|Không biểu quyết"},
		"Giáo viên (dự bị)":           {"Flo Fern|Giáo viên|dự bị"},
		"Secretary (retired)":         {"Flo Fern|Secretary (retired)"},
		"Phó Hiệu trưởng (phụ trách)": {"Flo Fern|Phó Hiệu trưởng (phụ trách)"},
		"Chair (Finance)":             {"Flo Fern|Chair (Finance)"},
		"Giám đốc (Khối trưởng)":      {"Flo Fern|Giám đốc (Khối trưởng)"},
	} {
		for toggles, want := range readings {
			p := planList(t, true, "Name;Office\nFlo Fern;"+cell+"\nBen Holt;Treasurer\nAda Reed;Chair", toggles)
			if got := describeName(p.Entries[0]); got != want {
				t.Errorf("%q after %d toggles: got %q, want %q", cell, toggles, got, want)
			}
		}
	}
}

func TestNewPlan_SplitsRemarksFromUnits(t *testing.T) {
	for cells, readings := range map[string][]string{
		"Sở Gió (Khối trưởng);":            {"Sở Gió||Khối trưởng", "Sở Gió (Khối trưởng)", "Sở Gió||Khối trưởng"},
		"Cục Kế hoạch - Tài chính;":        {"Cục Kế hoạch - Tài chính"},
		"Hà Nội - Hải Phòng;":              {"Hà Nội - Hải Phòng"},
		"Sở Gió;Lê Văn Thử - Giám đốc":     {"Sở Gió|Lê Văn Thử, Giám đốc", "Sở Gió|Lê Văn Thử - Giám đốc"},
		"Sở Gió (Khối phó);Lê Na (Bí thư)": {"Sở Gió|Lê Na, Bí thư|Khối phó"},
		"Sở Mưa (mới);":                    {"Sở Mưa (mới)", "Sở Mưa (mới)"}, // the meeting has that name
	} {
		for toggles, want := range readings {
			p := planList(t, false, "Đơn vị;Người đại diện\n"+cells+"\nSở Mây;Vũ Văn Bo", toggles, "Sở Mưa (mới)")
			if got := describeName(p.Entries[0]); got != want {
				t.Errorf("%q after %d toggles: got %q, want %q", cells, toggles, got, want)
			}
		}
	}
}

func TestNewPlan_KeepsRemarksUnlessAsked(t *testing.T) {
	p := newTestMeeting(t).planImport(splitRows("Đơn vị\nSở Gió (Khối trưởng)\nSở Mây")...)
	if e := p.Entries[0]; e.Unit != "Sở Gió (Khối trưởng)" || e.Remark != "" {
		t.Errorf("%+v", e.Row)
	}
}

func TestNewPlan_TellsUnitsApartByParent(t *testing.T) {
	const hospitals = "\nKhoa Dược;Bệnh viện Mây\nKhoa Nội;Bệnh viện Mây\nKhoa Dược;Bệnh viện Gió"
	const apart = "Khoa Dược (Bệnh viện Mây), Khoa Nội, Khoa Dược (Bệnh viện Gió)"
	for list, want := range map[string]string{
		"Tên tập thể;Đơn vị công tác" + hospitals:                             apart,
		"Đơn vị;Cơ quan chủ quản" + hospitals:                                 apart,
		"Đơn vị;Trực thuộc" + hospitals + "\nKhoa Dược;Bệnh viện Gió":         apart,
		"Đơn vị;Ghi chú" + hospitals:                                          "Khoa Dược, Khoa Nội",
		"Đơn vị;Trực thuộc\nKhoa Dược;Bệnh viện Mây\nKhoa Dược;":              "Khoa Dược",
		"Đơn vị;Người đại diện\nKhoa Dược;Lê Thị Na\nKhoa Dược;Vũ Văn Bo":     "Khoa Dược",
		"Member;Region\nYouth Club;North\nChess Club;North\nYouth Club;South": "Youth Club (North), Chess Club, Youth Club (South)",
		"Name;Diet\nAda Reed;vegan\nBen Holt;none at all\nAda Reed;kosher":    "Ada Reed (1), Ben Holt, Ada Reed (2)",
	} {
		h := newTestMeeting(t)
		h.mustRecord(h.planImport(splitRows(list)...).Bodies()...)
		var names []string
		for _, u := range h.m.Units {
			names = append(names, u.Name)
		}
		if got := strings.Join(names, ", "); got != want {
			t.Errorf("%q: got %q, want %q", list, got, want)
		}
		if h.planImport(splitRows(list)...).HasChanges() {
			t.Errorf("%q: a second import changes the meeting", list)
		}
	}
}

func TestNewPlan_ReadsThousandFromOtherScores(t *testing.T) {
	for column, want := range map[string]meeting.Points{
		"Điểm;1.000;950,5;930": 1000_00, "Điểm;1,000;950.5;930": 1000_00, "Điểm;1.010 điểm;950;930": 1010_00,
		"Điểm (tối đa 1.000);1.000;;": 1000_00, "Điểm;1.000/1.000;950/1.000;": 1000_00,
		"Điểm;1.000;950.5;930": 0, "Điểm;1.000;9;8": 0, "Điểm;1.000;;": 0, "Điểm;8.125;7.5;9": 0,
	} {
		cells := strings.Split(column, ";")
		r := mustFind(t, splitRows("Đơn vị;"+cells[0]+"\nVụ A;"+cells[1]+"\nVụ B;"+cells[2]+"\nVụ C;"+cells[3])...)
		scoreIn := func(r roster.Roster) meeting.Points {
			return append(r.Rows[0].Scores, roster.Points{})[0].Points
		}
		h := newTestMeeting(t)
		p := roster.NewPlan(h.m, r, h.newID)
		if scoreIn(r) != want || stateSymbols(p) != "+++" || (p.Left() == nil) != (want > 0) {
			t.Errorf("%q: got %v, %s, %v", column, scoreIn(r), stateSymbols(p), p.Left())
		}
		if want > 0 {
			continue
		}
		large, small := scoreIn(r.ReadingThousands(true)), scoreIn(r.ReadingThousands(false))
		if r.Rows[0].Problems[0].Kind != roster.DoubtfulScore || large < 1000_00 || small != (large+500)/1000 {
			t.Errorf("%q: the answers give %v and %v", column, large, small)
		}
	}
}

func TestFind_ReadsThousandOnlyFromColumnOfSameScale(t *testing.T) {
	for _, column := range []string{"Điểm thưởng;1.500;;", "Điểm thưởng;1.500;2;3", "Thẩm định;1.500;2;3"} {
		cells := strings.Split(column, ";")
		r := mustFind(t, splitRows("Đơn vị;Tự chấm;"+cells[0]+
			"\nVụ A;950;"+cells[1]+"\nVụ B;940;"+cells[2]+"\nVụ C;930;"+cells[3])...)
		if problems := r.Rows[0].Problems; len(problems) != 1 || problems[0].Kind != roster.DoubtfulScore {
			t.Errorf("%q: got %+v", column, r.Rows[0])
		}
	}
}

func TestNewPlan_KeepsMemberWithBadScore(t *testing.T) {
	for _, cell := range []string{"mười", "101", "#REF!", "=B2+C2", "9/10"} {
		p := newTestMeeting(t).planImport(
			splitRows("Đơn vị;Tự chấm;Thẩm định;Điểm Hội đồng (tối đa 100)\nVụ A;90;91;" + cell + "\nVụ B;80;81;82")...)
		e := p.Entries[0]
		// The earlier review must not pass for the council's score.
		if e.State != roster.New || len(e.Scores) != 1 || !strings.Contains(p.Left().Error(), "1 score") {
			t.Errorf("%q: %s with %v: %v", cell, e.State, e.Scores, p.Left())
		}
	}
}
