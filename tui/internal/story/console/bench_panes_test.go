package console_test

import (
	"fmt"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// BenchmarkKeyWithPanes measures the update and the drawing in a window that has the sidebar
// and the live minutes. One operation is all the keys of a case.
func BenchmarkKeyWithPanes(b *testing.B) {
	for _, members := range []int{13, 5000} {
		events := append(story.Counting(13, 13, 5), meeting.PapersIssued{Round: "r1", Issued: 1_000_000})
		if members > 13 {
			events = largeCongress(members, members+100)
		}
		d, now := storeUnchecked(b, events)
		for _, at := range []struct {
			name     string
			to, keys []string
		}{
			{"agenda", []string{"esc", story.Show(ui.AgendaScreen), "home"}, []string{"down", "up"}},
			{"people", []string{"esc", story.Show(ui.AttendanceScreen)}, []string{"down", "up"}},
			{"marking", story.Keys("esc 2"), []string{"home", "enter", "enter", "home", "space"}},
			{"item", []string{"esc", story.Show(ui.AgendaScreen)}, []string{"home", "enter", "home", "down", "enter"}},
			{"typing", []string{"esc", story.Show(ui.AgendaScreen), "ctrl+n"}, []string{"a", "backspace"}},
			{"form", []string{"esc", story.Show(ui.AgendaScreen), story.Sign("+")}, []string{"a", "backspace"}},
			{"paper", []string{"esc", story.Show(ui.VoteScreen), "home", "enter"}, []string{"2", "3", "enter"}},
		} {
			b.Run(fmt.Sprintf("members=%d/%s", members, at.name), func(b *testing.B) {
				s := &story.Story{T: b, Backend: cloneBackend(d), Clock: now}
				s.Restart()
				s.Resize(120, 30)
				s.Press(at.to...)
				before := s.Backend.EventCount()
				for b.Loop() {
					for _, key := range at.keys {
						s.Pause(200 * time.Millisecond)
						s.Program.Press(key)
						s.View()
					}
				}
				b.ReportMetric(float64(s.Backend.EventCount()-before)/float64(b.N), "events/op")
			})
		}
	}
}
