package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestNameList_IsOfferedInPlaceOfOneName(t *testing.T) {
	want := []string{"Lê Văn An", "Trần Thị Bình", "Vũ Hà"}
	last := func(names []string) []string { return names[max(0, len(names)-len(want)):] }
	for name, c := range map[string]struct {
		events []meeting.Body
		keys   string
		names  func(*meeting.Meeting) []string
	}{
		"member": {story.Created(5), "2 +", func(m *meeting.Meeting) []string {
			return slice.Map(m.Units, func(u *meeting.Unit) string { return u.Name })
		}},
		"guest": {story.Created(5), "2 right +", func(m *meeting.Meeting) []string {
			return slice.Map(m.Guests, func(g meeting.Guest) string { return g.Person.Name })
		}},
		"officer": {story.Created(5), "2 left +", func(m *meeting.Meeting) []string {
			return slice.Map(m.Officers, func(o meeting.Officer) string { return o.Person.Name })
		}},
		"speaker": {story.Begun(5, 5), "3 +", func(m *meeting.Meeting) []string {
			return slice.Map(m.Speeches, func(s *meeting.Speech) string { return s.Speaker })
		}},
		"nominee": {story.Begun(5, 5), "4 +", func(m *meeting.Meeting) []string {
			return slice.Map(m.Elections[0].Nominees, m.NomineeName)
		}},
	} {
		for way, paste := range map[string]func(*story.Story){
			"bracketed":  func(s *story.Story) { s.Paste("1. Lê Văn An\n2. Trần Thị Bình\n\n3. Vũ Hà\n") },
			"semicolons": func(s *story.Story) { s.Paste(strings.Join(want, "; ")) },
			"as keys":    func(s *story.Story) { storytest.SendBurst(s, strings.Join(want, "\r")+"\r") },
		} {
			t.Run(name+"/"+way, func(t *testing.T) {
				s := storytest.OnWindowsConsole(t, c.events)
				for _, key := range story.Keys(c.keys) {
					s.Press(key).FireTimers()
				}
				s.WantNoEvents(func() { paste(s) })
				s.Want(want...)
				if s.Press("f4").AsksForVoters() {
					s.Press("8", "f4")
				}
				s.Assert(slices.Equal(last(c.names(s.M())), want), "the names are %q", c.names(s.M()))
			})
		}
	}
}

func TestNameList_RecognisesMembersAndNamesStrangers(t *testing.T) {
	s := storytest.OnWindowsConsole(t, story.Begun(5, 5))
	s.Show(ui.NominationsScreen).FireTimers()
	storytest.SendBurst(s, "Thanh tra Bộ\t0912\rVũ Hà") // its first letter opens the picker
	s.WantText(text.NameListStrangers, "Vũ Hà")
	nominees := s.Press("f4").M().Elections[0].Nominees
	s.Assert(len(nominees) == 2 && nominees[0].Unit != "" && nominees[1].Name == "Vũ Hà", "got %+v", nominees)
}

func TestNameList_AsksWhichNameIfOnlyOneFits(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Sign("+").Press("thanh tra", "tab")
	s.Paste("- Lê Văn An\n- Văn phòng Bộ")
	s.WantText(text.NameListChoose)
	by := s.Press("down", "down", "enter", "f4").M().Elections[0].Nominees[0].By
	s.Assert(by == "Văn phòng Bộ", "the proposer is %q", by)
}

func TestNameList_KeepsSeveralOwnersApart(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.DecisionsScreen).Press("left").Sign("+").Press("Gửi báo cáo", "tab")
	s.Paste("Thanh tra Bộ\nVăn phòng Bộ")
	owner := s.Press("f4").M().Actions[0].Owner
	s.Assert(owner == "Thanh tra Bộ, Văn phòng Bộ", "the owner is %q", owner)
}

func TestFirstMemberList_ComesBackAfterEsc(t *testing.T) {
	t.Parallel()
	s := story.Open(t, nil)
	s.CreateMeeting("Hội nghị", "Cụm 2")
	s.Press("f4", "esc").Show(ui.AttendanceScreen).Want(story.Truncate(text.UnitsNone[lang.Vietnamese], 40))
	s.Press("enter").Paste("Sở Nội vụ\nSở Tài chính")
	s.Press("ctrl+s", "2", "f4")
	m := s.Backend.Replay(t, s.MeetingIDs()[0])
	s.Assert(len(m.Units) == 2, "there are %d members", len(m.Units))
}

func TestNominees_PastedHeadingsAreDropped(t *testing.T) {
	t.Parallel()
	h := clusterAt(t, "Bỏ phiếu đề nghị tặng Giấy khen cho 02 tập thể, cá nhân")
	for list, want := range map[string]int{
		"STT\tHọ và tên\tChức vụ\tThành tích nổi bật\n1\tKim Thị Phi\tKế toán\t\n2\tBùi Văn Trí\tThủ quỹ\t": 2,
		"DANH SÁCH ĐỀ NGHỊ\nSTT\tĐơn vị\n1\tVụ Gió\n2\tCục Nắng":                                            2,
		"STT\tTên tập thể\n1\tVụ Gió\nSTT\tHọ và tên\n1\tKim Thị Phi":                                       2,
		"Vụ Gió\nHọ và tên\tChức vụ\nKim Thị Phi\tKế toán":                                                  2,
		"H Bia Niê\tGiáo viên\tTổ 1\nY Moan\tGiáo viên\tTổ chuyên môn":                                      2,
		"1. Lê Thị An\nVỤ GIÓ\nTT\tTên tập thể\tThành tích\n1\tCục Nắng\t":                                  3,
		"Đại diện Sở Mây\tKhách mời\nChi đoàn\tThành viên":                                                  2,
		"Tổ chuyên môn\nVăn phòng\nĐơn vị 1":                                                                3,
	} {
		s := h.Open().Press("f4")
		s.Paste(list)
		got := len(s.Press("f4").M().Elections[0].Nominees)
		s.Assert(got == want, "%q gives %d nominees", list, got)
	}
}
