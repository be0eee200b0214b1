package interruptions_test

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
	"thuky/tui/internal/widget/dialog"
)

func TestMenu_MarksArrivalWhereverHiddenCursorIs(t *testing.T) {
	s := openClub(t, fieldItem).Choose(text.MarkPresent)
	s.Want("Mark present · Who?")
	s.Assert(slices.Equal(s.Listed(), clubMembers[7:]) && picker(s).HasNoSelection(), "it lists %q", s.Listed())

	s.WantNoEvents(func() { s.Press("ada", "enter") })
	s.Want("already recorded for Ada Reed")
	s.Press("ctrl+u", "iris", "enter").Want("✓ Mark present: Iris Bell")
	wantStatus(s, "Iris Bell", meeting.Present)
	s.Assert(s.App.Controls().Screen() == ui.AgendaScreen, "the screen has changed")
}

func TestMenu_MarksDepartureAtFirstAttempt(t *testing.T) {
	s := openClub(t, fieldItem).Press("f2", "l", "eft", "enter", "dev", "enter")
	wantStatus(s, "Dev Shah", meeting.Left)
	s.Assert(s.App.Controls().Dialog() == nil, "it asks again")
}

func TestMenu_PreselectsOnlyRowOfFocusedList(t *testing.T) {
	s := openClub(t, fieldItem).Show(ui.AttendanceScreen).Press("down").Choose(text.MarkLeft).Press("enter")
	wantStatus(s, "Ben Holt", meeting.Left)

	s.Press("down", "right").Choose(text.MarkLeft)
	s.Assert(picker(s).HasNoSelection(), "a member is selected behind the guests")
}

func TestMenu_RefusesNameThatFitsSeveralRows(t *testing.T) {
	renamed := meeting.UnitChanged{ID: memberID("Ben Holt"), Name: "Ada Holt"}
	s := openClub(t, fieldItem, renamed)
	s.WantNoEvents(func() { s.Choose(text.MarkLeft).Press("ada", "enter", "enter") })
	s.Press("ctrl+u", "holt", "enter")
	wantStatus(s, "Ben Holt", meeting.Left)
}

func TestMenu_OffersCommandOnlyIfSomeRowAllowsIt(t *testing.T) {
	for present, want := range map[int]bool{13: false, 12: true} {
		s := story.OpenIn(t, lang.English, story.Begun(13, present))
		got := slices.Contains(story.CommandNames(s.EnabledCommands()), "Mark present")
		s.Assert(got == want, "with %d of 13 present, the command is offered: %v", present, got)
	}
}

// withRowsInEveryList returns a running meeting with two rows in each list. The rows of its
// confidential fourth item contain secret.
func withRowsInEveryList(t *testing.T, secret string) []meeting.Body {
	t.Helper()
	events := story.ReplaceText(t, story.WithScores(storytest.AfterClosedSession()),
		strings.NewReplacer(storytest.SecretMarker, secret))
	return append(events,
		meeting.SpeechQueued{ID: "s2", Speaker: "Bà Mây"},
		meeting.SpeechQueued{ID: "s3", Speaker: "Ông Gió"},
		meeting.ActionGiven{ID: "a2", Text: "Sơn bàn"},
		meeting.ActionGiven{ID: "a3", Text: "Sơn ghế"},
	)
}

// asksForRow reports whether the open dialog is the question for a row.
func asksForRow(s *story.Story) bool {
	p, ok := s.App.Controls().Dialog().(*dialog.Pick)
	if !ok {
		return false
	}
	box, _ := p.View(s.App.Controls().Frame())
	return slices.ContainsFunc([]lang.Text{text.AskWho, text.AskWhichItem, text.AskWhichOne}, func(q lang.Text) bool {
		return strings.Contains(box, s.App.Controls().Frame().T(q))
	})
}

// rowSearches finds a command for each list.
var rowSearches = []string{
	"mark as left", "edit member", "edit guest", "edit officer", "edit speaker", "move up speaker", "edit decision",
	"edit action", "mark done", "edit item", "skip or postpone", "edit criterion",
}

func TestMenu_AsksForRowOfEveryList(t *testing.T) {
	s := story.OpenIn(t, lang.English, withRowsInEveryList(t, "plum"))
	for _, search := range append(rowSearches, "remove entry") {
		s.WantNoEvents(func() { s.Find(search) })
		s.Assert(asksForRow(s) && len(s.Listed()) > 0, "%q asks for no row", search)
		s.Assert(s.Press("esc").App.Controls().Screen() == ui.AgendaScreen, "%q has left the screen", search)
	}
}

func TestMenu_AsksForVoteAndPledge(t *testing.T) {
	agreed := func(id meeting.ID, question string) meeting.Body {
		return meeting.ResultStated{ID: id, Question: question, Word: meeting.WordAgreed}
	}
	s := openClub(t, fieldItem, agreed("r1", "That we mow"), agreed("r2", "That we roll"))
	s.Choose(text.MoversEdit).Press("roll", "enter", "Ben Holt", "f4")
	s.Assert(s.M().Round("r2").Mover != "" && s.M().Round("r1").Mover == "", "the wrong motion has a mover")

	pledging := story.WithSetup(clubAt(fieldItem), func(s *meeting.Setup) {
		s.Info.Pledge, s.Items[fieldItem-1].Type = "We will fly.", meeting.Pledging
	})
	s = story.OpenIn(t, lang.English, pledging).Choose(text.PledgeSign).Press("cleo", "enter")
	s.Assert(s.M().Unit(memberID("Cleo Vane")).Signed, "the member has not signed")
}

func TestMenu_MirroredPickersDoNotDependOnSecrets(t *testing.T) {
	t.Parallel()
	var stories []*story.Story
	for _, secret := range []string{"plum", "wizardry"} {
		stories = append(stories, story.OpenMirrored(t, withRowsInEveryList(t, secret), inLanguage(lang.English)))
	}
	pressInBoth := func(keys ...string) {
		t.Helper()
		for _, key := range keys {
			a, b := stories[0].Press(key).View().Content, stories[1].Press(key).View().Content
			stories[0].Assert(a == b, "after %q of %q, the other frame is\n%s", key, keys, stories[1].Screen())
		}
	}

	for _, search := range seeded.Sample(rowSearches) {
		pressInBoth("f2", search, "enter")
		stories[0].Assert(asksForRow(stories[0]), "%q asks for no row", search)
		stories[0].Assert(!strings.Contains(strings.Join(stories[0].Listed(), " "), "plum"),
			"%q lists a secret", search)
		pressInBoth("down", "down", "pl", "ctrl+u", "esc")
	}
}
