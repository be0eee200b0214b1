package typing_test

import (
	"strings"
	"testing"

	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestPaste_KeepsLinesWhileDialogIsOpen(t *testing.T) {
	dialogs := map[string]func(*story.Story){
		"exported documents": func(s *story.Story) { s.Press("f7", "enter").WantText(text.Exported) },
		"result of a motion": func(s *story.Story) { s.Press("f5", "Mua máy in", "f4", "f4") },
	}
	pastes := map[string]string{
		"- Mua giấy in cho các vụ.\n- Sửa máy chiếu.":      "- Mua giấy in cho các vụ.\n- Sửa máy chiếu.",
		"Khoản chi\tGhi chú\nGiấy in\tĐã mua trong tháng.": "\n| Giấy in | Đã mua trong tháng. |",
	}

	for name, open := range dialogs {
		t.Run(name, func(t *testing.T) {
			for pasted, want := range pastes {
				s := story.Open(t, storytest.AtReport())
				open(s)
				s.Paste(pasted)
				s.Press("enter")

				s.Assert(strings.HasSuffix(s.ItemText(1), want), "the item has %q, want %q", s.ItemText(1), want)
			}
		})
	}
}
