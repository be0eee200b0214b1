package roster_test

import (
	"strings"
	"testing"

	"thuky/meeting/roster"
)

// newNames returns the names of the members whom p adds.
func newNames(p roster.Plan) string {
	var names []string
	for _, e := range p.Entries {
		if e.State == roster.New {
			names = append(names, e.Unit)
		}
	}
	return strings.Join(names, ", ")
}

func TestNewPlan_NumbersPeopleWhoDifferInSkippedColumn(t *testing.T) {
	const one, two = "Ada Reed, Ben Holt", "Ada Reed (1), Ben Holt, Ada Reed (2)"
	for column, want := range map[string]string{
		"Address;3 Mill Lane;4 Mill Lane;9 Pond Road;3 Mill Lane":  two,
		"Năm sinh;1961;1970;1984;1984":                             two,
		"Email;ada@example.org;ben@example.org;reed@example.org;":  two,
		"Address;3 Mill Lane;4 Mill Lane;3 mill lane.;3 Mill Lane": one,
		"Address;3 Mill Lane;4 Mill Lane;;":                        one,
		"ID;17;18;19;20":                                           one,
		"Timestamp;1/2/2026 9:15;1/2/2026 9:20;2/2/2026 8:00;":     one,
	} {
		var list []string
		for i, cell := range strings.Split(column, ";") {
			list = append(list, []string{"Name", "Ada Reed", "Ben Holt", "Ada Reed", "Ada Reed"}[i]+";"+cell)
		}
		if got := newNames(planList(t, true, strings.Join(list, "\n"), 0)); got != want {
			t.Errorf("%q: got %q, want %q", column, got, want)
		}
	}
}

func TestNewPlan_KeepsBracketOnlyBesideNamesake(t *testing.T) {
	for list, want := range map[string]string{
		"Lê Văn Mít (Hòa Tây)":              "Lê Văn Mít (Hòa Tây)",
		"Ada Reed (North Ward)":             "Ada Reed (North Ward)",
		"Cy Marsh (Senior)\nDi Frost (MBE)": "Cy Marsh, Di Frost",
		"Cy Marsh (North Ward)":             "Cy Marsh",
		"Ada Reed (Vice-Chair)":             "",
		"Ada Reed (Oakley)\nLê Văn Mít":     "", // a newer list of the same people
	} {
		if got := newNames(planList(t, true, "Name\n"+list, 0, "Ada Reed", "Lê Văn Mít")); got != want {
			t.Errorf("%q adds %q, want %q", list, got, want)
		}
	}
}

func TestNewPlan_ComparesBracketOfEarlierImport(t *testing.T) {
	const first = "Name\nAda Reed\nBen Holt\nCy Marsh\nAnn Lee (Oakham)\nTom Ward (Oakham)\nFlo Wren (Unpaid)"
	for second, want := range map[string]string{
		"Ann Lee (Oakham)\nEd Lake":                           "Ed Lake",
		"Ann Lee (Ryde)\nTom Ward (Ryde)\nEd Lake (Ryde)":     "Ann Lee (Ryde), Tom Ward (Ryde), Ed Lake",
		"Ada Reed\nBen Holt\nAnn Lee (Ryde)":                  "Ann Lee (Ryde)",
		"Ann Lee (Oakham)\nAnn Lee (Ryde)":                    "Ann Lee (Ryde)",
		"Ada Reed\nBen Holt\nCy Marsh\nFlo Wren (Paid)":       "",
		"Ada Reed\nBen Holt\nAnn Lee (Paid)\nTom Ward (Paid)": "",
		"Ada Reed (Paid)\nBen Holt (Paid)":                    "",
	} {
		h := newTestMeeting(t)
		h.m.Info.Settings.Persons = true
		plan := func(list string) roster.Plan {
			return roster.NewPlan(h.m, mustFind(t, splitRows(list)...).SplittingRemarks(), h.newID)
		}
		for _, b := range plan(first).Bodies() {
			h.mustRecord(b)
		}

		if got := newNames(plan("Name\n" + second)); got != want {
			t.Errorf("%q adds %q, want %q", second, got, want)
		}
	}
}

func TestNewPlan_KeepsEverydayRemarksOutOfNames(t *testing.T) {
	const remarks = "chair;Chair;Vice-Chair;Vice Chair;Co-Chair;President-Elect;Hon. Secretary;Treasurer;Trustee;" +
		"Apologies;apologies;Absent;Guest;Observer;Non-Voting;Ex Officio;Co-opted;Co-Opted;Via Zoom;New;Proxy;" +
		"Acting;joins in May;On maternity leave;left early;Minutes;Staff;Bí thư;Phó Bí Thư;Chi ủy viên;THƯ KÝ;" +
		"Kiểm soát viên;Tổ trưởng;dự bị;Dự Bị;Vắng;Mới;Nghỉ thai sản;Đi công tác;Khách Mời"
	for remark := range strings.SplitSeq(remarks, ";") {
		if got := newNames(planList(t, true, "Name\nCy Marsh ("+remark+")\nDi Frost", 0)); got != "Cy Marsh, Di Frost" {
			t.Errorf("%q: got %q", remark, got)
		}
	}
}
