package console_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestMistakes_EveryAnswerOpensAndCanBeCancelled(t *testing.T) {
	t.Parallel()
	selections := []string{"1", "2", "2|right", "2|left", "3", "4", "5|home", "5|end", "5|desks|enter", "6|end", "7"}
	for _, selection := range seeded.Sample(selections) {
		ask := func() *story.Story {
			return closedConference(t).Press(splitKeys(selection)...).Choose(text.CorrectThis)
		}
		for _, answer := range ask().Listed() {
			s := ask()
			s.WantNoEvents(func() {
				s.ChooseRow(answer)
				s.WantNot("internal error", "First save the correction")
				if strings.Contains(s.Press("esc", "esc").Screen(), "Discard the correction?") {
					s.Press("ctrl+y")
				}
				s.WantNot("Not saved yet")
			})
		}
	}
}

func TestMistakes_PageKeepsItsTextAndTheBookFollows(t *testing.T) {
	t.Parallel()
	s := storytest.TypeOnEmptyPage(t, lang.English, "Present: Alma Reed (chair), Boris Quill, Cleo Marsh", "# Roof",
		"It leaks.")
	s.Choose(text.MotionOpen).Press("That the roof be mended", "f5", "=", "enter").Declare()
	s.Press("Action: Boris to ring the builder.", "enter")
	s.Press("ctrl+f", "Agreed", "esc").Choose(text.CorrectThis)
	s.Press("enter", "-", "f4", "enter", "Misheard", "enter")
	m := storytest.LastMeeting(s)
	s.Assert(!m.Rounds[0].Carried() && len(m.Actions) == 1 && len(m.Units) == 3, "the vote is %+v", m.Rounds[0])
	s.Resize(160, 45)
	s.Choose(text.HomeName).Want("It leaks.", "ring the builder", "Misheard")
}

func TestMistakes_OtherComputerSeesOnlyTheSavedCorrection(t *testing.T) {
	t.Parallel()
	machines := storytest.StartMachines(t, countedAward(), "a", "b")
	a, b := machines[0], machines[1]
	a.Press("f4", "enter", "esc").Show(ui.AttendanceScreen).Press("home").Choose(text.CorrectThis).
		Press("down", "enter", "Văn phòng Bố", "f4")
	b.Show(ui.AttendanceScreen).WantNot("Văn phòng Bố")
	b.Press("end", "space") // a latecomer arrives meanwhile
	a.Press("enter").WantText(text.ReviewAgain)
	a.Press("enter")
	b.Want("Văn phòng Bố")
	m := b.M()
	isCorrected := slices.Contains(m.Round("r1").Winners(), "Văn phòng Bố")
	b.Assert(isCorrected && m.Units[5].Status == meeting.Present, "the winners are %q", m.Round("r1").Winners())
}

func TestCorrection_StoredReopenedCountCanBeUndone(t *testing.T) {
	t.Parallel()
	s := story.Open(t, countedAward()).Press("f4", "enter")
	s.Backend.Record(t, story.MeetingID, s.Clock, meeting.CountReopened{Round: "r1", Reason: reasonGiven})
	s.Restart()
	wantNote(s, false)
	r := s.Press("ctrl+z").M().Round("r1")
	s.Assert(r.State == meeting.Declared && r.CountCorrections == nil, "the vote is %+v", r)
}

func TestMistakes_MirroredCorrectionHidesConfidentialVote(t *testing.T) {
	t.Parallel()
	s := story.OpenMirrored(t, storytest.AfterClosedSession())
	for _, key := range []string{
		story.Show(ui.VoteScreen), "end", "ctrl+k", "enter", "ctrl+y", "enter", "f4", "esc",
		"esc",
	} {
		s.Assert(!storytest.HasMarker(s.Press(key).Screen()), "%s shows the confidential motion", key)
	}
}

func TestMistakes_AssumedBallotPapersFollowAttendance(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5))
	s.Press("f5", "That the roof be mended", "f5", "totals", "f4", "f4", "f4")
	s.Press("4", "shift+tab", "3 1", "f4").Want("came back from 5 voters")
	s.Press("enter", "esc").Show(ui.AttendanceScreen).Press("end").Choose(text.CorrectThis)
	s.Press("from the start", "enter", "apologies", "enter", "f4").Want("What will change")
	r := s.Press("enter", "Misheard", "enter").M().Rounds[0]
	s.Assert(*r.Issued == 4 && r.Voters() == 4, "%d voters got %d ballot papers", r.Voters(), *r.Issued)
	minutes := storytest.PrintedMinutes(s)
	s.Assert(!strings.Contains(minutes, "issued"), "the minutes give the assumed number: %s", minutes)
}
