package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// nomineesOf returns the names on the first list of nominees.
func nomineesOf(s *story.Story) string {
	return strings.Join(meeting.Names(s.M().Candidates(s.M().Elections[0])), "; ")
}

func TestNameField_NewNameIsTypedOnce(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5))
	s.Show(ui.SpeakersScreen).Sign("+").Press("Zed Quillon").Want("New name")
	s.Press("enter", "esc").Show(ui.NominationsScreen).Sign("+").Press("Zed", "right", "enter", "Zed Quill", "enter")
	s.Assert(nomineesOf(s) == "Zed Quillon; Zed Quill", "the nominees are %s", nomineesOf(s))

	s.Press("esc").Choose(text.ChairHand).Press("Yan Ode").Want("New name")
	s.Press("enter", "enter").Choose(text.ChairHand).Press("Zed Quilon", "enter").Want("Zed Quillon")
	s.Press("right", "enter", "enter")
	chairs := s.M().Handovers
	s.Assert(len(chairs) == 2 && chairs[0].Who == "Yan Ode" && chairs[1].Who == "Zed Quillon", "%+v", chairs)
}

func TestNameField_OffersNobodyFromConfidentialBusiness(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, append(story.Committee(5), meeting.ItemBegun{Item: story.ItemID(2)},
		meeting.ConfidentialitySet{Item: story.ItemID(2), Confidential: true},
		meeting.ActionGiven{ID: "d1", Text: "Sue", Owner: "Zed Quillon"},
		meeting.ItemBegun{Item: story.ItemID(3)}))
	s.Show(ui.NominationsScreen).Sign("+").Press("Zed").WantNot("Quillon")
	s.Want("▸ “Zed”")
}

func TestNameField_TakesInitialsAndReplacesRefusedName(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.WithSetup(story.Begun(3, 3), func(s *meeting.Setup) {
		s.Units[0].Name, s.Units[1].Name, s.Units[2].Name = "Phòng Mây", "Phòng Gió", "Phòng Thi đua - Khen thưởng"
	}))
	storytest.PickEach(s.Show(ui.NominationsScreen).Sign("+"), "tđkt", "phong", "gio", "gio", "Phòng Mâyy", "may")
	s.Assert(nomineesOf(s) == "Phòng Thi đua - Khen thưởng; Phòng Gió; Phòng Mây", "%s", nomineesOf(s))
}

func TestNameField_PastedPositionStaysOutOfTheName(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).Sign("+")
	s.Paste("Đỗ Thị Mẫu\tGiáo viên\nTạ Văn Thử\tKế toán\nTạ Văn Thử\tBảo vệ\nPhòng Tổ chức, Vụ Mây")
	s.Press("ctrl+s")
	want := "Đỗ Thị Mẫu; Tạ Văn Thử (Kế toán); Tạ Văn Thử (Bảo vệ); Phòng Tổ chức, Vụ Mây"
	s.Assert(nomineesOf(s) == want, "the nominees are %s", nomineesOf(s))
	m := s.M().AsOf(s.M().Head().Seq)
	storytest.TryToRecord(m, meeting.NominationsClosed{Election: story.MinistryAward},
		meeting.ResultStated{
			ID: "r1", Election: story.MinistryAward, Winners: []meeting.ID{m.Elections[0].Nominees[0].ID},
		})
	list := storytest.MarkdownText(t, paper.KindNamed("list").Build(m)[0])
	s.Assert(strings.Contains(list, "| Giáo viên"), "the list lacks the position:\n%s", list)
}

func TestRollCall_SubstituteMakesMemberPresent(t *testing.T) {
	t.Parallel()
	for status, bodies := range map[meeting.Status][]meeting.Body{
		meeting.Present: story.Begun(5, 4), meeting.Unmarked: story.Created(5),
	} {
		s := story.Open(t, bodies).Show(ui.AttendanceScreen).
			Press("end", "enter", "dự thay", "enter", "Lê Văn Na", "ctrl+s")
		u := s.M().Units[4]
		s.Assert(u.Status == status && u.Substitute.Name == "Lê Văn Na", "the member is %+v", u)
		u = s.Press("ctrl+z").M().Units[4]
		s.Assert(u.Status == meeting.Unmarked && u.Substitute.IsZero(), "after one undo, the member is %+v", u)
	}
}

func TestRollCall_RestAreLateOnlyAfterFirstVote(t *testing.T) {
	t.Parallel()
	vote := meeting.ResultStated{ID: "r1", Question: "Mua bàn", Word: meeting.WordAgreed}
	for _, business := range [][]meeting.Body{nil, {vote}} {
		s := story.Open(t, append(story.Begun(9, 6), business...))
		s.WaitMinutes(5)
		s.Show(ui.AgendaScreen).SelectItem(1).Press("enter").WaitMinutes(5)
		m := s.Show(ui.AttendanceScreen).Press("end", "space", "ctrl+a").M()
		s.Assert(m.Present() == 9 && m.Late(m.Units[8]), "the member who came alone is not late")
		s.Assert(m.Late(m.Units[7]) == (business != nil), "wrong after %d votes", len(business))
		s.Assert(s.Press("ctrl+z").M().Present() == 7, "one undo did not unmark the rest")
	}
}

func TestNameField_SaysWhomAPastedNamesakeIsTakenFor(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5)).Show(ui.NominationsScreen).Sign("+")
	s.Paste("Priya Nair\tCaretaker")
	s.Want("“Priya Nair, Caretaker” is taken for")
}

func TestNameField_AsksWhichNamesakeOrWhoseInitials(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.WithSetup(story.Begun(3, 3), func(s *meeting.Setup) {
		s.Units[0].Representative.Name, s.Units[1].Representative.Name = "Đỗ Lan", "Đỗ Lan"
	}))
	s.WantNoEvents(func() {
		s.Show(ui.AttendanceScreen).Press("left").Sign("+").Press("đl", "ctrl+s").Want("→ Đỗ Lan")
		s.Press("right", "ctrl+s").Want("Several people have this name")
	})
}
