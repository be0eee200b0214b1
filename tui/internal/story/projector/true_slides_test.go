package projector_test

import (
	"fmt"
	"image"
	"slices"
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

func TestSlide_MeetingOpensOnTitle(t *testing.T) {
	s := story.OpenMirrored(t, story.Created(5)).Show(ui.AgendaScreen).Press("enter")
	s.Assert(s.M().Phase() == meeting.Running, "the meeting has not opened")
	s.WantRoomOnTop("title")
	s.Show(ui.AttendanceScreen).Press("space").WantRoomOnTop("roll")
}

func TestSlide_OpenMotionReplacesResultOfAmendment(t *testing.T) {
	s := storytest.InCommittee(t).UseSecondScreen(func(o *tui.Options) { o.Lang = lang.English })
	s.Press("f5", "That we buy a kettle", "f4", "esc")
	s.Find("propose an amendment")
	s.Press("enter", "up", "end", " in May", "f4", "3 0 2", "f4", "enter").WantRoom("decided", "Carried")
	s.Press("f4").WantRoom("motion", "Motion", "That we buy a kettle in May")
}

func TestSlide_TellersTotalsWaitForDeclaration(t *testing.T) {
	bodies := story.WithSetup(story.Counting(5, 5, 3), func(s *meeting.Setup) {
		s.Elections[0].Rule.Method = meeting.SecretTotals
	})
	s := story.OpenMirrored(t, bodies).Show(ui.VoteScreen).Press("enter", "space", "enter", "enter", "enter", "4")
	s.WantText(text.StripHidden, 1)
	s.Press("enter", "2", "enter", "1", "f4").WantRoom("sealed")
	s.Press("enter").WantRoom("winners", story.MemberNames[0], "04 phiếu · 80%")
}

func TestSlide_WinnerOfHiddenCountHasVotes(t *testing.T) {
	s := story.OpenMirrored(t, story.Nominated(5, 5, 3)).Show(ui.VoteScreen).
		Press("enter", "shift+tab", "left", "ctrl+s")
	s.EnterPapers("1", "1", "1", "2", "2")
	s.WantRoom("unseen")
	s.Press("f4", "ctrl+y").WantRoom("winners", story.MemberNames[0], "03 phiếu · 60%")
}

func TestSlide_WelcomeSuitsMeetingType(t *testing.T) {
	for settings, want := range map[meeting.Settings][]string{
		{}: {"Nhiệt liệt chào mừng", "về dự Hội nghị"},
		{Every: meeting.Monthly, Called: "phiên họp"}: {"Trân trọng chào mừng", "về dự phiên họp"},
	} {
		s := story.Open(t, story.WithSetup(story.Introducing(), func(s *meeting.Setup) { s.Info.Settings = settings }))
		s.Find(text.RoomShow.Label[lang.Vietnamese])
		s.Press("dai bieu", "enter").WantRoom("guest", want...)
	}
}

func TestStrip_RestsWithOneHintThatNamesNobody(t *testing.T) {
	s := story.OpenMirrored(t, story.SpeakersQueued())
	wantOnly := func(hint string) {
		t.Helper()
		s.Assert(slices.Equal(strings.Fields(s.Strip()), strings.Fields(hint)),
			"the strip is not at rest with %q", hint)
	}
	wantOnly("F9 làm việc  F4  Mời phát biểu")
	s.Press("f4", "enter")
	wantOnly("Ctrl+Z hoàn tác  F9 làm việc  F4  Tiếp")
	s.GoTo(ui.AgendaScreen).SelectItem(3).WantStrip("Bỏ phiếu", "F2")
	s.WantNot("Kết thúc phát biểu")
	s.WaitMinutes(1)
	s.Resize(100, 30)
	wantOnly("F9 làm việc  F4  Tiếp")
}

func TestOpenFile_TakesPictureForSlides(t *testing.T) {
	var calls []string
	window := &story.RoomRecorder{}
	s := story.Open(t, story.Begun(5, 5), func(o *tui.Options) {
		o.RoomPublisher = window
		o.Slides.Artwork = func() (_, _ image.Image, _ error) { calls = append(calls, "load"); return nil, nil, nil }
		o.Slides.SaveEmblem = func(path string) error { calls = append(calls, "emblem="+path); return nil }
		o.Slides.SaveBackground = func(path string) error { calls = append(calls, "background="+path); return nil }
	})
	s.Choose(text.OpenFileName).Press("star.png", "enter", "enter")
	s.Choose(text.OpenFileName).Press("flag.JPG", "enter", "down", "enter")
	s.FindRow(text.PictureRemove[lang.Vietnamese])
	const want = "[emblem=star.png load background=flag.JPG load emblem= background= load]"
	s.Assert(fmt.Sprint(calls) == want, "the calls are %v", calls)
	s.Assert(window.Views[len(window.Views)-1].ArtworkChosen != 0, "the other displays are not told")
}

func TestStrip_ShowsHeadsThatAreTypedInTheMeeting(t *testing.T) {
	s := story.OpenMirrored(t, during(story.Begun(5, 5), meeting.NewHeads, "Công bố Trưởng Cụm"))
	s.Press("f4", "Lê Thị Thử").WantStrip("Lê Thị Thử")
	s.Press("f4").WantRoomOnTop("heads", "Lê Thị Thử")

	for _, typed := range []string{"Vu HTQT", "vụ mưa rào", "Cục Nắng sớm và Sương mai"} {
		s = story.OpenMirrored(t, during(story.Begun(5, 5), meeting.NewHeads, "Công bố Trưởng Cụm")).Press("f4")
		for i, letter := range typed {
			s.Press(string(letter)).WantStrip(strings.TrimSpace(typed[:i] + string(letter)))
		}
	}
}

func TestSlide_OfNewHeadsNamesNoPresenter(t *testing.T) {
	for itemType, want := range map[meeting.ItemType]bool{meeting.NewHeads: false, meeting.Report: true} {
		bodies := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) {
			s.Items[1].Type, s.Items[1].Who = itemType, "Ông Lê Văn Mẫu"
		})
		s, picture := story.OpenWithRoom(t, append(bodies, meeting.ItemBegun{Item: story.ItemID(2)}))
		s.Assert(strings.Contains(picture().String(), "Lê Văn Mẫu") == want, "the slide of %s is %q", itemType,
			picture())
	}
}
