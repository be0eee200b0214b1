package projector_test

import (
	"errors"
	"testing"

	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestTestSlide_TabSwitchesToBlockLettersForGood(t *testing.T) {
	blockLetters := false
	remember := func(o *tui.Options) {
		o.Slides.BlockLetters = blockLetters
		o.Slides.SaveBlockLetters = func(on bool) error { blockLetters = on; return nil }
	}
	s := storytest.OpenUnasked(t, "", remember)
	s.Send(storytest.SixelImages)
	s.Press("ctrl+r", "down", "down")
	s.WantNoEvents(func() { s.Press("enter") })
	s.WantRoom("test")
	s.WantStrip(text.InRealType[lang.Vietnamese], "Tab "+text.UseBlockLetters[lang.Vietnamese])
	s.WantNot("phóng to")
	s.Assert(s.View().Images != nil, "the test slide is not in real type")
	s.Press("tab")
	s.WantRoom("test")
	s.Assert(s.View().Images == nil && blockLetters, "Tab did not choose and save block letters")
	s.WantNoEvents(func() { s.Press("enter") })
	s.WantRoom("title")

	s.Restart(remember)
	s.Send(storytest.SixelImages)
	s.Find(text.TestSlideName.Label[lang.Vietnamese])
	s.Assert(s.View().Images == nil, "the choice is forgotten")
	s.Press("tab")
	s.Assert(s.View().Images != nil && !blockLetters, "Tab did not return to real type")
}

func TestTestSlide_F9LeavesForConsole(t *testing.T) {
	for _, s := range []*story.Story{story.Open(t, story.Begun(5, 5)), story.OpenMirrored(t, story.Begun(5, 5))} {
		s.Find(text.TestSlideName.Label[lang.Vietnamese])
		s.WantRoomOnTop("test")
		s.Press("f9")
		_, covers := s.App.RoomPicture()
		s.Assert(!covers && s.App.Controls().Dialog() == nil, "the console has not returned")
	}
}

func TestTestSlide_ReportsFailedSave(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5), func(o *tui.Options) {
		o.Slides.SaveBlockLetters = func(bool) error { return errors.New("read-only folder") }
	})
	s.Send(storytest.SixelImages)
	s.Find(text.TestSlideName.Label[lang.Vietnamese])
	s.Press("tab").Want("read-only folder")
}

func TestProjectorSetup_LeadsToLargeFontWithoutImages(t *testing.T) {
	s := storytest.OpenUnasked(t, "", func(o *tui.Options) { o.Lang = lang.English })
	s.Send(storytest.NoImages)
	s.Press("ctrl+r", "down", "down", "enter").WantRoomOnTop("test")
	s.Want("enlarge the letters")

	s.Resize(68, 17)
	s.Want("too little space")
	s.Resize(68, 18)
	s.WantStrip(text.FontIsRight[lang.English])

	s.WantNoEvents(func() { s.Press("enter") })
	s.WantRoom("title")
}
