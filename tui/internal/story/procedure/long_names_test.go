package procedure_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// withLongNames renames the members so that their names differ only at the end.
func withLongNames(bodies []meeting.Body) []meeting.Body {
	return withNumberedNames(bodies, "Ban Quản lý khu vực đồng bằng sông Cửu Long và các tỉnh duyên hải số %d")
}

// withNumberedNames names each member by applying format to its number.
func withNumberedNames(bodies []meeting.Body, format string) []meeting.Body {
	setup := bodies[0].(meeting.Created) //nolint:forcetypeassert // the first event creates the meeting
	setup.Units = slices.Clone(setup.Units)
	for i := range setup.Units {
		setup.Units[i].Name = fmt.Sprintf(format, i+1)
	}
	return append([]meeting.Body{setup}, bodies[1:]...)
}

func TestLongNames_StayDistinctOnEveryScreen(t *testing.T) {
	count := withLongNames(story.Counting(13, 12, 13, "aa-----------", "a-a----------"))
	sealed := withLongNames(append(story.WithRule(func(r *meeting.Rule) { r.Sealed = true }),
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}, meeting.PapersIssued{Round: "r1", Issued: 5}))
	for name, s := range map[string]*story.Story{
		"paper":        story.Open(t, count).Show(ui.VoteScreen).Press("enter"),
		"sealed paper": story.Open(t, sealed).Show(ui.VoteScreen).Press("enter"),
		"nominations":  story.Open(t, withLongNames(story.Nominated(13, 12, 13))).Show(ui.NominationsScreen),
		"roll":         story.Open(t, withLongNames(story.Begun(13, 12))).Show(ui.AttendanceScreen),
		"result":       story.Open(t, count).Show(ui.VoteScreen).Press("enter", "ctrl+r"),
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

// The threshold marks must line up even if the totals have different numbers of
// digits.
func TestResultBars_ShareOneScale(t *testing.T) {
	papers := []string{"aa-"}
	for range 10 {
		papers = append(papers, "a--")
	}
	s := story.Open(t, story.Counting(13, 11, 3, papers...)).Show(ui.VoteScreen).
		Press("enter", "ctrl+r", "enter", "enter")
	for _, size := range [][2]int{{80, 24}, {120, 36}, {200, 60}} {
		columns := map[int]bool{}
		lines := s.LinesAtSize(size[0], size[1])
		for _, l := range lines {
			if before := regexp.MustCompile(`^.*[·■▀]│`).FindString(ansi.Strip(l)); before != "" {
				columns[ansi.StringWidth(before)] = true
			}
		}
		if len(columns) != 1 {
			t.Errorf("at %v the threshold is in columns %v\n%s", size, columns,
				ansi.Strip(strings.Join(lines, "\n")))
		}
	}
}
