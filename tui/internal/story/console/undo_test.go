package console_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/parse/dates"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestUndo_ThenRedo(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.WantRefused("ctrl+z", meeting.ErrNothingToUndo)
	s.Show(ui.AttendanceScreen).Press("space", "space", "ctrl+z")
	s.WantText(text.Undone, "điểm danh, có mặt: Vụ Tổ chức cán bộ")
	s.Assert(s.M().Present() == 1, "%d are present", s.M().Present())
	s.Press("ctrl+z")
	s.Assert(s.M().Present() == 0, "%d are present", s.M().Present())
	s.Press("ctrl+y", "ctrl+y")
	s.WantText(text.Redone, "điểm danh, có mặt: Vụ Tổ chức cán bộ")
	s.Assert(s.M().Present() == 2, "%d are present", s.M().Present())
	s.WantRefused("ctrl+y", meeting.ErrNothingToRedo)
}

func TestUndo_RemovesBallotPaperFromCount(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 4, "aa--", "aa--")).Show(ui.VoteScreen).Press("enter", "1", "enter")
	s.WantRow("Văn phòng Bộ", "3")
	s.Press("ctrl+z")
	s.WantRow("Văn phòng Bộ", "2")
	s.WantText(text.PaperNext, 3)
}

func TestRetime_EarlierEvent(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.WaitMinutes(7)
	s.Press("enter", story.Show(ui.AttendanceScreen), "space")
	s.Press("ctrl+t", "down", "enter") // choose the second most recent event
	s.Fill("14 giờ")
	s.Assert(s.M().Began().Equal(story.StartTime), "the meeting began at %s", s.M().Began())
	s.Show(ui.AgendaScreen)
	s.WantRow("Ổn định tổ chức, điểm danh", "14:00")

	s.Press("ctrl+t", "enter")
	s.Fill("25:00")
	s.WantError(dates.ErrHour, "25:00")
	s.Fill("14:30") // the time is now 14:07
	s.WantError(meeting.ErrFuture)
	s.Press("esc", "esc", "ctrl+z") // a change of time can be undone too
	s.Assert(s.M().Began().After(story.StartTime), "the meeting began at %s", s.M().Began())
}

func TestRetime_DeclaredResult(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "aa-", "aa-"))
	s.WaitMinutes(20)
	s.Show(ui.VoteScreen).Press("enter").Declare().Press("ctrl+t", "enter")
	s.Fill("14:10")
	s.Assert(text.FormatTime(meeting.Locale{}, s.M().Rounds[0].Ended) == "14:10",
		"the result was declared at %s", text.FormatTime(meeting.Locale{}, s.M().Rounds[0].Ended))
}

func TestClosing_SignedMinutesAllowOnlyAmendments(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f8", "enter")
	s.Assert(s.M().Phase() == meeting.Ended, "the meeting has not closed")
	s.Want(text.MinutesDraft[lang.Vietnamese], text.StatusUnsigned[lang.Vietnamese]) // closing opens the minutes screen
	s.Press("f8", "ctrl+y")
	s.Want(text.MinutesFinal[lang.Vietnamese])
	s.WantNoEvents(func() {
		s.Show(ui.AgendaScreen).Press("enter").Show(ui.AttendanceScreen).Press("space")
		s.Show(ui.DecisionsScreen).Sign("+").Press("f5")
		s.WantError(meeting.ErrMeetingClosed)
	})
	s.Press("esc", "f6")
	s.Fill("Số đơn vị có mặt là 04.", "", "Chủ trì")
	s.WantError(meeting.ErrReason) // the reason field now has the focus
	s.Fill("đếm nhầm")
	s.Assert(len(s.M().FormalCorrections) == 1 && s.M().FormalCorrections[0].After, "the amendments are %+v", s.M().
		FormalCorrections)
	s.WantMinutes("Số đơn vị có mặt là 04.", "đếm nhầm")
}

func TestClosing_NeedsConfirmationAndRunningMeeting(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.WantNoEvents(func() { s.Press("f8", "f8", "esc") })
	s.Assert(s.M().Phase() == meeting.Running, "the meeting is over")
	s = story.Open(t, story.Created(5)).Press("f8")
	s.WantError(meeting.ErrNotRunning)
	s.Press("esc").Show(ui.AttendanceScreen).Press("f6")
	s.WantError(meeting.ErrNotRunning)
}

// Every screen must say what Ctrl+Z would undo, even in a small window, unless a
// message takes the place of the hint. Ctrl+Z must then undo exactly that.
func TestUndo_EveryScreenNamesTheEvent(t *testing.T) {
	t.Parallel()
	hintPattern := regexp.MustCompile(`Ctrl\+Z (?:hoàn tác\b ??)?([^─\n]*?)…?(?: ──| +\n|  | · )`)
	// These hints, which may be truncated, concern the ballot paper being
	// entered. Undoing its marks shows no message.
	silentUndo := regexp.MustCompile(`^(dấu (phiếu \d+|p\S*)|về phiếu đ.*)$`)
	for _, v := range seeded.Sample(story.Scenarios()) {
		// Ctrl+W does nothing, and F5 is sometimes refused with a message.
		for _, extraKey := range []string{"", "ctrl+w", "f5"} {
			s := story.Open(t, v.Events).Press(v.Keys...)
			if extraKey != "" {
				s.Press(extraKey)
			}
			frame := ansi.Strip(strings.Join(s.LinesAtSize(80, 24), "\n")) + "\n"
			inMeeting := strings.Contains(frame, "▶ ") || strings.Contains(frame, "có mặt ")
			dialogOpen := strings.Contains(frame, "╭")
			if !inMeeting || dialogOpen {
				continue
			}
			hasMessage := strings.Contains(s.NextStepLine(), "  ! ") || strings.Contains(frame, "Đã hoàn tác ")
			hint := hintPattern.FindStringSubmatch(frame)
			after := ansi.Strip(strings.Join(s.Press("ctrl+z").LinesAtSize(200, 24), "\n"))
			_, undone, didUndo := strings.Cut(after, "Đã hoàn tác ")
			switch {
			case hint == nil && didUndo && !hasMessage:
				t.Errorf("%s %s: an event was undone without a hint\n%s", v.Name, extraKey, frame)
			case hint != nil && didUndo && !strings.HasPrefix(undone, strings.TrimSpace(hint[1])):
				t.Errorf("%s %s: the hint was %q, but another event was undone\n%s", v.Name, extraKey, hint[1], after)
			case hint != nil && !didUndo && !silentUndo.MatchString(strings.TrimSpace(hint[1])):
				t.Errorf("%s %s: the hint was %q, but nothing was undone\n%s", v.Name, extraKey, hint[1], after)
			}
		}
	}
}

func TestUndo_HintIncludesDetails(t *testing.T) {
	s := story.Open(t, append(story.Begun(13, 12), meeting.ItemBegun{Item: story.ItemID(2)}))
	s.Resize(160, 45)
	s.Want("Ctrl+Z hoàn tác bắt đầu mục: Báo cáo tổng kết (kết thúc mục Ổn định tổ chức, điểm danh)")
	s = story.Open(t, story.Begun(13, 12))
	s.Resize(160, 45)
	s.Want("Ctrl+Z hoàn tác điểm danh, có mặt: 12 đơn vị")
	s = story.Open(t, append(story.Created(5), meeting.UnitRemoved{Unit: story.MemberID(1)}))
	s.Want("Ctrl+Z hoàn tác xóa đơn vị: Văn phòng Bộ")
	s = story.Open(t, story.Counting(5, 5, 3, "aa-", "aa-")).Show(ui.VoteScreen).Press("enter")
	s.Want("Ctrl+Z hoàn tác ghi phiếu 2")
	s.Press("f3")
	s.Want("Ctrl+Z sẽ hoàn tác · ghi phiếu 2")
}

func TestUndo_LastItemOnWideScreenDoesNotCrash(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	s.Resize(160, 45)
	s.Press("end", story.Sign("+"), "Chụp ảnh lưu niệm", "ctrl+s", "end", "ctrl+z")
	s.Want("Bế mạc")
}

func TestSignedMinutes_RefusalsNameOnlyUsableCommands(t *testing.T) {
	s := story.OpenIn(t, lang.English, append(story.Committee(5), meeting.Closed{Draft: true}, meeting.MinutesSigned{}))
	s.WaitMinutes(6)
	s.Press("ctrl+z").WantMessage(text.SignedOffer[lang.English])
	for _, query := range []string{"move a motion", "amendment", "add a guest", "declare", "mark as present"} {
		s.Press("f2", query)
		s.WantNot("Correct this", "first.")
		s.Press("esc", "esc")
	}
	s.Choose(text.AmendName)
	s.Assert(s.App.Controls().Dialog() != nil, "the advised command does not open")
}
