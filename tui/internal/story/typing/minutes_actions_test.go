package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestEditor_InsertsRecapOfActions(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	insert := func() {
		s.Find("chèn bảng phân công việc được giao")
		s.Press(text.RecapAsTable[lang.Vietnamese], "enter")
	}
	s.Press("space")
	insert()
	s.Want("chưa có nhiệm vụ nào")
	s.Press("esc")
	s.Press("ctrl+d", "Gửi báo cáo", "tab", "Tổ Mẫu", "ctrl+s", "Phân công:")
	insert()
	storytest.WantEntries(s, storytest.ReportItem, "[action]", "Phân công:", "[actions]")
	s.Want("│ Công việc")
	insert()
	s.Want("đã có phần này")
	s.Press("ctrl+z")
	storytest.WantEntries(s, storytest.ReportItem, "[action]", "Phân công:")
	s.Press("ctrl+y", "Hết.", "esc")
	storytest.WantEntries(s, storytest.ReportItem, "[action]", "Phân công:", "[actions]", "Hết.")
	s.Assert(len(s.M().Actions) == 1, "the recap recorded an action")
}

func TestEditor_InsertsAgendaAndThosePresent(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("space", "Chương trình:")
	s.Find(text.ListingInsert.Label[lang.Vietnamese])
	s.Press("enter", "Ký xác nhận:")
	s.Find("recap")
	s.Press("down", "enter")
	s.Want("Ký tên")
	storytest.WantEntries(s, storytest.ReportItem, "Chương trình:", "[listing]", "Ký xác nhận:", "[listing]")
}

func TestEditor_InsertsClosingListOfDecisions(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(storytest.AtReport(), storytest.ConciseStyle))
	s.Press("space", "Kết luận: Mua máy in.", "enter")
	isListed := func() bool { return strings.Contains(storytest.PrintedMinutes(s), "1. Mua máy in.") }
	s.Find(text.ListingInsert.Label[lang.Vietnamese])
	s.Press("liet ke", "enter")
	s.Assert(isListed(), "no list in\n%s", storytest.PrintedMinutes(s))
	s.Press("ctrl+z", "esc")
	s.Assert(!isListed(), "undo left the list in\n%s", storytest.PrintedMinutes(s))
}

func TestEditor_EntryMenuKeepsOwnWordsByDefault(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("space", "ctrl+d", "Gửi báo cáo", "ctrl+s", "up")
	s.Press("ctrl+a", "Lời riêng", "ctrl+e", "enter", " của tôi", "esc")
	s.Assert(strings.Contains(s.MinutesText(), "Lời riêng của tôi"), "the words are lost:\n%s", s.MinutesText())
}

func TestEditor_LeavesNoGapBetweenActions(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport())
	s.Press("space", "ctrl+d", "Gửi báo cáo", "ctrl+s", "ctrl+d", "Lập dự toán", "ctrl+s", "up", "up")
	s.Press("ctrl+a", "delete", "esc")
	s.Assert(len(s.M().Actions) == 1 && s.M().Actions[0].Text == "Lập dự toán", "another action was deleted")
}
