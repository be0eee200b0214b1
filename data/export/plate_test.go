package export

import (
	"encoding/xml"
	"math/rand/v2"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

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
	names := 50
	if *fixture.Long {
		names = 500
	}
	for range names {
		b := paper.Plate{Name: randomWords(20), Below: randomWords(40)}
		for _, s := range []paperSize{a4, letter} {
			length, maxHeight := s.namePlateArea()
			texts, height := s.layOutNamePlate(b)
			tooWide := texts[0].width > length || texts[1].width > length
			if height > maxHeight || tooWide || texts[0].size <= texts[1].size {
				t.Errorf("%+v: %+v, %g high", b, texts, height)
			}
		}
	}
	texts, _ := a4.layOutNamePlate(paper.Plate{Name: "Bà Nguyễn Thị Hồng Hạnh", Below: "Sở Nội vụ"})
	if texts[0].size < plateOneLine {
		t.Errorf("%+v", texts)
	}
}

// Each plate takes one page, and no text is too close to the fold or to an
// edge.
func TestPDF_NamePlateClearsFoldAndEdges(t *testing.T) {
	t.Parallel()
	d := paper.Document{File: "bien-ten", Lang: lang.Vietnamese, Unpaged: true, Body: []paper.Block{
		paper.Plate{Name: "Bà Nguyễn Thị Hồng Hạnh", Below: "Sở Nội vụ"},
		paper.Plate{Name: "Vụ Các vấn đề chung về xây dựng pháp luật"},
	}}
	var book struct {
		Pages []bboxPage `xml:"body>doc>page"`
	}
	if err := xml.Unmarshal([]byte(pdftotext(t, "-bbox-layout", pdfFile(t, d))), &book); err != nil {
		t.Fatal(err)
	}
	if len(book.Pages) != len(d.Body) {
		t.Errorf("%d pages", len(book.Pages))
	}
	for _, page := range book.Pages {
		left, fold, edge := 0, page.Width/2, mmToPoints(paper.SheetEdge)-1
		for _, w := range page.Words {
			nearEdge := w.XMin < edge || w.XMax > page.Width-edge || w.YMin < edge || w.YMax > page.Height-edge
			nearFold := w.XMin < fold+edge && w.XMax > fold-edge
			if nearEdge || nearFold {
				t.Errorf("%+v", w)
			}
			if w.XMax < fold {
				left++
			}
		}
		if left == 0 || left*2 != len(page.Words) {
			t.Errorf("%d words on the left, %d in all", left, len(page.Words))
		}
	}
}
