package tui_test

import (
	"testing"

	"thuky/tui/internal/story"
)

// A screen explains itself when it first opens in a meeting: until the next key, once, and not to the hall.
func TestAScreenExplainsItselfOnce(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	delete(s.Desk.Drafts, story.ID+"/introduced")
	s.Restart()
	s.Want("▶ là mục đang diễn ra")
	s.Press("3")
	s.Want("Người phát biểu: +")
	s.Press("down")
	s.WantNot("Người phát biểu: +")
	s.Restart()
	s.WantNot("Người phát biểu: +")
	s.Press("1")
	s.WantNot("Nghị trình: ▶")
	s.Find("một màn hình")
	s.Press("4")
	s.WantNot("Đề cử: +")
}
