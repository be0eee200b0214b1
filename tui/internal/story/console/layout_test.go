package console_test

import (
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestLongMotion_IsPagedWithPgDn(t *testing.T) {
	motion := strings.Repeat("Đề nghị sửa mái nhà kho trước mùa mưa năm tới. ", 17) + "Báo cáo lại vào kỳ sau."
	s := story.Open(t,
		append(story.Begun(5, 5), meeting.RoundOpened{ID: "m1", Question: motion, Rule: story.HandsRule()}))
	s.Show(ui.VoteScreen).Press("end", "enter")
	s.Want("▌ Đề nghị sửa mái nhà kho trước mùa mưa năm tới.", "PgDn 1/2")
	s.WantNot("▌ Báo cáo lại")
	s.Press("pgdown").Want("▌ Báo cáo lại vào kỳ sau.", "PgDn 2/2")
	s.Press("pgdown").Want("PgDn 1/2")
	s.Resize(120, 48)
	s.Want("▌ Báo cáo lại vào kỳ sau.")
	s.WantNot("PgDn")
}

// The program's name is drawn large if there is space, even on the Windows
// console.
func TestStartScreen_OffersDemoAndNewMeeting(t *testing.T) {
	s := story.Open(t, nil)
	s.Assert(strings.Contains(s.Framed(), "╭──"), "the list has no frame")
	s.Want("F4  Lập hội nghị mới", "Xem bản minh họa")
	s.App.WindowsConsole = true
	s.Assert(strings.Contains(s.Screen(), "┌") && !strings.ContainsAny(s.Screen(), "╭╯▸"),
		"the frame is missing or uses glyphs that the console lacks")
	s.Press("+").WantText(text.MeetingTypePick)
	s.Press("esc").Choose(text.HomeDemo)
	s.Assert(s.Ended() && s.App.ExitAction() == tui.OpenDemo, "the demo was not requested")
}

func TestStartScreen_ListsTodaysMeetingFirst(t *testing.T) {
	s := story.Open(t, story.ThreeYears())
	s.Backend.Record(t, "2020-som", s.Clock, story.WithSetup(story.Created(5), func(made *meeting.Setup) {
		made.Info.Title, made.Info.Start = "Họp hôm nay", s.Now().Add(35*time.Minute)
	})...)
	s.Backend.Record(t, "2020-toi", s.Clock,
		story.WithSetup(story.Created(5), func(made *meeting.Setup) {
			made.Info.Start = s.Now().Add(5 * time.Hour)
		})...)
	s.Restart(story.StartAtHome)
	s.WantRow("▸", "Họp hôm nay", "hôm nay, 14:")
	s.Want("sau 35 phút")
	s.Want("! Chưa ghi: thư ký", "F4  Mở: Họp hôm nay")
	s.Press("f4").Want("Chưa khai mạc", "F4  Ghi thư ký")
}

func TestRoomPreview_NeedsProjectorAndLargeWindow(t *testing.T) {
	s := story.Open(t, story.Nominated(5, 5, 3)).Show(ui.AgendaScreen)
	pane := "\n   " + text.RoomPane[lang.Vietnamese]
	s.Resize(200, 50)
	s.WantNot(pane, "F9")
	s.UseSecondScreen()
	for size, shown := range map[[2]int]bool{{119, 40}: false, {120, 26}: false, {120, 30}: true, {200, 50}: true} {
		s.Resize(size[0], size[1])
		s.Assert(strings.Contains(s.Screen(), pane) == shown, "at %v the preview is shown: %v", size, !shown)
	}
	s.Resize(120, 33)
	picture, _ := s.App.RoomPicture()
	_, corner, _ := strings.Cut(s.Screen(), pane)
	s.Assert(strings.Contains(corner, picture.Rows[2].Name), "the preview does not have %v", picture.Rows)
	s.UseOneScreen()
	s.WantNot(pane)
}

func TestAttendance_FindsMemberByTyping(t *testing.T) {
	s := story.Open(t, story.Created(13)).Press("enter").Show(ui.AttendanceScreen)
	s.Type("phia nam")
	s.Press("enter").WantRow("▸", "Cục Công tác phía Nam")
	s.Press("space")
	s.Assert(s.M().Present() == 1 && s.M().Unit(story.MemberID(11)).Status == meeting.Present, "%d are present",
		s.M().Present())
}

// An error in the fields must be visible even beside a very long motion.
func TestShowOfHands_FiguresCanBeCorrected(t *testing.T) {
	long := meeting.RoundOpened{
		ID:       "m1",
		Question: strings.Repeat("Đề nghị sửa mái nhà kho trước mùa mưa. ", 20) + "Hết.",
		Rule:     story.HandsRule(),
	}
	s := story.Open(t, append(story.Begun(13, 13), long)).Show(ui.VoteScreen).Press("end", "enter", "enter", "enter")
	s.WantWrapped(text.ResultMissing[lang.Vietnamese])
	s.Press("12 5", "ctrl+s").Want("! Cộng lại là 17")
	s.Press("backspace", "1", "ctrl+s", "esc").WantRow("Không đồng ý", "1")
	s.Press("space", "ctrl+u", "* 2", "ctrl+s") // start again, and enter only the minority
	votes := s.M().Round("m1").Totals.Names[0]
	s.Assert(votes.Agree == 11 && votes.Disagree == 2, "the hands are %+v", votes)
	s.Want(" 11  ■", "84,62%", "Cần trên")
}

// F4 neither picks the first row of a list nor confirms a near miss.
func TestNextStep_NeverPicksForUser(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.WantNoEvents(func() { s.Press(story.Keys("2 enter")...).Press("f4", "f4", "f4") })
	s.Press("esc").Press(story.Keys("4 +")...).Press("Thanh ta Bộ", "f4", "f4", "f4")
	s.Assert(len(s.M().Elections[0].Nominees) == 0, "F4 has confirmed a near miss")

	s.Press("delete", "esc")
	s.Sign("+").Press("thanh tra", "f4", "f4")
	s.Assert(len(s.M().Elections[0].Nominees) == 1, "the member that was searched for is not nominated")
}
