package procedure_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

func TestForgottenSpeech_UnderEarlierItemDuringMeeting(t *testing.T) {
	s := story.OpenIn(t, lang.English, storytest.AtThirdItem(story.Committee(5))).Show(ui.SpeakersScreen).
		Press("ctrl+o")
	s.Press("up", "enter", "priya", "enter", "The hedge", "enter", "It needs cutting.", "esc")
	speech := s.M().Speeches[0]
	s.Assert(speech.Unit == story.MemberID(2) && speech.Topic == "The hedge", "the speech is %+v", speech)
	s.Assert(speech.Note == "It needs cutting.", "the note is %q", speech.Note)
	storytest.WantPrintedUnder(s, meeting.SpeechKey(speech.ID), 2)
	s.Want("Under item: 2. Báo cáo tổng kết")
	s.Assert(s.M().RunningItem().ID == story.ItemID(3), "the running item has changed")
	s.Resize(100, 24)
	s.Press("f3")
	s.Want("speech added: Priya Nair · Under item: Báo cáo tổng kết · Topic: The hedge")
}

func TestForgottenBusiness_AddedUntilSigning(t *testing.T) {
	meetings := map[string][]meeting.Body{"English": story.Committee(5), "Vietnamese": story.Begun(5, 5)}
	for name, bodies := range meetings {
		t.Run(name, func(t *testing.T) {
			s := story.OpenIn(t, lang.English, append(storytest.AtThirdItem(bodies), meeting.Closed{Draft: true}))
			s.Show(ui.SpeakersScreen).Press("+", "bao cao", "enter", "down", "enter", "ctrl+s", "esc")
			s.Show(ui.MinutesScreen).Find("forgotten speech")
			s.Press("up", "up", "enter", "down", "down", "enter", "ctrl+s", "esc") // it starts at the last item
			s.Show(ui.DecisionsScreen).Press("+", "To mend the gate", "tab", "right", "right", "ctrl+s")
			s.Show(ui.MinutesScreen).Find("add decision")
			s.Press("To paint it", "ctrl+s")
			s.Show(ui.MinutesScreen).Find("add action")
			s.Press("Order paint", "shift+tab", "right", "ctrl+s")

			m := s.M()
			s.Assert(len(m.Speeches) == 2 && len(m.Decisions) == 2 && len(m.Actions) == 1, "something is missing")
			storytest.WantPrintedUnder(s, meeting.SpeechKey(m.Speeches[0].ID), 2)
			storytest.WantPrintedUnder(s, meeting.SpeechKey(m.Speeches[1].ID), 1)
			storytest.WantPrintedUnder(s, meeting.DecisionKey(m.Decisions[0].ID), 2)
			storytest.WantPrintedUnder(s, meeting.DecisionKey(m.Decisions[1].ID), 3)
			storytest.WantPrintedUnder(s, meeting.ActionKey(m.Actions[0].ID), 1)
			s.Press("ctrl+z")
			s.Assert(len(s.M().Actions) == 0, "one undo did not remove the action")
		})
	}
}

func TestForgottenSpeech_RefusedAfterSigning(t *testing.T) {
	s := story.Open(t, append(story.Begun(5, 5), meeting.Closed{Draft: true}, meeting.MinutesSigned{})).
		Show(ui.SpeakersScreen)
	s.WantRefused("ctrl+o", meeting.ErrMeetingClosed)
}
