package projector_test

import (
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestSingleScreen_OnlyF9LeavesRoomView(t *testing.T) {
	s := story.OpenMirrored(t, story.SpeakersQueued())
	for _, key := range []string{
		story.Show(ui.AttendanceScreen), story.Show(ui.SpeakersScreen), "enter", "f4", "esc",
		"f4", story.Show(ui.MinutesScreen), "f1", "esc", "f2", "esc", "f12", "f12",
	} {
		s.Press(key).WantStrip()
	}
	s.Press("f9").Want("phòng xem màn hình này")
	s.Press("f9").WantStrip()
}

func TestSingleScreen_ReturnsAtNextSlide(t *testing.T) {
	s := story.OpenMirrored(t, story.SpeakersQueued()).Press("f9").Show(ui.SpeakersScreen).Press("down", "up")
	s.Want("F1") // the slide has not changed
	s.Press("enter").WantRoomOnTop("member")
	s.Press("f9", "f12", "f12").Want("F1")
	s.Restart() // a restart must not reveal the console
	s.WantRoomOnTop("member")
}

// F9 ends the title slide, so that it does not hide the rest of the meeting.
func TestSingleScreen_F9EndsTitleSlide(t *testing.T) {
	s := story.OpenMirrored(t, story.SpeakersQueued()).Press("f12", "f9").Show(ui.SpeakersScreen).Press("enter")
	s.WantRoomOnTop("member")
}

func TestSingleScreen_AppearsWhenAudienceArrives(t *testing.T) {
	for ahead, present := range map[time.Duration]bool{
		24 * time.Hour: false, 61 * time.Minute: false, 59 * time.Minute: true, -10 * time.Minute: true,
		-25 * time.Hour: false,
	} {
		setup := story.Conference(13)
		setup.Info.Start = story.StartTime.Add(ahead)
		s := story.OpenMirrored(t, []meeting.Body{setup})
		_, covers := s.App.Controls().RoomState()
		s.Assert(covers == present, "%v before the start, the room view is shown: %v", ahead, covers)
		if ahead == 61*time.Minute {
			s.WaitMinutes(2)
			s.Press("down").WantRoomOnTop("title")
		}
	}
}

func TestSingleScreen_EndsWithProjector(t *testing.T) {
	s := story.OpenMirrored(t, story.Begun(5, 5))
	s.SetUpProjector(text.ProjectorNone)
	s.Want("F1")
}

func TestSingleScreen_HidesDocumentsUntilF9(t *testing.T) {
	s := story.OpenMirrored(t,
		append(story.Begun(13, 12), meeting.ItemNoted{Item: story.ItemID(1), Note: "Điều chỉ thư ký biết"}))
	for key, seen := range map[string]string{
		story.Show(ui.MinutesScreen): "BIÊN BẢN",
		"f3":                         "Nhật ký Hội nghị", "ctrl+t": "sửa giờ", "f1": text.HelpTitle[lang.Vietnamese],
	} {
		s.Press(key).WantStrip(text.StripNeedsF9[lang.Vietnamese])
		s.WantNot("Điều chỉ", seen)
		s.Press("f9").Want(seen)
		s.Press("f9").WantNot(seen)
		s.Press("esc").Show(ui.AgendaScreen)
	}
	for _, key := range []string{"f5", "ctrl+t", "f1", "f2", "ctrl+q"} { // dialogs over the draft minutes
		s.Show(ui.MinutesScreen).Press(key).WantNot("BIÊN BẢN", "Điều chỉ")
		s.Press("esc").Show(ui.AgendaScreen)
	}
	s.Press("f3", "enter").WantNot("Điều chỉ", "Nhật ký Hội nghị") // the details of an event
}

func TestSingleScreen_StaysAfterClosing(t *testing.T) {
	s := story.OpenMirrored(t, story.Begun(13, 12)).Press("f8", "enter")
	s.WantRoomOnTop("closed")
	s.WaitMinutes(20)
	s.Show(ui.AgendaScreen).Show(ui.MinutesScreen).WantNot("BIÊN BẢN")
	s.Press("f9").WantNot("BIÊN BẢN")
	s.Press("f9").Want("F1", "BIÊN BẢN")
}

func TestSingleScreen_ShowsChosenScene(t *testing.T) {
	s := story.OpenMirrored(t, story.Begun(13, 12)).Press("f9")
	s.FindRow("thong bao")
	s.Press("Mời các đại biểu vào họp", "ctrl+s").WantRoomOnTop("message", "Mời các đại biểu vào họp")
	s.Find("giai lao")
	s.Press("ctrl+s").WantText(text.RoomBreak)
	s.Press("f9", "f9").WantText(text.RoomBreak)
}

// If the room sees nothing of a count, no key may show a ballot paper or its
// number.
func TestSingleScreen_NeverShowsBallotPaper(t *testing.T) {
	s := story.OpenMirrored(t, story.Nominated(5, 5, 3))
	s.Show(ui.VoteScreen).Press("enter", "shift+tab").WantText(text.CountVisibilityLabel)
	s.Press("left", "ctrl+s", "enter", "enter")
	for _, key := range []string{
		"1", "f4", "2", "enter", "f4", "f4", "tab", "f4", "f4", "3", "ctrl+x", "f4", "esc", "ctrl+q", "esc", "enter",
		"enter", "esc", "pgup",
	} {
		screen := strings.ToLower(s.Press(key).Screen())
		for _, secret := range []string{"[✓]", "phiếu 2", "phiếu số", "trắng"} {
			s.Assert(!strings.Contains(screen, secret), "%s shows %q", key, secret)
		}
	}
	r := s.M().Rounds[0]
	s.Assert(len(r.Papers) > 0 && r.Sealed, "%d papers are counted, sealed: %v", len(r.Papers), r.Sealed)
	s.Press("f9").Want("[✓]")
}
