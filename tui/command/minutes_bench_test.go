package command

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/tui"
	"thuky/tui/internal/teatest"
)

// BenchmarkMinutesKey measures a key in the minutes editor: the update, saving the
// draft in a real database, and drawing. Each iteration presses one key in minutes
// of 1,000 words and one in minutes of 20,000, so that both see the same load.
func BenchmarkMinutesKey(b *testing.B) {
	for _, items := range []int{1, 10} {
		b.Run(fmt.Sprint("items=", items), func(b *testing.B) {
			editors := []*teatest.Program{openWithMinutes(b, 1_000, items), openWithMinutes(b, 20_000, items)}
			times := make([][]time.Duration, len(editors))
			keys := []string{"t", "h", "ử", "space", "backspace", "backspace", "backspace", "x", "ctrl+w"}
			for i := 0; b.Loop(); i++ {
				for n, editor := range editors {
					begun := time.Now()
					editor.Press(keys[i%len(keys)])
					editor.View()
					times[n] = append(times[n], time.Since(begun))
				}
			}
			short, long := medianMillis(times[0]), medianMillis(times[1])
			b.ReportMetric(short, "1000-words-ms")
			b.ReportMetric(long, "20000-words-ms")
			b.ReportMetric(long/short, "ratio")
		})
	}
}

func medianMillis(times []time.Duration) float64 {
	slices.Sort(times)
	return times[len(times)/2].Seconds() * 1000
}

// openWithMinutes returns the demo conference in edit mode, with the given number
// of words spread over its first items. The cursor is within the last item's text.
func openWithMinutes(b *testing.B, words, items int) *teatest.Program {
	b.Helper()
	store, err := data.Open(filepath.Join(b.TempDir(), "thuky.db"))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = store.Close() })
	events, err := demo.Planned()
	if err := errors.Join(err, store.Put(demo.ID, events, false)); err != nil {
		b.Fatal(err)
	}
	start := time.Now()
	app, err := tui.New(data.Backend{Keeper: backup.Keep(store), Out: b.TempDir()},
		tui.Options{MeetingID: demo.ID, Now: func() time.Time { return start }})
	if err != nil {
		b.Fatal(err)
	}
	const sentence = "Các đơn vị đã hoàn thành nhiệm vụ được giao. " // ten words
	passage := strings.Repeat(sentence, 3) + "\n- " + sentence + "\n+ " + sentence + "\n"
	program := teatest.Start(b, app, 80, 24)
	for range items {
		program.Press("down", "space")
		program.Paste(strings.Repeat(passage, words/items/50))
		program.Press("ctrl+s")
	}
	program.Press("space", "up", "up", "up", "end", "space")
	program.Want("hoàn thành nhiệm vụ")
	return program
}
