package projector_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// withPreparedCeremony returns a running conference whose heads and directions are prepared.
func withPreparedCeremony() []meeting.Body {
	heads := &meeting.Heads{
		Year: 2021, Head: meeting.Person{Name: "Bạch Quốc An"}, Deputies: []meeting.Person{{Name: "Lý Thu Vân"}},
	}
	prepared := meeting.Ceremony{Heads: heads, Directions: []string{"Đổi mới thi đua", "Nhân rộng điển hình"}}
	return append(withCeremony(story.Begun(5, 5)), meeting.CeremonyPrepared{Ceremony: prepared})
}

func TestGuestSpeech_DoesNotTakeItemAsTopic(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, atDirections()).Press("f4", "down", "enter")
	s.WantRoomOnTop("guest", "Phát biểu chỉ đạo")
	minutes := storytest.PrintedMinutes(s)
	s.Assert(strings.Contains(minutes, "đang phát biểu."), "the minutes are %s", minutes)
}

func TestDirections_AreVisibleIfRoomMaySeeWriting(t *testing.T) {
	t.Parallel()
	s := storytest.OpenShowingWriting(t, atDirections("Đổi mới thi đua")).Press("f4", "down", "enter", "f4")
	s.Press("up").Want("Đổi mới thi đua")
	s.Press("down", strings.Repeat("Nhân rộng điển hình ", 12)+"đến hết").Want("hết")
	cursor := s.View().Cursor
	line := strings.TrimRight(strings.Split(s.Screen(), "\n")[cursor.Y], " ")
	isAtEnd := strings.HasSuffix(line, "hết") && cursor.X == widget.Width(line)
	s.Assert(isAtEnd, "the cursor is at %d of %q", cursor.X, line)
	s.Press("enter", "// zqx").WantNot("zq")
	s.Press("enter", "Gửi kế hoạch", "tab", "shift+tab").Want("Gửi kế hoạch")
}

func TestDirections_LeaveOutPastedPrivateNote(t *testing.T) {
	t.Parallel()
	s := storytest.OpenShowingWriting(t, atDirections("Đổi mới thi đua")).Press("f4", "down", "enter", "f4")
	s.Paste("// zqx\nGửi kế hoạch")
	s.WantNot("zq")

	storytest.WantInBothMinutes(s.Press("f4"), "Gửi kế hoạch")
	s.Assert(!storytest.HasMarker(storytest.RecordText(s)), "the note is recorded")
}

func TestDirections_StayHiddenIfPreparedOrConfidential(t *testing.T) {
	t.Parallel()
	s := storytest.OpenShowingWriting(t, withPreparedCeremony())
	s.Find("chuan bi truoc y kien")
	s.WantNot("mới thi đua")

	closed := append(atDirections(), meeting.ConfidentialitySet{Item: story.ItemID(3), Confidential: true})
	for _, bodies := range [][]meeting.Body{closed, storytest.AfterClosedSession()} {
		s = storytest.OpenShowingWriting(t, bodies).Show(ui.DecisionsScreen).Press("left").Sign("+").Press("Chuyện kín")
		s.WantStrip("2 chữ")
		s.WantNot("Chuyện kín")
	}
}

func TestDirections_AreShownWithOneKey(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, atDirections("Đổi mới thi đua")).Press("f4", "down", "enter", "f4")
	s.Press("ctrl+r", "ctrl+d").WantRoomOnTop("text", "• Đổi mới thi đua.")

	s = story.OpenMirrored(t, atDirections("Đổi mới thi đua")).Press("f4", "down", "enter", "f4")
	s.Press("f2", "enter").WantNot("mới thi đua") // the form refuses to save hidden text
	s.Press("ctrl+r", "f2", "enter").WantRoomOnTop("text", "• Đổi mới thi đua.")

	s = story.OpenMirrored(t, atDirections("Đổi mới thi đua")).Press("f4", "down", "enter", "f4", "ctrl+r", "f4")
	s.GoTo(ui.DecisionsScreen).Press("left")
	s.WantNot("mới thi đua")
	s.Press("ctrl+d").WantRoomOnTop("text", "• Đổi mới thi đua.")
}

func TestCeremony_HidesPreparedHeadsUntilTheyAreChanged(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, append(withPreparedCeremony(), meeting.ItemBegun{Item: story.ItemID(2)}))
	s.WantNot("Quốc An", "Thu Vân")
	s.Press("f4", "down").WantNot("Quốc An", "Thu Vân")
	s.Press("enter", "shift+tab", "shift+tab").WantStrip("Lý Thu Vân")
}

func TestCeremony_IsListedAsPreparedUnlessRoomSeesIt(t *testing.T) {
	t.Parallel()
	s := story.Open(t, withPreparedCeremony()).Show(ui.DecisionsScreen)
	s.Want("Bạch Quốc An", "Lý Thu Vân")
	s.Press("left").Want("Đổi mới thi đua", "Nhân rộng điển hình")

	for _, keys := range [][]string{{story.Show(ui.DecisionsScreen)}, {story.Show(ui.DecisionsScreen), "f9"}} {
		s = story.OpenMirrored(t, withPreparedCeremony()).Press(keys...)
		s.WantText(text.HeadsPrepared, 2021)
		s.WantNot("Quốc An", "Thu Vân")
		s.Press("left").WantText(text.DirectionsPrepared, 2)
		s.WantNot("mới thi đua")
	}
}

func TestCeremony_DateOfDecisionNeedsNoYear(t *testing.T) {
	t.Parallel()
	for typed, want := range map[string]string{"18/12": "18 tháng 12 năm 2020", "5/6": "05 tháng 6 năm 2020"} {
		s := story.Open(t, append(withCeremony(story.Begun(5, 5)), meeting.ItemBegun{Item: story.ItemID(2)}))
		s.Press("f4", "Bạch Quốc An")
		for range 4 {
			s.Press("tab")
		}
		s.Press(typed).Want(want)
		s.Press("f4")
		s.Assert(s.M().Heads.Date == want, "%q is written as %q", typed, s.M().Heads.Date)
	}
}

func TestRoomPages_NameTheirKeyWhilePagesRemain(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(storytest.AtItemOfType(meeting.Pledging, "Ký giao ước"), func(s *meeting.Setup) {
		s.Info.Pledge = "1. Đoàn kết\n" + strings.Repeat("- Thi đua\n", 7) + "2. Tiết kiệm"
	})
	secondScreen, _ := story.OpenWithRoom(t, bodies)
	for _, s := range []*story.Story{story.OpenMirrored(t, bodies), secondScreen} {
		s.Press("f4").Want("PgDn trang sau")
		s.Press("pgdown", "pgdown").WantNot("PgDn trang sau")
	}
}

func TestDirections_HidePrivateNoteWhenRevealed(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, atDirections("Đổi mới thi đua")).Press("f4", "down", "enter", "f4")
	s.Paste("Gửi kế hoạch\n// zqx")
	s.Press("ctrl+r").WantStrip("Gửi kế hoạch")
	s.WantNot("zq")
}
