package internal_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"thuky/data/export"
	"thuky/data/export/internal/exporttest"
	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/sheet"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

func TestSignatureRows_AtMostThreePerRow(t *testing.T) {
	t.Parallel()
	for n, want := range map[int]string{0: "", 1: "1", 2: "2", 3: "3", 4: "2 2", 5: "3 2", 7: "3 2 2", 9: "3 3 3"} {
		var got []string
		for _, row := range prose.SignatureRows(make([]document.Signature, n)) {
			got = append(got, string(rune('0'+len(row))))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%d signatures form rows of %q, want %q", n, got, want)
		}
	}
}

func TestColumnWidths_DividesProportionally(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ widths, want []int }{
		{[]int{1}, []int{100}},
		{[]int{1, 1, 1}, []int{33, 33, 34}},
		{[]int{1, 3}, []int{25, 75}},
		{[]int{0, -5}, []int{50, 50}},
		{[]int{1 << 62, 1 << 62}, []int{50, 50}},
	} {
		var columns []document.Column
		for _, w := range c.widths {
			columns = append(columns, document.Column{Width: w})
		}
		for i, got := range layout.ColumnWidths(columns, 100) {
			if got != c.want[i] {
				t.Errorf("%v: column %d is %d wide, not %d", c.widths, i+1, got, c.want[i])
			}
		}
	}
}

func TestRowPagination_SplitsTallTable(t *testing.T) {
	t.Parallel()
	high := document.Table{Columns: []document.Column{{}}, Rows: make([][]string, 4), Tall: 12}
	for i := range high.Rows {
		high.Rows[i] = []string{"x"}
	}
	page := layout.PageOf(paper.Document{})
	if got := layout.RowKeepWithNextFlags(high, page, false); !slices.Equal(got, []bool{true, false, true, false}) {
		t.Errorf("%v", got)
	}
	low := high
	low.Tall = 0
	if got := layout.RowKeepWithNextFlags(low, page, false); !slices.Equal(got, []bool{true, true, true, false}) {
		t.Errorf("%v", got)
	}
	// The signatures stay with the last two rows, not with the whole table.
	if got := layout.RowKeepWithNextFlags(low, page, true); !slices.Equal(got, []bool{true, false, true, true}) {
		t.Errorf("%v", got)
	}
}

func TestKeepWithNextFlags_ClosingAndHandwritingLines(t *testing.T) {
	t.Parallel()
	d := paper.Document{Signatures: make([]document.Signature, 1), Body: []document.Block{
		document.Text("Trước."), document.Text("Kết luận, theo thứ tự số phiếu."), document.Text("……"),
		document.Dash("một"),
		document.Dash("hai"), document.Dash("ba"), document.Dash("bốn"),
		document.Text("Hết."),
	}}
	got := layout.KeepWithNextFlags(d)
	if !slices.Equal(got, []bool{false, true, true, false, true, true, true, true}) {
		t.Errorf("%v", got)
	}
}

func TestKeepWithNextFlags_KeepsNoTableAcrossHeading(t *testing.T) {
	t.Parallel()
	body := []document.Block{
		document.Table{}, document.Heading{Level: 1, Text: "Other business"}, document.Text("It closed."),
	}
	if got := layout.KeepWithNextFlagsForBlocks(body, true); !slices.Equal(got, []bool{false, true, true}) {
		t.Errorf("got %v", got)
	}
}

func TestLetterhead_PlainHasNoMasthead(t *testing.T) {
	t.Parallel()
	rows := layout.LetterheadRows(paper.Document{Plain: true, Letterhead: document.Letterhead{Agency: "NHÓM MẪU"}})
	if len(rows) != 1 || len(rows[0]) != 1 || len(rows[0][0].Lines) != 1 {
		t.Errorf("the letterhead is %+v, want only the name", rows)
	}
}

func TestText_PrintsMarkers(t *testing.T) {
	t.Parallel()
	d := exporttest.TypedDocument("- A\n+ B\n* C\n• D\nText\n3. E\n(a) F")
	if got, want := export.Text(d), "•\u2002A\n–\u2002B\n•\u2002C\n–\u2002D\nText\n3. E\n(a) F"; got != want {
		t.Errorf("English: %q, want %q", got, want)
	}
	d.Lang = lang.Vietnamese
	if got, want := export.Text(d), "- A\n+ B\n* C\n• D\nText\n3. E\n(a) F"; got != want {
		t.Errorf("Vietnamese: %q, want %q", got, want)
	}
}

func TestCheckDocument_CoversAnnexes(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		block document.Block
		want  error
	}{
		{nil, export.ErrBlock},
		{document.Plate{}, export.ErrBlock},
		{document.Table{Columns: make([]document.Column, 2), Rows: [][]string{{""}}}, export.ErrCells},
	} {
		err := layout.CheckDocument(layout.FitTablesToPage(paper.Document{
			Annexes: []document.Annex{{}, {Body: []document.Block{c.block}}},
		}))
		if !errors.Is(err, c.want) || !strings.HasPrefix(err.Error(), "annex 2, block 1") {
			t.Errorf("%T: %v", c.block, err)
		}
	}
}

func TestFitTables_SplitsOnlyThePrintedTable(t *testing.T) {
	t.Parallel()
	d := layout.FitTablesToPage(exporttest.TypedDocument("| Name |" + exporttest.NumberedWords("September", 20, "|")))
	if len(d.Body) < 2 {
		t.Fatal("the table was not split")
	}
	for _, b := range d.Body {
		if part, _ := b.(document.Table); part.Rows[0][0] != "Name" {
			t.Errorf("a part starts with %q", part.Rows[0][0])
		}
	}
	if tables := sheet.Tables(d); len(tables) != 1 || len(tables[0].Columns) != 21 {
		t.Errorf("a spreadsheet gets %+v", tables)
	}
}

func TestFitTables_SplitsTooManyColumnsWithWidths(t *testing.T) {
	t.Parallel()
	wide := document.Table{Columns: slices.Repeat([]document.Column{{Title: "A", Width: 1}}, 200)}
	err := layout.CheckDocument(layout.FitTablesToPage(paper.Document{Body: []document.Block{wide}, Landscape: true}))
	if err != nil {
		t.Error(err)
	}
}

func TestJoinAmounts_JoinsOnlyPartsOfOneAmount(t *testing.T) {
	t.Parallel()
	const want = "Pay £_420, £2_million and 1_250_000_€ on 3 May 2026 100 times, item 4 £12"
	got := layout.JoinAmounts(strings.ReplaceAll(want, "_", " "))
	if strings.ReplaceAll(got, "\u00a0", "_") != want {
		t.Errorf("got %q", got)
	}
}

func TestFitTables_RepeatsNamesAndWholeHeading(t *testing.T) {
	t.Parallel()
	d := layout.FitTablesToPage(exporttest.TypedDocument("|No.|Name|Awards|\n|---|\n|||" +
		exporttest.NumberedWords("September", 20, "|") + "\n|1|North|" + strings.Repeat("1,000,000|", 20)))
	if len(d.Body) < 2 {
		t.Fatal("the table was not split")
	}
	for _, b := range d.Body {
		part, _ := b.(document.Table)
		if part.Rows[0][1] != "North" || !strings.HasPrefix(part.Columns[2].Title, "Awards: September") {
			t.Errorf("a part is %+v", part)
		}
	}
}

func TestKeepWithNextFlags_KeepsBusinessWithSignatures(t *testing.T) {
	t.Parallel()
	business := document.Text(exporttest.NumberedWords("word", 40, " ") + ".")
	next, closed := document.Text("Next meeting: soon."), document.Text("The meeting closed.")
	body := []document.Block{business, business, next, closed, document.Text("Attached: a list.")}
	got := layout.KeepWithNextFlagsForBlocks(body, true)
	if !slices.Equal(got, []bool{false, true, true, true, true}) {
		t.Errorf("got %v", got)
	}
}
