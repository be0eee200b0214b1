package internal_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/pdf"
	"thuky/data/export/internal/typeface"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/seeded"
	"thuky/meeting/slice"
)

// lastTableWidths returns the widths, in twips, of the columns of the table that ends d.
func lastTableWidths(d paper.Document) []int {
	table, _ := d.Body[len(d.Body)-1].(document.Table)
	return layout.ColumnWidths(table.Columns, layout.MMToTwips(layout.PageOf(d).TextWidth()))
}

// fittedWithoutLending returns d with its tables fitted like those of a blank form, which lend no width.
func fittedWithoutLending(d paper.Document) paper.Document {
	d.Blank = true
	d = layout.FitTablesToPage(d)
	d.Blank = false
	return d
}

// printedCellLines returns the number of lines in the PDF for each cell of the table that ends d.
func printedCellLines(d paper.Document) (lines []int) {
	table, _ := d.Body[len(d.Body)-1].(document.Table)
	_, style := layout.PageOf(d).TableStyles(table)
	fonts, size, widths := typeface.NewFontSet(), float64(style.Size), lastTableWidths(d)
	for _, row := range table.Rows {
		for i, text := range row {
			words := layout.SplitWords(fonts, []document.Run{{Text: text}}, size)
			width := float64(widths[i])/layout.TwipsPerPoint - 2*layout.CellPaddingX
			lines = append(lines, len(layout.BreakLines(words, width, 0, size)))
		}
	}
	return lines
}

// randomTableDocument returns some lines of text, and then a table with arbitrary widths.
func randomTableDocument(r *rand.Rand) paper.Document {
	vocabulary := strings.Fields("Vụ Phòng Trưởng thưởng kế hoạch và 12 92,3% “Mây” – Treasurer of the")
	phrase := func(maxWords int) string {
		words := make([]string, r.IntN(maxWords+1))
		for i := range words {
			words[i] = vocabulary[r.IntN(len(vocabulary))]
		}
		return strings.Join(words, " ")
	}

	var (
		table    document.Table
		maxWords []int
	)
	for range 2 + r.IntN(5) {
		table.Columns = append(table.Columns, document.Column{Title: phrase(5), Width: 3 + r.IntN(8)})
		maxWords = append(maxWords, []int{0, 1, 1, 3, 9}[r.IntN(5)])
	}
	for range 1 + r.IntN([]int{6, 25, 90}[r.IntN(3)]) {
		table.Rows = append(table.Rows, slice.Map(maxWords, phrase))
	}

	text := slices.Repeat([]document.Block{document.Paragraph{Runs: []document.Run{{Text: "Text."}}}}, r.IntN(35))
	return paper.Document{Lang: lang.Lang(r.IntN(2)), Body: append(text, table)}
}

func TestFitTablesToPage_AddsNoPageAndNoLineToACell(t *testing.T) {
	t.Parallel()
	shortened := 0
	for seed := range seeded.SampleSize(uint64(300)) {
		d := randomTableDocument(rand.New(rand.NewPCG(seed, 0)))
		before, after := fittedWithoutLending(d), layout.FitTablesToPage(d)

		linesBefore := printedCellLines(before)
		for cell, lines := range printedCellLines(after) {
			if lines > linesBefore[cell] {
				t.Errorf("seed %d: cell %d grows from %d to %d lines", seed, cell, linesBefore[cell], lines)
			}
			shortened += linesBefore[cell] - lines
		}
		if was, now := len(pdf.PageTexts(before)), len(pdf.PageTexts(after)); now > was {
			t.Errorf("seed %d: the document grows from %d to %d pages", seed, was, now)
		}
	}
	if shortened == 0 {
		t.Error("no cell got shorter")
	}
}

// tableWithWrappedNames returns a table of names that wrap, short figures and an empty column.
func tableWithWrappedNames(rows int) document.Table {
	return document.Table{
		Columns: []document.Column{
			{Title: "Đơn vị", Width: 5}, {Title: "Tỷ lệ (trên 13 đơn vị có mặt)", Width: 6}, {Title: "Ký", Width: 4},
		},
		Rows: slices.Repeat([][]string{{"Phòng Kế hoạch và Tài chính Mẫu", "100%", ""}}, rows),
	}
}

func TestFitTablesToPage_LendsWidthExceptFromEmptyColumn(t *testing.T) {
	t.Parallel()
	d := paper.Document{Body: []document.Block{tableWithWrappedNames(40)}}
	fitted := layout.FitTablesToPage(d)

	if was, now := printedCellLines(d)[0], printedCellLines(fitted)[0]; was != 2 || now != 1 {
		t.Errorf("a name goes from %d to %d lines, want from 2 to 1", was, now)
	}
	if was, now := lastTableWidths(d)[2], lastTableWidths(fitted)[2]; now < was {
		t.Errorf("the empty column shrinks from %d to %d twips", was, now)
	}
}

func TestFitTablesToPage_KeepsWidthsUnlessLendingHelps(t *testing.T) {
	t.Parallel()
	tall, long := tableWithWrappedNames(3), tableWithWrappedNames(3)
	tall.Tall = 1.5
	long.Rows = append(long.Rows, slices.Repeat([][]string{{"Sở A", "100%", ""}}, 200)...)

	for name, d := range map[string]paper.Document{
		"rows for handwriting":             {Body: []document.Block{tall}},
		"a blank form":                     {Body: []document.Block{tableWithWrappedNames(3)}, Blank: true},
		"a title that takes the same line": {Body: []document.Block{tableWithWrappedNames(1)}},
		"a title on many pages":            {Body: []document.Block{long}},
	} {
		if was, now := lastTableWidths(d), lastTableWidths(layout.FitTablesToPage(d)); !slices.Equal(was, now) {
			t.Errorf("%s: the widths change from %v to %v", name, was, now)
		}
	}
}
