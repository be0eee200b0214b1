package interruptions_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/console/menu"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// callingRoll returns the club at the first answer of a roll call, which follows the given events.
func callingRoll(t *testing.T, before ...meeting.Body) *story.Story {
	t.Helper()
	return openClub(t, fieldItem, append(before, rollCallMotion())...).Press("f4", "f4")
}

// wantOnlyInPrivateNotes fails unless the saved private notes have words, and the record does not.
func wantOnlyInPrivateNotes(s *story.Story, words string) {
	s.T.Helper()
	notes, err := s.Backend.Draft(story.MeetingID, ui.PrivateNotesDraftKey)
	s.Assert(err == nil && strings.Contains(string(notes), words), "the notes are %s, want %q", notes, words)
	s.Assert(!strings.Contains(storytest.RecordText(s), words), "%q is in the record", words)
}

func TestWho_AnswerStaysOutOfLine(t *testing.T) {
	s := callingRoll(t).Press("Cleo asked the cost of").Choose(text.MarkLeft).Press("hugo", "enter", " paint.", "enter")
	wantStatus(s, "Hugo Lund", meeting.Left)
	storytest.WantPassagesInOrder(s, "Cleo asked the cost of paint.")
}

func TestRollCall_KeepsNumbersIfMemberLeaves(t *testing.T) {
	s := callingRoll(t)
	leaver, fifth := s.M().Units[2], s.M().Units[4]

	s.Choose(text.MarkLeft).Press(leaver.Name, "enter", "5-", "enter")

	wantStatus(s, leaver.Name, meeting.Left)
	s.Want("5 " + fifth.Name)
	s.Assert(s.M().OpenRounds()[0].Answered(fifth.ID, 0), "“5-” was not the answer of %s", fifth.Name)
}

func TestWho_StaysOpenAtMenuKey(t *testing.T) {
	for _, s := range []*story.Story{callingRoll(t), openClub(t, fieldItem)} {
		s.Press("Cleo asked the cost of").Choose(text.MarkLeft).WantNot("F2")
		s.Press("hu", "f2").Want("Answer this question first, or press Esc.")

		s.Press("go", "enter", " paint.", "enter", "esc")
		wantStatus(s, "Hugo Lund", meeting.Left)
		storytest.WantPassagesInOrder(s, "Cleo asked the cost of paint.")
	}
}

func TestWho_CrashKeepsInterruptedNameAndAnswerApart(t *testing.T) {
	for _, typed := range []string{"Zed Winterbo", ""} {
		s := nominating(t)
		s.Type(typed)
		s.Choose(text.MarkLeft).Press("hugo").Restart(inLanguage(lang.English))
		s.Want("Who?", "hugo")
		s.Press("esc").Want("Nominate", typed)
		s.WantNot("hugo")
	}
}

func TestPrivateNote_ReturnsWithLineAfterCommand(t *testing.T) {
	s := callingRoll(t).Press("Cleo asked // ring the bank").Choose(text.MarkLeft).Press("hugo", "enter")
	s.Press(" about the cheque", "enter", "the cost.", "enter")

	wantStatus(s, "Hugo Lund", meeting.Left)
	wantOnlyInPrivateNotes(s, "ring the bank about the cheque")
	storytest.WantPassagesInOrder(s, "Cleo asked the cost.")
}

func TestPrivateNote_SurvivesNoteWithinCommand(t *testing.T) {
	s := callingRoll(t).Press("// ring the bank").Choose(text.GuestAdd).Press("// check her name", "enter")
	wantOnlyInPrivateNotes(s, "ring the bank")
	wantOnlyInPrivateNotes(s, "check her name")
}

func TestPrivateNote_AndLineSurviveCommandThatPanics(t *testing.T) {
	s := callingRoll(t)
	s.Restart(inLanguage(lang.English), func(o *tui.Options) { o.OnPanic = func(error, []byte) {} })
	s.Press("Cleo asked // ring the bank")

	broken := menu.Run{Screen: menu.AnyScreen, Action: ui.Action{Do: func() request.Request { panic("injected") }}}
	picker(s.Press("f2", "leaves")).ReplaceResults(func(dialog.Option) request.Request { return broken })
	s.Press("enter").Want("injected")

	s.Press("esc", "esc", "esc", " today", "enter") // Esc writes the line, and then closes the message and the menu
	wantOnlyInPrivateNotes(s, "ring the bank today")
	storytest.WantPassagesInOrder(s, "Cleo asked")
}

func TestPrivateNote_CommandTakesNoConfidentialLineToPublicItem(t *testing.T) {
	s := callingRoll(t, storytest.SecondItemHidden).Press("Cleo accused zqx of theft. // ring the bank")
	s.Find("take now")
	s.Press("insur", "enter", " today", "enter", "enter", "esc")

	s.Assert(!s.M().InClosedSession(), "the public item has not begun")
	s.Assert(strings.Contains(s.ItemText(fieldItem-1), "zqx"), "the sentence has left its item")
	s.Assert(!storytest.IsPublic(s.M(), "zqx"), "the sentence is public")
	wantOnlyInPrivateNotes(s, "ring the bank today")
}

func TestPrivateNote_IsNotProjectedDuringCommand(t *testing.T) {
	s := story.OpenMirrored(t, clubAt(fieldItem, rollCallMotion()), inLanguage(lang.English))
	storytest.PressWatched(s, "f4 f4 // zqx f2 f9 f9 leaves enter hugo enter zqx enter")
	wantStatus(s, "Hugo Lund", meeting.Left)
	wantOnlyInPrivateNotes(s, "zqxzqx")
}

func TestWhichItem_MirroredListOmitsHeadingThatQuotesSecret(t *testing.T) {
	const secret = "The zqx inquiry into the lost kites"
	events := clubAt(fieldItem, storytest.SecondItemHidden, meeting.DecisionMade{ID: "d1", Text: secret},
		meeting.ItemBegun{Item: story.ItemID(newsletterItem)})
	events = story.WithSetup(events, func(s *meeting.Setup) { s.Items[len(s.Items)-1].Name = secret + ", again" })

	s := story.OpenMirrored(t, events, inLanguage(lang.English))
	s.Find("take now")
	s.WantStrip("Insurance")
	s.Assert(!slices.ContainsFunc(s.Listed(), storytest.HasMarker), "the picker lists %q", s.Listed())
}
