package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestPeers_SpeechDoesNotMoveCursorOfHiddenEditor(t *testing.T) {
	t.Parallel()
	machines := storytest.StartMachines(t, storytest.AtReport(), "a", "b")
	a, b := machines[0], machines[1]
	a.Press("Quỹ lớp còn dư.", "enter", "f2", "điểm danh", "enter", "down")

	for _, body := range []meeting.Body{
		meeting.SpeechQueued{ID: "s1", Unit: story.MemberID(1), Speaker: "Lan"},
		meeting.SpeechBegun{Speech: "s1"},
		meeting.SpeechNoted{Speech: "s1", Note: "Đồng ý."},
		meeting.SpeechEnded{Speech: "s1"},
	} {
		b.Send(ui.RecordOf(body))
	}
	a.Want("Lan")

	a.Press("enter", "down", "down", "down", "down", "enter") // a member has left
	a.Press("esc", "Câu cuối.", "esc")
	a.WantMinutes("Quỹ lớp còn dư. Câu cuối.")
}
