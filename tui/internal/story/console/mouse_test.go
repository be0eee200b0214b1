package console_test

import (
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestMouse_KeepsSavedChoice(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Find("thôi dùng chuột")
	s.Restart()
	storytest.ClickText(s, "Điểm danh")
	s.Want("  ▶  1 Ổn định tổ chức")
	s.Find("dùng chuột")
	s.Restart()
	storytest.ClickText(s, "Điểm danh")
	s.WantTab("Đơn vị")
	storytest.ClickText(s, story.MemberNames[3])
	s.WantRow("▸  4 ", "✓ có mặt")
	s.Send(tea.MouseWheelMsg{Button: tea.MouseWheelUp})
	s.WantRow("▸  1 ", "✓ có mặt")
	s.Resize(130, 24)
	storytest.ClickText(s, "+ rồi Enter thêm")
	s.WantText(text.JoinsHow)
	s.Press("esc")
	storytest.ClickText(s, "Chương trình")
	storytest.ClickText(s, " F4  ")
	s.Want("▶ 2 · Báo cáo tổng kết")
	storytest.ClickText(s, "F1")
	s.Press("right", "end")
	s.Want("giữ Shift rồi kéo")
}

func TestMouse_SelectsPickerRowWithoutChoosing(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Show(ui.AttendanceScreen).Press("enter")
	storytest.ClickText(s, name.Capitalise(text.Statuses[meeting.Excused][lang.Vietnamese]))
	s.Assert(s.M().Present() == 5, "a click has marked somebody")
	s.Press("enter")
	s.Assert(s.M().Present() == 4, "%d are present", s.M().Present())
}

// Outside a dialog, a click cannot mark a ballot paper, declare, close or delete. It
// does nothing under the room view.
func TestMouse_CannotRecordDecisions(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 2, "a-", "a-", "a-", "a-"))
	s.Show(ui.VoteScreen).Press("enter", "1")
	s.WantNoEvents(func() {
		for _, key := range []string{"Enter ghi", "Ctrl+X hỏng", " F4  "} {
			storytest.ClickText(s, key)
		}
	})
	s.Press("enter")
	s.WantNoEvents(func() { storytest.ClickText(s, " F4  ") })
	s.WantText(text.DeclareQuestion)

	s = story.Open(t, withTwoOfEverything()).Show(ui.DecisionsScreen).Press("left")
	s.Resize(120, 30)
	s.WantNoEvents(func() { storytest.ClickText(s, "Space") })
	s.WantError(text.ErrByHand)
	s.Press("f9")
	before := s.Screen()
	s.WantNoEvents(func() {
		for y := range 24 {
			for _, x := range []int{3, 30, 60} {
				s.Wait(1)
				s.Send(tea.MouseClickMsg{X: x, Y: y, Button: tea.MouseLeft})
			}
		}
	})
	s.Assert(slices.Equal(strings.Fields(before)[:5], strings.Fields(s.Screen())[:5]), "the room view has gone:\n%s",
		s.Screen())
}
