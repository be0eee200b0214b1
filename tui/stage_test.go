package tui_test

import (
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestALongMessageIsRefusedAndTheSlideAlwaysReachesTheWindow(t *testing.T) {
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
	s.That(last.ForceSlide && last.Text == "", "behind the slide the window is told %+v", last)
}

func TestTheCornerTellsTheTruthInARehearsal(t *testing.T) {
	h := &story.HallWindow{Open: true}
	s := story.On(t, story.Begun(5, 5), func(o *tui.Options) { o.Hall = h })
	s.Find("dien tap")
	s.Says(text.RoomSees, text.SceneRoll[lang.Vietnamese])
	s.Find("mot man hinh")
	s.Find("ve danh sach")
	s.Press("enter") // the meeting itself again
	s.Press("3")
	left := h.Views[len(h.Views)-2]
	s.That(left.ForceSlide, "of a meeting that was left the window was told %+v", left)
	s.Says(text.RoomSees, text.SceneRoll[lang.Vietnamese])
}

func TestABreakEndsWithTheNextThingToSee(t *testing.T) {
	s := story.On(t, story.Begun(5, 5))
	s.Find("giai lao")
	s.Press("ctrl+s")
	s.Says(text.RoomWouldSee, text.SceneBreak[lang.Vietnamese])
	s.Press("1", "space")
	s.Fill("Ghi trong giờ nghỉ") // nothing for the hall to see
	s.Says(text.RoomWouldSee, text.SceneBreak[lang.Vietnamese])
	s.Press("down", "enter")
	s.Says(text.RoomWouldSee, text.SceneItem[lang.Vietnamese])
	s.Find("giai lao")
	s.Press("ctrl+s", "f8", "enter")
	s.Says(text.RoomWouldSee, text.SceneSlide[lang.Vietnamese])
}

// The mark of what was chosen goes when it is no longer shown.
func TestTheMarkOfAMessageGoesWithIt(t *testing.T) {
	s := story.On(t, story.Begun(13, 12))
	s.Find("thong bao")
	s.Press("Mời vào họp", "ctrl+s")
	s.Want("■")
	s.Press("1", "enter", "enter") // the first item ends, the next begins
	s.Says(text.RoomWouldSee, text.SceneItem[lang.Vietnamese])
	s.WantNot("■")
}
