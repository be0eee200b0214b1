package projector_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// filledCells returns the number of filled cells in the bars that are short of the pass mark.
func filledCells(s *story.Story) (cells int) {
	fill, _, _ := strings.Cut(s.App.Theme.Bar.Render("x"), "x")
	for _, bar := range regexp.MustCompile(regexp.QuoteMeta(fill)+`[▆ ]+`).FindAllString(s.View().Content, -1) {
		cells += strings.Count(bar, "▆")
	}
	return cells
}

// A bar reaches its new length within 200 ms, and keys work meanwhile.
func TestVoteBar_GrowsSmoothly(t *testing.T) {
	s := story.Open(t, story.Counting(13, 13, 2, "a-", "a-"))
	s.Restart(s.ManualTimers)
	s.Show(ui.VoteScreen).Press("enter")
	before := filledCells(s)
	s.Press("1", "enter")
	lengths := []int{filledCells(s)}
	for range 8 {
		s.Advance(50 * time.Millisecond)
		s.FireTimers()
		lengths = append(lengths, filledCells(s))
	}
	after := lengths[len(lengths)-1]
	if after <= before || lengths[0] >= after || !slices.IsSorted(lengths) {
		t.Errorf("from %d the bar went through %v", before, lengths)
	}
	s.Press("1", "enter") // a key during the animation is handled at once
	s.Assert(len(s.M().Rounds[0].Papers) == 4, "a key was lost: %d papers", len(s.M().Rounds[0].Papers))

	s.Restart(s.ManualTimers, func(o *tui.Options) { o.NoAnimation = true })
	before = filledCells(s)
	s.Press("1", "enter")
	s.Assert(filledCells(s) > before, "without animation the bar is still %d cells long", before)
}
