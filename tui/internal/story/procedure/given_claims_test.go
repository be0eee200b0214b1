package procedure_test

import (
	"regexp"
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

func TestNewMeeting_PrintsQuorumOfItsForm(t *testing.T) {
	t.Parallel()
	emptied := []string{"up", "ctrl+u"}
	for _, c := range []struct {
		lang lang.Lang
		kind string
		keys []string
		want string
	}{
		{lang.English, "board", nil, "Present (3 of 3 members; quorum 2)"},
		{lang.English, "board", []string{"up", "3"}, "Present (3 of 3 members; quorum 3)"},
		{lang.English, "board", emptied, "Present (3 of 3 members):"},
		{lang.Vietnamese, "cong doan", nil, "đủ điều kiện tiến hành"},
		{lang.Vietnamese, "cong doan", emptied, "Có mặt 03/03"},
	} {
		s := story.OpenIn(t, c.lang, nil).Press("enter", c.kind, "enter", "f4", "Kite Club")
		s.Want(text.NewQuorum[c.lang])
		s.Press(c.keys...).Press("f4", "f4").Type("Ada Reed\nBen Holt\nCy Marsh")
		m := storytest.LastMeeting(s.Press("f4").Show(ui.AttendanceScreen).Press("ctrl+a"))
		for _, it := range m.Items {
			storytest.TryToRecord(m, meeting.ItemBegun{Item: it.ID})
		}

		minutes := storytest.MinutesAsMarkdown(t, m)
		claimsQuorum := strings.Contains(minutes, "uorum") || strings.Contains(minutes, "điều kiện tiến hành")
		s.Assert(strings.Contains(minutes, c.want) && claimsQuorum != m.Info.QuorumRule().IsNone(), "%s", minutes)
	}
}

func TestNewMeeting_EnterConfirmsProposedQuorum(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil).Press("enter", "board", "enter", "f4")
	m := storytest.LastMeeting(s.Press("Kite Club", "enter", "enter", "enter", "Elm Hall", "enter", "enter"))
	s.Assert(m.Info.Place == "Elm Hall" && m.Footing(meeting.DefaultQuorum, "") == meeting.Confirmed, "%+v", m.Info)
}

func TestChecklist_OffersUnseenQuorum(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, meetingOfType(standardType(meeting.Britain, "board"), meeting.ConciseMinutes))
	storytest.OpenChecklistRow(s, text.PrepareQuorum).Press("f4")
	s.Assert(s.M().Footing(meeting.DefaultQuorum, "") == meeting.Confirmed, "the quorum is not confirmed")
}

func TestMembership_ComesFromListAndNotFromThosePresent(t *testing.T) {
	t.Parallel()
	created := story.WithSetup(meetingOfType(standardType(meeting.Britain, "board"), meeting.ConciseMinutes),
		func(s *meeting.Setup) { s.Units = nil })
	s := story.OpenIn(t, lang.English, created).Show(ui.AttendanceScreen).Choose(text.UnitAdd).Press("Ada Reed", "f4")
	s.Assert(s.M().Footing(meeting.DefaultMembership, "") == meeting.Confirmed, "the list is not the membership")

	s = storytest.TypeOnEmptyPage(t, lang.English, "Present: Ada Reed, Ben Holt").Press("enter", "esc")
	page := storytest.LastMeeting(s)
	s.Assert(len(page.Units) == 2 && !page.HasListedTotal(), "the page has a total of %d", len(page.Units))
}

func TestDocuments_MakeNoClaimOfTheirOwn(t *testing.T) {
	t.Parallel()
	const everywhere = `thống nhất|đoàn thư ký|Căn cứ: (Điều lệ|Luật|Thông tư|Nghị định)|` +
		`làm tròn|rounded|ủy quyền lại|lapses|đủ điều kiện tiến hành|quorum was`
	forEachStandardType(t, func(t *testing.T, kind meeting.Template) {
		m := holdWithVotes(t, planWithOwnLists(t, meetingOfType(kind, meeting.FullRecord), false).M())
		claims := "(?i)" + everywhere
		if kind.Key != "dai-hoi-chi-bo" { // choosing that type says that a presidium chairs
			claims += "|đoàn chủ tịch"
		}
		if m.HouseStyle.Address != meeting.Comrades {
			claims += "|đồng chí"
		}
		if m.Rounds[0].Rule.Weighted && m.Round("kettle").Rule.Weighted {
			claims += "|phiếu kín|secret ballot"
		}

		documents := documentsOf(t, m, paper.SetToSign, paper.SetToSend)
		for _, d := range paper.KindNamed("proxy").Build(m) {
			documents[d.File] = storytest.MarkdownText(t, d)
		}
		for file, content := range documents {
			storytest.CheckNoMatch(t, regexp.MustCompile(claims), file, content)
		}
	})
}

func TestScoreSheet_HasOwnHeadingsAndNoColumnTwice(t *testing.T) {
	t.Parallel()
	for columns, want := range map[string]string{
		"Tổng điểm":                         "Tổng điểm",
		"Điểm tự chấm":                      "Điểm tự chấm",
		"Điểm tự chấm\tTổng điểm":           "Điểm tự chấm | Tổng điểm",
		"Điểm thi đua":                      "Điểm thi đua",
		"Đơn vị tự chấm\tCụm chấm":          "Đơn vị tự chấm | Cụm chấm",
		"Tự chấm\tCụm chấm\tĐiểm cộng":      "Tự chấm | Cụm chấm | Điểm cộng | Tổng điểm",
		"Cụm chấm\tĐiểm cộng\tTổng cộng":    "Cụm chấm | Điểm cộng | Tổng cộng",
		"Chuyên môn (tối đa 90)\tĐiểm cộng": "Điểm chuẩn | Chuyên môn | Điểm cộng | Tổng điểm",
	} {
		scores := strings.Repeat("\t9", 1+strings.Count(columns, "\t"))
		s := storytest.OpenOfType(t, lang.Vietnamese, "year-end",
			"Tên đơn vị\t"+columns, "Vụ Một"+scores, "Vụ Hai"+scores)
		for presses := 0; len(s.M().Units) == 0; presses++ {
			s.Assert(presses < 3, "%q was not imported", columns)
			s.Press("f4")
		}
		sheet := storytest.MarkdownText(t, paper.KindNamed("scores").Build(s.M())[0])
		s.Assert(strings.Contains(sheet, "ơn vị | "+want+" | Xếp hạng") && !strings.Contains(sheet, "chéo"),
			"%s", sheet)
	}
}

func TestScoreSheet_KeepsImportedHeadingTrue(t *testing.T) {
	t.Parallel()
	s := storytest.OpenOfType(t, lang.Vietnamese, "year-end",
		"Tên đơn vị\tTự chấm\tCụm chấm", "Vụ Một\t95\t93", "Vụ Hai\t91\t")
	m := s.Press("f4").M()
	wantInSheet := func(want string) {
		sheet := storytest.Normalise(storytest.MarkdownText(t, paper.KindNamed("scores").Build(m)[0]))
		s.Assert(strings.Contains(sheet, want), "%q is not in %s", want, sheet)
	}
	wantInSheet("Tự chấm | Cụm chấm | Tổng điểm")
	wantInSheet("Vụ Hai | 91 | | 91")

	renamed := meeting.Criterion{ID: m.Criteria[0].ID, Name: "Chuyên môn"}
	storytest.TryToRecord(m, meeting.CriteriaSet{Criteria: []meeting.Criterion{renamed}})
	wantInSheet("Điểm tự chấm | Chuyên môn | Tổng điểm")
}

func TestStartForm_StatesMajority(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Nominated(5, 5, 3)).Show(ui.VoteScreen).Press("enter")
	s.Want("To pass: more than half")
}

func TestRepresentative_HasJobTitleGivenElsewhere(t *testing.T) {
	t.Parallel()
	chair := meeting.Person{Name: "An Văn Một", Office: "Vụ trưởng Vụ Một"}
	created := story.WithSetup(meetingOfType(meeting.Templates()[0], meeting.ConciseMinutes), func(s *meeting.Setup) {
		s.Units = []meeting.NewUnit{
			{ID: "first", Name: "Vụ Một", Representative: meeting.Person{Name: chair.Name}},
			{ID: "second", Name: "Vụ Hai", Representative: meeting.Person{Name: "An Văn Hai"}},
		}
		s.Guests, s.Officers = nil, []meeting.Officer{{ID: "chair", Role: meeting.Chair, Person: chair}}
		s.Items[0].Who = "Đ/c An Văn Hai, Cụm phó"
	})
	s := story.OpenIn(t, lang.English, created).Show(ui.AttendanceScreen).Press("ctrl+a")
	m := s.M()

	s.Assert(len(m.PeopleLackingHonorific()) == 2, "the people are %v", m.PeopleLackingHonorific())
	s.Assert(paper.PresenterOf(m, m.Items[0]).Office == "Cụm phó", "the presenter lost the office in the agenda")

	list := storytest.MarkdownText(t, paper.KindNamed("delegates").Build(m)[0])
	s.Assert(strings.Contains(list, "An Văn Một | Vụ trưởng"), "%s", list)
	s.Assert(!strings.Contains(list, "Kèm theo"), "nobody attached the list:\n%s", list)
}
