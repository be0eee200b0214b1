package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestPoll_CorrectionEndsCardNumberAtEnter(t *testing.T) {
	t.Parallel()
	opened := storytest.RoofMotion(meeting.ShowOfHands, true)
	bodies := storytest.OwnersWithWholeProxy(opened)
	r := storytest.BuildMeeting(t, bodies).Round(opened.ID)
	for i, side := range []tally.Mark{tally.Agree, tally.Disagree, tally.Agree} {
		bodies = append(bodies, meeting.CardVoted{
			Round: r.ID, Candidate: r.Candidates[0].ID, Card: r.Cards[i].Number,
			Split: r.Cards[i].VotesIfHolderChooses(side),
		})
	}

	s := story.OpenIn(t, lang.English, storytest.Declared(t, bodies)).Show(ui.VoteScreen).Choose(text.CorrectThis)
	typeLines(s, text.WrongAnswers[lang.English], "2", "3-").Press("f4", "enter")

	r = s.M().Round(r.ID)
	second, _ := r.CardVotes(0, r.Cards[1])
	third, _ := r.CardVotes(0, r.Cards[2])
	s.Assert(second.For > 0 && third.Against > 0, "cards 2 and 3 voted %+v and %+v", second, third)
}
