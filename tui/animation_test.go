package tui_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/tui"
	"thuky/tui/internal/story"
)

// filled counts the cells of the longest bar on the screen; the mark stands through it.
func filled(screen string) int {
	most := 0
	for _, bar := range bars.FindAllString(screen, -1) {
		most = max(most, strings.Count(bar, "█"))
	}
	return most
}

// bars are the filled parts of bars: large figures are of the same blocks, but nothing dotted comes after them.
var bars = regexp.MustCompile(`[█│]*█[█│]*[▏▎▍▌▋▊▉]?│?·`)

// A bar grows from what it was to what it is, within a fifth of a second, and keys are taken meanwhile.
func TestABarGrowsSmoothly(t *testing.T) {
	s := story.On(t, story.Counting(13, 13, 2, "a-", "a-"))
	s.Restart(s.WithLater)
	s.Press("5", "enter")
	before := filled(s.Screen())
	s.Press("1", "enter")
	lengths := []int{filled(s.Screen())}
	for range 8 {
		s.Moment(50 * time.Millisecond)
		s.Ring()
		lengths = append(lengths, filled(s.Screen()))
	}
	after := lengths[len(lengths)-1]
	if after <= before || lengths[0] >= after || !slices.IsSorted(lengths) {
		t.Errorf("from %d the bar went through %v", before, lengths)
	}
	s.Press("1", "enter") // the key after that is taken at once, in the middle of a motion
	s.That(len(s.M().Rounds[0].Papers) == 4, "a key was lost: %d papers", len(s.M().Rounds[0].Papers))

	s.Restart(s.WithLater, func(o *tui.Options) { o.NoMotion = true })
	before = filled(s.Screen())
	s.Press("1", "enter")
	s.That(filled(s.Screen()) > before, "without motion the bar stands at %d", before)
}
