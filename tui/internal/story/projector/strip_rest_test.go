package projector_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// openInLargeFont opens a mirrored meeting at the size that the test slide advises.
func openInLargeFont(t *testing.T, bodies []meeting.Body) *story.Story {
	t.Helper()
	s := story.OpenMirrored(t, bodies)
	s.Resize(68, 18)
	return s
}

// wantOneRow fails the test unless the strip is a single row with F9, F4 and the given texts.
func wantOneRow(s *story.Story, texts ...string) {
	s.T.Helper()
	s.Assert(len(s.App.Controls().Slide()) == s.App.H-1, "the strip is not one row")
	s.WantStrip(append(texts, "F9", "F4")...)
}

func TestRestingStrip_OffersUndoForAMoment(t *testing.T) {
	t.Parallel()
	s := openInLargeFont(t, story.Begun(5, 5)).Press("f4")
	wantOneRow(s, "Ctrl+Z")

	s.WaitMinutes(1)
	wantOneRow(s)
	s.WantNot("Ctrl+Z")
}

func TestRestingStrip_ShowsThatEachHiddenLineIsKept(t *testing.T) {
	t.Parallel()
	kept := text.StripKept[lang.Vietnamese]
	for _, itemType := range []meeting.ItemType{meeting.Report, meeting.Directing} {
		s := openInLargeFont(t, during(story.Begun(5, 5), itemType, "Phát biểu"))
		s.Show(ui.AgendaScreen)
		body := s.App.Controls().Slide()[:12]

		for _, line := range []string{"Giao Văn phòng Bộ sửa zqx.", "Các đơn vị lo zqx ấy."} {
			wantOneRow(s.Press(line), "› ••••••")
			s.WantNot("zqx", kept)
			wantOneRow(s.Press("enter"), kept)
			s.WantNot("zqx", "•", "0 chữ")
		}
		s.Assert(slices.Equal(s.App.Controls().Slide()[:12], body), "the strip has moved the slide")

		s.WaitMinutes(1)
		wantOneRow(s)
		s.WantNot("›", kept)
	}
}

func TestRestingStrip_HasNoWordOfConfidentialItem(t *testing.T) {
	t.Parallel()
	hidden := meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true}
	s := openInLargeFont(t, append(storytest.ClosedSessionEvents(), hidden)).Show(ui.AgendaScreen)
	for _, keys := range []string{"Nhiệm vụ: Văn phòng Bộ sửa zqx.", "enter"} {
		s.Press(keys).WantNot(storytest.SecretMarker, "Văn phòng")
	}
	wantOneRow(s, text.StripKept[lang.Vietnamese])
}

func TestStrip_SentenceAfterRollIsNoFailedSearch(t *testing.T) {
	t.Parallel()
	s := openInLargeFont(t, story.Begun(5, 5)).Show(ui.AttendanceScreen)
	s.Press("Đồng chí Cụm trưởng khai mạc zqx.").WantHiddenWords(7)
	s.WantNot("Không tìm thấy", "Tìm tên", "zqx")
	s.Press("enter").WantStrip("✓ Đã ghi")
}

func TestStrip_HasAlertOnceAndWhole(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		s := story.OpenIn(t, l, story.Counting(13, 13, 3, slices.Repeat([]string{"aa-"}, 10)...))
		s.Show(ui.VoteScreen).Press("f9").EnterPapers("123")
		alert := text.AlertRecordedInvalid.In(l, 11, "Ctrl+Z")

		for _, width := range []int{60, 80, 68} {
			s.Resize(width, 18)
			wantOnce(s, story.Truncate(alert, 20))
			words := strings.Replace(s.ScreenAsProse(), " F9", "", 1) // it ends the first row
			s.Assert(strings.Contains(words, alert), "the alert is cut short")
		}
		s.WantStrip("F4")
	}
}

func TestStrip_CloseAsksRoomForNoDate(t *testing.T) {
	t.Parallel()
	monthly := story.WithSetup(story.Begun(5, 5), func(s *meeting.Setup) { s.Info.Settings.Every = meeting.Monthly })
	s := openInLargeFont(t, monthly).Press("f4", "Tổ báo cáo xong", "f8")
	s.WantNot("họp ngày nào")

	s.Press("20/12/2099", "f4")
	s.Assert(s.M().NextDate != meeting.NextDate{}, "the typed date is not recorded")
	s.Press("f4").WantRoomOnTop("closed")
	s.WantNot("đang ẩn", "•")
}

func TestStrip_CountsOptionsOutOfSight(t *testing.T) {
	t.Parallel()
	s := openInLargeFont(t, story.Begun(13, 13)).Show(ui.NominationsScreen).Sign("+")
	s.WantStrip("Văn phòng Bộ · ", "→ còn 11")

	for i, name := range story.MemberNames[:13] {
		s.Press("right").Want(name)
		showsLast := strings.Contains(s.Strip(), story.MemberNames[12])
		s.Assert(showsLast != strings.Contains(s.Strip(), "→ còn"), "option %d misreports the rest", i+1)
	}
}
