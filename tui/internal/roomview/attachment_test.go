package roomview

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
)

func TestPartAt_TakesThreeStepsOnPortraitPage(t *testing.T) {
	for portrait, want := range map[string][]string{
		"":    {"0.0", "1.0", "2.0"},
		"010": {"0.0", "1.0", "1.1", "1.2", "2.0"},
		"101": {"0.0", "0.1", "0.2", "1.0", "2.0", "2.1", "2.2"},
	} {
		a := meeting.Attachment{ID: "a", File: meeting.File{Pages: 3, Portrait: portrait}}
		var got []string
		for part := partAt(a, 0); !part.IsZero(); part = partAt(a, len(got)) {
			got = append(got, fmt.Sprint(part.Page, ".", part.Step))
		}
		if slides := slidesBefore(a.File, 3); !slices.Equal(got, want) || slides != len(want) {
			t.Errorf("%q gives %d slides: %q, want %q", portrait, slides, got, want)
		}
	}
}

func BenchmarkPartAt(b *testing.B) {
	for _, pages := range []int{2, 20, meeting.MaxFilePages} {
		a := meeting.Attachment{ID: "a", File: meeting.File{Pages: pages, Portrait: strings.Repeat("1", pages)}}
		b.Run(fmt.Sprint(pages), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				partAt(a, PortraitSteps*pages-1)
			}
		})
	}
}
