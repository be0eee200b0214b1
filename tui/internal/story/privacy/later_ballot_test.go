package privacy_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"thuky/data/export"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

var wasElected = lang.Text{"trúng cử", "was elected"}

// laterBallot returns a meeting whose first election has its nominations under the second item, and
// whose fourth item is running.
func laterBallot(t *testing.T, l lang.Lang) *storytest.Sitting {
	t.Helper()
	return storytest.ElectionAgenda(t, l).Begin(1, 2).Nominate(1).Begin(3, 4)
}

func closeToPublic(h *storytest.Sitting, item int) {
	h.T.Helper()
	h.Record(meeting.ConfidentialitySet{Item: h.M.Items[item-1].ID, Confidential: true})
}

// wantHiddenResult checks that only the confidential minutes of m report an election.
func wantHiddenResult(t *testing.T, m *meeting.Meeting) {
	t.Helper()
	words := wasElected[m.Info.Locale.Lang()]
	storytest.WantText(t, storytest.PlainText(paper.ConfidentialDocuments(m)[0]), words)
	for name, output := range publicOutputs(t, m) {
		storytest.WantText(t, name+": "+output, "!"+words, "!e1r1")
	}
	if len(m.Public().Rounds) > 0 {
		t.Errorf("a vote is public: %v", export.DataOf(m))
	}
}

func TestLaterBallot_IsHiddenAfterTypingBesideIt(t *testing.T) {
	t.Parallel()
	h := laterBallot(t, lang.English).Write(2, "The candidates spoke.").Write(4, "The ballot was held last.")
	h.Elect(1)

	s := h.Open().Show(ui.AgendaScreen)
	s.Press("space", "ctrl+f", "was elected", "esc", "end", "enter", "There was applause.")
	s.Press("ctrl+f", "held last", "esc")
	s.Find("make this item confidential")
	s.Press("f4").Want("is now in this confidential item")

	wantHiddenResult(t, s.M())
	for name, output := range publicOutputs(t, s.M()) {
		storytest.WantText(t, name+": "+output, "!applause")
	}
	storytest.WantText(t, storytest.PlainText(paper.Minutes(s.M())), "The candidates spoke.")
	storytest.WantText(t, storytest.TextUnder(s.M(), paper.ConfidentialDocuments(s.M())[0], 4),
		"held last.\nElection of Treasurer", "was elected.\nThere was applause.")
}

func TestLaterBallot_IsHiddenWithItsElectionAfterColon(t *testing.T) {
	t.Parallel()
	h := laterBallot(t, lang.English).Write(4, "The ballot was then held, with this result:")
	h.Elect(1)

	s := h.Write(4, "The tellers were thanked.").Open().Show(ui.AgendaScreen)
	s.Press("space", "ctrl+home", "ctrl+f", h.M.Items[1].Name, "esc").Find("make this item confidential")
	wantHiddenResult(t, s.Press("f4").M())
}

func TestLaterBallot_IsHiddenWithItemThatShowsIt(t *testing.T) {
	t.Parallel()
	for _, typesBeside := range []bool{false, true} {
		h := laterBallot(t, lang.English)
		h.Elect(1)
		if typesBeside {
			h.Write(2, "There was applause.")
		}

		s := h.Open().Show(ui.AgendaScreen).Press("space", "ctrl+f", "was elected", "esc")
		s.Find("make this item confidential")
		wantHiddenResult(t, s.Press("f4").M())
	}
}

func TestLaterBallot_IsHiddenAfterUnlistedVoteRowGoes(t *testing.T) {
	t.Parallel()
	h := storytest.PasteAgenda(t, lang.English, "annual", "1. Welcome", "2. Reports", "3. Other business").Begin(1, 2)
	election := h.M.ProposedElection("Warden", 1)
	election.ID = "warden"
	h.Record(meeting.ElectionAdded{NewElection: election}).Nominate(1).Begin(3).Elect(1) // no event lists its row

	h.Write(2, "Abc.").Record(h.M.EventsToSetPlan(nil, nil, nil)...)
	closeToPublic(h, 3)
	wantHiddenResult(t, h.M)
}

func TestLaterBallot_IsHiddenWithItsItemWhateverWasTyped(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		start := laterBallot(t, l)
		for seed := range story.Repeats(11, 200) {
			t.Run(fmt.Sprint(l, seed), func(t *testing.T) {
				h, random := start.Copy(), rand.New(rand.NewPCG(seed, 4))
				h.T = t
				sometimes := func(do func()) {
					if random.IntN(2) == 0 {
						do()
					}
				}
				typeAnywhere := func() { h.Write(1+random.IntN(4), "Abc.") }
				row := meeting.PlanRow{Type: meeting.Announcing, Election: h.Election(1).ID, Item: h.M.Items[4].ID}

				round := h.Count(1, 9)
				sometimes(typeAnywhere)
				sometimes(func() { h.Record(h.M.EventToPlace(row)).Begin(5).Write(5, "Abc.") })
				h.Declare(round)
				sometimes(func() { h.Write(2, "Abc.") })
				sometimes(typeAnywhere)
				sometimes(func() { h.Record(h.M.EventsToSetPlan(nil, nil, nil)...) }) // the rows go
				closeToPublic(h, 4)
				sometimes(typeAnywhere)
				sometimes(func() { h.Record(meeting.Closed{Draft: true}).Record(paper.Sign(h.M)...) })
				wantHiddenResult(t, h.M)
			})
		}
	}
}

func TestConfidentialBallot_IsPublishedByMoveToAnyPublicItem(t *testing.T) {
	t.Parallel()
	for _, l := range []lang.Lang{lang.English, lang.Vietnamese} {
		held := laterBallot(t, l)
		closeToPublic(held, 4)
		key := meeting.VoteKey(held.Elect(1))
		wantHiddenResult(t, held.Write(4, "Abc.").M) // the subheading now has a place there

		for _, item := range []int{1, 2} {
			m := held.Copy().Move(key, item).Write(item, "Def.").M
			storytest.WantText(t, storytest.TextUnder(m, paper.Minutes(m), item), wasElected[l])
			storytest.WantText(t, storytest.PlainText(paper.ConfidentialDocuments(m)[0]), "!"+m.Items[item-1].Name+"\n"+
				lang.Text{"Bầu", "Election"}[l])
			if len(m.Public().Rounds) == 0 {
				t.Errorf("the vote under item %d is confidential", item)
			}
		}
	}
}

func TestConfidentialBallot_StaysHiddenWhenDeclaredAtPublicResultRow(t *testing.T) {
	t.Parallel()
	h := laterBallot(t, lang.English)
	closeToPublic(h, 4)
	h.Count(1, 9)
	row := meeting.PlanRow{Type: meeting.Announcing, Election: h.Election(1).ID, Item: h.M.Items[4].ID}
	h.Write(4, "Abc.").Record(h.M.EventToPlace(row)).Begin(5)

	wantHiddenResult(t, h.Open().Press("f4").Declare().M())
}

func TestLaterBallot_StaysOutOfConfidentialOwnItem(t *testing.T) {
	t.Parallel()
	h := laterBallot(t, lang.English)
	closeToPublic(h, 2)
	h.Elect(1)
	storytest.WantText(t, storytest.TextUnder(h.M, paper.Minutes(h.M), 4), "Election of Treasurer", "was elected")
	storytest.WantText(t, storytest.PlainText(paper.KindNamed("full-record").Build(h.M)[0]),
		"Nominations for Treasurer")
}

func TestLaterBallot_NoteOnStruckResultIsHiddenToo(t *testing.T) {
	t.Parallel()
	h := laterBallot(t, lang.English)
	round := h.Elect(1)
	draft := revise.New(h.Write(2, "There was applause.").M, "")
	draft.StrikeEntry(draft.First(revise.Opens(round)))
	struck, err := draft.Build()
	if err != nil {
		t.Fatal(err)
	}
	struck.Reason = "Never held"

	storytest.WantText(t, storytest.PlainText(paper.Minutes(h.Record(struck).M)), "Never held")
	closeToPublic(h, 4)
	storytest.WantText(t, storytest.PlainText(paper.Minutes(h.M)), "!Never held", "!declared earlier")
}
