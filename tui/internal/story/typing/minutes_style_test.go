package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/phrase"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// switchMinutesStyle chooses the other style of minutes in the menu.
func switchMinutesStyle(s *story.Story) {
	s.T.Helper()
	s.Press("f2", "bien ban gon", "enter", "right", "ctrl+s")
}

func TestMinutesStyle_NewMeetingIsConcise(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil)
	s.Assert(storytest.CreateMeeting(s, "Cụm thi đua số 2").MinutesStyle() == meeting.ConciseMinutes,
		"it has the full record")
	s.WantNoEvents(func() { s.Press("ctrl+z") })
	switchMinutesStyle(s)
	s.Want("Biên bản: đầy đủ diễn biến.")
	s.Assert(storytest.LastMeeting(s).MinutesStyle() == meeting.FullRecord, "it is still concise")
}

func TestMinutesStyle_SwitchNamesRewordingAndPhrasesToCheck(t *testing.T) {
	t.Parallel()
	own := meeting.PhrasesSet{Phrases: phrase.Set{"minutes.came": "Đầu giờ có {số} đơn vị."}}
	s := story.Open(t, append(storytest.AtReport(), own))
	carryMotion(s, "Thông qua báo cáo")
	s.GoTo(ui.AgendaScreen).Press("space", "up")
	s.Press("ctrl+a", "Báo cáo được tán thành.", "esc")

	switchMinutesStyle(s)
	s.Want("Số chỗ cần kiểm tra lại: 1", "minutes.came")
	s.Press("esc", "f7")
	s.Want("dạng biên bản kia", "không dùng câu riêng: minutes.came")
	s.Press("esc", "space")
	s.Want("Báo cáo được tán thành.")
}

func TestItemType_IsShownAndChangesUntilSigning(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(storytest.AtReport(), meeting.Closed{Draft: true}))
	s.Show(ui.AgendaScreen).Press("home", "down")
	s.Want("Loại mục: " + meeting.Report.Name()[lang.Vietnamese])
	s.Press("ctrl+e", "shift+tab", "shift+tab", "right", "ctrl+s")
	changed := s.M().Item(story.ItemID(2)).Type
	s.Assert(changed != meeting.Report, "the type is unchanged")
	s.Want("Loại mục: " + strings.Fields(changed.Name()[lang.Vietnamese])[0])
}
