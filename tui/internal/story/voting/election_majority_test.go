package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestRivalHands_OpposedWinnerNeedsAnswer(t *testing.T) {
	t.Parallel()
	for key, winners := range map[string]int{"ctrl+t": 0, "ctrl+u": 1} {
		for _, hands := range []string{"2 3", "3 3"} {
			s := typeLines(atHands(t, 2, 1), hands, "1 4").Press("enter")
			s.Want(text.WhichMajority[lang.English], "Counting the votes against", "As usual", "3 against")
			s.WantNoEvents(func() { s.Press("enter", "f4", "ctrl+y") })

			s.Press(key).Restart(func(o *tui.Options) { o.Lang = lang.English })
			s.WantNot(text.WhichMajority[lang.English])
			r := lastRound(s.Declare())
			s.Assert(r.State == meeting.Declared && len(r.Verdict.Elected) == winners, "%s gives %+v", key, r.Verdict)
			s.Assert(s.M().Election(r.Election).Rule.Threshold.Num == 0, "%s changes the rule of later rounds", key)
		}
	}
}

func TestRivalHands_UnopposedWinnerNeedsNoAnswer(t *testing.T) {
	t.Parallel()
	for _, hands := range [][]string{{"3", "1"}, {"3 2", "1 4"}} {
		s := typeLines(atHands(t, 2, 1), hands...).Press("enter", "enter")
		wantWinners(s, s.M().Units[0].Name)
	}
}

func TestOpposedWinner_IsNotAskedAboutUnderSourceOrBallot(t *testing.T) {
	t.Parallel()
	sourced := electionSitting(t, lang.English).Copy()
	election := sourced.M.Elections[len(sourced.M.Elections)-1].NewElection
	election.Rule.Source = "Rule 7"
	sourced.Record(meeting.ElectionChanged{NewElection: election})
	s := typeLines(atVotes(t, withOpenVote(sourced, meeting.ShowOfHands, 2, 1)), "2 3", "1 4")
	wantWinners(s.Press("enter", "enter"), s.M().Units[0].Name)

	s = atVotes(t, withOpenVote(electionSitting(t, lang.English), meeting.SecretTotals, 2, 1))
	s.Press("5 7", "enter", "4 8", "f4").WantNot(text.WhichMajority[lang.English])
	wantWinners(s.Declare(), s.M().Units[0].Name)
}

func TestDeclare_ElectionMajorityCanBeChanged(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Counting(6, 4, 2, "ad", "ad", "ad", "da")).Show(ui.VoteScreen).Press("enter", "enter")
	s.Want("Không đơn vị nào đạt", "F7")
	s.WantNoEvents(func() { s.Press("f7", "f4") })

	s.Press("f4", "f7").Answer(text.BaseLabel, text.Bases[tally.Present][lang.Vietnamese]).Press("f4")
	s.WantText(text.DeclareQuestion)
	wantWinners(s.Press("enter"), story.MemberNames[0])
	s.Assert(lastRound(s).Rule.Base == tally.Present, "the base is %s", lastRound(s).Rule.Base)
	storytest.WantText(t, storytest.RecordText(s), "majority-chosen")
}

func TestDeclare_RankedBallotHasNoMajorityToChange(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(story.WithRule(useRanks), issued(3)...)).Show(ui.VoteScreen).Press("enter")
	typeLines(s, "1", "1", "2").Press("enter").WantText(text.DeclareQuestion)
	s.WantNot("Đổi tỷ lệ")
}
