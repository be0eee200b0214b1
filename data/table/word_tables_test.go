package table_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/data/fixture"
	data "thuky/data/table"
	"thuky/meeting/roster"
)

func TestParse_SkipsLaterWordTableOnlyIfItListsNoMembers(t *testing.T) {
	const start, end = "<tc><p><r><t>", "</t></r></p></tc>"
	toXML := strings.NewReplacer("[", "<tbl><tr>"+start, "|", end+start, ";", end+"</tr><tr>"+start,
		"]", end+"</tr></tbl><p/>")

	const people = "[Name|Office;Ada Reed|Chair;Ben Holt|Secretary]"
	for _, c := range []struct {
		tables           string
		members, skipped int
	}{
		{people + "<p><r><t>Our squads</t></r></p>[Squad|Size;Box kites|5;Stunt kites|4]", 2, 3},
		{people + "[Cy Marsh|Treasurer;Di Frost|Member]", 4, 0},
		{"[Đơn vị|Người đại diện;Cục Gió|Lê Văn An][Kho bạc Nhà nước|Vũ Văn Cảnh;Cục Sương|Tạ Văn Quý]", 3, 0},
	} {
		sheets, err := data.Parse(fixture.DOCX(t, toXML.Replace(c.tables), "", ""), data.Auto)
		must(t, err)
		r, err := roster.Find(sheets, "")
		must(t, err)

		skipped := slices.DeleteFunc(r.Left, func(l roster.Left) bool { return l.Why != roster.Another })
		if len(r.Rows) != c.members || len(skipped) != c.skipped {
			t.Errorf("%s gives %d members, and skips %v", c.tables, len(r.Rows), skipped)
		}
	}
}
