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

// TestANameOfAnyLengthFitsOnItsPlate, and a name of common length is as large as can be.
func TestANameOfAnyLengthFitsOnItsPlate(t *testing.T) {
	t.Parallel()
	words := strings.Fields("Nguyễn Thị Hồng Hạnh Ủy ban nhân dân tỉnh Thừa Thiên Huế - Department Commendation")
	random := rand.New(rand.NewPCG(1, 2))
	some := func(most int) string {
		var said []string
		for range 1 + random.IntN(most) {
			said = append(said, words[random.IntN(len(words))])
		}
		return strings.Join(said, " ")
	}
	names := 50
	if *fixture.Long {
		names = 500
	}
	for range names {
		b := paper.Plate{Name: some(20), Below: some(40)}
		for _, s := range []stock{a4, letter} {
			length, room := s.plateRoom()
			texts, height := s.plate(b)
			if height > room || texts[0].width > length || texts[1].width > length || texts[0].size <= texts[1].size {
				t.Errorf("%+v: %+v, %g high", b, texts, height)
			}
		}
	}
	if texts, _ := a4.plate(paper.Plate{Name: "Bà Nguyễn Thị Hồng Hạnh", Below: "Sở Nội vụ"}); texts[0].size < plateOneLine {
		t.Errorf("%+v", texts)
	}
}

// TestAPlateIsFoldedBetweenItsSides: nothing stands nearer to the fold or to the edge of the page than it may, and a plate has one page.
func TestAPlateIsFoldedBetweenItsSides(t *testing.T) {
	t.Parallel()
	d := paper.Document{File: "bien-ten", Lang: lang.Vietnamese, Unpaged: true, Body: []paper.Block{
		paper.Plate{Name: "Bà Nguyễn Thị Hồng Hạnh", Below: "Sở Nội vụ"},
		paper.Plate{Name: "Vụ Các vấn đề chung về xây dựng pháp luật"},
	}}
	var book struct {
		Pages []sheet `xml:"body>doc>page"`
	}
	if err := xml.Unmarshal([]byte(pdftotext(t, "-bbox-layout", pdfFile(t, d))), &book); err != nil {
		t.Fatal(err)
	}
	if len(book.Pages) != len(d.Body) {
		t.Errorf("%d pages", len(book.Pages))
	}
	for _, page := range book.Pages {
		left, fold, edge := 0, page.Width/2, points(paper.SheetEdge)-1
		for _, w := range page.Words {
			if w.XMin < edge || w.XMax > page.Width-edge || w.YMin < edge || w.YMax > page.Height-edge || w.XMin < fold+edge && w.XMax > fold-edge {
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
