package storytest

import (
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// Declared returns bodies followed by the declaration of their first vote, as it is counted.
func Declared(tb testing.TB, bodies []meeting.Body) []meeting.Body {
	tb.Helper()
	r := BuildMeeting(tb, bodies).Rounds[0]
	verdict, err := r.Count()
	fixture.Must(tb, err)

	return append(bodies, meeting.RoundDeclared{Round: r.ID, Verdict: verdict, Calculator: tally.Version})
}

// OpenPaperToCorrect begins to correct the ballot paper with the given number in the first vote. The screens
// must be in Vietnamese. It returns s.
func OpenPaperToCorrect(s *story.Story, number string) *story.Story {
	s.T.Helper()
	s.Show(ui.VoteScreen).Choose(text.CorrectThis)
	return s.Press(text.WrongPaper[lang.Vietnamese], "enter", number, "enter")
}
