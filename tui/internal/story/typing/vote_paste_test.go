package typing_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
)

func TestPaste_OfSentenceStaysInVoteThatTakesNames(t *testing.T) {
	t.Parallel()
	for _, m := range votingMethods() {
		if !slices.Contains([]string{"roll call on rivals", "weighted roll call by number", "poll on rivals"}, m.name) {
			continue
		}
		t.Run(m.name, func(t *testing.T) {
			plain, s := m.open(t), m.open(t)
			enterAnswers(plain, m.answers)

			s.Paste("We lit. // zqx")
			enterAnswers(s.Press("enter"), m.answers)
			s.Assert(describeVotes(s.M()) == describeVotes(plain.M()), "the vote has changed")
			s.Assert(strings.TrimSpace(s.ItemText(3)) == "We lit.", "the item has %q", s.ItemText(3))
			wantOnlyPrivate(s)
		})
	}
}

func TestPaste_OfNoteAfterSentenceEndsAtEnter(t *testing.T) {
	t.Parallel()
	s := atVote(t, motionOfFive(meeting.RollCallVote, false)).Press("We lit.", "enter")
	s.Paste("// zqx")
	s.Press("enter", "4+", "enter")
	wantVotesFor(s, 1)
	wantOnlyPrivate(s)
}
