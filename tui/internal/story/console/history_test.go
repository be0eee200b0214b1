package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestHistory_DescribesAndFiltersEvents(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-")).Show(ui.AttendanceScreen)
	s.Press("ctrl+e", "esc").Show(ui.AgendaScreen).Press("ctrl+e")
	s.Fill(story.Keep, "Tổ trưởng")
	s.Press("ctrl+z", "f3")
	n := s.Backend.EventCount()
	s.WantText(text.PickCount, n, n)
	s.Want("hoàn tác: sửa mục: Bỏ phiếu", "đã hoàn tác", "ghi phiếu 1: Cờ thi đua Ngành · ✓ Văn",
		"đề cử: Văn phòng Bộ")
	s.Type("ghi phieu co") // filter by text, without diacritics
	s.WantText(text.PickCount, 1, n)
	s.Press("ctrl+u", "right", "right") // filter by type: attendance
	s.Want("Điểm danh", "điểm danh, có mặt: 5 đơn vị (Văn phòng Bộ")
	s.WantNot("ghi phiếu")
	s.Press("left", "end")
	s.WantNot("đề cử")
	s.Press("esc")
	s.WantNot("Nhật ký")
}

func TestUndo_HelpAndMenuNameTheEvent(t *testing.T) {
	s := story.Open(t, story.Begun(5, 3)).Press("f1", "right", "pgdown")
	s.Want("Hoàn tác điểm danh, có mặt: Văn phòng Bộ")
	s.Press("esc", "ctrl+z", "f2", "lam lai")
	s.Want("Làm lại điểm danh, có mặt: Văn phòng Bộ")
}

// The printed fingerprint, the full hash and a prefix of it all find the event.
func TestHistory_SearchesByFingerprint(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-"))
	events, _ := s.Backend.Events(story.MeetingID)
	n := len(events)
	for _, code := range []string{events[3].Hash.Fingerprint(), events[3].Hash.String(), events[3].Hash.String()[:8]} {
		s.Press("f3")
		s.Type(code)
		s.WantText(text.PickCount, 1, n)
		s.Want("bắt đầu mục: Bỏ phiếu")
		s.Press("esc")
	}
}

func TestHistory_ShowsEventDetails(t *testing.T) {
	s := story.Open(t, story.Begun(13, 13)).Press("f3", "enter", "enter")
	s.Want(text.EventNumber.In(lang.Vietnamese, 3), "có mặt: 13 đơn vị", "Văn phòng Đảng - Đoàn thể",
		s.M().Head().Hash.String()[:60])
	s.Press("esc")
	s.Want(text.HistoryName[lang.Vietnamese]) // back in the list
	s.WantNot(text.EventNumber.In(lang.Vietnamese, 3))
	s.Resize(300, 30)
	s.Want("Văn phòng Bộ, Vụ Tổ chức cán bộ, Vụ Hợp tác quốc tế, Thanh tra Bộ, " +
		"Cục Công nghệ thông tin, Vụ Pháp luật hình sự")
}

func TestHistory_UsesOldNamesOfRemovedAndRenamedMembers(t *testing.T) {
	changed := meeting.NewUnit{
		ID: story.MemberID(2), Name: "Vụ Tổ chức", Representative: meeting.Person{Office: "Đại diện Vụ Tổ chức cán bộ"},
	}
	s := story.Open(t,
		append(story.Created(5), meeting.UnitRemoved{Unit: story.MemberID(1)}, meeting.UnitChanged{NewUnit: changed})).
		Press("f3")
	s.Want("xóa đơn vị: Văn phòng Bộ", "Vụ Tổ chức cán bộ → Vụ Tổ chức")
}

// The history hides the marks on ballot papers while the totals are sealed. It
// hides both marks and notes while the room shares the secretary's screen.
func TestHistory_HidesMarksAndNotes(t *testing.T) {
	sealed := append(story.WithRule(func(r *meeting.Rule) { r.Sealed = true }),
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward},
		meeting.PapersIssued{Round: "r1", Issued: 5}, meeting.PaperSealed{Round: "r1", Marks: story.Marks("aa-")})
	s := story.Open(t, sealed).Press("f3")
	s.Want("ghi phiếu 1")
	s.WantNot("· ✓")

	note := "Ồn ào, khó nghe"
	s = story.Open(t, append(story.Counting(5, 5, 3, "aa-"), meeting.ItemNoted{Item: story.ItemID(1), Note: note})).
		Press("f3")
	s.Want(note, "✓ Văn")
	s.Press("esc")
	s.UseOneScreen()
	s.Press("f3").WantStrip(text.StripNeedsF9[lang.Vietnamese])
	s.WantNot(note, "✓ Văn", "ghi diễn biến")
	s.Press("f9")
	s.Want("ghi diễn biến")
	s.WantNot(note, "· ✓")
}

func TestHistory_TranslatesAuthor(t *testing.T) {
	s := story.Open(t, story.Created(5)).Press("f3")
	s.Want("người ghi: thư ký")
	s.WantNot("secretary")
}

// If the events span several days, a row shows its day and the details below
// show the year too.
func TestHistory_ShowsDateAcrossDays(t *testing.T) {
	s := story.Open(t, story.Created(5))
	s.WaitMinutes(24 * 60)
	s.Show(ui.AttendanceScreen).Press("space", "f3")
	s.Want("19/12  Ctrl+Z sẽ hoàn tác · điểm danh", "lúc 14:00 ngày 19/12/2020", "14:00  lập hội nghị")
	s.Type("19/12/2020")
	s.WantText(text.PickCount, 1, 2)
}
