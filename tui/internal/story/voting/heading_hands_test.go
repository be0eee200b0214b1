package voting_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestStartForm_ProposesNoMethodIfHeadingOnlyMentionsHands(t *testing.T) {
	t.Parallel()
	for l, heading := range (lang.Text{
		"Bình xét 01 Cờ thi đua (không giơ tay)", "Election of Treasurer (not by show of hands)",
	}) {
		teller := meeting.Officer{ID: "teller", Role: meeting.HeadTeller, Person: meeting.Person{Name: "Flo Wren"}}
		h := newSitting(t, lang.Lang(l), heading).Nominate(1).Record(meeting.OfficerAdded{Officer: teller})
		storytest.WantText(t, documentText(h.M, "ballot"), h.M.Units[0].Name)

		s := askForVotes(openSitting(t, h))
		s.Want(text.HandsInDoubt[l])
		s.WantNoEvents(func() { s.Press("f4") })
		s.Want(text.ChooseTarget[l])

		wantOpenVote(s.Press("down", "f4"), meeting.SecretTotals)
	}
}

func TestChoice_ProposesNoMethodIfHeadingOnlyMentionsHands(t *testing.T) {
	t.Parallel()
	s := choosing(t, lang.English, "board", "Site (no show of hands)", "Orchard", "Pond")
	s.Want(text.ChooseTarget[lang.English])
	s.Assert(len(s.M().Rounds) == 0, "a vote has opened")
}
