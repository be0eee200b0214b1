package render

import (
	"context"
	"errors"
	"image"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/roomview"
)

// widthLoader returns a loader whose parts are the width of their page, which is its index plus 1.
func widthLoader(err *error) *PageLoader[int] {
	return &PageLoader[int]{
		Source: func(ctx context.Context, _ meeting.Attachment, page int) (*image.RGBA, error) {
			return image.NewRGBA(image.Rect(0, 0, page+1, 1)), errors.Join(*err, ctx.Err())
		},
		Prepare: func(part image.Image, _ image.Point) int { return part.Bounds().Dx() },
	}
}

func slideAt(id meeting.ID, page int) roomview.Picture {
	a := meeting.Attachment{ID: id}
	return roomview.Picture{
		Part: roomview.PagePart{Attachment: a, Page: page}, NextPart: roomview.PagePart{Attachment: a, Page: page + 1},
	}
}

func TestPageLoader_KeepsLastPageOnlyOfSameAttachment(t *testing.T) {
	l := widthLoader(new(error))
	if err := l.Follow(slideAt("a", 0), image.Point{})(); err != nil {
		t.Fatal(err)
	}

	abandoned := l.Follow(slideAt("a", 5), image.Point{})
	if got := l.Ready(slideAt("a", 5).Part); got != 1 {
		t.Errorf("while a page is drawn, the room sees page %d", got)
	}
	l.Follow(slideAt("b", 0), image.Point{})
	if got := l.Ready(slideAt("b", 0).Part) + l.Ready(slideAt("a", 0).Part); got != 0 {
		t.Errorf("with another attachment, the room sees page %d", got)
	}
	if err := abandoned(); err != nil {
		t.Errorf("a page that nobody waits for reports %v", err)
	}
}

func TestPageLoader_ReportsFailureOnceWhenPageIsShown(t *testing.T) {
	failure := errors.New("the file is missing")
	l, shown := widthLoader(&failure), slideAt("a", 0)
	if err := l.Follow(roomview.Picture{NextPart: shown.Part}, image.Point{})(); err != nil {
		t.Errorf("drawing in advance reports %v", err)
	}

	var reports int
	for work := l.Follow(shown, image.Point{}); work != nil; work = l.Follow(shown, image.Point{}) {
		if errors.Is(work(), failure) {
			reports++
		}
	}
	if reports != 1 {
		t.Errorf("the failure was reported %d times", reports)
	}
}

func TestCropToPart_CoversPortraitPageWithOverlap(t *testing.T) {
	for _, height := range []int{1921, 2485, 2716, 4320} {
		page, bottom := image.NewRGBA(image.Rect(0, 0, 1920, height)), 1
		for step := range roomview.PortraitSteps {
			part := roomview.PagePart{Attachment: meeting.Attachment{File: meeting.File{Portrait: "1"}}, Step: step}
			area := cropToPart(page, part).Bounds()
			if area.Min.Y >= bottom || area.Dx() != 1920 {
				t.Errorf("of %d rows, step %d shows %v after row %d", height, step, area, bottom)
			}
			bottom = area.Max.Y
		}
		if bottom != height {
			t.Errorf("of %d rows, the steps end at %d", height, bottom)
		}
	}
}
