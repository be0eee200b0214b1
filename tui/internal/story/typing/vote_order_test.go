package typing_test

import (
	"fmt"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// A minutedVote is a vote with a sentence before, during and after it.
type minutedVote struct {
	method     votingMethod
	language   meeting.Language
	isInEditor bool // the sentence during the vote is typed in the editor, and not in the line
}

func minutedVotes() (all []minutedVote) {
	for _, isInEditor := range []bool{false, true} {
		for _, language := range []meeting.Language{meeting.Britain, meeting.Vietnam} {
			for _, method := range completeVotes() {
				all = append(all, minutedVote{method, language, isInEditor})
			}
		}
	}
	return all
}

// open starts the program at the first answer, with concise minutes that have a sentence before the vote.
func (v minutedVote) open(t *testing.T, sentence string) *story.Story {
	t.Helper()
	events := story.WithSetup(v.method.events, func(s *meeting.Setup) { s.Info.Locale.Language = v.language })
	at := slices.IndexFunc(events, func(b meeting.Body) bool {
		_, opensVote := b.(meeting.RoundOpened)
		return opensVote
	})

	before := []meeting.Body{
		meeting.MinutesStyleSet{Style: meeting.ConciseMinutes}, storytest.TypedText(story.ItemID(4), sentence),
	}
	v.method.events = slices.Concat(events[:at], before, events[at:])
	return v.method.open(t)
}

// openDeclaration leaves any dialog, and opens the question whether to declare the vote "r1".
func openDeclaration(s *story.Story) *story.Story {
	s.T.Helper()
	closeAnyDialog(s).Send(ui.GoTo{Screen: ui.VoteScreen, Round: "r1"})
	s.Press("ctrl+r", "enter").Want("Declare the result?")
	return s
}

// closeAnyDialog presses Esc if a dialog is open.
func closeAnyDialog(s *story.Story) *story.Story {
	s.T.Helper()
	if s.App.Controls().Dialog() != nil {
		s.Press("esc")
	}
	return s
}

func TestOrder_SentencesSurroundAnyVoteAsTyped(t *testing.T) {
	t.Parallel()
	const before, during, after = "One came before.", "Two came during it.", "Three came after."
	for _, v := range seeded.Sample(seeded.Sample(minutedVotes())) {
		t.Run(fmt.Sprintf("%s/%s/editor=%t", v.method.name, v.language, v.isInEditor), func(t *testing.T) {
			s := v.open(t, before)
			enterAnswers(s, v.method.answers)
			closeAnyDialog(s)
			if v.isInEditor {
				s.Send(ui.GoTo{Screen: ui.AgendaScreen})
				s.Press(during)
				s.Assert(s.App.Controls().IsInEditor(), "the editor has not opened")
				s.Press("esc")
			} else {
				s.Press(during, "enter")
			}

			openDeclaration(s).Declare()
			closeAnyDialog(s).Press("ctrl+z")
			if s.App.Controls().Dialog() != nil {
				s.Press("ctrl+y")
			}
			s.Assert(s.M().Round("r1").State == meeting.Open, "one undo has not reversed the declaration")

			openDeclaration(s).Declare()
			closeAnyDialog(s).Press(after, "enter", "esc")

			opening := meeting.BallotKey("r1")
			if s.M().Round("r1").IsMotion() {
				opening = meeting.MotionKey("r1")
			}
			storytest.WantPassagesInOrder(s, before, string(opening), during, string(meeting.VoteKey("r1")), after)
		})
	}
}
