package projector_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const reportText = "## Kết quả\n- Hoàn thành kế hoạch\n+ Vượt hai chỉ tiêu\n" +
	"// zqx riêng\n## Hạn chế\n1. Báo cáo còn chậm"

// showText shows the running item with the command of the menu.
func showText(s *story.Story) {
	s.T.Helper()
	s.FindRow(text.ShowText[lang.Vietnamese])
	s.Press("enter")
}

// shownPages returns the text of every page that the room view shows, from the current one.
func shownPages(s *story.Story) (all string) {
	for p, _ := s.App.RoomPicture(); p.IsText(); p, _ = s.App.RoomPicture() {
		all += p.String() + "\n"
		s.Press("pgdown")
	}
	return all
}

func TestShowText_ItemBecomesPagesThatOneKeyTurns(t *testing.T) {
	t.Parallel()
	s, roomPicture := story.OpenWithRoom(t, story.Begun(5, 5))
	const more = "\n- Một\n- Hai\n- Ba\n- Bốn" // short sections would share a page
	s.Show(ui.AgendaScreen).Paste(strings.Replace(reportText, "Vượt hai chỉ tiêu", "Vượt hai chỉ tiêu"+more, 1) + more)
	s.Press("esc", "pgdown").WantRoom("roll")
	s.WantNoEvents(func() { showText(s) })
	s.WantRoom("text", "Kết quả", "• Hoàn thành kế hoạch", "• Vượt hai chỉ tiêu")
	s.Assert(roomPicture().Points[1].Level == 1, "the points are %v", roomPicture().Points)
	s.Press("pgdown").WantRoom("text", "Hạn chế", "1. Báo cáo còn chậm")
	s.Assert(roomPicture().Heading == "Hạn chế", "the room window shows\n%s", roomPicture())
	s.Restart()
	s.WantRoom("text", "Hạn chế")
	s.UseSecondScreen().Press("pgup", "pgup").WantRoom("text", "Kết quả")
	storytest.PressWatched(s.Press("f9"), "pgdown pgdown")
	s.WantRoom("roll")
}

func TestShowText_ItemIncludesItsSubItems(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 5)).Show(ui.AgendaScreen)
	s.Paste("Mở đầu\n## Kết quả\nVượt kế hoạch")
	s.Press("esc").FindRow(text.ShowText[lang.Vietnamese])
	s.Press("diem danh", "enter")
	pages := shownPages(s)
	s.Assert(strings.Contains(pages, "Mở đầu") && strings.Contains(pages, "Vượt kế hoạch"), "the pages are\n%s", pages)
}

func TestShowText_OmitsLaterWritingUntilChosenAgain(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 5)).Show(ui.AgendaScreen).
		Press("Đã chọn", "ctrl+e", "chieu doan", "enter")
	s.WantRoomOnTop("text", "Đã chọn")
	storytest.PressWatched(s, "enter zqx enter esc")
	s.WantRoomOnTop("text", "Đã chọn")
	showText(s)
	s.WantRoomOnTop("text", "Đã chọn", "zqx")
	s.Press("f4", "f4")
	p, _ := s.App.RoomPicture()
	s.Assert(!p.IsText(), "the text outlasts its item")
}

func TestShowText_DoesNotReturnAfterUndo(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 5)).Show(ui.AgendaScreen).Press("Đã chọn", "esc")
	showText(s)
	s.WantRoomOnTop("text", "Đã chọn")
	s.Press("f5", "Thông qua chương trình", "ctrl+s").WantRoomOnTop("motion")
	s.Press("esc", "ctrl+z")
	s.Assert(len(s.M().Rounds) == 0, "the motion is not undone")
	s.WantRoomOnTop("roll")
}

func TestShowText_AnnexIsNamedOnlyOnceChosen(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 5)).Show(ui.AgendaScreen).Press("space")
	s.Find(text.AnnexAdd.Label[lang.Vietnamese])
	s.Press("Báo cáo năm", "enter", "Mười việc lớn", "esc")
	s.FindRow(text.ShowText[lang.Vietnamese])
	s.Type("phu luc")
	s.WantNot("Báo cáo năm")
	s.Press("enter").WantRoomOnTop("text", "Báo cáo năm", "Mười việc lớn")
}

func TestShowText_NeverShowsConfidentialText(t *testing.T) {
	t.Parallel()
	for option := range 6 { // more than there are
		s := story.OpenMirrored(t, storytest.AfterClosedSession())
		s.FindRow(text.ShowText[lang.Vietnamese])
		storytest.PressWatched(s, "home "+strings.Repeat("down ", option)+"enter")
		pages := shownPages(s)
		s.Assert(pages != "" && !storytest.HasMarker(pages), "option %d shows\n%s", option, pages)
	}

	s := story.Open(t, storytest.ClosedSessionEvents()).UseSecondScreen()
	s.FindRow(text.ShowText[lang.Vietnamese])
	s.Press("zqx muc", "enter")
	p, _ := s.App.RoomPicture()
	s.Assert(p.IsText() && storytest.HasMarker(p.String()), "the public item is not shown:\n%s", p)
	closed := meeting.ConfidentialitySet{Item: story.ItemID(4), Confidential: true}
	choice := s.Backend.Drafts[story.MeetingID+"/stage"]
	s = story.OpenMirrored(t, append(storytest.ClosedSessionEvents(), closed))
	s.Backend.Drafts[story.MeetingID+"/stage"] = choice
	s.Restart()
	storytest.PressWatched(s, "pgup pgdown pgdown")
}

func TestShowText_RefusesPrivateNote(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 5)).Show(ui.AgendaScreen).
		Press("space", "// zqx", "ctrl+e", "chieu doan", "enter")
	s.WantRoomOnTop("roll")
	s.WantText(text.ShowTextNone)
}

func TestShowText_LeavesPageKeysToCount(t *testing.T) {
	t.Parallel()
	s, roomPicture := story.OpenWithRoom(t, story.Counting(9, 9, 3, "aa-", "a-a"))
	s.FindRow(text.ShowText[lang.Vietnamese])
	s.Press("du thao", "enter", "pgdown").WantRoom("text")
	s.Show(ui.VoteScreen).Press("enter")
	page, screen := roomPicture().Page, s.Screen()
	s.Press("pgup")
	s.Assert(roomPicture().Page == page, "PgUp turned the audience's page")
	s.Assert(s.Screen() != screen, "PgUp did not go back to a counted paper:\n%s", screen)
	s.Press("pgdown")
	s.Assert(roomPicture().Page == page, "PgDn turned the page instead of returning to the new paper")
	s.Press("pgdown")
	s.Assert(roomPicture().Page != page, "PgDn does not turn the page, although no paper follows")
}

func TestDirections_AppearAsTheyAreRecorded(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 5)).Show(ui.AgendaScreen).Press("Phân công: Việc đầu", "esc")
	s.WantNot("Việc đầu")
	s.Find(text.ShowDirections.Label[lang.Vietnamese])
	s.Press("space", "enter")
	for _, word := range []string{"hai", "ba", "bốn", "năm", "sáu", "bảy", "tám", "chín", "mười"} {
		s.Press("Phân công: Việc "+word, "enter")
		p, _ := s.App.RoomPicture()
		s.Assert(strings.HasSuffix(p.String(), "iệc "+word+"."), "the slide is\n%s", p)
	}
	p, _ := s.Press("pgup").App.RoomPicture()
	s.Assert(strings.Contains(p.String(), "iệc đầu"), "the first page is\n%s", p)
}

func TestPledge_ShowsItsTermsPageByPage(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(storytest.AtItemOfType(meeting.Pledging, "Ký giao ước"), func(s *meeting.Setup) {
		s.Info.Pledge = "1. Đoàn kết\n" + strings.Repeat("- Thi đua\n", 7) + "2. Tiết kiệm"
	})
	s := story.OpenMirrored(t, bodies).Press("f4")
	s.WantRoomOnTop("pledge", "1. Đoàn kết")
	s.Press("pgdown").WantRoomOnTop("pledge", "2. Tiết kiệm")
	s.Press("pgdown").WantRoomOnTop("pledge", "LỄ KÝ KẾT", "Giao ước thi đua năm 2021")
	s.Press("pgdown").WantRoomOnTop("pledge", "1. Đoàn kết")
	s.Press("pgdown", "pgdown", "f4").WantRoomOnTop("pledge", "LỄ KÝ KẾT", "5/5 đơn vị đã ký")
	s.Press("pgup").WantRoomOnTop("pledge", "2. Tiết kiệm")
}

func TestPledge_ShowsBackdropBeforeSignatures(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(storytest.AtItemOfType(meeting.Pledging, "Ký giao ước"), func(s *meeting.Setup) {
		s.Info.Pledge = "1. Đoàn kết\n2. Tiết kiệm"
	})
	s := story.OpenMirrored(t, bodies).Press("f4")
	s.WantRoomOnTop("pledge", "1. Đoàn kết")

	s.WantNoEvents(func() { s.Press("f4") })
	s.WantRoomOnTop("pledge", "LỄ KÝ KẾT")
	s.Press("f4").WantRoomOnTop("pledge", "LỄ KÝ KẾT", "5/5 đơn vị đã ký")
}

func TestReading_JoinsShortItemsAndOmitsBlankClosingTime(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Begun(5, 5)).Show(ui.AgendaScreen).
		Press("Ý đầu", "esc", "f4", "f4", "1", "Ý sau", "esc")
	s.FindRow(text.ShowText[lang.Vietnamese])
	s.Press("du thao", "enter")
	var last string
	for p, _ := s.App.RoomPicture(); p.IsText(); p, _ = s.Press("pgdown").App.RoomPicture() {
		last = p.String()
	}
	isJoined := strings.Contains(last, "Ý đầu") && strings.Contains(last, "Ý sau")
	s.Assert(isJoined && !strings.Contains(last, "kết thúc vào"), "the last page is\n%s", last)
}
