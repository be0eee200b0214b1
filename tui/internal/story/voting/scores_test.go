package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// Criteria are pasted as a list, each with its own maximum, and the scores typed down a column.
func TestScores_TypedInGrid(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.ScoresScreen)
	s.WantText(text.ScoresNone)
	s.Press("right").Sign("+")
	s.Paste("1. Chuyên môn (tối đa 60 điểm)\n2\tĐoàn thể\t40\n")
	s.Press("ctrl+s")
	criteria := s.M().Criteria
	s.Assert(len(criteria) == 2 && criteria[0].Name == "Chuyên môn", "the criteria are %+v", criteria)
	s.Assert(criteria[0].Max == 6000 && criteria[1].Max == 4000, "the criteria are %+v", criteria)
	s.WantText(text.MaxSum, "100")

	s.Press("left", "enter", "58,5", "enter", "61", "enter")
	s.WantError(meeting.ErrScore, "Vụ Tổ chức cán bộ")
	s.Press("backspace", "backspace", "60", "tab", "39.25")
	s.Press("up") // an arrow key also accepts the value
	s.Press("40", "enter")
	s.Want("98,5", "99,25")
	s.WantNoEvents(func() { s.Press("esc") })
	s.WantText(text.FormLeave)
	s.Press("ctrl+s")
	ranking := s.M().Ranking()
	s.Assert(len(ranking) == 2, "the ranking is %+v", ranking)
	s.Assert(ranking[0].Unit.ID == story.MemberID(2) && ranking[0].Total == 9925 && ranking[1].Total == 9850,
		"the ranking is %+v", ranking)
	s.WantRow("Vụ Tổ chức cán bộ", "1", "99,25")
	s.Press("ctrl+z") // one undo removes all the scores
	s.Assert(len(s.M().Ranking()) == 0, "some scores remain")
}

// The figures shown for a member must add up to the total, even if there is no
// space for a column for each criterion.
func TestScores_ShownFiguresAddUpToTotal(t *testing.T) {
	points := func(p meeting.Points) *meeting.Points { return &p }
	s := story.Open(t, append(story.Begun(2, 2), meeting.CriteriaSet{Criteria: []meeting.Criterion{
		{ID: "c1", Name: "Nhiệm vụ", Max: 6000},
		{ID: "c2", Name: "Đoàn thể", Max: 4000},
		{ID: "c3", Name: "Vi phạm", Kind: meeting.Penalty, Max: 1000},
	}}, meeting.ScoresEntered{Scores: []meeting.Score{
		{Unit: story.MemberID(1), Criterion: "c1", Stage: meeting.CrossChecked, Points: points(5825)},
		{Unit: story.MemberID(1), Criterion: "c2", Stage: meeting.CrossChecked, Points: points(3800)},
		{Unit: story.MemberID(1), Criterion: "c3", Stage: meeting.CrossChecked, Points: points(200)},
	}}))
	s.Resize(80, 24)
	s.Show(ui.ScoresScreen)
	s.WantRow("Văn phòng Bộ", "94,25")
	s.WantRow("Vi phạm", "58,25", "38", "−2")
	s.WantNot("còn lại")
	s.Press("right").Sign("+")
	s.Paste("Sáng kiến (tối đa 5 điểm)\nPhong trào (tối đa 5 điểm)")
	s.Press("ctrl+s", "left", "enter", "end")
	s.Type("3")
	s.Press("enter", "ctrl+s")
	s.WantRow("Văn phòng Bộ", "97,25") // −2 + 3
	s.WantRow("Vi phạm", "58,25", "38", "−2", "Phong trào", "3")
}

// Imported scores are matched to the meeting's criteria. Before anything is
// saved, the preview lists invalid scores, new criteria and skipped rows.
func TestScores_ImportedUnderExistingCriteria(t *testing.T) {
	s := story.Open(t, append(story.Begun(3, 3), meeting.CriteriaSet{Criteria: []meeting.Criterion{
		{ID: "c1", Name: "Nhiệm vụ chính trị", Max: 4000}, {ID: "c2", Name: "Sáng kiến", Kind: meeting.Bonus, Max: 500},
	}}))
	s.Resize(80, 24)
	s.SetRosterFile("/nhà/a.xlsx",
		story.Roster([]string{"Đơn vị", "Nhiệm vụ chính trị", "Điểm thưởng Sáng kiến", "Điểm trừ vi phạm", "Tổng điểm"},
			[]string{"Văn phòng Bộ", "38,5", "2", "1", "39,5"}, []string{"Vụ Tổ chức cán bộ", "45", "", "", ""}))
	s.Show(ui.ScoresScreen)
	s.WantNoEvents(func() { s.Press("ctrl+o", "enter") })
	s.WantText(text.RosterAdds, "Vi phạm (điểm trừ, không có mức tối đa)")
	s.Want("2 dòng: 0 lấy, 1 cập nhật, 1 như cũ", "45 điểm vượt mức tối đa 40", "Không lấy: 1 ô điểm.")
	s.WantNoEvents(func() { s.Press("enter") }) // asks for confirmation to skip the invalid score
	s.Press("enter")
	m := s.M()
	points, _ := m.Score(story.MemberID(1), "c1", meeting.CrossChecked)
	bonus, _ := m.Score(story.MemberID(1), "c2", meeting.CrossChecked)
	total, _ := m.Total(story.MemberID(1))
	s.Assert(points == 3850 && bonus == 200 && total == 3950 && len(m.Criteria) == 3,
		"points %v, bonus %v, total %v, criteria %+v", points, bonus, total, m.Criteria)
	_, given := m.Score(story.MemberID(2), "c1", meeting.CrossChecked)
	s.Assert(!given, "a score above the maximum was imported")
}

func TestScoreGrid_PastesWholeBlockOrNothing(t *testing.T) {
	s := story.Open(t, story.WithScores(story.Begun(5, 5))).Show(ui.ScoresScreen).Press("ctrl+e")
	s.Paste("59\t38\n58,5\t37,5\n60\t99")
	s.WantError(meeting.ErrScore, "Vụ Hợp tác quốc tế")
	s.Press("enter")
	s.Paste("59\t38\r\n58,5\t37,5\r\n")
	s.Press("ctrl+z", "ctrl+y", "ctrl+s")
	a, _ := s.M().Score(story.MemberID(2), "c1", meeting.SelfScored)
	b, _ := s.M().Score(story.MemberID(2), "c2", meeting.SelfScored)
	s.Assert(a == 5850 && b == 3750, "the scores are %v and %v", a, b)
	s.Press("ctrl+e", "end")
	s.Paste("1\t2")
	s.WantError(text.ErrOutside)
}

func TestScoreGrid_DraftSurvivesRestart(t *testing.T) {
	s := story.Open(t, story.WithScores(story.Begun(5, 5))).Show(ui.ScoresScreen).Press("enter", "57", "enter")
	s.Restart()
	s.Show(ui.ScoresScreen).Press("enter")
	s.Want("57")
	s.Press("ctrl+s")
	p, _ := s.M().Score(story.MemberID(1), "c1", meeting.CrossChecked)
	s.Assert(p == 5700, "the score is %v", p)
	s.Press("enter", "esc") // the draft is gone, so Esc asks nothing
	s.WantRow("Văn phòng Bộ", "95")
}

// The strip shows one cell of a grid, and F9 shows all of it.
func TestScoreGrid_WorksInStrip(t *testing.T) {
	s := story.Open(t, story.WithScores(story.Begun(5, 5))).Show(ui.ScoresScreen).Press("f9", "enter")
	s.WantStrip("Văn phòng Bộ", "1/5")
	s.Type("57")
	s.WantStrip("› 57")
	s.Press("f9")
	s.WantRow("Văn phòng Bộ", "57")
	s.Press("f9", "ctrl+s")
	s.WantNot("F1", text.KeyRight[lang.Vietnamese])
	p, _ := s.M().Score(story.MemberID(1), "c1", meeting.CrossChecked)
	s.Assert(p == 5700, "the score is %v", p)
}

func TestScoreGrid_DraftSurvivesFailedSave(t *testing.T) {
	s := story.Open(t, story.WithScores(story.Begun(5, 5)))
	const draftKey = story.MeetingID + "/scores/" + string(meeting.CrossChecked)
	s.Show(ui.ScoresScreen).Press("enter", "57", "enter")
	s.Backend.Fail(story.Failure{Err: story.ErrDisk})
	s.Press("ctrl+s")
	s.WantText(text.SaveFailed)
	s.Assert(len(s.Backend.Drafts[draftKey]) > 0, "the failed save deleted the draft: %q", s.Backend.Drafts)
	s.Restart()
	s.Show(ui.ScoresScreen).Press("enter")
	s.WantRow("Văn phòng Bộ", "57")
	s.Press("ctrl+s") // the save fails again
	s.Backend.Fail()
	s.Press("esc")
	s.WantRow("Văn phòng Bộ", "57")
	s.Press("ctrl+s")
	p, _ := s.M().Score(story.MemberID(1), "c1", meeting.CrossChecked)
	s.Assert(p == 5700 && len(s.Backend.Drafts[draftKey]) == 0,
		"the score is %v, the draft %q", p, s.Backend.Drafts[draftKey])
}

func TestScoreGrid_HalfTypedValueSurvivesRestart(t *testing.T) {
	s := story.Open(t, story.WithScores(story.Begun(5, 5))).Show(ui.ScoresScreen).Press("enter", "57")
	s.Restart()
	s.Show(ui.ScoresScreen).Press("enter")
	s.WantRow("Văn phòng Bộ", "57")
}

// The top scorers are nominated in a single event, including all who tie for
// the last place on the list.
func TestNominations_TopScorersIncludeTies(t *testing.T) {
	s := story.Open(t, append(story.WithScores(story.Begun(5, 5)), meeting.RegistrationRuled{Registration: "g-2"})).
		Show(ui.NominationsScreen).Press("ctrl+n")
	s.Fill("2")
	nominees := s.M().Election(story.MinistryAward).Nominees
	s.Assert(len(nominees) == 3, "the nominees are %+v", nominees)
	for i, nominee := range nominees {
		s.Assert(nominee.Unit == story.MemberID(i+1), "the nominees are %+v", nominees)
	}
	s.Assert(nominees[0].By == text.ByScore[lang.Vietnamese], "the nominator is wrong: %+v", nominees[0])
	s.WantRow("Vụ Tổ chức cán bộ", "97", "1")
	s.WantRow("Văn phòng Bộ", "97", "1")
	s.WantMinutes("Văn phòng Bộ (đề cử: chủ trì căn cứ kết quả chấm điểm)")
	s.Show(ui.NominationsScreen).Press("ctrl+z")
	s.Assert(len(s.M().Election(story.MinistryAward).Nominees) == 0, "a single undo left some nominees")
	s.Sign("+")
	s.WantText(text.ScoreRank, "97,00", 1)
}

// A member who was struck out of the register is not among the top scorers.
// Nominating that member by hand shows a warning.
func TestNominations_TopScorersExcludeStruckOut(t *testing.T) {
	s := story.Open(t, story.WithScores(story.Begun(5, 5))).Show(ui.NominationsScreen).Press("ctrl+n")
	s.Fill("2")
	nominees := s.M().Election(story.MinistryAward).Nominees
	s.Assert(len(nominees) == 2 && nominees[0].Unit == story.MemberID(1) && nominees[1].Unit == story.MemberID(3),
		"the nominees are %+v", nominees)
	s.Sign("+").Press("to chuc can bo")
	s.WantRow("Vụ Tổ chức cán bộ", "bị loại khi đăng ký: chậm nộp")
	s.Press("tab")
	s.Fill("")
	s.Press("esc", "end")
	s.Want("Bị loại khi đăng ký: chậm nộp báo cáo quá 30 ngày")
}

func TestNominations_FromRegister(t *testing.T) {
	s := story.Open(t, story.WithScores(story.Begun(5, 5))).Show(ui.NominationsScreen).Press("ctrl+d")
	nominees := s.M().Election(story.MinistryAward).Nominees
	s.Assert(len(nominees) == 2 && nominees[0].Unit == story.MemberID(1), "the nominees are %+v", nominees)
	s.Assert(nominees[1].Name == "Phòng Tổng hợp, Thanh tra Bộ", "the nominees are %+v", nominees)
	s.WantRefused("ctrl+d", text.ErrAllOn)
}

func TestRegister_AddStrikeOutAndRestore(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.ScoresScreen).Press("left", "ctrl+a")
	s.WantText(text.FunnelLine, 5, 0, 5)
	s.Press("down", "enter")
	s.Fill("chậm nộp báo cáo")
	s.WantText(text.FunnelLine, 5, 1, 4)
	s.Want("chậm nộp báo cáo\u00a0(1)")
	s.Sign("+").Press("Thanh tra Bộ", "tab")
	s.Paste("1. Phòng Tổng hợp\n2. Nguyễn Văn An")
	s.Press("ctrl+s")
	s.WantText(text.FunnelLine, 7, 1, 6)
	s.Want("Nguyễn Văn An, Thanh tra Bộ")
	s.Press("enter") // restore the second registration
	s.WantText(text.FunnelLine, 7, 0, 7)
	s.Sign("+").Press("Cục Không Có", "ctrl+s")
	s.WantError(text.ErrUnit, "Cục Không Có")
}

func TestRegister_HidesReasonsOnSharedScreen(t *testing.T) {
	s := story.Open(t, story.WithScores(story.Begun(5, 5))).Show(ui.ScoresScreen).Press("left")
	s.Want("còn 2: chậm nộp báo cáo")
	s.UseOneScreen()
	s.Show(ui.ScoresScreen)
	for range 3 {
		s.WantNot("chậm nộp")
		s.Press("down")
	}
	s.Press("f9")
	for range 3 {
		s.Press("up").WantText(text.FunnelLine, 3, 1, 2)
		s.WantNot("chậm nộp")
	}
	s.WantText(text.RegisterStruck)
}

// To settle a tie by the higher score, the form suggests the winner and gives
// the scores as the reason. If the scores are equal too, it is not offered.
func TestTie_SettledByHigherScore(t *testing.T) {
	points := meeting.Points(5975)
	better := meeting.ScoresEntered{
		Scores: []meeting.Score{
			{Unit: story.MemberID(2), Criterion: "c1", Stage: meeting.CrossChecked, Points: &points},
		},
	}
	settle := func(bodies []meeting.Body) *story.Story {
		s := story.Open(t, bodies).Show(ui.VoteScreen).Press("enter")
		s.Declare()
		return s.Press("enter")
	}
	byScore := name.Capitalise(text.Ways[meeting.HigherScore][lang.Vietnamese])
	s := settle(append(story.WithScores(story.Tied(t)), better))
	s.ChooseRow(byScore)
	s.Want("● Vụ Tổ chức cán bộ")
	s.Press("ctrl+s", "enter")
	got := s.M().Rounds[0].Settlement
	s.Assert(got != nil && slices.Equal(got.Names, []string{"Vụ Tổ chức cán bộ"}), "the settlement is %+v", got)
	s.Assert(got.Reason == "Điểm: Vụ Tổ chức cán bộ 97,25; Văn phòng Bộ 97.", "the reason is %q", got.Reason)
	s.WantMinutes("Vụ Tổ chức cán bộ 97,25")

	s = settle(story.WithScores(story.Tied(t)))
	s.Assert(!slices.Contains(s.Listed(), byScore), "equal scores are offered as a tie-break: %q", s.Listed())
}

func TestScores_GoInWithoutCriteria(t *testing.T) {
	const first, second = "Văn phòng Bộ", "Vụ Tổ chức cán bộ"
	paste := func(content, confirm string, before ...string) func(*story.Story) {
		return func(s *story.Story) {
			s.Press(before...).Paste(content)
			s.Press(confirm)
		}
	}
	for way, enter := range map[string]func(*story.Story){
		"typed":             func(s *story.Story) { s.Press("9", "5/100", "enter", "90,5", "ctrl+s") },
		"figures":           paste("95\n90,5\n", "ctrl+s"),
		"names":             paste("1\t"+second+"\t90,5\n2\t"+first+"\t95", "enter"),
		"lines":             paste(second+": 90,5 điểm\n"+first+" 95/100", "enter"),
		"table in the grid": paste("Đơn vị\tĐiểm\n"+second+"\t90,5\n"+first+"\t95", "enter", "enter"),
		"headed figures":    paste("Điểm\n95\n90,5", "enter"),
		"commas":            paste(first+",95\n"+second+",90.5", "enter"),
		"Markdown": paste("| Đơn vị | Bình xét |\n|--|--|\n| "+first+" | 95 |\n| "+second+" | 90,5 |",
			"enter"),
		"title": paste("Đơn vị Điểm\n"+first+" 95\n"+second+" 90,5", "enter"),
		"file": func(s *story.Story) {
			s.SetRosterFile("/nhà/a.xlsx",
				story.Roster([]string{"Đơn vị", "Điểm"}, []string{first, "95/100"}, []string{second, "90,5/100"}))
			s.Choose(text.OpenFileName).Press("enter").WantText(text.FileScoresNote)
			s.Press("enter", "enter")
		},
	} {
		t.Run(way, func(t *testing.T) {
			s := story.Open(t, story.Begun(2, 2)).Show(ui.ScoresScreen)
			enter(s)
			s.WantRow(first, "95")
			s.WantRow(second, "90,5")
			s.Assert(len(s.M().Ranking()) == 2, "the scores were not recorded")
			s.Press("ctrl+z")
			s.Assert(len(s.M().Criteria) == 0, "one undo left %+v", s.M().Criteria)
		})
	}
}

func TestScores_PointOutUnreviewedMember(t *testing.T) {
	s := story.Open(t, story.Begun(2, 2)).Show(ui.ScoresScreen)
	s.Paste("Đơn vị\tTự chấm\tThẩm định\nVăn phòng Bộ\t99\t\nVụ Tổ chức cán bộ\t98\t95")
	s.WantText(text.ScoresUnreviewedNames, "Văn phòng Bộ")
	s.Press("enter").WantText(text.ScoresUnreviewed, 1)
	s.WantRow("Văn phòng Bộ", "chưa thẩm định", "99")
}

func TestScoreGrid_RefusesMarkOnAnotherScale(t *testing.T) {
	s := story.Open(t, story.WithScores(story.Begun(5, 5))).Show(ui.ScoresScreen).Press("enter", "9/10", "enter")
	s.WantText(text.ScoreOffScale, "9/10", "60")

	s = story.Open(t, story.Begun(2, 2)).Show(ui.ScoresScreen)
	s.Paste("95/100\n48/50")
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.WantText(text.ScoreOffScale, "48/50", "100")
}
