package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting/paper"
	"thuky/meeting/slice"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestScores_AreOneTableWhichProposalEncloses(t *testing.T) {
	t.Parallel()
	m := withScores(clusterAt(t, "Thống nhất điểm thi đua, bình xét 01 Cờ thi đua")).Press("f4").M()
	scores := storytest.MarkdownText(t, paper.KindNamed("scores").Build(m)[0])
	storytest.WantText(t, scores, "| Vụ Gió | 68 | 24 | 4 | 0 | 96 | 1 |", "!(thưởng", "!(trừ")
	if strings.Count(scores, "Vụ Gió") != 1 {
		t.Errorf("a department is in several tables:\n%s", scores)
	}

	m = electFirst(&storytest.Sitting{T: t, M: m})
	storytest.WantText(t, firstText(paper.Proposal(m)), "Bảng điểm thi đua")
}

func TestScores_MenuFindsTheirCorrection(t *testing.T) {
	t.Parallel()
	s := inVietnamese(withScores(clusterAt(t, "Thống nhất điểm thi đua")).Press("f4"))
	first := s.Press("f2", "sua diem").Listed()[0]
	s.Assert(strings.HasPrefix(first, "Nhập điểm"), "the first command is %q", first)
}

func TestImport_SmallWindowShowsSeveralRows(t *testing.T) {
	t.Parallel()
	s := withScores(clusterAt(t, "Thống nhất điểm thi đua"))
	s.Resize(68, 18)
	s.Want("Vụ Gió", "Vụ Mưa", "Cục Nắng")
}

func TestImport_GuestsOfficeIsNoMember(t *testing.T) {
	t.Parallel()
	const list = "Họ và tên\tChức vụ\tĐơn vị\tGhi chú\nHà Văn Ổi\tViện trưởng\tViện Gió\t\n" +
		"Lê Thị Na\tViện trưởng\tViện Mưa\t\nCao Văn Mít\tPhó Viện trưởng\tViện tỉnh\tKhách mời"
	s := story.Open(t, story.Created(0))
	s.SetRosterFile("ds.xlsx", story.Roster(slice.Map(strings.Split(list, "\n"), func(row string) []string {
		return strings.Split(row, "\t")
	})...))
	guests := len(s.M().Guests)
	for range 2 {
		importOnlyFile(s)
		m := s.ConfirmRows().Press("esc").M()
		s.Assert(len(m.Units) == 2 && len(m.Guests) == guests+1, "there are %d members and %v", len(m.Units), m.Guests)
	}
}
