package export

import (
	"strings"
	"testing"

	"thuky/meeting/paper"
)

func TestLetterhead_PlainHasNoMasthead(t *testing.T) {
	t.Parallel()
	rows := letterheadRows(paper.Document{Plain: true, Letterhead: paper.Letterhead{Agency: "NHÓM MẪU"}})
	if len(rows) != 1 || len(rows[0]) != 1 || len(rows[0][0].lines) != 1 {
		t.Errorf("the letterhead is %+v, want only the name", rows)
	}
}

func TestMarkdown_SeparatesTypedBulletsFromActions(t *testing.T) {
	t.Parallel()
	typed := paper.Dash("A remark")
	typed.Marker = "-"
	got := renderMarkdown(t, paper.Dash("An action"), typed, typed)
	if want := "- An action\n\n<!-- -->\n\n- A remark\n- A remark"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestFitTables_BreaksNoWords(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("theo quy định ", 5)
	table := paper.Table{
		Columns: []paper.Column{
			{Title: "STT", Width: 7},
			{Title: "Nội dung", Width: 42},
			{Title: "Mức thu", Width: 26},
			{Title: "Hình thức", Width: 12},
			{Title: "Ghi chú", Width: 33},
		},
		Rows: [][]string{{"1", long, long, "Tự nguyện", long}},
	}
	d := fitTablesToPage(paper.Document{Body: []paper.Block{table}})
	page, fitted := pageLayoutOf(d), d.Body[0].(paper.Table)
	_, cell := page.tableStyles(fitted)
	for i, width := range columnWidths(fitted.Columns, mmToTwips(page.textWidth())) {
		word := measureColumns(table)[i].word * float64(cell.size)
		if word+2*cellPaddingX > float64(width)/twipsPerPoint {
			t.Errorf("the column %q breaks a word", table.Columns[i].Title)
		}
	}
}

func TestMarkdown_KeepsNumbersBeforeGeneratedBullet(t *testing.T) {
	t.Parallel()
	first, second := paper.Dash("One"), paper.Dash("Two")
	first.Marker, second.Marker = "1.", "2."
	got := renderMarkdown(t, first, second, paper.Dash("An action"))
	if want := "1. One\n2. Two\n\n- An action"; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestLevelSigners_AlignsNamesBelowUnequalTitles(t *testing.T) {
	t.Parallel()
	title, signer := pdfBox{height: 15}, pdfBox{before: 40, height: 15, startsSigner: true}
	cells := []pdfCell{{title, signer}, {title, title, signer}, {title}}
	levelSigners(cells)
	for i, want := range []float64{85, 85, 15} {
		if got := cells[i].height(); got != want {
			t.Errorf("cell %d has the height %v, want %v", i, got, want)
		}
	}
}
