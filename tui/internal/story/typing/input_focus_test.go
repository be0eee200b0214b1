package typing_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func TestMotionForm_ResultOnlyStartsAtEmptyMotion(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5)).Press("f5", "ctrl+u", "f5")
	s.Press("To buy a shed", "f5", "=", "enter").Declare()
	r := s.M().Rounds
	s.Assert(len(r) == 1 && r[0].Subject == "To buy a shed" && r[0].Stated != nil, "the votes are %+v", r)
}

func TestForm_ShowsTypingOnChoiceInLine(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5)).Press("f5", "To buy a shed", "f5", "=", "tab", "a lean-to")
	s.Want("› a lean-to")
	s.Press("ctrl+u", "ctrl+s").Declare()
	s.Assert(s.M().Rounds[0].Stated.Assent == "", "the hyphen changed the choice")
}

func TestNextStep_EnglishDiscussionTakesText(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5)).Press("f4", "f4")
	discussion := s.M().RunningItem()
	s.Assert(discussion.Type == meeting.Discussion, "the discussion has not begun")
	s.Press("The roof leaks.", "esc")
	s.Assert(s.M().ItemText(discussion) == "The roof leaks.", "the text is %q", s.M().ItemText(discussion))
}

func TestClosing_ShowsFieldForNextDate(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5)).Press("f8")
	s.Want("▸ " + text.NextDateLabel[lang.English])
	s.Press("in 2 months")
	s.WantRow(text.NextDateLabel[lang.English], "in 2 months")
}

func TestHands_RefusedFigureStaysUntilCorrected(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5)).Press("f5", "To buy a shed", "f4")
	s.WantNoEvents(func() { s.Press("44", "ctrl+s", "1", "ctrl+s", "0") })
	s.WantRow("Result", "44 1 0")
	s.Press("home", "delete", "end", "enter")
	got := s.M().Rounds[0].Totals.Names[0]
	s.Assert(got == tally.Votes{Agree: 4, Disagree: 1}, "the votes are %+v", got)
}

func TestOfficerForm_NextStepKeyAcceptsNonMember(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.StaffMeeting(t))
	s.Find("them thu ky")
	s.Press("Quách Thị Mơ", "f4")
	named := s.M().With(meeting.Secretary)
	s.Assert(len(named) > 0 && named[len(named)-1].Person.Name == "Quách Thị Mơ", "the secretaries are %+v", named)
}

func TestSignersForm_ClosesUnchangedAndExplainsEsc(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5))
	s.Find("who signs")
	s.WantNoEvents(func() { s.Press("ctrl+s") })
	s.WantNot("Who signs")
	s.Find("who signs")
	s.Press("right", "esc")
	s.Want(text.FormLeave[lang.English])
	s.Want("Esc Discard changes")
}

func TestOfficerForm_DoesNotProposeClerk(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.WithSetup(story.Committee(5)[:1], func(s *meeting.Setup) {
		s.Officers, s.Units[0].Representative.Office = nil, "Recording clerk"
	}))
	s.Show(ui.AttendanceScreen).Press("left", "+")
	s.WantRow(text.Role[lang.English], "Chair")
	s.WantNot("Ruth Pemberton")
	s.Press("esc")
	s.Find("add secretary")
	s.WantRow("Name", "→ Ruth Pemberton") // offered, and not filled in
}

func TestStatedWinners_NeedNoNominees(t *testing.T) {
	t.Parallel()
	s := story.Open(t, story.Begun(5, 5))
	winner := s.M().Units[1]
	s.Show(ui.NominationsScreen).Sign("=").Press(winner.Name, "f4", "down", "enter").Declare()
	m := s.M()
	won := m.Winners(m.Elections[0])
	s.Assert(len(won) == 1 && won[0].Unit == winner.ID, "the winners are %+v", won)
	s.Press("ctrl+z")
	s.Assert(len(s.M().Rounds) == 0, "the result was not undone")
}

func TestUndo_OffersNoteThatWasJustSaved(t *testing.T) {
	t.Parallel()
	s := story.Open(t, storytest.AtReport()).Press("Ghi", "esc")
	s.WantText(text.UndoTyping.Label)
	s.Press("ctrl+z", "esc")
	s.Assert(s.ItemText(2) == "" && s.M().RunningItem().ID == story.ItemID(2), "the text is %q", s.ItemText(2))
}

func TestAgenda_PreviewShowsResolutions(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.Committee(5)).Press("f5", "To buy a shed", "f5", "=", "enter").Declare().
		Show(ui.AgendaScreen)
	s.Want("For the minutes", "buy a shed")
}

func TestChairScript_HandsOverOnlyToNamedLead(t *testing.T) {
	t.Parallel()
	report := meeting.NewItem{ID: "report", Name: "Finance", Type: meeting.Report}
	s := story.OpenIn(t, lang.English, append(story.Committee(5),
		meeting.ItemInserted{NewItem: report}, meeting.ItemBegun{Item: report.ID}))
	s.WantRow("▌", "Finance")
	s.WantNot("Over to")
}
