package roster_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/roster"
)

// summarizeStakes imports a list of two owners into a meeting of the given
// type. The lines of table are separated by ";". They are the headings and the
// owners' cells, both without the column of names, and then any whole rows. The
// result has the measure, the known total, the stakes, and the columns and rows
// that are reported.
func summarizeStakes(t *testing.T, key, table string) string {
	t.Helper()
	rows := strings.Split(table, ";")
	for i, first := range []string{"Họ và tên", "Lê Văn Mẫu", "Trần Thị Thử"} {
		rows[i] = first + "|" + rows[i]
	}
	m, plan := importStakes(t, key, nil, rows...)
	got := fmt.Sprintf("%s of %s:", m.Weighting.Measure, m.Weighting.Total)
	for _, u := range m.Units {
		got += " " + u.Stake.String()
	}
	for _, c := range plan.LeftOut {
		got += ", check " + c.Title
	}
	if n := plan.Count(roster.Refused); n > 0 {
		got += fmt.Sprintf(", %d refused", n)
	}
	for _, e := range plan.Entries {
		if len(e.Problems) > 0 && e.State != roster.Refused {
			got += fmt.Sprintf(", check row %d", e.Line)
		}
	}
	for _, l := range plan.Roster.Left {
		if l.Differs != nil || slices.Contains(roster.Doubtful, l.Why) {
			got += fmt.Sprintf(", check row %d", l.Line)
		}
	}
	if reported := plan.Left() != nil; reported != strings.Contains(got, ",") {
		t.Errorf("%s: got %s, but the summary is %v", table, got, plan.Left())
	}
	return got
}

// checkStakes compares the result of summarizeStakes with the one wanted for
// each table.
func checkStakes(t *testing.T, key string, wants map[string]string) {
	t.Helper()
	for table, want := range wants {
		if got := summarizeStakes(t, key, table); got != want {
			t.Errorf("%s\ngot  %s\nwant %s", table, got, want)
		}
	}
}

func TestNewPlan_SkipsOtherFactsAboutStakes(t *testing.T) {
	for _, heading := range []string{
		"Giá trị cổ phần", "Mệnh giá cổ phần", "Mã cổ phần", "Ngày mua cổ phần", "Số sổ cổ phần", "Cổ phần (đồng)",
		"Số cổ phần ủy quyền", "Value of shares", "Holding number", "Proxy votes",
	} {
		checkStakes(t, "co-dong", map[string]string{
			heading + "|Số cổ phần;3000000|300;50000|5": "shares of 0: 300 5",
			heading + ";3000000;50000":                  "shares of 0: 0 0, check " + heading,
		})
	}
	checkStakes(t, "chung-cu", map[string]string{
		"Area code|Area;20|45.6;161|70":          "area of 0: 45.6 70",
		"VAT %|Shares;20|300;20|5":               "shares of 0: 300 5",
		"Interest rate (%)|Shares;5|300;4|5":     "shares of 0: 300 5",
		"Số cổ phần tại ngày chốt;300;5":         "shares of 0: 300 5",
		"Cổ phần (mệnh giá 10.000 đồng);300;5":   "shares of 0: 300 5",
		"Số cổ phần của cổ đông;300;5":           "shares of 0: 300 5",
		"Diện tích|Phí (đồng/m2);45|7000;5|7000": "area of 0: 45 5",
	})
}

func TestNewPlan_ReportsRivalColumnsOfStakes(t *testing.T) {
	checkStakes(t, "chung-cu", map[string]string{
		"DT tim tường|DT thông thủy;50|45,6;75|70": "area of 0: 50 75, check DT thông thủy",
		"Shares|Percentage;3|75;1|25":              "shares of 0: 3 1, check Percentage",
	})
}

func TestNewPlan_FindsUnitOfStakes(t *testing.T) {
	checkStakes(t, "co-dong", map[string]string{
		"Số phiếu|Số cổ phiếu;1|1.200 cổ phiếu;2|5": "shares of 0: 1200 5, check Số phiếu",
		"SLCP;300;5":                            "shares of 0: 300 5",
		"Số lượng CK sở hữu;300;5":              "shares of 0: 300 5",
		"Shareholding;62.125%;37.875%":          "percent of 0: 62.125 37.875",
		"Share;60%;40%":                         "percent of 0: 60 40",
		"Shareholding|Shares;75%|300;25%|100":   "shares of 0: 300 100",
		"Số cổ phần;1.200;25%":                  "shares of 0: 1200, 1 refused",
		"Tỷ lệ;33.3333333333%;66.6666666667%":   "percent of 0: 33.333333 66.666667",
		"Tổng diện tích;45,6 mét vuông;70 sq m": "area of 0: 45.6 70",
		"Size (m²);45.6 sqm;70":                 "area of 0: 45.6 70",
		"Area (sq ft);1250 sq ft;850":           "votes of 0: 1250 850",
		"Area;1250 sq ft;850 sq ft":             "votes of 0: 1250 850",
	})
}

func TestNewPlan_FindsDecimalMarkOfAreas(t *testing.T) {
	checkStakes(t, "chung-cu", map[string]string{
		"Diện tích;68.355;45.125":                   "area of 0: 68.355 45.125",
		"Diện tích;68,355;45,125":                   "area of 0: 68.355 45.125",
		"Diện tích;1,250;45":                        "area of 0: 1250 45",
		"Diện tích;12.500;45":                       "area of 0: 12500 45, check row 2",
		"Diện tích;1.250;45;Ghi chú:|theo mục 2.1":  "area of 0: 1250 45, 1 refused",
		"Diện tích;45,6666666667;70":                "area of 0: 45.666667 70",
		"Số phiếu;1,250;2,000,000":                  "votes of 0: 1250 2000000",
		"Diện tích;1,250 m²;1,234.5 m²;Tổng|2484.5": "area of 2484.5: 1250 1234.5",
	})
}

func TestNewPlan_ReadsTotalsOfStakes(t *testing.T) {
	for _, label := range []string{
		"Tổng cổ phần", "Tổng diện tích (m2)", "TONG DIEN TICH", "Total shares", "Total floor area", "Total votes:",
		"Totals", "Sum", "Total number of shares",
	} {
		checkStakes(t, "co-dong", map[string]string{"Cổ phần;300;5;" + label + "|305": "shares of 305: 300 5"})
	}
	checkStakes(t, "co-dong", map[string]string{
		"Cổ phần;300;5;Tổng công ty cổ phần An Phát|7":                 "shares of 0: 300 5 7",
		"Cổ phần;300;5;Total Gardens Ltd|7":                            "shares of 0: 300 5 7",
		"Cổ phần;300;5;Trung bình|152,5":                               "shares of 0: 300 5",
		"Cổ phần;300;5;Cộng nhóm A|305;Phạm Văn Ví|7;Cộng nhóm B|7":    "shares of 312: 300 5 7",
		"Cổ phần;300;5;Cộng|305;Phạm Văn Ví|7;Cộng|7;Tổng cộng|400":    "shares of 400: 300 5 7",
		"Cổ phần;300;5;Cộng trang|305;Phạm Văn Ví|7;Tổng cộng|312":     "shares of 312: 300 5 7",
		"Cổ phần;300;5;Tổng cộng|305;Tổng số cổ phần có quyền bầu|305": "shares of 305: 300 5",
	})
}

func TestNewPlan_ReportsDoubtfulDecimalMarks(t *testing.T) {
	checkStakes(t, "chung-cu", map[string]string{
		"Diện tích;68.355;45,6":       "area of 0: 68355 45.6, check row 2",
		"Diện tích;45.6;68,355 m²":    "area of 0: 45.6 68355, check row 3",
		"Diện tích;68.355;#45.6":      "area of 0: 68.355 45.6",
		"Diện tích;1.250;850.5":       "area of 0: 1.25 850.5, check row 2",
		"Cổ phần;68.355;45,6":         "shares of 0: 68355 45.6, check row 2",
		"Diện tích;68,355;45,6":       "area of 0: 68.355 45.6",
		"Diện tích;1.250;45,6":        "area of 0: 1250 45.6",
		"Diện tích;68355;45,6":        "area of 0: 68355 45.6",
		"Cổ phần;68.355;45":           "shares of 0: 68355 45",
		"Tỷ lệ;1.125;98,5":            "percent of 0: 1.125 98.5",
		"Cổ phần (nghìn);1.250;9":     "shares of 0: 1250000 9000, check row 2",
		"Cổ phần (nghìn);1.250;900,5": "shares of 0: 1250000 900500",
	})
}

func TestNewPlan_AppliesMultiplierInHeading(t *testing.T) {
	for _, heading := range []string{
		"Số cổ phần (nghìn)", "Cổ phần (ngàn CP)", "Số cổ phần (ĐVT: 1.000 cổ phần)", "Shares (thousands)",
		"Shares in thousands", "Shares ('000)", "Shares (000s)", "Shares x 1,000",
	} {
		checkStakes(t, "co-dong", map[string]string{heading + ";310;9,5;Tổng|400": "shares of 400000: 310000 9500"})
	}
	checkStakes(t, "co-dong", map[string]string{
		"Cổ phần (triệu);#1.25;2":                "shares of 0: 1250000 2000000",
		"Shares (millions);1;999999999999":       "shares of 0: 1000000, 1 refused",
		"Cổ phần (mệnh giá 10 nghìn đồng);300;5": "shares of 0: 300 5",
		"Cổ phần (mệnh giá: 1.000 đồng);300;5":   "shares of 0: 300 5",
		"Số phiếu (phần nghìn);300;5":            "votes of 0: 300 5",
		"Shares (thousandths);300;5":             "shares of 0: 300 5",
		"Cổ phần (nghìn đồng)|Cổ phần;30|3;50|5": "shares of 0: 3 5",
	})
}

func TestNewPlan_SkipsAndReportsTreasuryShares(t *testing.T) {
	for _, label := range []string{
		"Cổ phiếu quỹ", "CO PHIEU QUY", "Công ty An Phát (cổ phần quỹ)", "Treasury shares", "Oak plc, held in treasury",
	} {
		checkStakes(t, "co-dong", map[string]string{
			"Cổ phần;300;5;" + label + "|20;Tổng cộng|325": "shares of 305: 300 5, check row 4",
		})
	}
	checkStakes(t, "co-dong", map[string]string{
		"Cổ phần;300;5;Tổng cộng|305;Cổ phiếu quỹ|20":         "shares of 305: 300 5, check row 5",
		"Cổ phần|Ghi chú;300;5;Công ty An Phát|20|CP quỹ":     "shares of 0: 300 5, check row 4",
		"Cổ phần;300;5;Công ty cổ phần Quỹ An Phát|7":         "shares of 0: 300 5 7",
		"Cổ phần;300;5;Oak Treasury Ltd|7":                    "shares of 0: 300 5 7",
		"Cổ phần;300;5;Tổng cộng (không kể cổ phiếu quỹ)|305": "shares of 305: 300 5",
	})
}

func TestNewPlan_ReportsMemberNamedLikeTotal(t *testing.T) {
	for _, label := range []string{"Total", "Sum", "Total Shares Ltd", "Cộng Cà Phê"} {
		checkStakes(t, "co-dong", map[string]string{
			"Cổ phần;300;5;" + label + "|7;Phạm Văn Ví|9": "shares of 0: 300 5 9, check row 4",
		})
	}
	for _, label := range []string{"Tổng cục Mẫu", "Tổng công ty Mẫu", "Cộng đồng Mẫu", "Total Gardens", "Tống Phiêu"} {
		checkStakes(t, "co-dong", map[string]string{"Cổ phần;300;5;" + label + "|7": "shares of 0: 300 5 7"})
	}
}

func TestNewPlan_KeepsNamesInListWithoutStakes(t *testing.T) {
	names := []string{
		"Sum", "Totals", "Total Shares Ltd", "Tổng cục Mẫu", "Tổng công ty Mẫu", "Cộng đồng Mẫu", "Cổ phiếu quỹ",
	}
	rows := []string{"Đơn vị|Cổ phần"}
	for _, name := range names {
		rows = append(rows, name+"|7")
	}
	if m, _ := importStakes(t, "dai-hoi", nil, rows...); len(m.Units) != len(names) {
		t.Errorf("got %d members, want %d", len(m.Units), len(names))
	}
}
