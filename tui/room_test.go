package tui_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/tui/internal/story"
)

// longNames gives the units names that differ in their last letters only.
func longNames(bodies []meeting.Body) []meeting.Body {
	return named(bodies, "Ban Quản lý khu vực đồng bằng sông Cửu Long và các tỉnh duyên hải số %d")
}

// named gives the units names with their numbers in them.
func named(bodies []meeting.Body, format string) []meeting.Body {
	set := bodies[0].(meeting.Created) //nolint:forcetypeassert // the first is always the set-up
	set.Units = slices.Clone(set.Units)
	for i := range set.Units {
		set.Units[i].Name = fmt.Sprintf(format, i+1)
	}
	return append([]meeting.Body{set}, bodies[1:]...)
}

// Long names were cut to thirteen equal texts in the count, on the paper in hand, in the nominations and the roll call.
func TestLongNamesAreToldApartOnEveryScreen(t *testing.T) {
	count := longNames(story.Counting(13, 12, 13, "aa-----------", "a-a----------"))
	sealed := longNames(append(story.Ruled(func(r *meeting.Rule) { r.Sealed = true }),
		meeting.RoundOpened{ID: "r1", Title: story.Ministry}, meeting.PapersIssued{Round: "r1", Issued: 5}))
	for name, s := range map[string]*story.Story{
		"paper":        story.On(t, count).Press("5", "enter"),
		"sealed paper": story.On(t, sealed).Press("5", "enter"),
		"nominations":  story.On(t, longNames(story.Nominated(13, 12, 13))).Press("4"),
		"roll":         story.On(t, longNames(story.Begun(13, 12))).Press("2"),
		"result":       story.On(t, count).Press("5", "enter", "ctrl+r"),
	} {
		for _, size := range [][2]int{{80, 24}, {120, 36}} {
			all := ansi.Strip(strings.Join(s.LinesAtSize(size[0], size[1]), "\n"))
			for i := range 3 {
				if want := fmt.Sprintf("số %d ", i+1); !strings.Contains(all, want) {
					t.Errorf("%s at %v does not tell %q apart\n%s", name, size, want, all)
					break
				}
			}
		}
	}
}

// The bars of a result were at different scales where some totals had more digits: the mark of what is needed was not
// one straight line.
func TestTheBarsOfAResultHaveOneScale(t *testing.T) {
	papers := []string{"aa-"}
	for range 10 {
		papers = append(papers, "a--")
	}
	s := story.On(t, story.Counting(13, 11, 3, papers...)).Press("5", "enter", "ctrl+r", "enter", "enter")
	for _, size := range [][2]int{{80, 24}, {120, 36}, {200, 60}} {
		columns := map[int]bool{}
		lines := s.LinesAtSize(size[0], size[1])
		for _, l := range lines {
			if before, _, ok := strings.Cut(ansi.Strip(l), "·│"); ok {
				columns[ansi.StringWidth(before)] = true
			}
		}
		if len(columns) != 1 {
			t.Errorf("at %v what is needed stands in the columns %v\n%s", size, columns,
				ansi.Strip(strings.Join(lines, "\n")))
		}
	}
}
