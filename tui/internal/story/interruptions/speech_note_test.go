package interruptions_test

import (
	"testing"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// notingSpeech returns the club on the Speakers screen. Cleo Vane is speaking, and Hugo Lund is next.
func notingSpeech(t *testing.T) *story.Story {
	t.Helper()
	return openClub(t, fieldItem,
		meeting.SpeechQueued{ID: "s1", Speaker: "Cleo Vane"},
		meeting.SpeechQueued{ID: "s2", Speaker: "Hugo Lund"},
		meeting.SpeechBegun{Speech: "s1"},
	).Show(ui.SpeakersScreen)
}

func wantNote(s *story.Story, speech int, want string) {
	s.T.Helper()
	got := s.M().Speeches[speech].Note
	s.Assert(got == want, "the note is %q, want %q", got, want)
}

func TestMenu_ReturnsToCursorInSpeechNote(t *testing.T) {
	for _, key := range []string{"f2", "ctrl+p"} {
		s := notingSpeech(t).Press("The field is ", key)
		wantNote(s, 0, "The field is")
		s.Press("arrived", "enter", "greta", "enter", "wet.", "left", "left", "left", "left")
		wantStatus(s, "Greta Lind", meeting.Present)

		s.Press(key, "esc", key, "esc", "too ", "esc")
		wantNote(s, 0, "The field is too wet.")
		s.Assert(s.App.Controls().Dialog() == nil, "Esc does not close the note")
	}
}

func TestMenu_MovesActionOutOfSpeechNoteOnce(t *testing.T) {
	s := notingSpeech(t).Press("It is wet.", "enter", "Action: Ben Holt to drain it", "f2", "esc", "It is cold.", "esc")
	wantNote(s, 0, "It is wet.\nIt is cold.")
	s.Assert(len(s.M().Actions) == 1, "there are %d actions", len(s.M().Actions))
}

func TestMenu_ClosesNoteWhenSpeechEnds(t *testing.T) {
	s := notingSpeech(t).Press("It is wet.").Choose(text.SpeechEnd)
	s.Assert(s.M().Speaking() == nil && s.App.Controls().Dialog() == nil, "the speech or its note goes on")

	s.Press("f4", "f4", "It will dry.", "esc")
	wantNote(s, 0, "It is wet.")
	wantNote(s, 1, "It will dry.")
}
