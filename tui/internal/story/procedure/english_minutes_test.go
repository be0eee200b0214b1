package procedure_test

import (
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// boardWith returns a board of five with the given agenda, after change has adjusted its set-up.
func boardWith(t *testing.T, change func(*meeting.Setup), agenda ...string) *storytest.Sitting {
	t.Helper()
	addPeople := func(s *meeting.Setup) {
		for i, name := range []string{"Ada Reed", "Ben Holt", "Cy Marsh", "Di Frost", "Ed Lake"} {
			s.Units = append(s.Units, meeting.NewUnit{ID: story.MemberID(i + 1), Name: name})
		}
		if change != nil {
			change(s)
		}
	}
	return storytest.PasteAgendaFor(t, lang.English, "board", addPeople, agenda...)
}

func american(s *meeting.Setup) { s.Info.Locale.Language = meeting.America }

func leaves(member int) meeting.Body {
	return meeting.UnitsMarked{Units: []meeting.ID{story.MemberID(member)}, Status: meeting.Left}
}

func TestMinutes_DepartureNamesItemUnlessTextWasElsewhere(t *testing.T) {
	t.Parallel()
	h := boardWith(t, nil, "1. Aa", "2. Roof", "a) Slates", "3. Hedge", "4. Fees").Begin(1, 2, 3)
	h.Write(3, "They are loose.").Record(leaves(5))
	h.Write(5, "The fees stay.").Write(3, "Some are lost.").Record(leaves(4))

	printed := storytest.PlainText(paper.Minutes(h.M))
	storytest.WantText(t, printed, "Ed Lake (left at 2.00 pm during item 2(a))", "Di Frost (left at 2.01 pm)")
}

func TestMinutes_DepartureNamesNoItemIfAnotherBeganInItsMinute(t *testing.T) {
	t.Parallel()
	h := boardWith(t, nil, "1. Aa", "2. Roof", "3. Fees").Begin(1)
	minute := h.M.Head().At.Add(time.Minute).Truncate(time.Minute)
	for i, b := range []meeting.Body{leaves(5), meeting.ItemBegun{Item: h.M.Items[1].ID}} {
		at := minute.Add(time.Duration(i) * 20 * time.Second)
		step, err := h.M.Validate(b, at, at, meeting.SecretarySeat)
		if err != nil || h.M.ApplyValidated(step) != nil {
			t.Fatalf("%s is refused: %v", b.Kind(), err)
		}
	}
	storytest.WantText(t, storytest.PlainText(paper.Minutes(h.M)), "Ed Lake (left at 2.01 pm)")
}

func TestMinutes_DepartureDoesNotNameConfidentialSubItem(t *testing.T) {
	t.Parallel()
	h := boardWith(t, nil, "1. Aa", "2. Staff", "a) Dismissal", "3. Fees").Begin(1)
	h.Record(meeting.ConfidentialitySet{Item: h.M.Items[1].ID, Confidential: true}).Begin(2, 3).Record(leaves(5))
	storytest.WantText(t, storytest.PlainText(paper.Minutes(h.M)), "Ed Lake (left", "!2(a)", "!Dismissal")
}

func TestMinutes_AmericanMoverIsQuotedOnlyInSpokenWords(t *testing.T) {
	t.Parallel()
	for heading, want := range map[string]string{
		"Approval of Agenda":                         "Ben Holt, moved to approve Agenda.",
		"Motion: that the fence not be approved":     "fence not be approved.”",
		"Motion that dues rise and fees be approved": "dues rise and fees be approved.”",
	} {
		s := boardWith(t, american, "1. Aa", "2. "+heading).Begin(1, 2).Open().Press("f4")
		storytest.FocusField(s, "Moved by")
		s.Press("Cy Marsh", "enter", "Ben Holt")
		storytest.FocusField(s, "Result")
		s.Press("4 1", "f4").Declare()
		storytest.WantInDocument(t, paper.Minutes(s.M()), want)
	}
}

func TestMinutes_AmericanMotionHasNoSecond(t *testing.T) {
	t.Parallel()
	s := boardWith(t, american, "1. Roof").Begin(1).Open().Press("f5", "to buy a ladder")
	storytest.FocusField(s, "Result")
	s.Press("no second", "f4", "enter")
	storytest.WantText(t, storytest.PlainText(paper.Minutes(s.M())), "No second.", "!seconder")
}

func TestCoOption_NextStepAddsWinnersAsMembers(t *testing.T) {
	t.Parallel()
	s := boardWith(t, nil, "1. Aa", "2. Co-option of a councillor", "3. To approve the budget").Begin(1, 2).Open()
	s.Press("f4", "Jo Abel", "enter", "f6", "f4")
	storytest.WantStep(s, lang.English, text.SeatCoOpted)

	s.Press("f4").WantNoEvents(func() { s.Press("f4") })
	s.Press("ctrl+y", "f4", "f4", "5 1", "f4").Declare()
	printed := storytest.PlainText(paper.Minutes(s.M()))
	_, items, _ := strings.Cut(printed, "Aa")
	s.Assert(strings.Count(items, "co-opted") == 1 && strings.Contains(items, "5 for"), "the minutes:\n%s", printed)
}

func TestAction_OwnerFieldOffersMemberOfSurname(t *testing.T) {
	t.Parallel()
	s := boardWith(t, nil, "1. Aa", "2. Garden").Begin(1, 2).Open()
	s.Press("Marsh will order the posts", "enter", "ctrl+d", "right").Want("→ Cy Marsh")
	s.Press("right", "f4")
	s.Assert(s.M().Actions[0].Owner == "Cy Marsh", "the owner is %q", s.M().Actions[0].Owner)
}

func TestAgenda_UnnumberedLastItemTakesStyleOfOthers(t *testing.T) {
	t.Parallel()
	s := story.OpenIn(t, lang.English, story.InEnglish(t, story.Created(5))).Show(ui.AgendaScreen)
	s.Paste("1) Welcome\n2) Hedge\n3) Roof\nA.O.B.")
	s.Press("end", "+").Want("4) A.O.B")
}

func TestMinutes_TitleKeepsItsOwnArticle(t *testing.T) {
	t.Parallel()
	for title, want := range map[string]string{
		"A Meeting of Kite Council": "Minutes of a Meeting of Kite Council",
		"A Level Results Meeting":   "Minutes of the A Level Results Meeting",
		"A-Team Meeting":            "Minutes of the A-Team Meeting",
	} {
		h := boardWith(t, func(s *meeting.Setup) { s.Info.Title = title }, "1. Aa")
		storytest.WantText(t, storytest.PlainText(paper.Minutes(h.M)), want)
	}
}

func TestMinutes_TieStatesVotesNeededIfOneMoreWouldNotWin(t *testing.T) {
	t.Parallel()
	for papers, want := range map[string]string{"1 2 3 4 5": "To win, a candidate needed 3.", "1 1 2 2 3": "!To win"} {
		s := boardWith(t, american, "1. Aa", "2. Election of Chair").Begin(1, 2).Open().Press("f4")
		storytest.PickEach(s, "ada", "ben", "cy", "di", "ed")
		s.Press("f4", "f4", "f4").EnterPapers(strings.Fields(papers)...)
		storytest.WantText(t, storytest.PlainText(paper.Minutes(s.Declare().M())), " tied with ", want)
	}
}
