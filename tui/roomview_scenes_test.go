package tui_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestRoomMessage_IsLimitedAndHiddenBySlide(t *testing.T) {
	h := &story.HallWindow{Open: true}
	s := story.On(t, story.Begun(5, 5), func(o *tui.Options) { o.Hall = h })
	s.Find("phong xem gi")
	s.Press("down", "enter")
	s.Paste(strings.Repeat("dài ", 300))
	s.Press("ctrl+s")
	s.Want("phòng họp chỉ đọc được 600")
	s.Press("esc", "esc")
	s.Find("phong xem gi")
	s.Press("down", "enter", "Mời nghỉ", "ctrl+s", "f12")
	last := h.Views[len(h.Views)-1]
	s.That(last.ForceSlide && last.Text == "", "behind the slide the window received %+v", last)
}

func TestRoomViewLabel_IsCorrectAroundRehearsal(t *testing.T) {
	h := &story.HallWindow{Open: true}
	s := story.On(t, story.Begun(5, 5), func(o *tui.Options) { o.Hall = h })
	s.Find("dien tap")
	s.Says(text.RoomSees, text.SceneRoll[lang.Vietnamese])
	s.Find("mot man hinh")
	s.Find("ve danh sach")
	s.Press("enter") // reopen the real meeting
	s.Press("3")
	left := h.Views[len(h.Views)-2]
	s.That(left.ForceSlide, "after leaving, the window received %+v", left)
	s.Says(text.RoomSees, text.SceneRoll[lang.Vietnamese])
}

func TestBreak_EndsWithNextPublicEvent(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.Find("giai lao")
	s.Press("ctrl+s")
	s.Says(text.RoomWouldSee, text.SceneBreak[lang.Vietnamese])
	s.Press("1", "space")
	s.Fill("Ghi trong giờ nghỉ") // a note is not public
	s.Says(text.RoomWouldSee, text.SceneBreak[lang.Vietnamese])
	s.Press("down", "enter")
	s.Says(text.RoomWouldSee, text.SceneItem[lang.Vietnamese])
	s.Find("giai lao")
	s.Press("ctrl+s", "f8", "enter")
	s.Says(text.RoomWouldSee, text.SceneSlide[lang.Vietnamese])
}

func TestRoomViewLabel_UnpinsReplacedMessage(t *testing.T) {
	s := story.On(t, story.Begun(13, 12))
	s.Find("thong bao")
	s.Press("Mời vào họp", "ctrl+s")
	s.Want("■")
	s.Press("1", "enter", "enter") // the first item ends, the next begins
	s.Says(text.RoomWouldSee, text.SceneItem[lang.Vietnamese])
	s.WantNot("■")
}
