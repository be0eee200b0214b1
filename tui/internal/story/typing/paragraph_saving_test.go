package typing_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// typeSlowly types each line for a few seconds, and ends it with Enter.
func typeSlowly(s *story.Story, lines ...string) {
	s.T.Helper()
	for _, line := range lines {
		s.Type(line)
		s.Pause(3 * time.Second)
		s.Press("enter")
	}
}

func TestEditor_RecordsParagraphAtItsEnter(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport()).WithTimers()
	typeSlowly(s, "Máng nước bị tắc.", "- Ngói lỏng")
	storytest.WantEntries(s, storytest.ReportItem, "Máng nước bị tắc.", "- Ngói lỏng")

	s.WantNoEvents(func() {
		s.Press("enter", "enter", "Báo giá là 9")
		s.Pause(10 * time.Second)
	})
}

func TestEditor_RecordsQuickLinesAndPastesWithinTwoSeconds(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport()).WithTimers()
	s.Press("Một.", "enter", "Hai.", "enter").Pause(2 * time.Second)
	storytest.WantEntries(s, storytest.ReportItem, "Một.", "Hai.")

	s.Paste("Ba.\nBốn.\n")
	s.Pause(2 * time.Second)
	storytest.WantEntries(s, storytest.ReportItem, "Một.", "Hai.", "Ba.", "Bốn.")
}

func TestEditor_UndoesAlikeWhetherOrNotParagraphsWereRecorded(t *testing.T) {
	t.Parallel()
	lines := []string{"Máng nước bị tắc.", "- Ngói lỏng", "Cửa kẹt", "", "Đã xong."}
	for undos := 1; undos <= 13; undos += 3 {
		slow, quick := story.Open(t, storytest.AtReport()).WithTimers(), story.Open(t, storytest.AtReport())
		typeSlowly(slow, lines...)
		quick.Type(strings.Join(lines, "\n") + "\n")

		keys := append(slices.Repeat([]string{"ctrl+z"}, undos), "ctrl+y", "x", "esc")
		got, want := slow.Press(keys...).ItemText(1), quick.Press(keys...).ItemText(1)
		slow.Assert(got == want && got != "", "after %d undos, the minutes are\n%s\nwant\n%s", undos, got, want)
	}
}

func TestEditor_RecordingParagraphSplitsNoWordForUndo(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport()).WithTimers()
	s.Press("Một.", "enter", "Ngó").Pause(2 * time.Second)
	s.Press("i", "ctrl+z", "Cửa", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "Một.", "Cửa")
}

// A steadyStick has every event at once, if it has a location.
type steadyStick struct{ hasLocation bool }

func (s steadyStick) Check(string) meeting.CopyStatus {
	return meeting.CopyStatus{HasLocation: s.hasLocation}
}

func (steadyStick) Resolve(id string, _ meeting.CopyStatus) (string, error) { return id, nil }

func TestHeader_SaysThatStickLacksParagraphOfSpeech(t *testing.T) {
	t.Parallel()
	speaking := append(storytest.AtReport(),
		meeting.SpeechQueued{ID: "s1", Speaker: "Khách mời"}, meeting.SpeechBegun{Speech: "s1"})
	behind := text.StickBehindBadge[lang.Vietnamese]
	for _, hasStick := range []bool{true, false} {
		s := story.Open(t, speaking).WithTimers(func(o *tui.Options) { o.Stick = steadyStick{hasStick} })
		s.Pause(time.Second)
		s.Show(ui.SpeakersScreen).Press("ctrl+n", "Cần sửa mái.").WantNot(behind)

		s.Press("enter")
		if hasStick {
			s.Want(behind)
		} else {
			s.WantNot(behind)
		}
		s.Press("esc").WantNot(behind)
	}
}
