package procedure_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestAward_EveryPaperNamesItsGrantor(t *testing.T) {
	t.Parallel()
	m := electFirst(clusterAt(t, askingTheMinister))
	storytest.WantText(t, firstText(paper.Proposal(m)), "1. Đề nghị Bộ trưởng Bộ Mây tặng Bằng khen đối với 01")
	storytest.WantText(t, firstText(paper.KindNamed("list").Build(m)), "Bằng khen (đề nghị Bộ trưởng Bộ Mây tặng)")
	storytest.WantText(t, firstText(paper.Counts(m)), "Bộ trưởng Bộ Mây tặng Bằng khen")
	storytest.WantText(t, storytest.TextUnder(m, paper.Minutes(m), 2), "Bộ trưởng Bộ Mây tặng Bằng khen")
}

func TestAward_TakesNoOtherAwardsGrantor(t *testing.T) {
	t.Parallel()
	for heading, want := range map[string]string{
		"Bình xét danh hiệu Tập thể lao động tiên tiến; " +
			"đề nghị UBND tỉnh tặng danh hiệu Tập thể lao động xuất sắc": "|đề nghị UBND tỉnh tặng danh hiệu",
		"Bình xét Cờ thi đua của Cụm; đề nghị Bộ trưởng tặng Cờ thi đua của Bộ":       "|",
		"Bình xét đề nghị UBND tỉnh tặng Cờ thi đua, Giấy khen của Cụm trưởng":        "đề nghị UBND tỉnh tặng|",
		"Bình xét đề nghị Cờ thi đua và tặng Giấy khen":                               "|",
		"Bỏ phiếu đề nghị Bộ trưởng tặng 02 Bằng khen, Giám đốc Sở tặng 03 Giấy khen": "đề nghị Bộ trưởng tặng",
	} {
		verbs := slice.Map(clusterAt(t, heading).M.Elections, (*meeting.Election).VerbForAwardResult)
		if got := strings.Join(verbs, "|"); got != want {
			t.Errorf("%q gives the verbs %q, want %q", heading, got, want)
		}
	}
}

func TestProposal_NamesAddresseeOnce(t *testing.T) {
	t.Parallel()
	h := clusterAt(t, askingTheMinister)
	info := h.M.Info
	info.Addressee = "Bộ trưởng Bộ Mây"
	m := electFirst(h.Record(meeting.InfoChanged{Info: info}))
	storytest.WantText(t, firstText(paper.Proposal(m)), "1. Tặng Bằng khen cho 01", "!Bộ Mây tặng")
}

func TestProposal_EnclosesNoReportOnChoice(t *testing.T) {
	t.Parallel()
	h := clusterAt(t, askingTheMinister)
	choice := electFirst(h).Elections[0].NewElection
	choice.ID, choice.Name, choice.For = "badge", "Mẫu huy hiệu", meeting.Options
	h.Record(meeting.ElectionAdded{NewElection: choice},
		meeting.Nominated{Election: choice.ID, ID: "lotus", Name: "Hoa sen"},
		meeting.Nominated{Election: choice.ID, ID: "kite", Name: "Cánh diều"},
		meeting.NominationsClosed{Election: choice.ID}).Declare(h.Count(2, 3))

	if reports := len(paper.Counts(h.M)); reports != 2 {
		t.Fatalf("there are %d tellers' reports", reports)
	}
	storytest.WantText(t, firstText(paper.Proposal(h.M)), "Biên bản kiểm phiếu", "!02 Biên bản kiểm phiếu")
}

func TestAward_GrantorFollowsHeadingAndName(t *testing.T) {
	t.Parallel()
	h := clusterAt(t, askingTheMinister)
	verb := func(s *story.Story) string { return s.M().Elections[0].VerbForAwardResult() }

	s := h.Open().GoTo(ui.AgendaScreen).SelectItem(1)
	s.Press("ctrl+e", "ctrl+a", strings.Replace(askingTheMinister, "Bộ trưởng Bộ Mây", "Chủ tịch tỉnh", 1), "f4")
	s.Assert(verb(s) == "đề nghị Chủ tịch tỉnh tặng", "the verb is %q", verb(s))
	s.Assert(verb(s.Press("ctrl+z")) == "đề nghị Bộ trưởng Bộ Mây tặng", "after the undo, the verb is %q", verb(s))

	s.Find("sua danh hieu")
	s.Press("ctrl+a", "Bằng khen của Bộ trưởng Bộ Mây", "f4")
	s.Assert(verb(s) == "", "the grantor is named twice, by %q", verb(s))
}

func TestAward_OfStateKeepsItsRoute(t *testing.T) {
	t.Parallel()
	m := electFirst(clusterAt(t, "Bỏ phiếu đề nghị Chính phủ tặng Cờ thi đua của Chính phủ cho 01 tập thể"))
	storytest.WantText(t, firstText(paper.Proposal(m)), "Thủ tướng")
}

func TestAward_ByMotionHasItsOwnSentenceAndRow(t *testing.T) {
	t.Parallel()
	for motion, row := range map[string]string{
		"Đề nghị tặng Bằng khen cho ông Út":         "ông Út (03/04 đơn vị tán thành, 01 không tán thành)",
		"Đề nghị khen:\n- Ông Út\n- Bà Hà Thị Bích": "01 không tán thành) Đề nghị khen:",
	} {
		h := clusterAt(t, "Bình xét 01 Cờ thi đua")
		electFirst(h)
		s := h.Open().Press("f5", "ctrl+a")
		s.Paste(motion)
		storytest.FocusField(s, "Result")
		m := s.Press("3 1", "f4").Declare().M()
		m = (&storytest.Sitting{T: t, M: m}).Record(meeting.AwardMotionMarked{Round: m.Rounds[1].ID}).M

		storytest.WantText(t, firstText(paper.Proposal(m)), "thông qua nội dung sau (03/04 đơn vị", "!2. Đề nghị")
		storytest.WantText(t, storytest.MarkdownText(t, paper.KindNamed("list").Build(m)[0]), row)
	}
}
