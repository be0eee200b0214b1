package voting_test

import (
	"encoding/json"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestSealedCount_HiddenUntilDeclared(t *testing.T) {
	s := story.Open(t, story.WithRule(func(r *meeting.Rule) { r.Sealed = true }))
	s.IssuePapers("5")
	s.EnterPapers("1", "1", "1", "1", "2")
	s.WantText(text.SealedNote)
	s.WantNot("····", "hợp lệ 5")
	s.Press("ctrl+r")
	s.WantText(text.SealedNote)
	s.WantNot("80%", "✓ Văn phòng Bộ")
	s.Press("enter") // the confirmation does not reveal the result either
	s.WantNot("Đề nghị tặng", "✓ Văn phòng Bộ")
	s.Press("enter")
	s.Want("✓ Văn phòng Bộ", "80%")
}

// openLotForm declares a tied result and opens the form that settles it by lot.
func openLotForm(t *testing.T) *story.Story {
	t.Helper()
	s := story.Open(t, story.Tied(t)).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Press("enter", "boc tham", "enter")
	return s
}

func TestConsensus_PassesWithoutCount(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).
		Press("f5", "Thông qua chương trình", "tab", "right", "right", "ctrl+s", "down")
	s.WantText(text.AskWait)
	s.Press("enter", "enter", "enter", "enter")
	r := s.M().Rounds[0]
	s.Assert(r.State == meeting.Declared && r.Verdict.Names[0].Passes && r.Verdict.Names[0].Agree == 0,
		"the consensus is %+v", r.Verdict)
	s.WantRoom("decided", "Thông qua chương trình", "Đã thông qua")
	s.WantMinutes("nhất trí")
}

func TestRuleNamedRule_AppliedAndSaved(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.NominationsScreen).
		Press("ctrl+r", "vien kiem sat", "esc", "ctrl+r", "kiem sat", "enter")
	rule := s.M().Elections[0].Rule
	s.Assert(rule.Threshold == tally.Fraction{Num: 4, Den: 5} && !rule.Strict && rule.Quota == 2,
		"the rule is %+v", rule)
	s.Want("Đã lấy thể lệ Kiểm sát", "Cần đạt: quá nửa → 4/5", "Căn cứ: – → ")
	s.Press("esc")
	s.Want("01/2019/TT-VKSTC")
	s.Press("ctrl+k")
	s.Fill("Thể lệ Cụm 1")
	s.WantText(text.NamedRuleSaved)
	s.Restart()
	s.Show(ui.NominationsScreen).Press("right", "ctrl+r")
	s.Want("Thể lệ Cụm 1")
}

// A user's own profile also has seats, marks and a ceiling. All of them are
// applied, and the changes are listed.
func TestRuleNamedRule_AppliesEveryField(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	rule := s.M().Elections[0].Rule
	rule.Quota, rule.Marks = 3, 4
	rules, err := json.Marshal([]meeting.NamedRule{
		{Name: "Cụm 1", Rule: rule, Ceiling: meeting.Ceiling{Share: tally.Fraction{Num: 1, Den: 5}, Source: "Quy chế"}},
	})
	s.Assert(err == nil, "%v", err)
	s.Backend.Settings["profiles"] = rules
	s.Restart()
	s.Show(ui.NominationsScreen).Press("ctrl+r", "cum 1", "enter")
	election := s.M().Elections[0]
	s.Assert(election.Rule.Quota == 3 && election.Rule.Marks == 4 && election.Ceiling.Source == "Quy chế",
		"the award is %+v", election)
	s.Want("Chỉ tiêu: 2 → 3", "Số được chọn mỗi phiếu: 2 → 4", "Mức khuyến nghị: – → 1/5")
}

func TestCeiling_WarnsWithoutBlocking(t *testing.T) {
	bodies := story.WithRule(func(*meeting.Rule) {})
	election := bodies[len(bodies)-1].(meeting.ElectionChanged).NewElection
	election.Ceiling = meeting.Ceiling{Share: tally.Fraction{Num: 1, Den: 10}, Source: "quy định thử"}
	s := story.Open(t, append(bodies, meeting.ElectionChanged{NewElection: election}))
	s.IssuePapers("5")
	s.EnterPapers("1", "1", "1", "1", "1")
	s.Declare()
	s.Want("✓ Văn phòng Bộ", "1/5", "quy định thử", "không chặn")
	s.WantMinutes("Đề nghị tặng Cờ thi đua")
	s.Assert(!strings.Contains(s.MinutesText(), "quy định thử"), "the warning appears in the minutes")
}

func TestElection_WinnerBecomesNextYearsHead(t *testing.T) {
	bodies := story.WithRule(func(*meeting.Rule) {})
	election := bodies[len(bodies)-1].(meeting.ElectionChanged).NewElection
	election.Name, election.Office = "Trưởng Cụm năm 2021", meeting.HeadOffice
	s := story.Open(t, append(bodies, meeting.ElectionChanged{NewElection: election}))
	s.IssuePapers("5")
	s.EnterPapers("1", "1", "1", "1", "1")
	s.Declare()
	s.Want("1 ĐƯỢC BẦU", "✓ Văn phòng Bộ")
	h := s.M().NextHeads()
	s.Assert(h != nil && h.Head.Name == "Văn phòng Bộ" && h.Year == 2021, "the heads are %+v", h)
	s.WantMinutes("bầu")
}

func TestBallot_CountsAbsenteeVoters(t *testing.T) {
	bodies := story.Begun(6, 4)
	bodies = append(bodies, story.Nominated(6, 4, 2)[len(bodies):]...)
	s := story.Open(t, bodies).Show(ui.VoteScreen).Press("enter")
	s.WantNoEvents(func() { s.Answer(text.WrittenLabel, "3").Press("ctrl+s") }) // only two are absent
	s.Press("backspace", "2", "ctrl+s")
	r := s.M().Rounds[0]
	s.Assert(r.Voters() == 6 && r.Present == 4, "the round is %+v", r)
	s.Assert(*r.Issued == 6, "%d papers were issued", *r.Issued) // as many as there are voters
}

// The text of a motion defaults to the decision in the running item's name. It
// is empty if the name contains none.
func TestMotion_SuggestedByItemName(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5))
	for name, want := range map[string]string{
		"Giới thiệu chủ trì, thư ký; thông qua chương trình": "Nội dung Thông qua chương trình",
		"Bầu Tổ kiểm phiếu":                                  "Nội dung Bầu Tổ kiểm phiếu",
		"Báo cáo kết quả":                                    "Nội dung Kết quả",
	} {
		s.Show(ui.AgendaScreen).Press("ctrl+e")
		s.Fill(name)
		s.Press("f5")
		s.WantWrapped(want)
		s.Press("esc", "esc")
	}
}
