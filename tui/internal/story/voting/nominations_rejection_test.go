package voting_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
)

// atNominees returns a meeting in the box for the nominees for Treasurer.
func atNominees(t *testing.T) *story.Story {
	t.Helper()
	return meetingOfFive(t, lang.English, "annual", "Election of Treasurer").Press("f4")
}

// wantBallot fails the test unless the first election has the given extra line and candidates.
func wantBallot(s *story.Story, line meeting.Nobody, names ...string) {
	s.T.Helper()
	m := s.M()
	got, gotLine := meeting.Names(m.Candidates(m.Elections[0])), m.Elections[0].Rule.Nobody
	s.Assert(gotLine == line && slices.Equal(got, names), "the ballot has %q and the line %q", got, gotLine)
}

func TestNominees_RejectionNeedsAnAnswer(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"Re-open nominations", "RON", "None of the above", "2. NOTA"} {
		t.Run(typed, func(t *testing.T) {
			t.Parallel()
			s := atNominees(t).Press("cy", "enter", typed)
			s.Want("Add the line “Re-open nominations”", "Add the line “None of these”")
			wantBallot(s.Press("enter", "ctrl+y"), "", "Cy Marsh")
			s.Want("a line of the ballot, or a name?")
			s.Press("down").WantNot("End a name with")
			wantBallot(s.Press("ctrl+y"), meeting.Reopen, "Cy Marsh")
		})
	}
}

func TestNominees_RejectionMayBeAName(t *testing.T) {
	t.Parallel()
	s := atNominees(t).Press("No Confidence", "enter", "f4")
	wantBallot(s, "")
	wantBallot(s.Press("down", "down", "down", "enter"), "", "No Confidence")
	s.Assert(s.ItemText(1) == "", "the minutes have %q", s.ItemText(1))
}

func TestNominees_RejectionAmongNamesIsNoNominee(t *testing.T) {
	t.Parallel()
	s := atNominees(t).Press("Cy Marsh, Di Frost, Re-open Nominations", "enter")
	wantBallot(s, "")
	wantBallot(s.Press("down", "ctrl+y"), meeting.Reopen, "Cy Marsh", "Di Frost")
}

func TestNominees_PastedRejectionNeedsAnAnswer(t *testing.T) {
	t.Parallel()
	s := atNominees(t)
	s.Paste("Cy Marsh\nRe-open nominations\nZoe Quill")
	wantBallot(s.Press("f4", "enter"), "")
	wantBallot(s.Press("down", "enter"), meeting.Reopen, "Cy Marsh", "Zoe Quill")
	wantBallot(s.Press("esc", "ctrl+z"), "")
}

func TestNominees_RonIsPersonAndSentenceIsMinuted(t *testing.T) {
	t.Parallel()
	s := atNominees(t).Press("Ron", "ctrl+y", "Nobody else stood.", "enter", "None of them withdrew.", "enter")
	wantBallot(s, "", "Ron")
	s.WantMinutes("Nobody else stood.", "None of them withdrew.")
}
