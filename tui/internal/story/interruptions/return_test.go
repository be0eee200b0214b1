package interruptions_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// nominating returns the club with the picker of nominees open after one name.
func nominating(t *testing.T) *story.Story {
	t.Helper()
	return openClub(t, electionItem).Press("f4", "cleo", "enter")
}

func TestMenu_OpensInHalfTypedName(t *testing.T) {
	s := nominating(t).Press("hu", "f2")
	s.Assert(picker(s).IsMenu(), "F2 did nothing")
	wantHalfTypedName(s.Press("esc"))
}

func TestMenu_LendsNoButtonToCommand(t *testing.T) {
	s := nominating(t).Choose(text.ChairHand)
	s.Assert(!s.App.Controls().CanSkip(), "the form has the button of the picker")
	s.WantNoEvents(func() { s.Press("enter", "esc") })
}

func TestMenu_RebuildsPickerFromRecord(t *testing.T) {
	s := nominating(t).Press("hu").Choose(text.UnitAdd).Press("Hui Tan", "f4")
	wantHalfTypedName(s)
	s.Assert(slices.Contains(s.Listed(), "Hui Tan") && s.App.Controls().CanSkip(), "it lists %q", s.Listed())
}

func TestMenu_RebuildsQuestionAboutRest(t *testing.T) {
	events := append(plannedClub(), meeting.ItemBegun{Item: story.ItemID(1)},
		meeting.UnitsMarked{Units: []meeting.ID{memberID("Jon Wick")}, Status: meeting.Absent})
	s := story.Open(t, events, inLanguage(lang.English)).Press("f4")
	s.Want("9 members not marked")
	s.Press("f2", "apologies", "enter", "iris", "enter", "enter").Want("8 members not marked")
	wantStatus(s.Press("enter"), "Iris Bell", meeting.Excused)
}

func TestMenu_ReturnsToMotionBeingTyped(t *testing.T) {
	s := openClub(t, fieldItem).Press("f5", "That the field be hired", "left", "left", "left", "left", "left")
	s.Press("f2", "arrived", "enter", "greta", "enter", "not ").Want("That the field be not hired")
	wantStatus(s, "Greta Lind", meeting.Present)
}

func TestMenu_OpensWithinItsOwnCommand(t *testing.T) {
	s := nominating(t).Press("hu").Choose(text.GuestAdd).Press("Kim")
	s.Press("f2", "leaves", "enter", "dev", "enter", " Ash", "f4")
	wantStatus(s, "Dev Shah", meeting.Left)
	s.Assert(s.M().Guests[0].Person.Name == "Kim Ash", "the guests are %v", s.M().Guests)
	wantHalfTypedName(s)
}

func TestMenu_StaysOutOfGuardedQuestion(t *testing.T) {
	s := openClub(t, electionItem).Show(ui.NominationsScreen).Choose(text.ElectionRemove).Press("f2")
	s.Assert(!slices.Contains(s.Listed(), "People ›"), "the main menu has opened")
}

func TestMenu_PostponingKeepsSentenceWhole(t *testing.T) {
	s := openClub(t, fieldItem).Press("Quotes were", "f2", "postpone", "enter", "news", "enter", "enter", "f4")
	s.Press(" sought from three firms.", "esc")
	s.Assert(s.ItemText(fieldItem-1) == "Quotes were sought from three firms.", "it is %q", s.ItemText(fieldItem-1))
}

func TestMenu_EnterAfterCommandStopsRollCall(t *testing.T) {
	s := openClub(t, fieldItem, rollCallMotion()).Press("f4", "f4")
	s.Choose(text.MarkLeft).Press("hugo", "enter")
	s.Assert(strings.Contains(s.KeyHints(), "+ Enter in favour"), "the footer offers no key that works")

	s.WantNoEvents(func() { s.Press("enter", "enter") })
	s.Want("Answers are stopped (Ada Reed is next)")
	s.Press("esc", "enter")
	s.Assert(s.M().Round("m1").Answered(memberID("Ada Reed"), 0), "the roll call does not go on")
}

func TestMenu_ReturnsToVoteThatInterruptedEditor(t *testing.T) {
	s := openClub(t, fieldItem, rollCallMotion()).Press("1", "enter", "It was dry.", "f4")
	s.Assert(s.App.Controls().Screen() == ui.VoteScreen, "F4 does not lead to the vote")
	s.Choose(text.GuestAdd).Press("Kim Ash", "f4")
	s.Assert(s.App.Controls().Screen() == ui.VoteScreen, "the vote is gone")
}

func TestPrivateNote_BlankLineAfterItStopsRollCall(t *testing.T) {
	s := openClub(t, fieldItem, rollCallMotion()).Press("f4", "f4", "enter")
	s.WantNoEvents(func() { s.Press("// ask about the fee", "enter", "enter", "enter") })
	s.Want("Answers are stopped (Ben Holt is next)")

	s.Press("esc", "// and the gate", "enter", "+", "enter")
	s.Assert(s.M().Round("m1").Answered(memberID("Ben Holt"), 0), "the roll call does not go on")
}
