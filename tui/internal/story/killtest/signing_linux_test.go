package killtest

import (
	"path/filepath"
	"slices"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/archive"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// The program is killed at moments around the signing. The minutes must then be unsigned, or
// signed with all of their text. The last kill comes once the screen shows them as signed.
func TestSigning_IsWholeAfterKill(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	events, err := demo.Finished()
	must(t, err)
	closes := func(e meeting.Event) bool { return e.Kind == meeting.Closed{}.Kind() }
	events = events[:slices.IndexFunc(events, closes)]
	closing, err := meeting.Continue(events, []meeting.Body{meeting.Closed{Draft: true}}, events[len(events)-1].At,
		meeting.SecretarySeat)
	must(t, err)
	file := filepath.Join(t.TempDir(), "closed.jsonl")
	must(t, archive.WriteFile(file, demo.ID, slices.Concat(events, closing)))

	const untilShown = -1
	for _, delay := range []time.Duration{20 * time.Millisecond, 60 * time.Millisecond, untilShown} {
		c := &countFixture{t: t, program: testBinary(t), db: filepath.Join(t.TempDir(), "thuky.db")}
		_, err = data.Restore(c.db, file)
		must(t, err)
		x := c.startProgram()
		x.awaitText(text.StatusUnsigned[lang.Vietnamese])
		x.press("\x1b[19~") // F8
		x.awaitText("Sau khi ký")
		x.press("\x19") // Ctrl+Y
		if delay == untilShown {
			x.awaitText(text.MinutesFinal[lang.Vietnamese])
		}
		time.Sleep(delay)
		x.kill()
		m := c.savedMeeting()
		if _, stored := m.SignedText(); m.IsSignedWithoutText() || (delay == untilShown && !stored) {
			t.Errorf("a kill after %v left the signing incomplete", delay)
		}
	}
}
