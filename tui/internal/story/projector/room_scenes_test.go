package projector_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestRoomMessage_IsLimitedAndHiddenBySlide(t *testing.T) {
	h := &story.RoomRecorder{Open: true}
	s := story.Open(t, story.Begun(5, 5), func(o *tui.Options) { o.RoomPublisher = h })
	s.Find("phong xem gi")
	s.Press("down", "enter")
	s.Paste(strings.Repeat("dài ", 300))
	s.Press("ctrl+s")
	s.Want("chỉ hiện được 600")
	s.Press("esc", "esc")
	s.Find("phong xem gi")
	s.Press("down", "enter", "Mời nghỉ", "ctrl+s", "f12")
	last := h.Views[len(h.Views)-1]
	s.Assert(last.ForceSlide && last.Text == "", "behind the slide the window received %+v", last)
}

func TestRoomViewLabel_IsCorrectAroundRehearsal(t *testing.T) {
	h := &story.RoomRecorder{Open: true}
	s := story.Open(t, story.Begun(5, 5), func(o *tui.Options) { o.RoomPublisher = h })
	s.Find("dien tap")
	s.WantText(text.RoomSees, text.SceneRoll[lang.Vietnamese])
	s.UseOneScreen()
	s.Find("ve danh sach")
	s.Press("enter") // reopen the real meeting
	s.Show(ui.SpeakersScreen)
	left := h.Views[len(h.Views)-2]
	s.Assert(left.ForceSlide, "after leaving, the window received %+v", left)
	s.WantText(text.RoomSees, text.SceneRoll[lang.Vietnamese])
}

func TestBreak_EndsWithNextPublicEvent(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).UseSecondScreen()
	s.Find("giai lao")
	s.Press("ctrl+s")
	s.WantText(text.RoomWouldSee, text.SceneBreak.Label[lang.Vietnamese])
	s.Show(ui.AgendaScreen).Press("space")
	s.Press("Ghi trong giờ nghỉ", "esc") // a note is not public
	s.WantText(text.RoomWouldSee, text.SceneBreak.Label[lang.Vietnamese])
	s.Press("down", "enter")
	s.WantText(text.RoomWouldSee, text.SceneItem[lang.Vietnamese])
	s.Find("giai lao")
	s.Press("ctrl+s", "f8", "enter")
	s.WantText(text.RoomWouldSee, text.SceneSlide[lang.Vietnamese])
}

func TestRoomViewLabel_UnpinsReplacedMessage(t *testing.T) {
	s := story.Open(t, story.Begun(13, 12)).UseSecondScreen()
	s.FindRow("thong bao")
	s.Press("Mời vào họp", "ctrl+s")
	s.Want("■")
	s.Show(ui.AgendaScreen).FinishItem().Press("enter") // the first item ends, the next begins
	s.WantText(text.RoomWouldSee, text.SceneItem[lang.Vietnamese])
	s.WantNot("■")
}

func TestRoomView_ShowsListBeingNominatedFor(t *testing.T) {
	bodies := story.WithSetup(storytest.OpenNominations(2), func(setup *meeting.Setup) {
		setup.Elections[1].From, setup.Items[3].Type = "", meeting.Nomination
	})
	first, second := "Danh sách đã chốt: Cờ thi đua Ngành", "Danh sách đề cử: Cờ thi đua Chính phủ"
	for _, opener := range [][]string{{"f4"}, {story.Sign("+")}, {"x"}} {
		s := story.OpenMirrored(t, bodies).Show(ui.NominationsScreen).Press("f4", "f4")
		s.Assert(s.M().Elections[0].Closed, "the first list is still open")
		s.WantRoomOnTop("nominees", first) // the chair may still be reading it
		s.WantNoEvents(func() { s.Press(opener...).WantRoomOnTop("nominees", second) })
		s.Press("esc").Show(ui.AgendaScreen).SelectItem(4).Press("enter").WantRoomOnTop("item")
	}
	// Without a projector, the header does not report that list as her choice.
	story.Open(t, bodies).Show(ui.NominationsScreen).Press("f4", "f4").Sign("+").Press("esc").WantNot("F9")
}
