package projector_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/tui"
	"thuky/tui/internal/story"
)

// longestBar returns the number of filled cells in the longest bar on screen.
// The threshold mark may interrupt a bar.
func longestBar(screen string) int {
	most := 0
	for _, bar := range barPattern.FindAllString(screen, -1) {
		most = max(most, strings.Count(bar, "█"))
	}
	return most
}

// barPattern matches the filled part of a bar. Large digits use the same
// blocks, but no dot follows them.
var barPattern = regexp.MustCompile(`[█│]*█[█│]*[▏▎▍▌▋▊▉]?│?·`)

// A bar reaches its new length within 200 ms, and keys work meanwhile.
func TestVoteBar_GrowsSmoothly(t *testing.T) {
	s := story.Open(t, story.Counting(13, 13, 2, "a-", "a-"))
	s.Restart(s.ManualTimers)
	s.Press("5", "enter")
	before := longestBar(s.Screen())
	s.Press("1", "enter")
	lengths := []int{longestBar(s.Screen())}
	for range 8 {
		s.Advance(50 * time.Millisecond)
		s.FireTimers()
		lengths = append(lengths, longestBar(s.Screen()))
	}
	after := lengths[len(lengths)-1]
	if after <= before || lengths[0] >= after || !slices.IsSorted(lengths) {
		t.Errorf("from %d the bar went through %v", before, lengths)
	}
	s.Press("1", "enter") // a key during the animation is handled at once
	s.Assert(len(s.M().Rounds[0].Papers) == 4, "a key was lost: %d papers", len(s.M().Rounds[0].Papers))

	s.Restart(s.ManualTimers, func(o *tui.Options) { o.NoAnimation = true })
	before = longestBar(s.Screen())
	s.Press("1", "enter")
	s.Assert(longestBar(s.Screen()) > before, "without animation the bar is still %d cells long", before)
}
