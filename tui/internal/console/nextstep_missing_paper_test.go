package console_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// countWithPaperMissing opens a count of the given type of ballot paper, and enters
// four of the five papers that were issued.
func countWithPaperMissing(t *testing.T, paperType *ballot.Definition) *story.Story {
	t.Helper()
	bodies := story.WithSetup(story.Counting(5, 5, 2), func(s *meeting.Setup) {
		s.Elections = s.Elections[:1]
		rule := &s.Elections[0].Rule
		rule.Rule = paperType.ConvertRuleToThisBallotType(lang.Vietnamese, rule.WithQuota(1))
	})
	s := story.Open(t, bodies).Press("f4")
	for range 4 {
		switch r := s.M().Rounds[0]; {
		case r.BallotType().KeysForTypingPaper().Amounts:
			s.Press("space")
			s.Fill("1")
			s.Press("enter")
		case r.RatesEveryCandidate():
			s.EnterPapers("12")
		default:
			s.EnterPapers("1")
		}
	}
	s.Assert(len(s.M().Rounds[0].Papers) == 4, "%d papers are entered", len(s.M().Rounds[0].Papers))
	return s
}

func TestNextStep_FinishesCountWithPaperMissing(t *testing.T) {
	t.Parallel()
	for _, paperType := range ballot.Definitions() {
		for _, key := range []string{"f4", "ctrl+r"} {
			t.Run(string(paperType.Paper)+"/"+key, func(t *testing.T) {
				s := countWithPaperMissing(t, paperType)
				storytest.WantStep(s, lang.Vietnamese, text.DueCount, "")
				s.Press(key)
				storytest.WantStep(s, lang.Vietnamese, text.DueResultShort, "")
				s.WantNoEvents(func() { s.Press("f4", "f4") })
				s.Want(story.Truncate(text.DeclareFewer.In(lang.Vietnamese, 4, 5), 30))
				s.Press("ctrl+y")
				r := s.M().Rounds[0]
				s.Assert(r.State == meeting.Declared && r.Verdict.Returned == 4, "the vote is %s", r.State)
			})
		}
	}
}

func TestNextStep_KeepsCountingWhilePapersCome(t *testing.T) {
	s := story.Open(t, story.Counting(5, 5, 2)).Press("f4", "f4", "f4")
	storytest.WantStep(s, lang.Vietnamese, text.DueCount, "") // nothing has been entered
	s.EnterPapers("1")
	s.Press("f4", "f4", "2")                              // the mark dismisses the question
	storytest.WantStep(s, lang.Vietnamese, text.DuePaper) // a paper is half entered
	s.Press("enter")
	storytest.WantStep(s, lang.Vietnamese, text.DueCount, "")
}

func TestNextStep_DrawsLotsWithPaperMissing(t *testing.T) {
	ranked := slices.IndexFunc(ballot.Definitions(), func(d *ballot.Definition) bool { return d.Paper == "ranked" })
	s := countWithPaperMissing(t, ballot.Definitions()[ranked]).Press("ctrl+z", "ctrl+z")
	s.EnterPapers("2", "2")
	s.Press("f4")
	storytest.WantStep(s, lang.Vietnamese, text.LotDue, "")
	s.Press("f4", "right")
	s.Fill(story.Keep, "Lê Thị Lan", "Trần Văn Minh")
	s.Press("f4", "f4", "ctrl+y")
	s.Assert(len(s.M().Rounds[0].Winners()) == 1, "the vote is %s", s.M().Rounds[0].State)
}

func TestNextStep_FinishesRollCallWithAnswerMissing(t *testing.T) {
	s := story.Open(t, openVoteBy(meeting.RollCallVote)).Show(ui.VoteScreen).Press("enter", "down", "enter", "f4", "f4")
	s.WantText(text.DeclareQuestion)
}

func TestNextStep_EndsSecondCountWithPaperMissing(t *testing.T) {
	s := story.Open(t, append(story.Counting(5, 5, 2, "a-", "a-", "a-", "a-", "a-"),
		meeting.RecountBegun{Round: "r1", Teller: "Lê Thị Lan"})).Press("f4")
	s.EnterPapers("1", "1", "1", "1")
	s.Press("f4", "f4", "enter")
	storytest.WantStep(s, lang.Vietnamese, text.DueCompare, "")
}
