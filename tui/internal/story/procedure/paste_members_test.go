package procedure_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// submitMembers creates a meeting, and submits lines as its pasted list of members.
func submitMembers(t *testing.T, lines ...string) *story.Story {
	t.Helper()
	s := story.Open(t, nil)
	storytest.CreateMeeting(s, "Cụm 2")
	s.Press("f4").Paste(strings.Join(lines, "\n"))
	return s.Press("ctrl+s")
}

func TestPastedMembers_UseHeaderRow(t *testing.T) {
	s := story.Open(t, nil)
	storytest.CreateMeeting(s, "Cụm 2")
	s.Press("f4")
	s.Paste("STT\tTên đơn vị\tĐiện thoại\tChức vụ\tHọ và tên\n" +
		"1\tVăn phòng Bộ\t024 1080\tChánh Văn phòng\tông Nguyễn Văn An\n\tThanh tra Bộ\tgọi sau\t\t")
	s.Press("ctrl+s")
	s.Want("danh sách đã dán", "“gọi sau” không phải")
	s.Press("esc", "ctrl+u")
	s.Paste("\tThanh tra Bộ\t0912 345 678\t\t")
	s.Press("ctrl+s", "2", "f4")
	m := storytest.LastMeeting(s)
	s.Assert(len(m.Units) == 2 && m.Units[0].Name == "Văn phòng Bộ" && m.Units[1].Name == "Thanh tra Bộ",
		"the members are %+v", m.Units)
	first := meeting.Person{Honorific: "ông", Name: "Nguyễn Văn An", Office: "Chánh Văn phòng"}
	s.Assert(m.Units[0].Representative == first && m.Units[0].Phone == "024 1080", "the first one is %+v", m.Units[0])
	s.Assert(m.Units[1].Representative.IsZero() && m.Units[1].Phone == "0912 345 678", "the second one is %+v",
		m.Units[1])
}

func TestPastedMembers_SkipTitlesSectionsAndTotals(t *testing.T) {
	s := submitMembers(t,
		"DANH SÁCH ĐƠN VỊ\t\t\t\t\t",
		"STT\tTên đơn vị\tHọ và tên\tChức vụ\tĐiện thoại\tĐiểm tự chấm",
		"I\tKHỐI VỤ\t\t\t\t",
		"1\tVụ A\tÔng Nguyễn Văn A\tVụ trưởng\t0912.345.678\t95,5",
		"2\tVụ B\tBà Trần B\tVụ trưởng\t\t90",
		"\tTổng cộng\t\t\t\t185,5")
	m := storytest.LastMeeting(s.Press("2", "f4"))
	s.Assert(len(m.Units) == 2 && m.Units[0].Phone == "0912.345.678" && m.Units[1].Representative.Name == "Trần B",
		"the members are %+v", m.Units)
}

func TestPastedMembers_SkipSectionsAndTotalsWithoutHeader(t *testing.T) {
	for name, lines := range map[string][]string{
		"columns": {"I\tKHỐI VỤ\t\t\t", "1\tVụ A\tÔng Nguyễn Văn A\tVụ trưởng\t0912.345.678", "2\tVụ B\tBà Trần B\tVụ trưởng\t", "\tTổng cộng\t\t\t"},
		"lines":   {"I. Khối vụ", "1. Vụ A | Ông Nguyễn Văn A, Vụ trưởng | 0912.345.678", "2. Vụ B | Bà Trần B | Vụ trưởng", "Tổng cộng: 2"},
		"roman":   {"I. Vụ A | Ông Nguyễn Văn A, Vụ trưởng | 0912.345.678", "II. Vụ B | Bà Trần B, Vụ trưởng"},
	} {
		t.Run(name, func(t *testing.T) {
			s := story.Open(t, nil)
			m := storytest.CreateMeeting(s, "Cụm 2", lines...)
			s.Assert(len(m.Units) == 2 && m.Units[0].Name == "Vụ A" && m.Units[1].Name == "Vụ B" &&
				m.Units[0].Phone == "0912.345.678",
				"the members are %+v", m.Units)
			want := meeting.Person{Honorific: "bà", Name: "Trần B", Office: "Vụ trưởng"}
			s.Assert(m.Units[1].Representative == want, "the second one is %+v", m.Units[1])
		})
	}
}

func TestPastedMembers_ReportInvalidLine(t *testing.T) {
	for _, c := range []struct {
		lines []string
		want  string
	}{
		{[]string{"Văn phòng Bộ", "| ông Nguyễn Văn An"}, "Dòng 2 (“ông Nguyễn Văn An”): thiếu tên đơn vị"},
		{
			[]string{"Văn phòng Bộ", "", "Thanh tra Bộ | 09123x | 12"},
			"“12” không phải",
		},
		{
			[]string{"STT\tĐơn vị\tĐiện thoại", "1\tVụ A\t024 1080", "2\t\t024 1081"},
			"Dòng 3, cột 2 (“2 | | 024 1081”): thiếu tên đơn vị",
		},
		{[]string{"Tổng cộng"}, "Dòng 1: “Tổng cộng” (dòng tổng), bỏ qua."},
		{[]string{"STT\tĐơn vị\tĐiện thoại", "\tTổng cộng\t"}, "không tìm thấy đơn vị nào"},
	} {
		s := submitMembers(t, c.lines...)
		s.Want(c.want)
		m := storytest.LastMeeting(s)
		s.Assert(len(m.Units) == 0, "the members are %+v", m.Units)
	}
}

func TestPastedMembers_RecognisePhoneInAnyColumn(t *testing.T) {
	s := story.Open(t, nil)
	m := storytest.CreateMeeting(s, "Cụm 2", "Văn phòng Bộ | Nguyễn Văn An | 0912 345 678",
		"Thanh tra Bộ |  | 024 1080",
		"Cục Kế hoạch\tbà Lê Bình\tCục trưởng\t0912 345 679")
	for i, want := range []struct {
		who   meeting.Person
		phone string
	}{
		{meeting.Person{Name: "Nguyễn Văn An"}, "0912 345 678"},
		{meeting.Person{}, "024 1080"},
		{meeting.Person{Honorific: "bà", Name: "Lê Bình", Office: "Cục trưởng"}, "0912 345 679"},
	} {
		u := m.Units[i]
		s.Assert(u.Representative == want.who && u.Phone == want.phone, "%s has %+v, telephone %q", u.Name,
			u.Representative, u.Phone)
	}
}

func TestPastedMembers_AttendanceListAddsNobodyUnseen(t *testing.T) {
	for pasted, want := range map[string]string{
		"Directors Present: Ada Q., Bo R., Cy S.\nAlso present: Di Thorn": "“Directors Present:” is not a name",
		"Present: Ada Quill, Bo Reed, Cy Sedge":                           "“Present:” is not a name",
		"Ada Quill\nAlso present:\nDi Thorn":                              text.VotersDoubtful[lang.English],
		"Ada Quill\nAlso present:\nDi Thorn, Bo Reed, Cy Sedge":           "Line 2: “Also present:”",
		"Ada Quill, Bo Reed, Cy Sedge\nDi Thorn":                          text.RosterPasted[lang.English],
	} {
		s := story.OpenIn(t, lang.English, story.Committee(5)[:1]).Show(ui.AttendanceScreen).Choose(text.MembersList)
		s.Paste(pasted)
		s.WantNoEvents(func() { s.Press("f4") })
		s.Want(want)
	}
}

// longList returns 150 lines with a name, followed by the given lines.
func longList(last ...string) string {
	var lines []string
	for i := range 150 {
		lines = append(lines, fmt.Sprintf("Chi cục Mẫu %d", i+1))
	}
	return strings.Join(append(lines, last...), "\n")
}

// pasteLongList pastes a [longList] into the members' form of a new meeting.
func pasteLongList(t *testing.T, last ...string) *story.Story {
	t.Helper()
	s := story.Open(t, nil)
	storytest.CreateMeeting(s, "Cụm 2")
	s.Press("f4")
	s.Paste(longList(last...))
	return s
}

func TestPastedMembers_RefusedLongListKeepsFormBelow(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Created(3)).Show(ui.AttendanceScreen).Press("+")
	s.Paste(longList("| ông Lê Văn Mẫu"))
	s.Press("ctrl+s").Want("thiếu tên đơn vị")

	s.Press("esc", "esc").Want("─ Thêm đơn vị")
}

func TestPastedMembers_RefusedLongListReturnsToForm(t *testing.T) {
	t.Parallel()
	const refusal = "Dòng 151 (“ông Lê Văn Mẫu”): thiếu tên đơn vị"
	s := pasteLongList(t, "| ông Lê Văn Mẫu")
	s.Press("ctrl+s").Want(refusal, "Chi cục Mẫu 150")

	s.Press("esc").WantNot(refusal)
	s.Press("f4", "ctrl+u", "ctrl+s", "1", "5", "0", "f4")
	s.Assert(len(storytest.LastMeeting(s).Units) == 150, "the corrected list is not saved")
}

func TestPastedMembers_DoubtfulLongListIsPreviewed(t *testing.T) {
	t.Parallel()
	s := pasteLongList(t, "Khách mời:")
	s.Press("ctrl+s").WantText(text.RosterPasted)

	s.Press("esc").Want("Chi cục Mẫu 150", "Khách mời:")
	s.Press("ctrl+s", "1", "5", "0", "f4")
	s.Assert(len(storytest.LastMeeting(s).Units) == 150, "the members are not saved")
}

func TestPastedMembers_LongListJoinsCorrection(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.AttendanceScreen).Choose(text.CorrectThis)
	s.ChooseRow("Chỗ khác…")
	s.ChooseRow("Danh sách thiếu một thành viên")
	s.Choose(text.MembersList).Paste(longList())

	s.Press("ctrl+s").WantText(text.RosterImported, 150, 0)
	s.Assert(len(s.M().Units) == 5, "the members are saved before the correction is")
}
