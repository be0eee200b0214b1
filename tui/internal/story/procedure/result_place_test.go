package procedure_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

// minutesUnder returns the text of the minutes of m under an item, which is numbered from 1.
func minutesUnder(m *meeting.Meeting, item int) string {
	return storytest.TextUnder(m, paper.Minutes(m), item)
}

var (
	firstWins     = lang.Text{"trúng cử", "Alma Reed was elected"}
	secondNominee = lang.Text{"Tạ Thị Mít", "Boris Quill"}
)

func TestLaterBallot_FiveOfficesPrintUnderTheirItems(t *testing.T) {
	t.Parallel()
	offices := []string{"President", "Chair", "Vice-Chair", "Secretary", "Treasurer"}
	agenda := []string{"1. Welcome"}
	for i, office := range offices {
		agenda = append(agenda, fmt.Sprintf("%d. Election of the %s", i+2, office))
	}
	h := storytest.PasteAgenda(t, lang.English, "annual", append(agenda, "7. Other business")...).Begin(1)
	for n := range offices {
		h.Begin(n+2).Nominate(n+1).Write(n+2, "The candidates spoke.")
	}
	h.Begin(7).Write(7, "The ballots were held.")
	for n := range offices {
		h.Elect(n + 1)
	}

	for n := range offices {
		winner := h.M.Units[2*n].Name + " was elected"
		storytest.WantText(t, minutesUnder(h.M, n+2), "spoke.\nSecret ballot", "Ballot papers: 12.",
			winner, "!Election of")
		storytest.WantText(t, storytest.TextUnder(h.M, paper.KindNamed("full-record").Build(h.M)[0], 7),
			h.M.Units[2*n].Name)
	}
	storytest.WantText(t, minutesUnder(h.M, 7), "The ballots were held.", "!elected", "!Election of")
}

func TestNominationsFirst_EachItemTakesItsOwnOffice(t *testing.T) {
	t.Parallel()
	offices := []string{"President", "Vice-President", "Secretary", "Treasurer", "Membership Officer"}
	agenda := []string{"1. Welcome"}
	for i, office := range offices {
		agenda = append(agenda, fmt.Sprintf("%d. Nominations for %s", i+2, office))
	}
	agenda = append(agenda, "7. Guest talk", "8. Ballots for all offices", "9. Close")
	h := storytest.PasteAgenda(t, lang.English, "annual", agenda...).Begin(1)

	var elections []int // in the order of offices
	for i, office := range offices {
		storytest.WantText(t, h.Begin(i+2).Open().App.Controls().NextStep(), "Nominate for "+office)
		for n := 1; n <= len(offices); n++ {
			if h.Election(n).Name == office {
				elections = append(elections, n)
			}
		}
		h.Nominate(elections[i])
	}
	h.Begin(7, 8)
	for _, n := range elections {
		h.Elect(n)
	}

	for i, n := range elections {
		winner := h.M.Units[2*n-2].Name
		storytest.WantText(t, minutesUnder(h.M, i+2), winner, "!elected")
		storytest.WantText(t, minutesUnder(h.M, 8), "Election of "+offices[i], winner+" was elected")
	}
	if len(h.M.ElectionsInUse()) != len(offices) {
		t.Errorf("the agenda has other elections: %+v", h.M.Plan())
	}
}

func TestLaterBallot_StaysBelowHerSentenceInVietnamese(t *testing.T) {
	t.Parallel()
	h := storytest.ElectionAgenda(t, lang.Vietnamese).Begin(1, 2).Nominate(1).Begin(3, 4)
	h.Write(4, "Hội nghị tiến hành bỏ phiếu.").Elect(1)

	_, below, _ := strings.Cut(minutesUnder(h.M, 4), "Hội nghị tiến hành bỏ phiếu.")
	storytest.WantText(t, below, "Bầu Thủ quỹ", "trúng cử")
	storytest.WantText(t, minutesUnder(h.M, 2), "Lê Văn Ổi", "Tạ Thị Mít", "!trúng cử")
}

func TestLaterBallot_FullRecordKeepsOrderOfEventsAfterTyping(t *testing.T) {
	t.Parallel()
	h := storytest.ElectionAgenda(t, lang.English).Begin(1, 2).Nominate(1).Begin(3, 4)
	h.Elect(1)
	h.Write(2, "There was applause.")

	full := paper.KindNamed("full-record").Build(h.M)[0]
	storytest.WantText(t, minutesUnder(h.M, 2), "Alma Reed was elected.\nThere was applause.")
	storytest.WantText(t, storytest.TextUnder(h.M, full, 2), "Boris Quill", "There was applause.", "!issued")
	storytest.WantText(t, storytest.TextUnder(h.M, full, 4), "issued 12")
}

func TestResultRow_HasResultWhileNominationsStay(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		for _, typesDuringCount := range []bool{false, true} {
			h := storytest.ElectionAgenda(t, l).Begin(1, 2).Nominate(1)
			h.Count(1, 9)
			if typesDuringCount {
				h.Write(2, "Abc.")
			}

			s := h.Open().Show(ui.VoteScreen).Press("f4")
			s.Want("Declare the result?")
			s.Press("f6", "down", "enter")
			storytest.PressNextUntil(s, "Declare")
			s.Assert(s.M().RunningItem().ID == h.M.Items[3].ID, "the result is not due under the fourth item")
			s.Press("f4").Declare()
			storytest.WantText(t, minutesUnder(s.M(), 4), firstWins[l])
			storytest.WantText(t, minutesUnder(s.M(), 2), secondNominee[l], "!"+firstWins[l])
		}
	})
}

func TestResultRow_KeepsBallotThatIsHeldUnderIt(t *testing.T) {
	t.Parallel()
	h := storytest.ElectionAgenda(t, lang.English).Begin(1, 2).Nominate(1)
	h.Record(h.M.EventToPlace(meeting.PlanRow{Type: meeting.Announcing, Item: h.M.Items[3].ID})).Begin(3, 4).Elect(1)

	storytest.WantText(t, minutesUnder(h.M, 4), "Election of Treasurer", "Alma Reed was elected")
	storytest.WantText(t, minutesUnder(h.M, 2), "Boris Quill", "!elected")
}

// moveToFirstItem moves the passage that has the given words, by keys.
func moveToFirstItem(s *story.Story, words string) {
	s.T.Helper()
	s.Show(ui.AgendaScreen).Press("space", "ctrl+f", words, "esc", "ctrl+e").ChooseRow(text.EntryMove[lang.English])
	s.Press(s.M().Items[0].Name, "enter")
}

func TestMoveToItem_TakesSubheadingWithVoteAndRunOff(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		h := storytest.ElectionAgenda(t, l).Begin(1, 2, 3).Nominate(2, 3)
		h.Declare(h.Count(2, 6))
		h.Elect(3)
		h.Elect(2)
		before := storytest.PlainText(paper.Minutes(h.M))

		s := h.Open()
		moveToFirstItem(s, lang.Text{"a) Bầu Chủ tịch", "Election of Vice-Chair"}[l])
		moved, left := minutesUnder(s.M(), 1), minutesUnder(s.M(), 3)
		storytest.WantText(t, moved, lang.Text{"Bầu Chủ tịch", "Election of Vice-Chair"}[l],
			lang.Text{"lần 2", "round 2"}[l])
		storytest.WantText(t, left, lang.Text{"Bầu Phó Chủ tịch", "Election of Secretary"}[l], h.M.Units[4].Name)
		for _, round := range []meeting.ID{"e2r1", "e2r2"} {
			s.Assert(s.M().SectionOf(meeting.VoteKey(round)) == h.Section(1), "%s has not moved", round)
		}

		undone := storytest.PlainText(paper.Minutes(s.Press("ctrl+z", "esc").M()))
		s.Assert(undone == before, "undo leaves\n%s", undone)
	})
}

func TestMoveToItem_TakesOneTypedParagraph(t *testing.T) {
	t.Parallel()
	s := storytest.ElectionAgenda(t, lang.English).Begin(1, 4).Open()
	s.Press("The hall was cold.", "enter", "The chair thanked the hosts.", "enter", "Tea followed.", "esc")
	moveToFirstItem(s, "thanked")
	s.Assert(s.ItemText(0) == "The chair thanked the hosts.", "the first item has %q", s.ItemText(0))
	s.Assert(s.ItemText(3) == "The hall was cold.\nTea followed.", "the fourth item has %q", s.ItemText(3))
}

func TestResults_PrintOnceUnderTheirOfficeAfterAnyVotesAndMoves(t *testing.T) {
	inBothLanguages(t, func(t *testing.T, l lang.Lang) {
		nominated := storytest.ElectionAgenda(t, l).Begin(1, 2).Nominate(1).Begin(3).Nominate(2, 3)
		for seed := range story.Repeats(33, 400) {
			h, random := nominated.Copy(), rand.New(rand.NewPCG(seed, 155))
			voteAndMoveAtRandom(h, random)
			for _, r := range h.M.Rounds {
				office, headings := h.M.Election(r.Election).Name, headingsAbove(h.M, meeting.VoteKey(r.ID))
				// "Phó Chủ tịch" contains another office.
				isOther := func(heading string) bool { return strings.Contains(heading, "Phó "+office) }
				if len(headings) != 1 || !strings.Contains(headings[0], office) || isOther(headings[0]) {
					t.Fatalf("seed %d: %s is under %q\n%s", seed, r.ID, headings,
						storytest.PlainText(paper.Minutes(h.M)))
				}
			}
		}
	})
}

// voteAndMoveAtRandom decides the three elections of h, some after a tie. Meanwhile it begins the
// remaining items, types and moves results.
func voteAndMoveAtRandom(h *storytest.Sitting, random *rand.Rand) {
	undecided, running := []int{1, 2, 3}, 3
	for len(undecided) > 0 {
		at := random.IntN(len(undecided))
		if h.M.LastRound(h.Election(undecided[at])) == nil && random.IntN(3) == 0 {
			h.Declare(h.Count(undecided[at], 6))
		} else {
			h.Elect(undecided[at])
			undecided = slices.Delete(undecided, at, at+1)
		}

		item := 1 + random.IntN(running)
		switch random.IntN(4) {
		case 0:
			h.Write(item, "Abc.")
		case 1:
			key := meeting.VoteKey(h.M.Rounds[random.IntN(len(h.M.Rounds))].ID)
			if section, _ := minutes.FindEntry(paper.MinutesSections(h.M), key); section.ID != h.Section(item) {
				h.Move(key, item)
			}
		case 2:
			if running < len(h.M.Items) {
				running++
				h.Begin(running)
			}
		}
	}
}

// headingsAbove returns the nearest heading or subheading above each copy of a passage in the minutes.
func headingsAbove(m *meeting.Meeting, key meeting.EntryKey) (headings []string) {
	last := ""
	for _, s := range paper.MinutesSections(m) {
		for _, e := range s.Entries {
			for _, block := range e.Printed {
				if heading, ok := block.(document.Heading); ok {
					last = strings.ReplaceAll(heading.Text, "\u00a0", " ")
				}
			}
			if e.Key == key && e.Printed != nil {
				headings = append(headings, last)
			}
		}
	}
	return headings
}
