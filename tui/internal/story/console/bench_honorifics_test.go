package console_test

import (
	"fmt"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
)

// BenchmarkKeyWithoutHonorifics measures a key after the close of a conference of
// 10,000 organisations, when F4 offers to choose honorifics. In the baseline, the
// house style decides them.
func BenchmarkKeyWithoutHonorifics(b *testing.B) {
	const members = 10_000
	bodies := story.WithSetup(largeCongress(members, members+20)[:2], func(s *meeting.Setup) {
		secretary := meeting.Person{Name: "Trần Thị Ất"}
		s.Officers = append(s.Officers, meeting.Officer{ID: "o9", Role: meeting.Secretary, Person: secretary})
		for i := range s.Units {
			s.Units[i].Representative = meeting.Person{Name: fmt.Sprint("Lê Văn Mẫu ", i), Office: "Vụ trưởng"}
		}
	})
	for name, address := range map[string]meeting.FormOfAddress{"baseline": meeting.Comrades, "asking": meeting.Civil} {
		b.Run(name, func(b *testing.B) {
			style := meeting.HouseStyleSet{Address: address}
			d, now := storeUnchecked(b, append(bodies[:2:2], style, meeting.Closed{Draft: true}))
			s := &story.Story{T: b, Backend: d, Clock: now}
			s.Restart()
			s.Show(ui.AgendaScreen)
			for b.Loop() {
				s.Program.Press("down")
				s.View()
			}
		})
	}
}
