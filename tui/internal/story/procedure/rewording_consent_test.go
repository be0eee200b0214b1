package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

var (
	consentHeading = lang.Text{"Việc thường kỳ", "Consent agenda"}
	hallLease      = lang.Text{"Thuê hội trường", "Hall lease"}
	mowing         = lang.Text{"Thông qua hợp đồng cắt cỏ", "To approve the mowing contract"}
	itemsCovered   = lang.Text{"Gồm các nội dung: ", "Items covered: "}
)

// planConsentBoard returns a board whose second item has a consent motion for its two sub-items.
func planConsentBoard(t *testing.T, l lang.Lang) board {
	t.Helper()
	b := planBoard(t, l, usualPeople,
		"1. Pond", "2. "+consentHeading[l], "2.1 "+hallLease[l], "2.2 "+mowing[l], "3. Roof")
	b.SelectItem(1).Press("f5", "ctrl+a", "enter")
	m := b.M()
	b.Assert(m.SharesParentsVote(m.Items[2]) && m.SharesParentsVote(m.Items[3]), "a sub-item is not ticked")
	b.begin(0)
	return b
}

// putConsent begins the item with the consent motion, and opens the form for its vote.
func (b board) putConsent() board {
	b.T.Helper()
	b.begin(1)
	b.Press("f4")
	return b
}

// enterResult saves the open form for a vote with an outcome, and declares it.
func (b board) enterResult(outcome string) {
	b.T.Helper()
	b.Answer(text.StatedWord, outcome).Press("f4")
	if _, asks := b.App.Controls().Dialog().(*dialog.Confirm); asks {
		b.Declare()
	}
}

func (b board) wantNextItem(index int) {
	b.T.Helper()
	m := b.M()
	b.Assert(m.NextItem() == m.Items[index], "the next item is %v", m.NextItem())
}

func TestConsentVote_NamesWhatItApproved(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		b := planConsentBoard(t, l).putConsent()
		b.Want("The heading is not a motion")
		b.enterResult("carried")
		b.wantNextItem(4)

		b.close()
		b.wantDecided(itemsCovered[l]+hallLease[l]+"; "+mowing[l]+".", "RESOLVED: Consent agenda")
		minutes := textOf(b.M(), "minutes")
		b.Assert(strings.Count(minutes, hallLease[l]) == 2, "it is not only a heading and covered: %s", minutes)
	})
}

func TestConsentVote_TakesHerWordsAndIsNotAskedAgain(t *testing.T) {
	t.Parallel()
	b := planConsentBoard(t, lang.English).putConsent()
	b.Type("That items 2.1 and 2.2 be approved")
	b.enterResult("carried")

	b.wantDecided("That items 2.1 and 2.2 be approved", "“Consent agenda” be approved")
	b.Press("esc").Want("Start item 3")
}

func TestConsentVote_TakesResultTypedInPlaceOfWords(t *testing.T) {
	t.Parallel()
	b := planConsentBoard(t, lang.English).putConsent()
	b.Type("4 1")
	b.Press("f4").Declare()
	b.wantDecided("That “Consent agenda” be approved", "RESOLVED: 4 1")
}

func TestConsentVote_TicksChangeInItsForm(t *testing.T) {
	for _, isDebated := range []bool{false, true} {
		b := planConsentBoard(t, lang.English).putConsent()
		if isDebated {
			b.Press("f4", "f4")
		}
		b.Answer(lang.Same("Item 2.2"), "separately")
		b.enterResult("carried")

		b.wantDecided("Items covered: Hall lease.", "Hall lease; To")
		b.wantNextItem(3)
		b.Assert(b.M().Proposed(b.item(3)) == mowing[lang.English], "the sub-item has no motion")

		b.Press("ctrl+z")
		b.Assert(b.M().SharesParentsVote(b.item(3)), "undo left the sub-item unticked")
	}
}

func TestConsentVote_OnlyCorrectionChangesItsItems(t *testing.T) {
	t.Parallel()
	b := planConsentBoard(t, lang.English).putConsent()
	b.enterResult("carried")
	b.begin(2)
	b.Press("f5", "ctrl+a", "That a copy go to the bank")
	b.enterResult("carried")
	b.wantDecided("Items covered: Hall lease; To approve", "Items covered: To approve")

	b.findInMinutes("Items covered")
	b.Choose(text.CorrectThis).ChooseRow(text.WrongCoveredItems[lang.English])
	b.Press("end", "space", "enter").Want("What will change")
	b.Press("enter")
	b.wantDecided("Items covered: Hall lease.", "Hall lease; To")
}

func TestConsentVote_LostLeavesEachSubItemItsMotion(t *testing.T) {
	t.Parallel()
	b := planConsentBoard(t, lang.English).putConsent()
	b.enterResult("lost")
	for _, motion := range []string{"That “Hall lease” be approved", mowing[lang.English]} {
		b.Press("f4", "f4")
		b.enterResult("carried")
		b.wantDecided(motion, "Items covered")
	}
}

func TestNextStep_ReturnsToPassedConsentMotion(t *testing.T) {
	t.Parallel()
	b := planConsentBoard(t, lang.English)
	b.begin(1)
	b.begin(2)
	b.Press("f4")
	b.enterResult("carried")

	b.Want("Return to “2. Consent agenda”")
	b.Press("f4")
	b.enterResult("carried")
	b.wantDecided("Items covered: To approve the mowing contract.", "covered: Hall")
	b.wantNextItem(4)
}

func TestNextStep_HidesWordsOfPassedConfidentialConsentMotion(t *testing.T) {
	t.Parallel()
	b := planConsentBoard(t, lang.English)
	old := b.M().ConsentMotion(b.item(1))
	secret := meeting.PlanRow{Type: meeting.Moving, Offer: "That Zed Quorn be paid", Item: old.Item}
	b.record(b.M().EventsToReplaceRows([]meeting.PlanRow{old}, []meeting.PlanRow{secret}, nil, b.Backend.NewID)...)
	b.makeConfidential(1)
	b.begin(1)
	b.begin(0)

	step := b.App.Controls().NextStep()
	b.Assert(strings.HasPrefix(step, "Return to") && !strings.Contains(step, "Quorn"), "F4 offers %q", step)
}

func TestAgendaPreview_KeepsRewordedConsentMotionAmongOthers(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "board", "1. Consent agenda", "1.1 To approve the rents", "2. Roof")
	s.Press("home", "f5", "enter", "home", "down", "ctrl+e", "ctrl+a", "That all be approved", "f4")
	s.Press("home", "f5", "enter", "f4")

	m := s.M()
	s.Assert(len(m.PlannedMotions(m.Items[0])) == 2, "the motions are %q", m.PlannedMotions(m.Items[0]))
	s.Assert(m.ConsentMotion(m.Items[0]).Offer == "That all be approved", "it is %v", m.ConsentMotion(m.Items[0]))
}

func TestAgendaPreview_AddedMotionFollowsHeading(t *testing.T) {
	t.Parallel()
	s := planOwnAgenda(t, "board", "1. Grant of 500", "2. Roof").Press("home", "f5", "home", "ctrl+e")
	m := s.Answer(text.AgendaItemTitle, "Grant of 550").Press("f4", "f4").M()
	s.Assert(m.Proposed(m.Items[0]) == "Grant of 550", "the motion is %q", m.Proposed(m.Items[0]))
}

func TestPostponedConsent_ReturnsTickedUnderOneHeading(t *testing.T) {
	agendas := []string{"1. Welcome\n2. Gate\n3. Fair", "1. Welcome\n2. Consent agenda\n3. Gate\n4. Fair"}
	for route, schedule := range nextMeetingRoutes {
		for _, agenda := range agendas {
			t.Run(route, func(t *testing.T) {
				t.Parallel()
				b := planConsentBoard(t, lang.English).putConsent()
				b.enterResult("postponed")
				b.close()
				b.WantMinutes("Items covered: Hall lease; To approve the mowing contract.")

				next := b.finishNext(schedule, agenda)
				got := slice.Map(next.Items, (*meeting.Item).Heading)
				want := []string{"Welcome", "Consent agenda", "Hall lease", mowing[lang.English], "Gate", "Fair"}
				b.Assert(slices.EqualFunc(got, want, strings.HasSuffix), "the items are %q", got)
				b.Assert(next.SharesParentsVote(next.Items[2]) && next.SharesParentsVote(next.Items[3]), "no ticks")
			})
		}
	}
}
