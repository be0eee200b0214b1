package console_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestFailedDraft_IsShownAndSavedAgain(t *testing.T) {
	t.Parallel()
	for name, keys := range map[string][]string{
		"private note": {story.Show(ui.AgendaScreen), "space", "// gọi bảo hiểm"},
		"minutes":      {story.Show(ui.AgendaScreen), "space", "Gọi bảo hiểm"},
		"speech":       {story.Show(ui.SpeakersScreen), "home", "enter", "Gọi bảo hiểm"},
	} {
		s, last := story.Open(t, story.SpeakersQueued()), len(keys)-1
		s.Restart(s.ManualTimers)
		s.Press(keys[:last]...)
		s.Backend.Fail(story.Failure{Err: story.ErrDisk}, story.Failure{Err: story.ErrDisk})
		s.Press(keys[last]).FireTimers()
		s.WantNot("đã lưu")
		s.Backend.Fail()
		s.Wait(5)
		s.FireTimers()
		s.WantText(text.AllSaved)
		s.Assert(strings.Contains(fmt.Sprintf("%s", s.Backend.Drafts), "bảo hiểm"), "the %s is not on disk", name)
	}
}

func TestFailedDraft_QuittingAndLeavingAsk(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.AgendaScreen).Press("space")
	s.Backend.Fail(story.Failure{}, story.Failure{Err: story.ErrDisk})
	s.Press("// gọi bảo hiểm", "ctrl+q").Want("Việc vừa làm chưa ghi được")
	s.Press("esc").Find(text.HomeName.Label[lang.Vietnamese])
	s.WantText(text.LeaveUnsaved)
}

func TestSmallWindow_KeepsTextAndIgnoresCommands(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.AgendaScreen).Press("space")
	s.Resize(40, 10)
	s.Press("Mái nhà dộtt", "backspace", "enter", "Ngói đắt.", "f4", "f8")
	s.Resize(80, 24)
	s.Press("esc")
	s.Assert(s.ItemText(0) == "Mái nhà dột\nNgói đắt.", "the minutes read %q", s.ItemText(0))
}

func TestQuit_WorksInEveryDialog(t *testing.T) {
	t.Parallel()
	for _, keys := range []string{"f1", "f2", "f3", "f5", "f7", "f7 enter", "f8", "8 enter", "ctrl+q"} {
		s := story.Open(t, story.WithScores(story.Begun(5, 5))).Press(story.Keys(keys)...)
		s.Assert(s.App.Controls().Dialog() != nil, "%s opens no dialog", keys)
		s.Assert(s.Press("ctrl+q", "enter").Ended(), "Ctrl+Q does not quit after %s", keys)
	}
}

func TestQuit_WarnsOfFormAndReturnsToIt(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "Mua máy cắt cỏ", "ctrl+q")
	s.WantText(text.QuitForm)
	s.Press("esc").Want("Mua máy cắt cỏ")
}
