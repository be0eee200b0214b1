package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// BenchmarkCorrection measures the keys from the closed minutes of 500 members to a corrected name.
func BenchmarkCorrection(b *testing.B) {
	const members = 500
	bodies := []meeting.Body{
		storytest.NumberedPeople(members, "Member %03d", meeting.Britain, tally.Fraction{Num: 1, Den: 2}),
		storytest.ConciseFromStart,
		meeting.ItemBegun{Item: story.ItemID(1)},
		storytest.MarkPresent(members),
		meeting.ResultStated{
			ID: "m1", Question: "Buy desks", Mover: "Member 250",
			Word: meeting.WordAgreed,
		},
		meeting.Closed{Draft: true},
	}

	for b.Loop() {
		b.StopTimer()
		s := story.OpenIn(b, lang.English, bodies)
		s.GoTo(ui.MinutesScreen).Press("ctrl+n", "ctrl+home", "ctrl+f", "Present", "esc")
		b.StartTimer()

		s.Find("correct this")
		s.Press("Member 250", "enter", "name", "enter", "ctrl+a", "Membre 250", "f4", "enter").Want("Corrected.")
	}
}
