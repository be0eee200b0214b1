package command

import (
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// A student society has no member list. It refers to a sign-in sheet, its quorum
// counts only the committee, and nobody counts a vote.
func TestMinutes_StudentSocietyAGM(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newMinuteTaker(t, lang.English, time.Date(2031, time.October, 17, 17, 0, 0, 0, time.UTC))
	prepareSocietyAGM(s)

	s.waitUntil(17, 15)
	s.keys(toAgenda, "home", "enter", "enter", "f4") // no projector
	s.keys("tab", "tab", "right")                    // the sign-in sheet
	s.goToField(text.CountGroupLabel)
	s.keys("Committee", "tab", "4", "tab", "5", "ctrl+s")

	s.nextItem("President's report")
	s.keys("space")
	s.write("## Fenella Riddlecombe",
		"> We set 31 puzzles this year and, for the first time, somebody solved them all.",
		"> The night hunt ended in the wrong building, which was my fault. "+
			"I leave in December and wish my successor a better map.")
	carryWithoutFigures(s, "That the report be received", "")
	s.nextItem("Treasurer's report")
	carryWithoutFigures(s, "That the report be received", "")
	s.nextItem("Secretary's report", "## Anselm Jigsawyer",
		"> We have 140 members, up from 95. Two things need attention:")
	s.keys("enter", "enter")
	s.paste("- the cupboard is full;", "- few first-year students come back after the opening week.")
	carryWithoutFigures(s, "That the report be received", "")

	s.nextItem("Returning officer")
	carryWithoutFigures(s, "That Fenella Riddlecombe be returning officer", "Dorian Mazewell")
	s.takeItem("Rule for proxies")
	s.keys("space")
	carryWithoutFigures(s, "That a proxy may be given by a signed note, and that nobody may hold more than two",
		"Tamsin Cipherly")
	s.takeItem("Size of the committee")
	s.keys("space")
	carryWithoutFigures(s, "That there be three ordinary members", "Percival Knotworthy")

	s.takeItem("Proxies declared")
	s.keys("space")
	s.pickFromList("f2", text.HoldingsName.Label[s.lang])
	s.goToField(text.PrincipalLabel)
	s.keys("Clementine Anagrove", "tab", "Tamsin Cipherly", "ctrl+s")
	s.moveEntry("head/proxies", "Proxies declared")
	electSocietyCommittee(s)

	s.takeItem("Other business")
	s.keys("space")
	s.write("## Minutes of the 2030 meeting")
	carryWithoutFigures(s, "That their approval be put off until somebody can decode them", "")
	s.waitUntil(18, 38)
	s.keys("f8", "enter")
	s.moveEntry("head/quorum", "Quorum")
	s.checkMinutes("minutes.md", societyFacts)

	m := s.savedMeeting()
	s.assert(len(m.Holdings) == 1 && m.Holdings[0].Votes == 1, "the holdings are %+v", m.Holdings)
	s.assert(len(m.Units) == 0 && m.Turnout().Unknown == meeting.UnknownFigures{Members: true, Present: true},
		"the record has the attendance %+v", m.Turnout())
}

// prepareSocietyAGM creates the meeting without any member, with its agenda and
// posts.
func prepareSocietyAGM(s *minuteTaker) {
	s.t.Helper()
	s.pickFromList("+", "annual")
	s.keys("f4") // the sample agenda
	s.fillForm("Marmalade University Puzzle Society", "Annual General Meeting 2031", "17:15 17/10/2031",
		"Room 4")
	s.keys("f4", "f3", "f4", "Fenella Riddlecombe", "f4", "f4", "Anselm Jigsawyer", "f4", toCandidates, "ctrl+e")
	s.fillForm("President", "1")
	s.keys("left", "ctrl+e")
	s.fillForm("Ordinary members", "3")
	s.keys("right", toAgenda)
	s.paste("Quorum", "President's report", "Treasurer's report", "Secretary's report", "Election of the committee",
		"   Returning officer", "   Rule for proxies", "   Size of the committee", "   Proxies declared",
		"   Election of President", "   Election of Secretary", "   Election of Treasurer",
		"   Election of Ordinary members", "Other business")
	s.keys("ctrl+s", "f2", "numbering off", "enter", "right", "ctrl+s", toCandidates)
}

// carryWithoutFigures records from the editor that a motion without a mover was
// carried. The seconder may be empty.
func carryWithoutFigures(s *minuteTaker, question, seconder string) {
	s.t.Helper()
	s.keys("f5", question, "tab", "tab", seconder, "f5", "+", "f4", "f4")
}

// electSocietyCommittee takes all the nominations, and then names the winners of
// each post and drops them from the later lists. It starts in the editor, with the
// first post selected on screen 4.
func electSocietyCommittee(s *minuteTaker) {
	s.t.Helper()
	s.keys("esc", toCandidates)
	for _, nominees := range []string{
		"Dorian Mazewell, Beatrix Rebusby, Leopold Tangram",
		"Dorian Mazewell, Leopold Tangram, Ysolde Acrostick, Beatrix Rebusby",
		"Leopold Tangram, Ysolde Acrostick, Dorian Mazewell, Beatrix Rebusby",
		"Leopold Tangram, Tamsin Cipherly, Percival Knotworthy, Hugo Labyrinthe, Mabel Cluewright",
	} {
		s.keys(plus)
		for nominee := range strings.SplitSeq(nominees, ", ") {
			s.keys(nominee, "enter", "enter")
		}
		s.keys("esc", "right")
	}
	for post, winningRows := range [][]int{{1}, {0}, {1}, {0, 1, 4}} {
		s.takeItem("Election of "+s.savedMeeting().Elections[post].Name, "## Candidates")
		s.keys("esc", toCandidates)
		s.pickFromList("f2", text.StateWinners.Label[s.lang])
		row := 0
		for _, winner := range winningRows {
			s.pressTimes(winner-row, "down")
			s.keys("space")
			row = winner
		}
		s.keys("enter", "enter", "enter")
		if post < 2 { // the later winners stand for nothing else
			s.keys("ctrl+d")
		}
	}
}

const societyFacts = `
…MARMALADE UNIVERSITY PUZZLE SOCIETY…Annual General Meeting 2031…17 October 2031…5.15 pm…
**Present:** as on the sign-in sheet.
# Quorum
…Committee: 4 of 5 attended. A quorum was present.
# President's report
## Fenella Riddlecombe
> We set 31 puzzles this year and, for the first time, somebody solved them all.
> The night hunt ended in the wrong building, which was my fault. I leave in December…
…That the report be received…
# Treasurer's report
…That the report be received…
# Secretary's report
## Anselm Jigsawyer
> We have 140 members, up from 95. Two things need attention:
- the cupboard is full;
- few first-year students come back after the opening week.
…That the report be received…
# Election of the committee
## Returning officer
…Fenella Riddlecombe be returning officer…Dorian Mazewell…
## Rule for proxies
…nobody may hold more than two…Tamsin Cipherly…
## Size of the committee
…three ordinary members…Percival Knotworthy…
## Proxies declared
**Represented by proxy:** Clementine Anagrove (Tamsin Cipherly).
## Election of President
### Candidates
…Dorian Mazewell…Beatrix Rebusby…Leopold Tangram…
…Beatrix Rebusby…elected…
## Election of Secretary
### Candidates
…Dorian Mazewell…Leopold Tangram…Ysolde Acrostick…Beatrix Rebusby…
…Dorian Mazewell…elected…
## Election of Treasurer
### Candidates
…Leopold Tangram…Ysolde Acrostick…Dorian Mazewell…Beatrix Rebusby…
…Ysolde Acrostick…elected…
## Election of Ordinary members
### Candidates
…Leopold Tangram…Tamsin Cipherly…Percival Knotworthy…Hugo Labyrinthe…Mabel Cluewright…
…Leopold Tangram, Tamsin Cipherly and Mabel Cluewright…elected…
# Other business
## Minutes of the 2030 meeting
…until somebody can decode them…
The meeting closed at 6.38 pm.
`
