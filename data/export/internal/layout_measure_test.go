package internal_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/typeface"
	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

func TestFormatRecipients_PunctuatesPerDecree30(t *testing.T) {
	t.Parallel()
	recipients := func(in []string) []string {
		lines := layout.RecipientLines(paper.Document{Receivers: in})
		return slice.Map(lines[min(1, len(lines)):], func(l layout.StyledLine) string { return l.Text })
	}
	for _, c := range []struct{ in, want []string }{
		{[]string{"Như trên", "Các đơn vị;", "Lưu: VT"}, []string{"- Như trên;", "- Các đơn vị;", "- Lưu: VT."}},
		{[]string{"Lưu: VT, …"}, []string{"- Lưu: VT, …"}},
		{[]string{"Lưu: VT, HS."}, []string{"- Lưu: VT, HS."}},
		{nil, []string{}},
	} {
		if got := recipients(c.in); !slices.Equal(got, c.want) {
			t.Errorf("%q is %q, want %q", c.in, got, c.want)
		}
	}
}

func TestBreakLines_StartsNoLineWithDash(t *testing.T) {
	word := func(text string) layout.Word {
		width := float64(len(text))
		return layout.Word{Pieces: []layout.Piece{{Text: text, Width: width}}, Width: width, Spaces: " ", Gap: 1}
	}
	words := []layout.Word{word("Ke"), word("hoach"), word("-"), word("Tai"), word("chinh")}
	for width := 7.0; width < 20; width++ {
		for _, line := range layout.BreakLines(words, width, 0, 1) {
			if line.Words[0].Pieces[0].Text == "-" || line.Width > width {
				t.Errorf("at width %g, a line is %v", width, line)
			}
		}
	}
}

func TestFitTables_BreaksNoWords(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("theo quy định ", 5)
	table := document.Table{
		Columns: []document.Column{
			{Title: "STT", Width: 7},
			{Title: "Nội dung", Width: 42},
			{Title: "Mức thu", Width: 26},
			{Title: "Hình thức", Width: 12},
			{Title: "Ghi chú", Width: 33},
		},
		Rows: [][]string{{"1", long, long, "Tự nguyện", long}},
	}
	d := layout.FitTablesToPage(paper.Document{Body: []document.Block{table}})
	page, fitted := layout.PageOf(d), d.Body[0].(document.Table)
	_, cell := page.TableStyles(fitted)
	for i, width := range layout.ColumnWidths(fitted.Columns, layout.MMToTwips(page.TextWidth())) {
		word := 0.0
		for text := range strings.FieldsSeq(table.Columns[i].Title) {
			word = max(word, typeface.TimesBold.Width(text, float64(cell.Size)))
		}
		for text := range strings.FieldsSeq(table.Rows[0][i]) {
			word = max(word, typeface.TimesRegular.Width(text, float64(cell.Size)))
		}
		if word+2*layout.CellPaddingX > float64(width)/layout.TwipsPerPoint {
			t.Errorf("the column %q breaks a word", table.Columns[i].Title)
		}
	}
}

// A name of any length fits on its plate, and a typical name is set in a large
// font.
func TestLayOutNamePlate_FitsAnyName(t *testing.T) {
	t.Parallel()
	words := strings.Fields("Nguyễn Thị Hồng Hạnh Ủy ban nhân dân tỉnh Thừa Thiên Huế - Department Commendation")
	random := rand.New(rand.NewPCG(1, 2))
	randomWords := func(most int) string {
		var text []string
		for range 1 + random.IntN(most) {
			text = append(text, words[random.IntN(len(words))])
		}
		return strings.Join(text, " ")
	}
	a4 := layout.TypographyOf(paper.Document{}).PaperSize
	letter := layout.TypographyOf(paper.Document{Lang: lang.English, Letter: true}).PaperSize
	names := 50
	if *fixture.Long {
		names = 500
	}
	for range names {
		b := document.Plate{Name: randomWords(20), Below: randomWords(40)}
		for _, s := range []layout.PaperSize{a4, letter} {
			length, maxHeight := s.NamePlateArea()
			texts, height := s.LayOutNamePlate(b)
			tooWide := texts[0].Width > length || texts[1].Width > length
			if height > maxHeight || tooWide || texts[0].Size <= texts[1].Size {
				t.Errorf("%+v: %+v, %g high", b, texts, height)
			}
		}
	}
	texts, _ := a4.LayOutNamePlate(document.Plate{Name: "Bà Nguyễn Thị Hồng Hạnh", Below: "Sở Nội vụ"})
	if texts[0].Size < layout.PlateOneLine {
		t.Errorf("%+v", texts)
	}
}

func TestLayOutListItem_IndentsEachLevel(t *testing.T) {
	t.Parallel()
	for _, language := range []lang.Lang{lang.English, lang.Vietnamese} {
		typography := layout.TypographyOf(paper.Document{Lang: language})
		for _, marker := range []string{"", "+", "9.", "(viii)", "100.10.10.10."} {
			previous := -1.0
			for level := 1; level <= 4; level++ {
				l := typography.LayOutListItem(document.Item{Marker: marker, Level: level})
				start, hangs := l.Left+l.FirstLine, l.FirstLine < 0
				overlaps := l.Tabbed && typeface.TimesRegular.Width(marker, 12) >= -l.FirstLine
				if start <= previous || hangs == typography.FollowsDecree30 || overlaps {
					t.Errorf("%s, %q on level %d: %+v", typography.Language, marker, level, l)
				}
				previous = start
			}
		}
	}
}
