package interruptions_test

import (
	"testing"

	tea "charm.land/bubbletea/v2"

	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/retrace"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const notRecorded = "on the start screen had not been"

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
		"saved":         describingMeeting(t).Press("f4"),
		"discarded":     describingMeeting(t).Press("esc", "esc", "esc", "esc", "esc"),
		"a file's name": story.OpenIn(t, lang.English, nil).Press("ctrl+o", "minutes.docx"),
		"searched":      story.OpenIn(t, lang.English, nil).Press("+", "annual"),
		"erased":        story.OpenIn(t, lang.English, nil).Press("+", "annual", "enter", "x", "backspace"),
	} {
		s.Assert(restartAtHome(s).App.Controls().Dialog() == nil, "a dialog opens after the answer was %s", name)
	}
}

func TestRestart_QuotesNoAnswerThatWasLeftOrSaved(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil).Press("+", "annual", "enter", "1. Kite field", "f4", "f4")
	restartAtHome(s.Press("Moth Society", "esc", "esc")).Want("Kite field")
	s.WantNot("Moth Society")

	s = story.OpenIn(t, lang.English, nil)
	s.Backend.Handovers = story.Open(t, story.Created(3)).Backend.Records
	s.Choose(text.OpenFileName).Press(story.BookFile, "enter").Want("Minute book imported")
	wantNoDialog(restartAtHome(s))
}

func TestRestart_KeepsAnswersOfStartScreenWhileMeetingResumes(t *testing.T) {
	t.Parallel()
	s := storytest.InCommittee(t).Choose(text.HomeName).Press("+", "annual", "enter", "1. Kite field")
	wantNoDialog(restart(restart(s)))

	s.Press("Ben thanked all.", "enter").Choose(text.HomeName).Want(notRecorded, "Kite field")
	storytest.WantText(t, storytest.MinutesAsMarkdown(t, s.M()), "Ben thanked all.")
}

func TestRestart_QuotesNoAnswerOfStartScreenToAudience(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, story.Committee(5))
	s.Backend.Settings[retrace.UnfinishedKey] = fixture.Read(t, "testdata/unfinished-answers.json")
	restart(s).Choose(text.HomeName).WantNot("Kite field")
	s.Assert(s.Backend.Settings[retrace.UnfinishedKey] != nil, "the answers are lost unread")
}

func TestQuit_WarnsOfUnsavedPreview(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Created(3)).Show(ui.AgendaScreen)
	s.Paste("1. Roof\n2. Gate")
	s.Press("ctrl+q").WantWrapped(text.QuitForm[lang.English])
}

// The file is in users' databases, so never regenerate it.
func TestRestart_QuotesStoredAnswersOfStartScreen(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil)
	s.Backend.Settings[retrace.UnfinishedKey] = fixture.Read(t, "testdata/unfinished-answers.json")
	restartAtHome(s).Want(notRecorded, "2. Boat shed", "Moth Society")
}

func TestInputOf_KeepsNameOfKeyOnAnotherLayout(t *testing.T) {
	t.Parallel()
	for _, key := range []tea.KeyPressMsg{{Code: 'я', BaseCode: 'z'}, {Code: 'z', BaseCode: '/'}} {
		key.Mod = tea.ModCtrl
		if again, _ := retrace.InputOf(key).Messages()[0].(tea.KeyPressMsg); again.String() != "ctrl+z" {
			t.Errorf("%#v repeats as %s", key, again)
		}
	}
}

func TestRestart_GivesAgendaBackToItsBox(t *testing.T) {
	t.Parallel()
	pasted := story.OpenIn(t, lang.English, nil).Press("+", "annual", "enter")
	pasted.Paste("- Kite field\n\t- Gate\n- Boat shed")

	for s, levels := range map[*story.Story]int{describingMeeting(t): 1, pasted: 2} {
		restartAtHome(s).Want("agenda was kept")
		s.Press("enter")
		wantNoDialog(restartAtHome(s))

		s.Press("+", "annual", "enter").Want("Kite field", "Boat shed")
		items := storytest.LastMeeting(s.Press("f4", "f4", "Moth Society", "f4")).Items
		s.Assert(len(items) == 1+levels && items[1].Level == levels, "there are %d items", len(items))
		s.Assert(s.Backend.Settings[retrace.UnfinishedKey] == nil, "the agenda is still kept")
	}
}

// The file is in users' databases, so never regenerate it.
func TestRestart_GivesStoredAgendaBack(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, nil)
	s.Backend.Settings[retrace.UnfinishedKey] = fixture.Read(t, "testdata/unfinished-agenda.json")
	restartAtHome(s).Press("+", "annual", "enter").Want("2. Boat shed")
}
