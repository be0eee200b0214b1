package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// twoGuests returns a reporter, and then a deputy minister.
func twoGuests() []meeting.Guest {
	return []meeting.Guest{
		{ID: "reporter", Person: meeting.Person{Name: "Hồ Văn Tin", Office: "Phóng viên"}},
		{ID: "leader", Person: meeting.Person{Name: "Mai Văn Khách", Office: "Thứ trưởng"}},
	}
}

// atDirections opens a conference at its item for directions, which has the given presenter.
func atDirections(t *testing.T, presenter string, more ...meeting.Body) *story.Story {
	t.Helper()
	created := story.WithSetup(meetingOfType(meeting.Templates()[0], meeting.ConciseMinutes), func(s *meeting.Setup) {
		s.Guests, s.Elections = twoGuests(), nil
		s.Units[1].Name, s.Units[1].Representative = "Vụ Hai", meeting.Person{Name: "An Văn Hai", Office: "Vụ trưởng"}
		s.Items = []meeting.NewItem{
			{ID: "directions", Name: "Phát biểu chỉ đạo", Type: meeting.Directing, Who: presenter},
			{ID: "other", Name: "Việc khác", Type: meeting.Other},
		}
	})
	return story.OpenIn(t, lang.English, append(openingEvents(created, false), more...))
}

func wantAssigners(s *story.Story, want ...string) {
	s.T.Helper()
	m := s.M()
	s.Assert(len(m.Actions) == len(want), "there are %d actions", len(m.Actions))
	for i, a := range m.Actions {
		by, _, _ := strings.Cut(m.AssignerOf(a), ",")
		s.Assert(by == want[i], "%q is assigned by %q", a.Text, by)
	}
}

func TestDirections_ProposeOnlyOneNamedPresenter(t *testing.T) {
	t.Parallel()
	for _, presenter := range []string{
		"", "Lãnh đạo cấp trên", "Đ/c Mai Văn Khách; Đ/c An Văn Hai",
		"Đ/c Mai Văn Khách, Đ/c An Văn Hai", "Đ/c Tạ Văn Quý, Đ/c Lý Thị Mơ", "Mai Văn Khách, An Văn Hai",
	} {
		s := atDirections(t, presenter)
		s.WantNoEvents(func() { s.Press("f4", "enter") })
		s.Want("Hồ Văn Tin", "Mai Văn Khách", "An Văn Hai")
	}
	for _, presenter := range []string{"Mai Văn Khách", "An Văn Hai"} {
		s := atDirections(t, "Đ/c "+presenter).Press("f4", "enter", "Cần nhân rộng các điển hình.", "f4")
		wantAssigners(s.Press("ctrl+y"), presenter)
	}
}

// afterLateNaming returns a story in which the speaker was named after an introduction and a first direction.
func afterLateNaming(t *testing.T) *story.Story {
	t.Helper()
	s := atDirections(t, "").Press("Chủ trì mời Thứ trưởng.", "enter", "Khen thưởng phải thực chất.")
	return s.Press("f4", "khach", "enter", "Làm ngay.", "enter")
}

func TestDirections_LeaveEarlierTextAboveSpeaker(t *testing.T) {
	t.Parallel()
	for _, answer := range []string{"enter", "esc", "f4"} {
		s := afterLateNaming(t).Press("f4", answer, "f7", "ctrl+y")
		wantAssigners(s, "Mai Văn Khách")
		wantPrinted(t, s, "Khen thưởng phải thực chất. Mai Văn Khách phát biểu chỉ đạo: Làm ngay.")
	}
}

func TestDirections_AskWhereTheyBeginHoweverAddressEnds(t *testing.T) {
	t.Parallel()
	for name, keys := range map[string][]string{
		"next step": {"f4"},
		"next item": {"esc", story.Show(ui.AgendaScreen), "end", "enter"},
		"speakers":  {"esc", story.Show(ui.SpeakersScreen), "enter"},
	} {
		s := afterLateNaming(t).Press(keys...)
		s.Assert(strings.Contains(s.Screen(), "Where do the words of"), "%s asks nothing", name)
		wantAssigners(s.Press("down", "down", "enter", "f7", "ctrl+y"), "Mai Văn Khách", "Mai Văn Khách")
		storytest.WantText(t, storytest.PlainText(paper.KindNamed("conclusions").Build(s.M())[0]), "thực chất",
			"Làm ngay", "!Chủ trì mời")
	}
}

func TestDirections_QuestionReturnsAfterKill(t *testing.T) {
	t.Parallel()
	s := afterLateNaming(t).Press("f4")
	s.Restart()
	wantAssigners(s.Press("down", "down", "enter", "f7", "ctrl+y"), "Mai Văn Khách", "Mai Văn Khách")
}

func TestDirections_MirroredQuestionQuotesNothing(t *testing.T) {
	t.Parallel()
	s := afterLateNaming(t)
	s.UseOneScreen()
	s.Resize(68, 18)
	storytest.WantText(t, s.Press("f4", "down").Screen(), "At paragraph 1", "!Chủ trì mời")
}

func TestDirections_ListOpensAtThemAfterEarlierAction(t *testing.T) {
	t.Parallel()
	h := clusterAt(t, "Báo cáo").Record(
		meeting.ActionGiven{ID: "d1", Text: "Nộp báo cáo"})
	address := meeting.NewItem{ID: "address", Name: "Phát biểu chỉ đạo", Type: meeting.Directing}
	h.Record(h.M.InsertItemAfter(h.M.RunningItem(), address)...).Record(meeting.ItemBegun{Item: address.ID})

	s := h.Open().Press("f4", "Tạ Văn Quý", "enter", "Biểu dương Cụm.", "enter", "Làm ngay.", "f4")
	s.Press("ctrl+y").Sign("-")
	left := slice.Map(s.M().Actions, func(a *meeting.Action) string { return a.Text })
	s.Assert(slices.Equal(left, []string{"Nộp báo cáo", "Làm ngay."}), "the actions are %q", left)
}

func TestDirections_MinusKeepsPraiseInMinutes(t *testing.T) {
	t.Parallel()
	s := atDirections(t, "").Press("f4", "khach", "enter", "Biểu dương Cụm.", "enter", "Làm ngay.", "f4")
	s.Press("ctrl+y").Want(text.DirectionUnmarkHint[lang.English])
	wantAssigners(s.Sign("-"), "Mai Văn Khách")
	wantPrinted(t, s, "phát biểu chỉ đạo: Biểu dương Cụm. Làm ngay.")
	storytest.WantText(t, storytest.PlainText(paper.KindNamed("conclusions").Build(s.M())[0]), "Biểu dương Cụm.")

	first := s.Press("ctrl+z").M().Actions[0]
	s.Assert(first.Text == "Biểu dương Cụm.", "after the undo, the first action is %q", first.Text)
}

func TestInsertedItem_GetsTypeOfAddress(t *testing.T) {
	t.Parallel()
	for heading, want := range map[string]meeting.ItemType{
		"Phát biểu chỉ đạo của Thứ trưởng": meeting.Directing, "Thông qua biên bản": meeting.Other,
	} {
		s := story.Open(t, storytest.AtReport())
		s.Find("chen muc")
		items := s.Press(heading, "f4").M().Items
		it := items[slices.IndexFunc(items, func(it *meeting.Item) bool { return it.Name == heading })]
		s.Assert(it.Type == want, "%q has the type %q", heading, it.Type)
	}
}

func TestDirections_WrongSpeakerIsUndone(t *testing.T) {
	t.Parallel()
	s := atDirections(t, "").Press("f4", "ho van tin", "enter")
	for presses := 0; len(s.M().Speeches) > 0; presses++ {
		s.Assert(presses < 3, "undo does not remove the speaker")
		s.Press("ctrl+z")
	}
	wantAssigners(s.Press("f4", "khach", "enter", "Cần nhân rộng các điển hình.", "f4", "ctrl+y"), "Mai Văn Khách")
}

func TestDirections_LeaveOutActionUnderAnotherItem(t *testing.T) {
	t.Parallel()
	s := atDirections(t, "Mai Văn Khách").Press("f4", "enter", "Cần nhân rộng các điển hình.", "f4", "ctrl+y")
	storytest.PressNextUntil(s, "Start item 2")
	s.Press("f4").Choose(text.ActionAdd).Press("Đặt phòng họp.", "f4")
	wantAssigners(s, "Mai Văn Khách", "")
}

func TestDirections_KeepSpeakerIfPraiseBecomesText(t *testing.T) {
	t.Parallel()
	s := atDirections(t, "").Press("f4", "khach", "enter", "Biểu dương kết quả của Cụm.", "f4", "ctrl+y")
	s.Choose(text.ItemNote).Press("ctrl+f", "dương kết", "esc", "ctrl+e", "ordinary text", "enter", "esc")
	wantAssigners(s)
	wantPrinted(t, s, "Dự và chỉ đạo: Mai Văn Khách", "phát biểu chỉ đạo", "Thứ trưởng (để báo cáo)")
}

func TestDirections_AreReadForOwnerAndDate(t *testing.T) {
	t.Parallel()
	const direction = "Giao Vụ Hai trình sửa đổi tiêu chí trước ngày 31/3/2021."
	prepared := meeting.CeremonyPrepared{Directions: []string{direction}}
	fromForm := atDirections(t, "Mai Văn Khách", prepared).Press("f4", "enter")
	for presses := 0; presses < 3 && fromForm.App.Controls().Dialog() == nil; presses++ {
		fromForm.Press("f4")
	}
	typed := atDirections(t, "Mai Văn Khách").Press("f4", "enter", direction, "f4", "ctrl+y")

	for _, s := range []*story.Story{typed, fromForm.Press("ctrl+s")} {
		wantAssigners(s, "Mai Văn Khách")
		a := s.M().Actions[0]
		s.Assert(a.Owner == "Vụ Hai" && a.Due == "2021-03-31", "the action is %+v", a)
		wantPrinted(t, s, direction, "!Vụ Hai: Giao")
		storytest.WantOnceInDocument(t, paper.KindNamed("conclusions").Build(s.M()), "sửa đổi tiêu chí")
	}
}

func TestOwnAgenda_GivesReplyAndClosingNoDirections(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "year-end", "1. Phát biểu chỉ đạo việc trực tiếp thực hiện", "2. Tiếp thu ý kiến chỉ đạo",
		"3. Tiếp thu ý kiến chỉ đạo, bế mạc").Press("f4")
	for i, want := range []meeting.ItemType{meeting.Directing, meeting.Other, meeting.Closing} {
		it := s.M().Items[i]
		s.Assert(it.Type == want, "%q has the type %q", it.Name, it.Type)

		added := s.M().GuessBusiness(meeting.NewItem{ID: "new", Name: it.Name, Type: meeting.Other})
		s.Assert(want == meeting.Directing || len(added) == 0, "added on its own, %q gets %v", it.Name, added)
	}
}

func TestPledge_NamesOnlyChosenWitness(t *testing.T) {
	t.Parallel()
	s := planWithOwnLists(t, meetingOfType(meeting.Templates()[0], meeting.ConciseMinutes), false)
	pledge := func() string { return storytest.MarkdownText(t, paper.KindNamed("pledge").Build(s.M())[0]) }
	s.Assert(!strings.Contains(pledge(), "Tin") && !strings.Contains(pledge(), "Khách"), "%s", pledge())

	storytest.OpenChecklistRow(s.Show(ui.AgendaScreen), text.PreparePledge).Press("tab", "khach", "f4")
	storytest.WantDocument(t, paper.KindNamed("pledge").Build(s.M()), "Mai Văn Khách", "Thứ trưởng")
	storytest.WantDocument(t, paper.KindNamed("runsheet").Build(s.M()), "Mai Văn Khách, Thứ trưởng, chứng kiến")
}
