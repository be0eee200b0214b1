package interruptions_test

import (
	"testing"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/shell/retrace"
	"thuky/tui/internal/story"
)

const notRecorded = "Your unfinished answer was not recorded"

// describingMeeting returns a story at the details of a new meeting, whose agenda was typed.
func describingMeeting(t *testing.T) *story.Story {
	t.Helper()
	s := story.OpenIn(t, lang.English, nil).Press("+", "annual", "enter", "1. Kite field\n2. Boat shed", "f4", "f4")
	s.Press("Moth Society").Want("Quorum")
	return s
}

func restartAtHome(s *story.Story) *story.Story {
	s.T.Helper()
	s.Restart(inLanguage(lang.English), story.StartAtHome)
	return s
}

func TestRestart_QuotesAgendaAndDetailsOfNewMeetingUntilRead(t *testing.T) {
	t.Parallel()
	s := describingMeeting(t)
	for range 2 {
		restartAtHome(s).Want(notRecorded, "1. Kite field", "2. Boat shed", "Moth Society")
	}

	wantNoDialog(s.Press("enter"))
	wantNoDialog(restartAtHome(s))
}

func TestRestart_QuotesNothingThatWasSavedOrDiscarded(t *testing.T) {
	t.Parallel()
	for name, s := range map[string]*story.Story{
		"saved":     describingMeeting(t).Press("f4"),
		"discarded": describingMeeting(t).Press("esc", "esc", "esc", "esc", "esc"),
		"searched":  story.OpenIn(t, lang.English, nil).Press("+", "annual"),
		"erased":    story.OpenIn(t, lang.English, nil).Press("+", "annual", "enter", "x", "backspace"),
	} {
		s.Assert(restartAtHome(s).App.Controls().Dialog() == nil, "a dialog opens after the answer was %s", name)
	}
}

func TestRestart_QuotesNoAnswerOfStartScreenToAudience(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, append(story.Committee(5), meeting.ItemBegun{Item: story.ItemID(2)}))
	s.Backend.Settings[retrace.UnfinishedKey] = fixture.Read(t, "testdata/unfinished-answers.json")

	restart(s).WantNot("Kite field")
	s.Press("f9").Want(notRecorded)
	s.WantNot("Kite field")
}

// The file is in users' databases, so never regenerate it.
func TestRestart_QuotesStoredAnswersOfStartScreen(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil)
	s.Backend.Settings[retrace.UnfinishedKey] = fixture.Read(t, "testdata/unfinished-answers.json")
	restartAtHome(s).Want(notRecorded, "2. Boat shed", "Moth Society")
}
