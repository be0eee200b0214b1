package projector_test

import (
	"image"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// during returns bodies followed by the start of a new agenda item.
func during(bodies []meeting.Body, itemType meeting.ItemType, name string) []meeting.Body {
	it := meeting.NewItem{ID: "i9", Name: name, Type: itemType}
	return append(bodies, meeting.ItemInserted{NewItem: it}, meeting.ItemBegun{Item: it.ID})
}

func TestSlide_HoldsStillWhenStripGrows(t *testing.T) {
	top := func(s *story.Story) []string { return strings.Split(s.Screen(), "\n")[:12] }
	s := story.OpenMirrored(t, story.Counting(5, 5, 5, "aa---")).Show(ui.VoteScreen).Press("enter")
	before := top(s)
	s.Press("enter") // asks about an unmarked ballot paper
	isCovered := len(s.App.Controls().Slide()) < s.App.Controls().SlideHeight()
	s.Assert(isCovered && slices.Equal(top(s), before), "there is no question, or it has moved the count")

	s = story.OpenMirrored(t, story.Begun(5, 5))
	s.Find(text.WritingShow.Label[lang.Vietnamese])
	before = top(s)
	s.Show(ui.AgendaScreen).Press("space", "Ghi chép").Want("Ghi chép")
	s.Assert(slices.Equal(top(s), before), "the editor has moved the slide")
}

func TestSlide_ListsAgendaBeforeItsAdoption(t *testing.T) {
	s := story.OpenMirrored(t, during(story.Begun(5, 5), meeting.Other, "Thông qua chương trình"))
	s.WantRoom("item", "Chương trình Hội nghị", "2 Báo cáo tổng kết")
	s.Press("f5", "ctrl+u", "Thông qua chương trình", "ctrl+s")
	s.WantRoom("motion", "2 Báo cáo tổng kết", "Nội dung đề nghị: Thông qua chương trình")
}

func TestSlide_ListsTellersAndThenRules(t *testing.T) {
	bodies := story.WithSetup(story.Nominated(5, 5, 3), func(s *meeting.Setup) {
		s.Officers = []meeting.Officer{
			{ID: "o8", Role: meeting.HeadTeller, Person: meeting.Person{Honorific: "bà", Name: "Đỗ Thử"}},
			{ID: "o9", Role: meeting.Teller, Person: meeting.Person{Name: "Lý Ví", Office: "Kế toán"}},
		}
	})
	bodies = during(bodies, meeting.Tellers, "Bầu Tổ kiểm phiếu")
	const motion = "Bầu Tổ kiểm phiếu gồm bà Đỗ Thử (Tổ trưởng); Lý Ví, Kế toán"
	s := story.OpenMirrored(t, bodies).Press("f5", "ctrl+u", motion, "ctrl+s")
	s.WantRoom("motion", "Nội dung đề nghị: Bầu Tổ kiểm phiếu", "1 Bà Đỗ Thử (Tổ trưởng)", "2 Lý Ví Kế toán")
	s.CountHands("+")
	s.WantRoom("rules", "Bầu Tổ kiểm phiếu: Thông qua", "• Điều kiện: đạt trên 1/2 tổng số đơn vị thành viên")

	const other = "Bầu Tổ kiểm phiếu gồm ông Ngô Giả"
	story.OpenMirrored(t, bodies).Press("f5", "ctrl+u", other, "ctrl+s").WantRoom("motion", other)
}

func TestSlide_ShowsWithdrawalUntilListCloses(t *testing.T) {
	bodies, election := story.Begun(5, 5), story.Conference(5).Elections[0].ID
	for i, id := range []meeting.ID{"x1", "x2"} {
		nominee := meeting.NewNominee{ID: id, Unit: story.MemberID(i + 1)}
		bodies = append(bodies, meeting.Nominated{Election: election, NewNominee: nominee})
	}
	bodies = append(bodies, meeting.NomineeRuled{Election: election, Nominee: "x1", Standing: meeting.Withdrawn})
	story.Open(t, bodies).WantRoom("nominees", "1 "+story.MemberNames[1], "Xin rút: "+story.MemberNames[0])
	s := story.Open(t, append(bodies, meeting.NominationsClosed{Election: election}))
	s.WantRoom("nominees", "Danh sách đã chốt: Cờ thi đua Ngành", "1 "+story.MemberNames[1])
	p, _ := s.App.RoomPicture()
	s.Assert(len(p.Rows) == 1, "the closed list is\n%s", p)
}

func TestReport_IsOfferedAtItsItemAndShowsTable(t *testing.T) {
	const table = "| Chỉ tiêu | Năm trước |\n|---|---|\n| Hồ sơ | 412 |\n| Sáng kiến | 57 |"
	s := story.OpenMirrored(t, story.Begun(5, 4)).Show(ui.AgendaScreen).SelectItem(1).Press("space")
	s.Send(tea.PasteMsg{Content: table})
	s.Press("esc").SelectItem(1).Press("enter").WantText(text.ShowReport)
	s.Show(ui.AttendanceScreen).Press("end", "space").WantText(text.ShowReport) // a member arrives late
	s.Press("f2", "trinh bay", "enter", "bao cao", "enter", "tab", "Trần Thị Bình", "f4").WantText(text.ShowReport)
	s.WantNoEvents(func() { s.Press("f4") })
	s.WantRoom("text", "Chỉ tiêu Năm trước", "Hồ sơ 412", "Sáng kiến 57")
	s.WantNot(text.ShowReport[lang.Vietnamese])

	s = story.OpenMirrored(t, story.Begun(5, 5)).Press("f4", "1", "space")
	s.Send(tea.PasteMsg{Content: table})
	s.Press("esc").WantNot(text.ShowReport[lang.Vietnamese])
}

func TestBackground_UnusablePictureIsReported(t *testing.T) {
	s := story.Open(t, story.Created(5), func(o *tui.Options) {
		o.Slides.Artwork = func() (_, _ image.Image, err error) {
			return nil, nil, lang.Errorf(nil, lang.Same("Tệp background.png bị hỏng."))
		}
	})
	s.Send(tea.ImageSupportMsg{Protocol: tea.ImageProtocolSixel, CellWidth: 10, CellHeight: 20})
	s.Want("background.png bị hỏng")
}
