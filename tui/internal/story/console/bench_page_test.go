package console_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

// BenchmarkPageItems measures a key and opening on a page, each with its frame. With 1,000
// items, a key should cost at most 1.5 times as much as with 100, and opening 15 times.
func BenchmarkPageItems(b *testing.B) {
	for _, items := range []int{100, 1000} {
		var page strings.Builder
		for i := range items {
			fmt.Fprintf(&page, "# Topic %d\nThe meeting discussed topic %d.\n", i, i)
		}
		s := story.OpenIn(b, lang.English, nil).Press("ctrl+n")
		s.Paste(page.String())
		s.Press("esc")
		open := func() {
			s.Restart(story.StartAtHome)
			s.Resize(120, 40)
			s.App.View()
		}
		b.Run(fmt.Sprintf("open/items=%d", items), func(b *testing.B) {
			for b.Loop() {
				open()
			}
		})
		b.Run(fmt.Sprintf("key/items=%d", items), func(b *testing.B) {
			open()
			keys := []string{"a", "b", "space", "c", "ctrl+w", "ctrl+w"}
			for i := 0; b.Loop(); i++ {
				s.Program.Press(keys[i%len(keys)])
				s.App.View()
			}
		})
	}
}
