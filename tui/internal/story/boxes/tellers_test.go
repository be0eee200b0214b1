package boxes_test

import (
	"testing"

	"thuky/tui/internal/story/storytest"
)

func TestTellers_UnfamiliarWordsAfterCommaWait(t *testing.T) {
	t.Parallel()
	for _, remark := range []string{
		"Trần Quốc Bảo, xin không tham gia", "Lê Văn Ổi, đã về", "ông Trần Quốc Bảo, xin không tham gia vì bận việc",
		"Lê Văn Ổi, giáo viên xin rút",
	} {
		t.Run(remark, func(t *testing.T) {
			s := atTellers(t)
			s.WantNoEvents(func() { typeLines(s, remark).Press("enter", "f4") })
			typeLines(s, "Lý Thị Mít, tổ văn").Press("ctrl+y", "f4", "ctrl+n")
			storytest.WantText(t, tellers(s), "Lý Thị Mít - tổ văn", "!Bảo", "!Ổi")
			wantTypedLines(s, remark)
		})
	}
}

func TestTellers_FamiliarPositionsNeedNoKey(t *testing.T) {
	t.Parallel()
	s := typeLines(atTellers(t), "Lý Thị Mít, giáo viên", "Lê Văn Ổi, thư ký", "bà Cao Thị Lan, Tổ Toán")
	storytest.WantText(t, tellers(s), "Mít - giáo viên", "Ổi - thư ký", "Lan - Tổ Toán")
	s.WantNot("đang chờ")
	wantTypedLines(s)
}
