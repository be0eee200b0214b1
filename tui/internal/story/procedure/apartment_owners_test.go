package procedure_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// openFlatsWithProxies returns a meeting of four flats, at the door. Flat 101 is
// present, and holds the proxies of flats 102 and 103.
func openFlatsWithProxies(t *testing.T) *story.Story {
	t.Helper()
	s := storytest.OpenOfType(t, lang.Vietnamese, "chung-cu", storytest.BlockOfFlats()[:5]...)
	s.Show(ui.AgendaScreen).Press("enter").FinishItem().Show(ui.AttendanceScreen).Press("ctrl+d")
	storytest.PickEach(s, "101")
	for _, flat := range []string{"102", "103"} {
		storytest.PickEach(s, "101")
		s.Press("enter")
		storytest.PickEach(s, flat)
		s.Press("ctrl+s")
	}
	return s
}

func TestMinutes_ReportRepresentedMembersAndEndedProxies(t *testing.T) {
	t.Parallel()
	s := openFlatsWithProxies(t)
	s.Press("esc")
	s.Want("Điểm danh 1 căn hộ còn lại")
	s.Press("f4", "up", "enter") // mark flat 104 absent
	s.Assert(s.M().Counted(meeting.Unmarked) == 2, "the flats that gave a proxy were marked too")
	s.Press("f8")
	s.WantText(text.Missing)
	s.WantNot("chưa điểm danh")
	s.Press("esc").Show(ui.AttendanceScreen).Press("home", "down", "enter", "vang khong", "enter")
	s.Show(ui.AgendaScreen).SelectItem(2).Press("enter")
	s.Show(ui.AttendanceScreen).Press("ctrl+d")
	storytest.PickEach(s, "103")
	s.Press("esc")
	s.Assert(s.M().Units[1].Status == meeting.Absent, "flat 102 is %v", s.M().Units[1].Status)
	rounding := "Mỗi m² tính một phiếu; phần lẻ của từng căn hộ được làm tròn xuống."
	arrived := "Sau khi điểm danh, 01 căn hộ đã ủy quyền đến dự trực tiếp."
	s.WantMinutes("Lê Mẫu Bình (ủy quyền cho Lê Mẫu An)", "Vắng không lý do: Lê Mẫu Dũng, Căn 104.",
		"Lê Mẫu Chi, Căn 103 (đến lúc ", "Lê Mẫu Chi (ủy quyền cho Lê Mẫu An; ủy quyền chấm dứt lúc ", "trong đó 02 căn hộ ủy quyền",
		arrived, rounding)
	storytest.WantDocument(t, paper.KindNamed("registration").Build(s.M()), "trong đó 01 căn hộ ủy quyền", arrived,
		rounding)
}

func TestDoor_AddsProxyOnlyWithHolder(t *testing.T) {
	t.Parallel()
	s := openFlatsWithProxies(t)
	s.Press("down", "enter").Want(text.DoorWhose.In(lang.Vietnamese))
	s.WantRow("Lê Mẫu Bình", "đã ủy quyền cho Lê Mẫu An")
	storytest.PickEach(s, "104")
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.Want("Hãy ghi tên người cầm thẻ")
}

func TestImport_PreviewsFlats(t *testing.T) {
	t.Parallel()
	s := storytest.OpenOfType(t, lang.Vietnamese, "chung-cu", storytest.BlockOfFlats()[:3]...)
	s.SetRosterFile("can-ho.xlsx", story.Roster([]string{"Căn hộ", "Chủ sở hữu", "Diện tích (m²)"},
		[]string{"A203", "Ngô Thị Mẫu", "102,65"}, []string{"A204", "Bùi Văn Thử", "47,8"}))
	s.Press("ctrl+o")
	storytest.PickEach(s, "can-ho.xlsx")
	s.WantRow("căn hộ", "chủ sở hữu", "diện tích (m²)")
	s.Want("tròn xuống")
	s.WantNot("tự chấm", "chức vụ")
}
