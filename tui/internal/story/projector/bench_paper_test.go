package projector_test

import (
	"fmt"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/story"
)

// BenchmarkPaperOnSlide measures the work for one ballot paper of two marks, with the frame after each
// key. Five departments are counted on a slide without images. Their names are large only at 140×40.
func BenchmarkPaperOnSlide(b *testing.B) {
	const papers = 12
	bodies := story.WithSetup(story.Counting(papers+1, papers+1, 5), func(s *meeting.Setup) {
		s.Units[0].Name, s.Units[7].Name = s.Units[7].Name, s.Units[0].Name // the longest name stands
	})

	for _, size := range [][2]int{{80, 24}, {120, 32}, {140, 40}} {
		b.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(b *testing.B) {
			var s *story.Story
			for n := 0; b.Loop(); n++ {
				if n%papers == 0 {
					b.StopTimer()
					s = story.OpenMirrored(b, bodies).Press("f4")
					s.Resize(size[0], size[1])
					s.WantStrip("1/13")
					b.StartTimer()
				}
				for _, key := range []string{"1", fmt.Sprint(2 + n%4), "enter"} {
					s.Press(key).App.View()
				}
			}
		})
	}
}
