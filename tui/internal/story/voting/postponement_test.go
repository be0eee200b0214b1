package voting_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// withElections returns an English meeting, under way, that is to elect a chair
// and a treasurer.
func withElections() []meeting.Body {
	return story.WithSetup(story.Committee(5), func(s *meeting.Setup) {
		rule := meeting.MotionRule()
		rule.Quota = 1
		s.Elections = []meeting.NewElection{
			{ID: "chair", Name: "Convenor", Office: meeting.DeputyOffice, Rule: rule},
			{ID: "treasurer", Name: "Treasurer", Office: meeting.DeputyOffice, Rule: rule},
		}
	})
}

func TestWriteUp_PostponesMotionWithoutAttendance(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(story.Committee(5)[:1], func(s *meeting.Setup) { s.Units = nil })
	groups := meeting.GroupsSet{Groups: []meeting.Group{{Name: "Present", Words: "the board"}}}
	s := story.Open(t, storytest.AsWriteUp(append(bodies, meeting.ItemBegun{Item: story.ItemID(1)}, groups)))
	s.Press("f5", "That we buy a kettle")
	storytest.Choose(s, text.StatedWord[lang.Vietnamese], "hoãn")
	s.Press("ctrl+s").Declare()
	s.WantMinutes("MOTION: That we buy a kettle. Postponed.")
	storytest.WantNotInMinutes(s, "uorum")
}

func TestElection_PostponedWithReason(t *testing.T) {
	t.Parallel()
	s := story.Open(t, withElections())
	s.PostponeElection()
	s.Fill(story.Keep, "low turnout")
	s.WantMinutes("The election (Convenor) was postponed. Reason: low turnout.")
	s.Press("f8")
	s.WantText(text.VotesNotHeld, "Treasurer")
	s.WantNot("Convenor")
}

func TestElection_PostponementLeavesUserOnSameScreen(t *testing.T) {
	t.Parallel()
	bodies := story.WithSetup(withElections(), func(s *meeting.Setup) {
		s.Items[2].Type, s.Items[3].Type = meeting.Balloting, s.Items[1].Type
	})
	bodies = append(bodies, meeting.ItemBegun{Item: story.ItemID(3)}, meeting.ItemBegun{Item: story.ItemID(4)})
	for keys, want := range map[string]string{"5 enter": "", "1 enter space": "1"} {
		s := story.Open(t, bodies).Press(strings.Fields(keys)...)
		s.PostponeElection()
		s.Press("ctrl+s").WantText(text.PostponementRecorded, s.M().Items[2].Heading())
		s.Press("1", "esc")
		under := s.M().PostponedUnder(s.M().Elections[0].Postponement)
		s.Assert(under == story.ItemID(3), "the postponement is reported under %q", under)
		s.Assert(s.ItemText(2) == "", "after %v, her text has followed the postponement", keys)
		s.Assert(s.ItemText(3) == want, "after %v, the running item reads %q", keys, s.ItemText(3))
	}
}

func TestElection_UndoCancelsPostponement(t *testing.T) {
	t.Parallel()
	s := story.Open(t, withElections())
	s.PostponeElection()
	s.Fill(story.Keep, "low turnout")
	s.Press("ctrl+z")
	storytest.WantNotInMinutes(s, "postponed")
	s.Press("f8").WantText(text.VotesNotHeld, "Convenor")
}

func TestElection_PostponementIsCancelledByCommand(t *testing.T) {
	t.Parallel()
	both := meeting.ElectionsPostponed{ID: "p1", Elections: []meeting.ID{"chair", "treasurer"}, Item: story.ItemID(4)}
	s := story.Open(t, append(withElections(), both)).Show(ui.NominationsScreen)
	s.Find("thoi hoan")
	s.WantMinutes("The election (Treasurer) was postponed.")
	s.Press("f8").WantText(text.VotesNotHeld, "Convenor")
	s.Press("esc", "ctrl+z").WantMinutes("The elections were postponed.")
}

func TestElection_StaysPostponedIfItsSentenceIsReworded(t *testing.T) {
	t.Parallel()
	postponed := meeting.ElectionsPostponed{ID: "p1", Elections: []meeting.ID{"chair"}, Item: story.ItemID(4)}
	reworded := meeting.MinutesEdited{Entries: []meeting.EntryEdit{
		{Key: "postponed/p1", Lines: []string{"Left until May."}},
	}}
	s := story.Open(t, append(withElections(), postponed, reworded))
	s.WantMinutes("Left until May.")
	storytest.WantNotInMinutes(s, "postponed")
	s.Press("f8").WantNot(text.VotesNotHeld.In(lang.Vietnamese, "Convenor"))
}

func TestElection_PostponedInClosedSessionStaysConfidential(t *testing.T) {
	t.Parallel()
	s := story.Open(t, append(withElections(),
		meeting.ConfidentialitySet{Item: story.ItemID(2), Confidential: true},
		meeting.ItemBegun{Item: story.ItemID(2)}))
	s.Show(ui.NominationsScreen).PostponeElection()
	s.Fill(story.Keep, "a complaint")
	for _, kind := range paper.Kinds() {
		confidential := kind.Name == paper.ConfidentialKind
		s.Assert(strings.Contains(fmt.Sprint(kind.Build(s.M())), "a complaint") == confidential,
			"the reason is wrongly present in or absent from %s", kind.Name)
	}
}

func TestElection_SomePostponedTogetherAreNamed(t *testing.T) {
	t.Parallel()
	third := meeting.NewElection{ID: "clerk", Name: "Clerk", Office: meeting.DeputyOffice, Rule: meeting.MotionRule()}
	two := meeting.ElectionsPostponed{ID: "p1", Elections: []meeting.ID{"chair", "treasurer"}}
	for _, style := range meeting.MinutesStyles() {
		s := story.Open(t, append(withElections(), meeting.ElectionAdded{NewElection: third}, two))
		if s.M().MinutesStyle() != style {
			s.Backend.Record(t, story.MeetingID, s.Clock, meeting.MinutesStyleSet{Style: style})
			s.Restart()
		}
		s.WantMinutes("The elections (Convenor and Treasurer) were postponed.")
	}
}

func TestElection_AllPostponedAtOnce(t *testing.T) {
	t.Parallel()
	s := story.Open(t, withElections())
	s.PostponeElection()
	storytest.Choose(s, text.PostponedElection[lang.Vietnamese], "tất cả")
	s.Press("ctrl+s")
	s.WantMinutes("The elections were postponed.")
	s.Press("f8")
	s.Want("mục chưa diễn ra")
	s.WantNot("chưa biểu quyết")
}

func TestNominations_SayThatElectionIsPostponed(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, withElections()).Show(ui.NominationsScreen)
	s.Want("nominations open")
	s.PostponeElection()
	storytest.Choose(s, text.PostponedElection[lang.English], "all that")
	s.Press("ctrl+s")
	s.Show(ui.NominationsScreen)
	for range s.M().Elections {
		s.Want("election postponed")
		s.WantNot("nominations open")
		s.Press("right")
	}
}

func TestClosing_OmitsElectionsOfSkippedItem(t *testing.T) {
	t.Parallel()
	bodies := withElections()
	for _, it := range bodies[0].(meeting.Created).Items {
		if it.Type == meeting.Balloting {
			bodies = append(bodies, meeting.ItemSkipped{Item: it.ID, Reason: "low turnout"})
		}
	}
	s := story.Open(t, bodies).Press("f8")
	s.Want("mục chưa diễn ra")
	s.WantNot("chưa biểu quyết")
}

func TestAttendance_ReasonForAbsence(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 4)).Show(ui.AttendanceScreen).Press("end", "enter", "ghi ly do", "enter")
	s.Fill("do ốm")
	s.WantMinutes("Vắng có lý do │ Do ốm")
	s.Show(ui.AttendanceScreen).Press("end", "space")
	storytest.WantNotInMinutes(s, "ốm")
	s.Press("ctrl+z", "ctrl+z")
	s.Assert(s.M().Units[4].Status == meeting.Unmarked, "one undo does not remove both the mark and its reason")
}

func TestElection_PostponedBesideConfidentialElectionAreNamed(t *testing.T) {
	t.Parallel()
	third := meeting.NewElection{ID: "clerk", Name: "Clerk", Office: meeting.DeputyOffice, Rule: meeting.MotionRule()}
	s := story.Open(t, append(withElections(), meeting.ElectionAdded{NewElection: third},
		meeting.ElectionsPostponed{ID: "p1", Elections: []meeting.ID{"chair", "treasurer"}},
		meeting.ItemBegun{Item: story.ItemID(3)},
		meeting.ConfidentialitySet{Item: story.ItemID(3), Confidential: true},
		meeting.Nominated{Election: "clerk", ID: "n1", Unit: story.MemberID(1)}))
	s.Show(ui.NominationsScreen).Press("right", "right").Sign("=").Press("enter", "down", "enter").Declare()
	s.Assert(len(s.M().Public().Elections) == 2, "the election of the clerk is public")
	s.WantMinutes("The elections (Convenor and Treasurer) were postponed.")
}
