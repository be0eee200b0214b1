package console_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// The speaker's timer keeps running, and a warning shows until the clock is
// corrected.
func TestClock_ContinuesFromRecordWhenSetBack(t *testing.T) {
	s := story.Open(t, story.SpeakersQueued())
	s.WaitMinutes(60)
	s.Show(ui.SpeakersScreen).Press("enter")
	begun := s.M().Head().At
	s.WaitMinutes(-40)
	s.Press("down")
	s.Want("Đồng hồ máy chỉ "+text.FormatTime(meeting.Locale{}, begun.Add(-40*time.Minute)),
		"hồ sơ đã ghi đến "+text.FormatTime(meeting.Locale{}, begun))
	s.Wait(20)
	s.Press("up", "enter") // the speech has ended
	took := s.M().Speeches[0].Elapsed(s.M().Head().At)
	s.Assert(took >= 20*time.Second && took < 30*time.Second, "the speech took %s", took)
	s.Restart() // the warning survives a restart
	s.Want("Hãy chỉnh lại giờ máy")
	s.WaitMinutes(60)
	s.Press("up")
	s.WantNot("Hãy chỉnh lại giờ máy")
}
