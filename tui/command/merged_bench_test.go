package command

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// BenchmarkMergedTableKey is like BenchmarkMinutesKey in a table of 2,000 rows, whose names and sums
// are merged down span rows. It types in the first row of the last merged cell.
func BenchmarkMergedTableKey(b *testing.B) {
	for _, span := range []int{5, 2_000} {
		for tabs, cell := range []string{"plain", "merged"} {
			b.Run(fmt.Sprintf("span=%d/%s", span, cell), func(b *testing.B) {
				editor := openWithMinutes(b, 1_000, 1)
				editor.Paste(mergedRows(2_000, span))
				editor.Press("ctrl+s", "space", "ctrl+f")
				editor.Type(fmt.Sprintf("Task %04d", 2_000-span))
				editor.Press("esc", "right")
				for range tabs {
					editor.Press("tab")
				}
				editor.Type("xyz")
				editor.Want("xyz")

				var times []time.Duration
				for i := 0; b.Loop(); i++ {
					begun := time.Now()
					editor.Press([]string{"x", "backspace"}[i%2])
					editor.View()
					times = append(times, time.Since(begun))
				}
				b.ReportMetric(medianMillis(times), "median-ms")
			})
		}
	}
}

func mergedRows(count, span int) string {
	var table strings.Builder
	for i := range count {
		bar := "|^^"
		if i%span == 0 {
			bar = "|"
		}
		fmt.Fprintf(&table, "%s Unit %d | Task %04d %s 12,000 |\n", bar, i/span, i, bar)
	}
	return table.String()
}
