package procedure_test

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

const speechAction = "Action: Priya Nair to send the accounts by 10 January 2027."

// duringSpeech returns a committee in which a member is speaking.
func duringSpeech(t *testing.T) *story.Story {
	t.Helper()
	speech := meeting.SpeechQueued{ID: "s1", Speaker: "Joan Whitby"}
	s := storytest.InCommittee(t, meeting.ItemBegun{Item: story.ItemID(3)}, speech, meeting.SpeechBegun{Speech: "s1"})
	s.Restart(s.ManualTimers)
	return s.Show(ui.SpeakersScreen)
}

func TestSpeechNote_ActionLineBecomesAction(t *testing.T) {
	for note, keys := range map[string][]string{
		"":                    {speechAction},
		"Agreed: it is late.": {"Agreed: it is late.", "enter", speechAction},
		"Asked.\nThanks.":     {"Asked.", "enter", speechAction, "enter", "Thanks."},
	} {
		s := duringSpeech(t).Press(keys...)
		s.Wait(5)
		s.FireTimers() // saves a draft
		s.Press("f4")
		s.Restart()
		m := s.M()
		s.Assert(len(m.Actions) == 1, "the actions are %v", m.Actions)
		s.Assert(m.Speeches[0].Note == note && m.Speaking() == nil, "the speech is %+v", m.Speeches[0])
		draft := s.Backend.Drafts[story.MeetingID+"/"+ui.NoteDraftKey("s1")]
		s.Assert(len(draft) == 0, "the draft is %q", draft)
	}
}

func TestSpeechNote_RecoveryNoticeEndsWithNextStep(t *testing.T) {
	s := duringSpeech(t).Press("Asked.", "enter", speechAction)
	s.Wait(5)
	s.FireTimers()
	s.Restart()
	s.Want("được khôi phục")
	s.Assert(len(s.M().Actions) == 1, "the actions are %v", s.M().Actions)
	s.Press("f4", "down").WantNot("được khôi phục")
}

func TestSpeechNote_IsTypedForForgottenSpeech(t *testing.T) {
	s := storytest.InCommittee(t, meeting.ItemBegun{Item: story.ItemID(3)}, meeting.Closed{Draft: true})
	s.Show(ui.MinutesScreen).Choose(text.CorrectThis).Press("forgot", "enter", "3", "enter")
	tabs := s.LineWith(text.AgendaName[lang.English])
	s.Assert(strings.Contains(tabs, "Speakers"), "the tabs are %q", tabs)
	s.Press("3", "+", "Joan", "enter", "enter", "Asked about lamps.", "f4", "f4", "enter")
	s.WantMinutes("Asked about lamps.")
}
