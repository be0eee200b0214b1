package screen_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/attendance"
	"thuky/tui/internal/text"
)

// For any input, each member appears in the line that its row reports, and an
// error has a message in both languages.
func FuzzParseTypedRoster(f *testing.F) {
	f.Add("DANH SÁCH\nSTT\tĐơn vị\tĐiện thoại\nI\tKHỐI VỤ\t\n1\tVụ A\t024 1080\n\tTổng cộng\t")
	f.Add("I. Khối vụ\n1. Vụ A | ông Nguyễn Văn A, Vụ trưởng | 0912 345 678\n- Vụ B\n\n| bà C\n12\n|")
	f.Add("Đơn vị\nVụ A\nVụ A")
	f.Add("Tổng cộng")
	f.Fuzz(func(t *testing.T, typed string) {
		lines := strings.Split(name.NormalizeText(typed), "\n")
		r, err := attendance.ParseTypedRoster(lines, &meeting.Meeting{})
		if err != nil {
			for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
				if text.Explain(l, err) == "" {
					t.Errorf("error has no message in %v", l)
				}
			}
			return
		}
		for _, row := range r.Rows {
			if row.Line < 1 || row.Line > len(lines) || !strings.Contains(lines[row.Line-1], row.Unit) {
				t.Errorf("member %q is not in line %d of %q", row.Unit, row.Line, lines)
			}
		}
	})
}
