package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestVoteList_SelectsVoteJustLeft(t *testing.T) {
	s := story.Open(t,
		append(story.Begun(5, 5),
			meeting.RoundOpened{ID: "m1", Question: "Thông qua chương trình", Rule: story.HandsRule()}))
	s.Show(ui.VoteScreen).Press("end", "enter", "esc")
	s.Want("▸  3 Thông qua chương trình")
}

func TestRollCall_GoesCandidateByCandidate(t *testing.T) {
	s := story.Open(t,
		append(story.WithRule(func(r *meeting.Rule) { r.Method, r.Marks = meeting.RollCallVote, 0 }),
			meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}))
	s.Show(ui.VoteScreen).Press("enter", "down", "enter", "enter", "enter", "enter", "enter")
	s.WantText(text.RollProgress, 5, 5)
	s.Press("right") // nobody has voted on the second candidate yet
	s.WantText(text.RollProgress, 0, 5)
	s.WantText(text.RollWaiting)
	s.Press("ctrl+r", "enter")
	s.WantText(text.DeclareUncalled, 10)
	s.Press("esc", "esc", "home", "space")
	s.WantText(text.RollProgress, 1, 5)
	s.Assert(s.M().Rounds[0].UnansweredOn(1) == 4, "%d answers are missing", s.M().Rounds[0].UnansweredOn(1))
}

func TestFurtherRound_PrintsHerReason(t *testing.T) {
	bodies := append(story.Tied(t), meeting.ItemNoted{Item: story.ItemID(1), Note: "."})
	s := story.Open(t, bodies).Show(ui.VoteScreen).Press("enter")
	s.Declare()
	s.Press("enter", "enter")
	s.Answer(text.Reason, "Chủ trì kết luận bỏ phiếu lại").Press("ctrl+s")
	s.WantMinutes("Lý do: Chủ trì kết luận bỏ phiếu lại.")
	s.Show(ui.VoteScreen).Press("enter") // the declaration must name the second round
	for range 5 {
		s.Press("1", "enter")
	}
	s.Press("ctrl+r", "enter")
	s.Want("Cờ thi đua Ngành · " + text.RoundNumber.In(lang.Vietnamese, 2))
	s.WantText(text.DeclareQuestion)
}

func TestTotals_NeedCountedReasonsForInvalidPapers(t *testing.T) {
	s := story.Open(t,
		append(story.WithRule(func(r *meeting.Rule) { r.Method = meeting.SecretTotals }),
			meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}, meeting.PapersIssued{Round: "r1", Issued: 5}))
	s.Show(ui.VoteScreen).Press("enter", "enter")
	s.Fill("5", "2", "rách; gạch xóa", "0", "3", "0", "0")
	s.WantError(text.ErrReasons, "rách")
	s.Press("esc", "esc", "enter")
	s.Fill("5", "2", "rách 1; gạch xóa 1", "0", "3", "0", "0")
	s.Press("ctrl+r", "enter", "enter")
	s.WantMinutes("rách", "gạch xóa")
}

func TestTotals_TypingStartsAtFirstCandidate(t *testing.T) {
	s := story.Open(t,
		append(story.WithRule(func(r *meeting.Rule) { r.Method = meeting.SecretTotals }),
			meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}, meeting.PapersIssued{Round: "r1", Issued: 5}))
	s.Show(ui.VoteScreen).Press("enter", "3 2", "tab", "2 3", "tab", "0 5", "ctrl+s")
	got := s.M().Rounds[0].Totals
	s.Assert(got != nil && got.Returned == 5 && got.Names[0].Agree == 3 && got.Names[2].Disagree == 5,
		"the totals are %+v", got)
}

func TestCeiling_WarnsBeforeDeclaration(t *testing.T) {
	election := story.Conference(5).Elections[0]
	election.Ceiling = meeting.Ceiling{Share: tally.Fraction{Num: 1, Den: 5}, Source: "hướng dẫn"}
	s := story.Open(t,
		append(story.Nominated(5, 5, 3), meeting.ElectionChanged{NewElection: election},
			meeting.RoundOpened{ID: "r1", Election: story.MinistryAward}, meeting.PapersIssued{Round: "r1", Issued: 5},
			meeting.PaperSealed{Round: "r1", Marks: story.Marks("aa-")},
			meeting.PaperSealed{Round: "r1", Marks: story.Marks("aa-")},
			meeting.PaperSealed{Round: "r1", Marks: story.Marks("aa-")}))
	warning := text.CeilingWarning.In(lang.Vietnamese, 2, 5, "1/5", "hướng dẫn")
	s.Show(ui.VoteScreen).Press("enter", "ctrl+r")
	s.Resize(160, 45)
	s.Want(warning)
	s.Press("enter")
	s.Want("1/5", "hướng dẫn")
}

func TestVoid_SealedVoteRevealsNoTotals(t *testing.T) {
	s := story.Open(t, story.WithRule(func(r *meeting.Rule) { r.Sealed = true }))
	s.IssuePapers("5")
	s.EnterPapers("1", "1", "1")
	s.Choose(text.VoteStop)
	s.Fill("Nhầm phiếu")
	s.Assert(s.M().Rounds[0].State == meeting.Void, "the round is %+v", s.M().Rounds[0])
	s.WantText(text.VoidBecause, "Nhầm phiếu")
	s.WantNot("60%", "hợp lệ 3", "3/5")
}

func TestVoid_BeforePapersIssuedShowsReason(t *testing.T) {
	s := story.Open(t, append(story.Nominated(5, 5, 3), meeting.RoundOpened{ID: "r1", Election: story.MinistryAward})).
		Show(ui.VoteScreen).Press("enter").Choose(text.VoteStop)
	s.Fill("Nhầm danh sách")
	s.WantText(text.VoidBecause, "Nhầm danh sách")
	s.Want("Cờ thi đua Ngành")
}

func TestMotion_TypingReplacesSuggestedText(t *testing.T) {
	bodies := story.Created(5)
	created := bodies[0].(meeting.Created) //nolint:forcetypeassert // the only event
	created.Items[0].Name = "Thông qua chương trình"
	s := story.Open(t, append([]meeting.Body{created}, story.Begun(5, 5)[1:]...)).Press("f5")
	s.Want("Thông qua chương trình")
	s.Press("Cử Ban Thư ký", "ctrl+s")
	s.Assert(s.M().Rounds[0].Subject == "Cử Ban Thư ký", "the question is %q", s.M().Rounds[0].Subject)
}
