package procedure_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// openDoorForOwnerOfThree returns a meeting of flat owners at the door. The name of the
// owner of flat 103 is also on flats 104 and 105.
func openDoorForOwnerOfThree(t *testing.T) *story.Story {
	t.Helper()
	s := storytest.OpenOfType(t, lang.Vietnamese, "chung-cu", "Căn hộ\tChủ sở hữu\tDiện tích (m²)",
		"101\tNguyễn Văn An\t100",
		"102\tLê Văn Cương\t60", "103\tLê Văn Cường\t50", "104\tLê Văn Cường\t40", "105\tLê Văn Cường\t30")
	return s.Show(ui.AgendaScreen).Press("enter").FinishItem().Show(ui.AttendanceScreen).Press("ctrl+d")
}

func TestDoor_OffersOwnersOtherFlats(t *testing.T) {
	t.Parallel()
	s := openDoorForOwnerOfThree(t)
	storytest.PickEach(s, "103")
	s.Want("thẻ số 3, 50 phiếu", "Căn 104", "Căn 105")
	s.WantRow("Có, tất cả", "70 phiếu")
	s.Assert(s.M().Present() == 1, "a flat was registered without being confirmed")
	s.Press("down", "enter").Want("Đã đăng ký Lê Văn Cường: các thẻ số 3, 4, 5; cộng 120 phiếu.")
	storytest.PickEach(s, "104")
	s.Press("down", "enter", "down", "enter") // he leaves, with all his flats
	s.Assert(s.M().Counted(meeting.Left) == 3, "%d flats have left", s.M().Counted(meeting.Left))
}

func TestDoor_LeavesNamesakeUnmarked(t *testing.T) {
	t.Parallel()
	s := openDoorForOwnerOfThree(t)
	storytest.PickEach(s, "103", "105")
	s.Press("enter").Want("các thẻ số 3, 5; cộng 80 phiếu.")
	storytest.PickEach(s, "101")
	s.Want("Đã đăng ký Nguyễn Văn An: thẻ số 1, 100 phiếu.")
	s.Assert(s.M().Units[3].Status == meeting.Unmarked, "the namesake's flat is %q", s.M().Units[3].Status)
}

func TestDoor_CardNumberNeverChoosesAllNamesakes(t *testing.T) {
	t.Parallel()
	s := storytest.OpenOfType(t, lang.Vietnamese, "chung-cu", "Căn hộ\tChủ sở hữu\tDiện tích (m²)",
		"A\tLê Văn Cường\t50", "B\tLê Văn Cường\t40", "C\tLê Văn Cường\t30")
	s.Show(ui.AgendaScreen).Press("enter").FinishItem().Show(ui.AttendanceScreen).Press("ctrl+d")
	storytest.PickEach(s, "1", "2")
	units := s.M().Units
	s.Assert(units[1].Status == meeting.Present && units[2].Status == meeting.Unmarked,
		"cards 2 and 3 are %q and %q", units[1].Status, units[2].Status)
}
