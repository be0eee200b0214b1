package typing_test

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestEditor_RedoesEventThatFollowedUndoneTyping(t *testing.T) {
	t.Parallel()
	s := storytest.InCommittee(t).Show(ui.AgendaScreen).Press("space", "Struck out.", "ctrl+z", "ctrl+z", "esc")
	s.Press("f4")
	begun := s.M().RunningItem().ID
	s.Press("ctrl+z")
	s.Assert(s.M().RunningItem().ID != begun, "the start of the item was not undone")
	s.Press("ctrl+y", "esc")
	s.Assert(s.M().RunningItem().ID == begun, "the start of the item was not redone")
	s.Assert(!strings.Contains(minutesWords(s), "Struck"), "the typing came back")
}

func TestEditor_UndoesCommandThenTypingThenEvent(t *testing.T) {
	t.Parallel()
	for name, command := range map[string]func(*story.Story){
		"postpone": func(s *story.Story) { s.PostponeElection(); s.Press("ctrl+s") },
		"tidy":     func(s *story.Story) { s.Find("soat chu hoa"); s.Press("enter") },
		"recap":    func(s *story.Story) { s.Find("recap"); s.Press(text.RecapAsList[lang.Vietnamese], "enter") },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := story.Open(t, story.WithSetup(untidyConference(), func(s *meeting.Setup) {
				s.Elections = []meeting.NewElection{
					{ID: "deputy", Name: "Cụm phó", Office: meeting.DeputyOffice, Rule: meeting.MotionRule()},
				}
			}))
			s.Show(ui.AgendaScreen).Press("space", "Tốt", "esc")
			before := minutesWords(s)
			s.Press("space")
			command(s)
			after := minutesWords(s)
			s.Assert(after != before, "the command changed nothing")

			s.Press("ctrl+z", "esc")
			s.Assert(minutesWords(s) == before, "after undo:\n%s\nwant:\n%s", minutesWords(s), before)
			s.Press("space", "ctrl+y", "esc")
			s.Assert(minutesWords(s) == after, "after redo:\n%s\nwant:\n%s", minutesWords(s), after)
			s.Press("space", "ctrl+z", "ctrl+z", "esc")
			s.Assert(!strings.Contains(minutesWords(s), "Tốt"), "the typing was not undone")
			s.Assert(s.M().RunningItem().ID == story.ItemID(2), "the start of the item was undone too soon")
			s.Press("ctrl+z")
			s.Assert(s.M().RunningItem().ID != story.ItemID(2), "the start of the item was not undone")
		})
	}
}
