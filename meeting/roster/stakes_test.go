package roster_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
)

// importStakes imports rows of cells, separated by "|", into a new meeting of the
// standard Vietnamese type with the given key. Cells that begin with "#" are
// numbers in a workbook.
func importStakes(t *testing.T, key string, named roster.Named, rows ...string) (*meeting.Meeting, roster.Plan) {
	t.Helper()
	sheet := roster.Sheet{Name: "Sheet1", File: "list.xlsx"}
	for i, row := range rows {
		l := roster.Line{Number: i + 1}
		for at, cell := range strings.Split(row, "|") {
			cell, isNumber := strings.CutPrefix(cell, "#")
			l.Cells = append(l.Cells, cell)
			if isNumber {
				l.Numbers = append(l.Numbers, at)
			}
		}
		sheet.Lines = append(sheet.Lines, l)
	}
	r, _ := roster.Find([]roster.Sheet{sheet}, "")
	r, err := r.Knowing(named)
	if err != nil {
		t.Fatal(err)
	}
	last, now := 0, time.Date(2031, time.April, 18, 8, 0, 0, 0, time.UTC)
	newID := func() string { last++; return fmt.Sprint("id", last) }
	kind := meeting.TemplateOf(key, meeting.Templates())
	setup := kind.Setup(2031, now, func() meeting.ID { return meeting.ID(newID()) })
	create := func(bodies ...meeting.Body) *meeting.Meeting {
		events, err := meeting.Begin(append([]meeting.Body{meeting.Created{Setup: setup}}, bodies...), now, "secretary")
		if err != nil {
			t.Fatal(err)
		}
		m, _ := meeting.Fold(events)
		return m
	}
	plan := roster.NewPlan(create(kind.InitialEvents()...), r, newID)
	return create(append(kind.InitialEvents(), plan.Bodies()...)...), plan
}

func TestNewPlan_ImportsStakes(t *testing.T) {
	for _, c := range []struct {
		name, key string
		named     roster.Named
		rows      []string
		want      string // the measure, the known total, and each member's label and stake
	}{
		{
			"flats with a total", "chung-cu", nil,
			[]string{
				"Căn hộ|Chủ sở hữu|Số phiếu|Diện tích (m2)", "305|Lê Văn Mẫu|45|45,6",
				"A-12|Trần Thị Thử|1250|1.250", "Tổng cộng|||1.300,6",
			},
			"area of 1300.6: Lê Văn Mẫu, Căn 305 45.6; Trần Thị Thử, Căn A-12 1250",
		},
		{
			"another cell shows the decimal mark", "chung-cu", nil,
			[]string{"Họ và tên|Diện tích", "Lê Văn Mẫu|68.355", "Trần Thị Thử|45.6"},
			"area of 0: Lê Văn Mẫu 68.355; Trần Thị Thử 45.6",
		},
		{
			"numbers in a workbook", "chung-cu", nil,
			[]string{"Họ và tên|Diện tích", "Lê Văn Mẫu|#68.349999999999994", "Trần Thị Thử|#45.625"},
			"area of 0: Lê Văn Mẫu 68.35; Trần Thị Thử 45.625",
		},
		{
			"shares beside percentages", "co-dong", nil,
			[]string{
				"Tên cổ đông|Tỷ lệ (%)|Số cổ phần sở hữu", "Công ty An Phát|99,9|8,355,675,094", "Lê Văn Mẫu|0,1|9.500",
			},
			"shares of 0: Công ty An Phát 8355675094; Lê Văn Mẫu 9500",
		},
		{
			"the list decides the measure", "chung-cu", nil,
			[]string{"Họ và tên|Tỷ lệ sở hữu", "Lê Văn Mẫu|98.750%", "Trần Thị Thử|1.250%"},
			"percent of 0: Lê Văn Mẫu 98.75; Trần Thị Thử 1.25",
		},
		{
			"ĐT is the telephone, not the floor area", "chung-cu", nil,
			[]string{"Họ và tên|ĐT|DT (m2)", "Lê Văn Mẫu|#912345678|45,6", "Trần Thị Thử|#987654321|70"},
			"area of 0: Lê Văn Mẫu 45.6; Trần Thị Thử 70",
		},
		{
			"the class of the shares comes first", "co-dong", nil,
			[]string{"Họ và tên|Loại cổ phần|Số cổ phần", "Lê Văn Mẫu|Phổ thông|300", "Trần Thị Thử|Ưu đãi|5"},
			"shares of 0: Lê Văn Mẫu 300; Trần Thị Thử 5",
		},
		{
			"one vote each", "dai-hoi", nil,
			[]string{"Họ và tên|Số cổ phần", "Lê Văn Mẫu|300", "Trần Thị Thử|5"},
			" of 0: Lê Văn Mẫu 0; Trần Thị Thử 0",
		},
		{
			"the user names the column", "dai-hoi", roster.Named{}.With("Đoàn viên", "votes"),
			[]string{"Họ và tên|Đoàn viên", "Lê Văn Mẫu|300", "Trần Thị Thử|5"},
			"votes of 0: Lê Văn Mẫu 300; Trần Thị Thử 5",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			m, plan := importStakes(t, c.key, c.named, c.rows...)
			var members []string
			for _, u := range m.Units {
				members = append(members, u.Label()+" "+u.Stake.String())
			}
			got := fmt.Sprintf("%s of %s: %s", m.Weighting.Measure, m.Weighting.Total, strings.Join(members, "; "))
			if sum, _ := m.SumStakesOfListedMembers(); got != c.want || plan.Left() != nil || sum != plan.ListedStake {
				t.Errorf("got  %s\nwant %s\nsum %v, planned %v, left out: %v", got, c.want, sum, plan.ListedStake,
					plan.Left())
			}
		})
	}
}

func TestNewPlan_RefusesRowWithUnreadableStake(t *testing.T) {
	m, plan := importStakes(t, "co-dong", nil, "Họ và tên|Số cổ phần", "Lê Văn Mẫu|3O0", "Trần Thị Thử|5")
	if e := plan.Entries[0]; e.State != roster.Refused || e.Problems[0].Kind != roster.BadStake || len(m.Units) != 1 {
		t.Errorf("the first row is %+v, and there are %d members", e, len(m.Units))
	}
}

func TestNewPlan_DoesNotMixUnitsOfStakes(t *testing.T) {
	m, _ := importStakes(t, "co-dong", nil, "Họ và tên|Số cổ phần", "Lê Văn Mẫu|300", "Trần Thị Thử|100")
	for heading, wantChanged := range map[string]int{"Tỷ lệ (%)": 0, "Cổ phần": 1, "Số phiếu": 1} {
		r := mustFind(t, splitRows("Họ và tên;"+heading+"\nLê Văn Mẫu;75")...)
		plan := roster.NewPlan(m, r, func() string { return "new" })
		if plan.Count(roster.Changed) != wantChanged || len(plan.LeftOut) != 1-wantChanged {
			t.Errorf("%s: the row is %+v, and %d columns are left out", heading, plan.Entries[0], len(plan.LeftOut))
		}
	}
}

func TestColumnRole_UnitIsFlatOnlyIfVotesAreWeighted(t *testing.T) {
	for key, want := range map[string]string{"chung-cu": "flat", "dai-hoi": "position"} {
		_, plan := importStakes(t, key, nil, "Name|Unit", "Alma Reed|A12", "Ben Roy|B7")
		if got := plan.Roster.Columns[1].Role()[lang.English]; got != want {
			t.Errorf("%s: the column is imported as %q, want %q", key, got, want)
		}
	}
}
