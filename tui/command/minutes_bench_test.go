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
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/text"
)

// BenchmarkMinutesKey measures a key in the minutes editor: the update, saving the
// draft in a real database, and drawing. Each iteration presses one key in minutes
// of 1,000 words and one in minutes of 20,000, so that both see the same load.
// The ratio should be at most 2. A key that leaves a changed passage also records
// it, and costs more.
func BenchmarkMinutesKey(b *testing.B) {
	for _, items := range []int{1, 10} {
		b.Run(fmt.Sprint("items=", items), func(b *testing.B) {
			compareKeys(b, openWithMinutes(b, 1_000, items), openWithMinutes(b, 20_000, items))
		})
	}
}

// BenchmarkPageKey is like BenchmarkMinutesKey for a page that has an action in
// every 40 words: 25 in the short page, and 500 in the long one. The wide window
// shows the side pane.
func BenchmarkPageKey(b *testing.B) {
	for _, size := range [][2]int{{80, 24}, {160, 45}} {
		for _, items := range []int{1, 25} {
			for up, line := range []string{"action", "text"} {
				b.Run(fmt.Sprintf("%dx%d/items=%d/%s", size[0], size[1], items, line), func(b *testing.B) {
					short, long := openWithActions(b, 1_000, items), openWithActions(b, 20_000, items)
					for _, page := range []*teadriver.Program{short, long} {
						page.Resize(size[0], size[1])
						page.Press(slices.Repeat([]string{"up"}, 1+up)...)
						page.Press("end", "space")
					}
					compareKeys(b, short, long)
				})
			}
		}
	}
}

// compareKeys presses the same keys in both editors, and reports the median time of
// a key in each.
func compareKeys(b *testing.B, short, long *teadriver.Program) {
	b.Helper()
	var times [2][]time.Duration
	keys := []string{"t", "h", "ử", "space", "backspace", "backspace", "backspace", "x", "ctrl+w"}
	for i := 0; b.Loop(); i++ {
		for n, editor := range []*teadriver.Program{short, long} {
			begun := time.Now()
			editor.Press(keys[i%len(keys)])
			editor.View()
			times[n] = append(times[n], time.Since(begun))
		}
	}
	inShort, inLong := medianMillis(times[0]), medianMillis(times[1])
	b.ReportMetric(inShort, "1000-words-ms")
	b.ReportMetric(inLong, "20000-words-ms")
	b.ReportMetric(inLong/inShort, "ratio")
}

// openWithActions returns a meeting that started with an empty page, with the given
// number of words under its headings. The cursor is below the last action.
func openWithActions(b *testing.B, words, items int) *teadriver.Program {
	b.Helper()
	store, err := data.Open(filepath.Join(b.TempDir(), "thuky.db"))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = store.Close() })
	start := time.Now()
	app, err := tui.New(data.Backend{Keeper: backup.NewKeeper(store), Out: b.TempDir()},
		tui.Options{Lang: lang.English, Now: func() time.Time { return start }})
	if err != nil {
		b.Fatal(err)
	}
	const sentence = "The north tap has leaked again since the October frost. " // ten words
	passage := strings.Repeat(sentence, 3) + "\nAction: Dev to book the plumber by 15 January please\n"
	page := []string{"Present: Ann Reed, Dev Shah\n// ask about the discount\n"}
	for item := range items {
		page = append(page, fmt.Sprintf("# Plot %d\n", item+1), strings.Repeat(passage, words/items/40))
	}
	program := teadriver.Start(b, app, 160, 45)
	program.Press("ctrl+n")
	program.Paste(strings.Join(page, ""))
	program.Want(text.PaneActions.In(lang.English, words/40))
	return program
}

func medianMillis(times []time.Duration) float64 {
	slices.Sort(times)
	return times[len(times)/2].Seconds() * 1000
}

// openWithMinutes returns the demo conference in edit mode, with the given number
// of words spread over its first items. The cursor is within the last item's text.
func openWithMinutes(b *testing.B, words, items int) *teadriver.Program {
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
	app, err := tui.New(data.Backend{Keeper: backup.NewKeeper(store), Out: b.TempDir()},
		tui.Options{MeetingID: demo.ID, Now: func() time.Time { return start }})
	if err != nil {
		b.Fatal(err)
	}
	const sentence = "Các đơn vị đã hoàn thành nhiệm vụ được giao. " // ten words
	passage := strings.Repeat(sentence, 3) + "\n- " + sentence + "\n+ " + sentence + "\n"
	program := teadriver.Start(b, app, 80, 24)
	for range items {
		program.Press("down", "space")
		program.Paste(strings.Repeat(passage, words/items/50))
		program.Press("ctrl+s")
	}
	program.Press("space", "up", "up", "up", "end", "space")
	program.Want("hoàn thành nhiệm vụ")
	return program
}
