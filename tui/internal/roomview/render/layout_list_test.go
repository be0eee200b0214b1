package render

import (
	"image"
	"slices"
	"strings"
	"testing"

	"thuky/tui/internal/roomview"
	"thuky/tui/internal/widget"
)

const longName = "Trường Cán bộ Quản lý Nông nghiệp và Phát triển Nông thôn miền Trung"

func TestLayout_NamesGetBlockLettersBeforeHeading(t *testing.T) {
	long, pictures := unitCount(9), samplePictures()
	long.Heading, long.Rows = "Cờ thi đua", long.Rows[:5]
	for want, p := range map[string]roomview.Picture{
		"Cờ thi đua Phòng 01 0 Phòng 02 4 ":    countOf(2, 4),
		"Cờ thi đua ":                          long,
		"Bà Lê Thị Thử Ông Trần Văn Mẫu ":      pictures["heads"],
		strings.Repeat(unitNames[2]+" 08 ", 4): pictures["votes"],
	} {
		if large, _ := typesetText(testFrame(120, 27, false), p); large != want {
			t.Errorf("%q is in block letters, want %q", large, want)
		}
	}
	if _, all := typesetText(testFrame(80, 21, false), long); !strings.Contains(all, widget.BigDigits("9", 1)[1]) {
		t.Errorf("long names have small totals: %q", all)
	}
}

func TestLayout_CandidatesGetBlockLettersBeforeSecondLineOfStatus(t *testing.T) {
	const invitation, rule = "Mời các đơn vị bỏ phiếu", "Điều kiện: đạt trên 1/2 tổng số đơn vị thành viên"
	for names, isInvited := range map[int]bool{2: true, 4: false} {
		p := roomview.Picture{
			State: "ballot", Label: "Bỏ phiếu", Heading: "Cờ của Bộ", Invitation: invitation,
			Details: []string{invitation, rule}, Footer: roomview.Footer{Notice: "SỐ LIỆU MINH HỌA", Time: "14:01"},
			Facts: []roomview.Fact{{Label: "Chọn tối đa", Figure: "02", Lines: []string{"trong 04 đề cử"}}},
		}
		for _, name := range fourWinners[:names] {
			p.Rows = append(p.Rows, roomview.Row{Mark: "1", Name: name})
		}

		large, all := typesetText(testFrame(120, 27, false), p)
		hasRules := strings.Contains(all, rule) && strings.Contains(all, "Chọn tối đa")
		if !strings.Contains(large, fourWinners[1]) || !hasRules || strings.Contains(all, invitation) != isInvited {
			t.Errorf("with %d names, %q of %q is in block letters", names, large, all)
		}
	}
}

func TestLayout_CountHasBarsAndMovesNothing(t *testing.T) {
	places := func(f widget.Frame, p roomview.Picture) (found []image.Point) {
		for _, piece := range newLayout(f, p, 0).arrange().pieces {
			if strings.HasPrefix(piece.text, "Phòng") || piece.text == "│" {
				found = append(found, image.Pt(piece.x, piece.y))
			}
		}
		return found
	}
	for _, size := range []image.Point{{80, 21}, {100, 25}, {120, 27}, {170, 45}} {
		for _, names := range []int{1, 3, 5, 8, 13, 24} {
			for _, coarse := range []bool{false, true} {
				f, first := testFrame(size.X, size.Y, coarse), countOf(names, 1)
				first.Details = []string{"Đã kiểm 1/13 phiếu"}
				before, after := places(f, first), places(f, countOf(names, 12))
				if len(before) != 2*names || !slices.Equal(before, after) {
					t.Errorf("%d names at %v: the names and pass marks are at %v, then %v", names, size, before, after)
				}
			}
		}
	}
}

func TestLayout_WinnersShareOneSize(t *testing.T) {
	winners := []string{"Thanh tra", unitNames[4]}
	sizes := func(name string, all []string) [2]float64 {
		f := testFrame(120, 27, false)
		p := roomview.Picture{Tone: roomview.Honour, Names: []string{name}, AllWinners: all}
		d, _, _ := layOutImage(f, p, Artwork{}, image.Pt(gridWidth, gridHeight), 0)
		return [2]float64{sizeOf(d, name[:4]), float64(newLayout(f, p, 0).arrange().xHeight)}
	}
	short, long := sizes(winners[0], winners), sizes(winners[1], winners)
	if alone := sizes(winners[0], nil); short != long || alone == short {
		t.Errorf("the short name has the sizes %v, or %v alone, and the long one %v", short, alone, long)
	}
}

func TestLayout_ShortPageHasSizeOfFullOne(t *testing.T) {
	pages := roomview.PaginateText("", tableText(roomview.PageLines))
	f, last := testFrame(120, 27, false), pages[1].Picture(roomview.TextState)
	alone, _ := typesetText(f, last)
	last.AllPages = pages
	if large, _ := typesetText(f, last); alone == "" || large != "" {
		t.Errorf("the page has %q in large letters alone, and %q after a full page", alone, large)
	}
}
