package tui_test

import (
	"testing"

	"thuky/tui/internal/story"
)

// An introduction lasts until the next key, and never appears on a single
// screen.
func TestIntro_AppearsOncePerScreen(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	delete(s.Backend.Drafts, story.MeetingID+"/introduced")
	s.Restart()
	s.Want("▶ là mục đang diễn ra")
	s.Press("3")
	s.Want("Gõ tên để đăng ký")
	s.Press("down")
	s.WantNot("Gõ tên để đăng ký")
	s.Restart()
	s.WantNot("Gõ tên để đăng ký")
	s.Press("1")
	s.WantNot("Nghị trình: ▶")
	s.Find("một màn hình")
	s.Press("4")
	s.WantNot("Gõ tên để đề cử. Ai xin rút")
}
