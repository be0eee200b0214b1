package console_test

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

func TestNextStep_OffersSameVoteAfterEsc(t *testing.T) {
	for name, s := range map[string]*story.Story{
		"nominations": story.Open(t, storytest.OpenNominations(0)),
		"ballot":      story.Open(t, story.Nominated(5, 5, 3)),
		"motion":      story.Open(t, storytest.AtItemOfType(meeting.Opening, "Biểu quyết về kinh phí")).Press("f4"),
	} {
		offered := s.App.Controls().NextStep()
		s.WantNoEvents(func() { s.Press("f4", "esc", "f4", "esc") })
		s.Assert(s.App.Controls().NextStep() == offered, "%s: F4 no longer offers %q", name, offered)
		s.WantNoEvents(func() { s.Press("f4", "f3") })
		s.Assert(!strings.HasPrefix(s.App.Controls().NextStep(), offered), "%s: %q was not skipped", name, offered)
	}
}

func TestNextStep_KeepsMotionAfterTypedDecision(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)[:1])
	s.Paste("1. Approval of Agenda\n2. Close")
	s.Press("f4", "home", "enter", "esc").Show(ui.AttendanceScreen).Press("ctrl+a").Show(ui.AgendaScreen).
		Want("F4  Put the motion")
	s.Type("Boris moved the agenda, and it carried 2-0.")
	s.Press("ctrl+k").Want("F4  Put the motion")
}

func TestNextStep_ReadsNoHeadingOfPage(t *testing.T) {
	s := storytest.TypeOnEmptyPage(t, lang.English, "Present: Alma Reed (chair), Boris Quill", "# Approval of Agenda")
	s.Press("enter").WantNot("F4  Put the motion")
	s.Want("▶ Approval of Agenda", "F4  Close the meeting")
}

func TestNextStep_OmitsMinutesThatWereExported(t *testing.T) {
	s := story.Open(t, append(story.Begun(5, 5), meeting.Closed{Draft: true}))
	s.WantText(text.DueSecretary)
	s.Press("f7", "enter", "esc").Skip()
	storytest.WantStep(s, lang.Vietnamese, text.DueSign)
}

func TestNextStep_KeepsMinutesAfterOtherExport(t *testing.T) {
	s := story.Open(t, append(story.Begun(5, 5), meeting.Closed{Draft: true}))
	s.Press("f7", "chuong trinh", "enter", "esc").Skip()
	s.Assert(len(s.Backend.Exported) > 0, "nothing was exported")
	storytest.WantStep(s, lang.Vietnamese, text.DueMinutes)
}

func TestSigning_ShowsMinutesWhereverTypingBegan(t *testing.T) {
	s := story.Open(t, story.Begun(5, 5)).Show(ui.VoteScreen)
	s.Type("Đã rõ.")
	s.Press("enter", "f8", "enter", "f8", "ctrl+y")
	s.Assert(!s.M().Signing.IsZero(), "the minutes are not signed")
	s.Want("CHÍNH THỨC")
}

func TestNextStep_LeadsToBookAfterSigning(t *testing.T) {
	s := story.Open(t, append(story.Begun(5, 5), meeting.Closed{Draft: true}, meeting.MinutesSigned{}))
	storytest.WantStep(s, lang.Vietnamese, text.DueBook)
	s.Press("f4")
	s.Assert(s.App.Controls().NextStep() == "", "the meeting is still open")
}

func TestNextStep_AsksNewPageForNoPlace(t *testing.T) {
	s := story.OpenIn(t, lang.English, nil).Press("ctrl+n", "Present: Ada (chair), Ben", "enter")
	s.Press("f4", "enter", "Kite Club", "enter")
	storytest.WantStep(s, lang.English, text.DueSecretary)
}
