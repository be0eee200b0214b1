package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestVote_BallotRecountRunOffAndRollCall(t *testing.T) {
	s := story.Open(t, story.SixMembers())
	s.IssuePapers("6")

	// Five papers choose the first two candidates, and one has too many marks.
	// One paper is entered wrongly, undone and entered again.
	s.EnterPapers("12", "12", "1")
	s.Press("ctrl+z")
	s.EnterPapers("12", "12", "12", "123")
	first := s.M().Rounds[0]
	s.Assert(len(first.Papers) == 6 && first.Invalid(first.Papers[5]) == tally.ReasonOverMarked,
		"the papers are %+v", first.Papers)

	// The second teller reads the third paper differently, and sees no totals meanwhile.
	s.Press("ctrl+k")
	s.Fill("Tess")
	s.WantText(text.SealedNote)
	s.WantNot("····", "hợp lệ 5") // no bar, no totals
	s.EnterPapers("12", "12", "1", "12", "12", "123")
	s.Press("ctrl+k")
	s.WantText(text.DifferHead)
	s.Assert(s.M().Check(meeting.RoundDeclared{Round: first.ID, Calculator: 1}, s.Now()) != nil,
		"a result can be declared while the counts differ")
	s.Press("enter", "down", "enter") // accept the first count's reading
	s.Fill("Đọc lại phiếu")

	// Both candidates have five votes of six. The tie for one seat goes to a
	// run-off.
	s.Press("ctrl+r")
	s.WantText(text.RecountAgreed, 6)
	s.Press("enter", "enter")
	s.Want("Bằng phiếu cho 1 chỉ tiêu còn lại: Văn phòng Bộ")
	s.Press("enter", "enter")
	s.Press("ctrl+s")
	s.EnterPapers("1", "1", "1", "1", "1", "") // the last paper is blank, which needs confirmation
	s.Press("enter")
	s.Declare()
	second := s.M().Rounds[1]
	s.Assert(second.State == meeting.Declared && second.Verdict.Blank == 1 && len(second.Candidates) == 2,
		"the run-off is %+v", second)
	s.Want("✓ Văn phòng Bộ")

	// In the roll call the candidate may not vote, so four votes of five are
	// enough.
	s.Press("esc", "end", "enter")
	s.Press("ctrl+s")
	s.Press("down").WantRefused("enter", meeting.ErrRecused, "Văn phòng Bộ")
	s.Press("enter", "enter", "enter", "enter").Sign("-") // Enter has moved past the recused member
	s.Press("ctrl+r", "enter", "enter")
	roll := s.M().Rounds[2].Verdict.Names[0]
	s.Assert(roll.Recused == 1 && roll.Base == 5 && roll.Needed == 4, "the roll call's threshold is wrong: %+v", roll)
	s.Assert(roll.Agree == 4 && roll.Elected, "the roll call's result is %+v", roll)

	// The minutes report every step.
	s.WantMinutes("80%", "đánh dấu quá số lượng", "bằng phiếu", "Đại diện Thanh tra Bộ",
		"không biểu quyết về chính đơn vị mình", "83,33%")
}

func TestHands_MotionWithCustomMajority(t *testing.T) {
	s := story.Open(t, story.Begun(5, 4))
	s.Press("f5") // from any screen
	s.Type("Thông qua chương trình Hội nghị")
	s.Answer(text.MajorityLabel, "2/3").Press("ctrl+s")
	s.Assert(s.M().Rounds[0].Rule.Threshold == tally.Fraction{Num: 2, Den: 3}, "the rule is %+v", s.M().Rounds[0].Rule)
	s.WantText(text.CueHands)
	s.Press("enter")
	s.Fill("3 2") // more votes than members present
	s.Want("Cộng lại là 5, nhưng chỉ có 4")
	s.Press("esc", "ctrl+u")
	s.Fill("3 1")
	r := s.M().Rounds[0]
	s.Assert(r.Totals != nil && r.Totals.Names[0] == tally.Votes{Agree: 3, Disagree: 1}, "the hands are %+v", r.Totals)
	s.Press("enter", "enter") // ask to declare it, confirm
	s.WantText(text.MotionCarried)
	s.Assert(s.M().Rounds[0].State == meeting.Declared && len(s.M().Decisions) == 1, "nothing was declared")
	s.WantMinutes("Thông qua chương trình Hội nghị")
}

func TestTotals_EnteredForAward(t *testing.T) {
	bodies := story.Nominated(5, 5, 3)
	award := story.Conference(5).Elections[0]
	award.Rule.Method = meeting.SecretTotals
	bodies = append(bodies, meeting.ElectionChanged{NewElection: award})
	s := story.Open(t, bodies).Show(ui.VoteScreen).Press("enter")
	s.Answer(text.IssuedLabel, "").Press("ctrl+s")
	s.WantText(text.DueIssue, "")
	s.Press("enter")
	s.Fill("5")
	s.Press("enter")
	// Four of the five papers are valid, but the last candidate's votes add up to five.
	s.Fill("5", "1", "rách 1", "0", "3 1", "4 0", "1 2 2")
	s.Want("Vụ Hợp tác quốc tế: ")
	s.Fill("1 2")
	s.Want("4", "3", "1")
	got := s.M().Rounds[0].Totals
	s.Assert(got.Returned == 5 && got.Invalid == 1 && got.Valid == 4, "the totals are %+v", got)
	s.Assert(got.Reasons["rách"] == 1, "the reasons are %v", got.Reasons)
	s.Assert(got.Names[2] == tally.Votes{Agree: 1, Disagree: 2, None: 1}, "the votes are %+v", got.Names)
	s.Press("ctrl+r")
	s.Want("✓ Vụ Tổ chức cán bộ", "✓ Văn phòng Bộ")
}

func TestPaperEntry_MarksAndCountsPapers(t *testing.T) {
	s := story.Open(t, story.Nominated(5, 5, 4))
	s.IssuePapers("5")
	s.WantText(text.PaperNext, 1)

	s.Press("1", "3")
	s.WantRow("Văn phòng Bộ", "[✓]", "0") // marked, but not counted yet
	s.WantRow("Vụ Hợp tác quốc tế", "[✓]", "0")
	s.Press("enter")
	s.WantText(text.PaperNext, 2)
	s.WantRow("Văn phòng Bộ", "[ ]", "1")

	s.Press("1", "backspace") // mark and unmark
	s.WantRow("Văn phòng Bộ", "[ ]")
	s.Press("down", "-", "up", "*")
	s.WantRow("Vụ Tổ chức cán bộ", "[–]")
	s.WantText(text.PaperInvalid, text.InvalidPaperReason(lang.Vietnamese, tally.ReasonBoth))
	s.Press("*", "space", "enter")
	s.Assert(slices.Equal(s.M().Rounds[0].Papers[1].Marks, story.Marks("addd")),
		"the second paper is %v", s.M().Rounds[0].Papers[1].Marks)

	s.Press("1", "2", "3") // more than the two the rule allows
	s.WantText(text.PaperInvalid, text.InvalidPaperReason(lang.Vietnamese, tally.ReasonOverMarked))
	s.Press("enter")
	s.WantText(text.PileLine, 5, 3, 2, 1)
	s.WantRow("Văn phòng Bộ", "2")
}

func TestPaperEntry_SpoiltPaper(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-")).Show(ui.VoteScreen).Press("enter", "1", "ctrl+x", "rach")
	s.Press("enter") // moves on to the next paper
	s.WantText(text.PaperNext, 3)
	s.WantRow("Văn phòng Bộ", "[ ]")
	s.Assert(s.M().Rounds[0].Papers[1].Spoiled == "bị rách", "the paper is %+v", s.M().Rounds[0].Papers[1])
	s.Press("ctrl+z") // the paper is readable after all
	s.WantText(text.PaperNext, 2)
	s.Press("ctrl+x")
	s.WantNoEvents(func() { s.Press("2", "enter") }) // a mark meant for the next paper is not accepted as a reason
	s.WantText(text.SpoilReasons[0])
	s.Press("có hai phiếu gấp chung", "enter")
	s.Assert(s.M().Rounds[0].Papers[1].Spoiled == "có hai phiếu gấp chung",
		"the paper is %+v", s.M().Rounds[0].Papers[1])
	s.WantText(text.PileLine, 5, 2, 1, 1)
	s.Press("pgup", "ctrl+x", "1", "enter") // make the paper valid again
	s.Assert(s.M().Rounds[0].Papers[1].Spoiled == "", "the paper is %+v", s.M().Rounds[0].Papers[1])
}

func TestPaperCorrection_NeedsNoReason(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 4, "aa--", "a-a-", "-aa-")).Show(ui.VoteScreen).
		Press("enter", "pgup", "pgup")
	s.WantText(text.PaperAgain, 2)
	s.WantRow("Vụ Hợp tác quốc tế", "[✓]", "2")
	s.WantRefused("enter", meeting.ErrNoChange)
	s.Press("12/")
	s.WantRow("Vụ Hợp tác quốc tế", "[ ]", "2") // the tally counts only saved marks
	s.Press("enter")
	p := s.M().Rounds[0].Papers[1]
	s.Assert(slices.Equal(p.Marks, story.Marks("aa--")) && len(p.Corrections) == 0, "the paper is %+v", p)
	s.WantRow("Vụ Hợp tác quốc tế", "1")
	s.WantText(text.PaperNext, 4) // back at the next new paper
	s.WantRefused("pgdown", text.ErrNoPaper)
	s.Press("pgup", "pgup", "pgup", "pgup")
	s.WantText(text.PaperAgain, 1)
}

func TestDeclare_AsksFirst(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "aa-", "aa-", "a-a", "-aa")).Show(ui.VoteScreen).
		Press("enter", "ctrl+r")
	s.WantNoEvents(func() {
		s.Press("enter")
		s.WantText(text.DeclareQuestion)
		s.Want("Văn phòng Bộ; Vụ Tổ chức cán bộ")
		s.Press("esc")
		s.WantNot(text.DeclareQuestion[lang.Vietnamese])
		s.Press("enter", "esc")
	})
	s.Press("enter", "enter")
	r := s.M().Rounds[0]
	s.Assert(r.State == meeting.Declared && len(r.Verdict.Elected) == 2,
		"the round is %s, %v", r.State, r.Verdict.Elected)
	s.Assert(len(s.M().Decisions) == 1, "the result was not recorded as a decision")
}

func TestDeclare_UnbalancedPapersNeedReason(t *testing.T) {
	s := story.Open(t,
		append(story.Counting(5, 5, 3, "aa-", "aa-", "aa-"), meeting.PapersIssued{Round: "r1", Issued: 6}))
	s.Show(ui.VoteScreen).Press("enter", "ctrl+r")
	s.Want(text.FormatImbalances(lang.Vietnamese, []string{"issued>members"}))
	s.Press("enter")
	s.WantNoEvents(func() { s.Fill("") })
	s.WantError(meeting.ErrReason)
	s.WantNoEvents(func() { s.Fill("Phát nhầm cho khách mời") }) // the final confirmation still follows
	s.WantText(text.DeclareQuestion)
	s.Press("esc") // going back keeps the reason
	s.Want("Phát nhầm cho khách mời")
	s.Press("enter", "ctrl+y")
	s.Assert(s.M().Rounds[0].Reason == "Phát nhầm cho khách mời", "the round is %+v", s.M().Rounds[0])
}

// Counting more papers than were issued is a mistake that must be found. No
// reason from the chair can override it.
func TestDeclare_RefusedWithMorePapersThanIssued(t *testing.T) {
	s := story.Open(t,
		append(story.Counting(5, 5, 3, "aa-", "aa-", "aa-"), meeting.PapersIssued{Round: "r1", Issued: 2}))
	s.Show(ui.VoteScreen).Press("enter", "ctrl+r")
	s.Want(text.FormatImbalances(lang.Vietnamese, []string{"returned>issued"}))
	s.WantRefused("enter", meeting.ErrExtraPapers, 3, 2)
	s.Press("esc", "ctrl+o")
	s.Fill("3")
	s.Declare()
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "the round is %+v", s.M().Rounds[0])
}

func TestTie_GoesToRunOff(t *testing.T) {
	// One candidate wins a seat outright, and two tie for the other.
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "a-a", "aa-", "aa-", "a-a", "--a")).Show(ui.VoteScreen).
		Press("enter", "ctrl+o")
	s.Fill("6")
	s.Press("ctrl+y", "ctrl+r")
	s.Want("= Vụ Tổ chức cán bộ", "= Vụ Hợp tác quốc tế", "✓ Văn phòng Bộ")
	s.Press("enter")
	s.Fill("Một đơn vị nhận hai phiếu") // six papers from five members
	s.Press("enter")
	s.Assert(slices.Equal(s.M().Rounds[0].Verdict.Tied, []string{"Vụ Tổ chức cán bộ", "Vụ Hợp tác quốc tế"}),
		"the tied candidates are %v", s.M().Rounds[0].Verdict.Tied)
	s.Press("enter", "enter", "enter", "enter") // show the winner and the tie, then choose another round
	s.Press("ctrl+s")
	m := s.M()
	s.Assert(len(m.Rounds) == 2, "the rounds are %+v", m.Rounds)
	runOff := m.Rounds[1]
	s.Assert(len(runOff.Candidates) == 2 && runOff.Rule.Quota == 1 && runOff.Rule.Marks == 1,
		"the run-off is %+v", runOff)
	s.Want(text.RoundNumber.In(lang.Vietnamese, 2))
	s.Assert(runOff.Again == "", "the reason for the run-off is %q", runOff.Again)
}

func TestVoid_ThenVoteAgain(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "aa-")).Show(ui.VoteScreen).Press("enter").Choose(text.VoteStop)
	s.WantNoEvents(func() { s.Fill("") })
	s.WantError(meeting.ErrReason)
	s.Fill("phát nhầm mẫu phiếu")
	s.Assert(s.M().Rounds[0].State == meeting.Void, "the round is %s", s.M().Rounds[0].State)
	s.WantText(text.VoidBecause, "phát nhầm mẫu phiếu")
	s.WantMinutes("phát nhầm mẫu phiếu")
	s.Show(ui.NominationsScreen).Show(ui.VoteScreen).
		Press("down", "enter") // the award appears below the void vote, ready for another
	s.Press("ctrl+s")
	s.Assert(len(s.M().Rounds) == 2 && s.M().Rounds[1].Number == 2, "there is no second round")
}

func TestVote_StaysOpenDuringAnotherItem(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-"))
	s.Show(ui.AgendaScreen).Press("home", "down", "enter") // begin the report while the tellers count
	s.Assert(s.M().RunningItem().ID == story.ItemID(2) && len(s.M().OpenRounds()) == 1,
		"want a running item and an open vote")
	s.WantText(text.StatusRounds, 1)
	s.WantRefused("f8", meeting.ErrRoundsOpen)
	s.Show(ui.VoteScreen).Press("enter", "1", "enter")
	s.Assert(len(s.M().Rounds[0].Papers) == 2 && s.M().Rounds[0].Item == story.ItemID(4), "the paper went elsewhere")
}

func TestVote_NeedsQuorumTellersAndClosedNominations(t *testing.T) {
	s := story.Open(t, story.Begun(5, 3)).Show(ui.VoteScreen)
	s.WantRefused("enter", meeting.ErrNoQuorum, 4, 5, 3)

	s = story.Open(t, story.Begun(5, 4)).Show(ui.VoteScreen)
	s.WantRefused("enter", meeting.ErrNominationsOpen, "Cờ thi đua Ngành")

	s = story.Open(t, append(story.Nominated(5, 4, 2), meeting.OfficerRemoved{Officer: "o2"})).Show(ui.VoteScreen)
	s.WantNoEvents(func() { s.Press("enter", "f4").WantText(text.TellerNeeded) })
	s.Press("bà Đỗ Thị Dung", "f4")
	tellers := s.M().With(meeting.HeadTeller)
	s.Assert(len(s.M().Rounds) == 1 && tellers[0].Person.Name == "Đỗ Thị Dung", "the tellers are %v", tellers)
}

// While papers are missing, the first key hint leads back to the count.
// Declaring is still possible, but its label warns of the missing papers.
func TestDeclare_WarnsOfMissingPapers(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 3, "aa-", "aa-")).Show(ui.VoteScreen).Press("enter", "ctrl+r")
	s.Want("Esc về nhập phiếu ", "Enter công bố dù còn thiếu")
	s.Press("enter")
	s.WantText(text.DeclareFewer, 2, 5)
}

// The confirmation is below the threshold and the votes
// of as many candidates as fit. It hides the votes if the totals are sealed.
func TestDeclare_ConfirmationIsBelowResult(t *testing.T) {
	s := story.Open(t, story.Counting(13, 13, 13, "aa-----------", "aa-----------")).
		Show(ui.VoteScreen).Press("enter", "ctrl+r", "enter")
	s.Want("Cần trên 1/2 tổng số 13 đơn vị thành viên: 7 phiếu", text.DeclareQuestion[lang.Vietnamese], "[ Ctrl+Y ")
	s.WantRow("Vụ Tổ chức cán bộ", " 2 ", "15,38%")
	s.Want("↓ 9", "Nếu kết quả chung thay đổi sau khi công bố", "Esc Quay lại")
	sealed := append(story.WithRule(func(r *meeting.Rule) { r.Sealed = true }),
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward},
		meeting.PapersIssued{Round: "r1", Issued: 1}, meeting.PaperSealed{Round: "r1", Marks: story.Marks("aa-")})
	s = story.Open(t, sealed).Show(ui.VoteScreen).Press("enter", "ctrl+r", "enter")
	s.Want(text.DeclareQuestion[lang.Vietnamese])
	s.WantNot("%", story.MemberNames[0])
}

func TestMotion_EnterAfterDeclarationOpensVoteList(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Press("f5", "Thông qua báo cáo", "ctrl+s")
	s.Type("5")
	s.Press("ctrl+s", "enter")
	s.Assert(s.M().Rounds[0].State == meeting.Declared, "the result was not declared")
	s.Press("enter")
	s.WantText(text.VotesHead)
}
