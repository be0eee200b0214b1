package command

import (
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// A parish council's clerk writes up its annual meeting from her notebook, three
// months later, over two days and without any times.
func TestMinutes_ParishCouncil(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newMinuteTaker(t, lang.English, time.Date(2031, time.August, 20, 10, 0, 0, 0, time.UTC))
	prepareParishCouncil(s)

	s.keys(toAgenda, "home", "enter", "enter") // she did not note when it opened
	s.keys("f4", "f4")                         // everyone is present
	s.pickFromList("f2", "non-member")
	s.keys("shift+tab")
	s.fillForm("Mrs", "G. Wimplecroft", "County Councillor")
	s.listGroups("Members of the public: 6")
	electParishOfficer(s, 0, "Thistlewaite")
	s.takeItem("2.", "The Chair signed the declaration.")
	s.takeItem("3.", "None from parish councillors.")
	s.pickFromList("f2", "non-member")
	s.keys("L. Fogglesby", "tab", "District Councillor")
	s.goToField(text.ChannelLabel)
	s.keys("left", "ctrl+s") // sent apologies
	s.takeItem("4.", "None was declared.")
	s.takeItem("5.")
	electParishOfficer(s, 1, "R. Dunnockby")
	s.takeItem("6.")
	agree(s, "That the minutes of 10 March 2031 be approved")
	s.takeItem("7.", "- The duck pond has been dredged. One price has come in for a new jetty.",
		"- The stile in Gander Lane is still loose.")
	s.keys("enter", "ctrl+d", "Write to the landowner again", "tab", "The Clerk", "ctrl+s")
	s.write("- The swifts are back, so work on the bus shelter roof must wait until autumn.")
	s.takeItem("8.1", "Two allotments are free. They will be offered on the notice board and let in July.")
	s.takeItem("8.2", "- The lease of the Apple Store has been renewed for five years.",
		"- The village clock is to be serviced in June.")
	s.takeItem("8.2a")
	agree(s, "That the November meeting be held on the 17th instead of the 10th")
	s.takeItem("8.3", "Nothing was found apart from the stile (item 7).")

	s.advanceClock(26 * time.Hour)
	takeParishFinance(s)
	s.takeItem("10.1", "The Hedgehog League sent a leaflet on mowing verges.")
	s.takeItem("11.1")
	agree(s, "That the council support a dovecote at Crumpet Cottage")
	s.takeItem("11.2")
	agree(s, "That comment on a taller chimney at the Old Bakery be put off until drawings arrive")
	s.takeItem("12.", "1. Parking on the green will be on the July agenda.",
		"2. The fingerpost at Five Ways points to the wrong village.")
	s.takeItem("Points from", "- A resident asked for a bench halfway up Wheezing Hill.")
	s.keys("f8", "enter", "enter") // nor when it closed
	s.goToEntry(meeting.ActionKey(s.savedMeeting().Actions[0].ID))
	s.reword("- **Action:** the Clerk will write to the landowner again.")
	s.checkMinutes("minutes.md", parishFacts)

	m := s.savedMeeting()
	minutes := export.Text(paper.Minutes(m))
	s.assert(!regexp.MustCompile(`August|\d [ap]m|noon`).MatchString(minutes), "the minutes have a time:\n%s", minutes)
	s.assert(!regexp.MustCompile(`(?i)nem\. con|unanim|nobody against`).MatchString(minutes),
		"the minutes have support that nobody stated:\n%s", minutes)
	s.assert(m.Head().At.Day() == 21, "the last event was entered at %v", m.Head().At)
	s.assert(len(m.Decisions) == 9 && len(m.Actions) == 2,
		"the record has %d decisions and %d actions", len(m.Decisions), len(m.Actions))
}

// prepareParishCouncil creates the meeting, with its councillors, agenda and
// elections.
func prepareParishCouncil(s *minuteTaker) {
	s.t.Helper()
	s.pickFromList("+", "board")
	s.keys("f4") // the sample agenda
	s.fillForm("Nether Puddlewick Parish Council", "Annual Meeting", "12/05/2031", "in the Apple Store")
	s.term.Want(text.WriteUpYes[lang.English])
	s.keys("enter", "f4")
	s.pasteMembers("Cllr H. Thistlewaite", "Cllr P. Dunnockby", "Cllr R. Dunnockby", "Cllr E. Marrowfat")
	s.keys("f4", "Thistlewaite", "f4", toAgenda) // the minutes do not name the clerk
	s.paste("1. Election of the Chair", "2. Acceptance of office", "3. Apologies", "4. Interests",
		"5. Election of the Vice-Chair", "6. Minutes", "7. Matters arising",
		"8. Reports", "8.1 Chair", "8.2 Clerk", "   8.2a November meeting", "8.3 Safety checks", "9. Finance",
		"10. Correspondence", "10.1 Verges", "11. Planning applications", "11.1 NP/31/014", "11.2 NP/31/019",
		"12. Councillors' points and items for next time", "Points from the public")
	s.keys("end", "1") // the unnumbered line is an item too
	s.keys("ctrl+s", "f2", "numbering off", "enter", "right", "ctrl+s", toCandidates)
}

// takeItem begins the agenda item whose heading starts with the given text, and
// types lines under it.
func (s *minuteTaker) takeItem(heading string, lines ...string) {
	s.t.Helper()
	items := s.savedMeeting().Items
	row := slices.IndexFunc(items, func(it *meeting.Item) bool { return strings.HasPrefix(it.Heading(), heading) })
	s.assert(row >= 0, "the agenda has no item %q", heading)
	s.keys("esc", toAgenda)
	s.keys(story.KeysToItem(s.savedMeeting(), row)...)
	s.keys("enter")
	if len(lines) > 0 {
		s.keys("space")
		s.write(lines...)
	}
}

// agree records that the council agreed to a motion.
func agree(s *minuteTaker, question string) {
	s.t.Helper()
	s.keys("f5", question, "f5", "=", "enter", "enter")
}

// electParishOfficer nominates one councillor in the election with the given
// index, and declares them elected.
func electParishOfficer(s *minuteTaker, election int, nominee string) {
	s.t.Helper()
	s.keys("esc", toCandidates)
	s.keys(plus, nominee, "enter")
	s.keys("enter", "esc")
	s.pickFromList("f2", text.SecondedNote.Label[lang.English])
	s.keys("space", toVote, "home")
	s.pressTimes(election, "down")
	s.keys("space", "enter")
}

// takeParishFinance takes the item whose decisions surround two tables.
func takeParishFinance(s *minuteTaker) {
	s.t.Helper()
	s.takeItem("9.")
	s.keys("space")
	agree(s, "That these payments be approved")
	s.paste("Payee\tFor\tAmount", "Dredge and Daughters\tDuck pond\t£412.50", "The Clerk\tPay for April\t£186.20",
		"Tick and Tally\tInternal audit\t£75.00", "", "")
	s.paste("| Account | Balance on 31 March 2031 |", "|---|---|", "| Current | £2,140.65 |",
		"| Reserve | £7,905.10 |", "| Total | £10,045.75 |", "")
	s.write("The internal audit was complete.")
	agree(s, "That the accounts for 2030–31 be adopted")
	s.write("The auditor asked for a list of what the council owns.")
	s.keys("enter", "ctrl+d", "Draw up the list", "tab", "The Clerk", "ctrl+s")
	agree(s, "That the governance statement be approved and signed")
}

const parishFacts = `
…NETHER PUDDLEWICK PARISH COUNCIL…
**held on Monday 12 May 2031**
**Place: in the Apple Store**
**Chair:** Cllr H. Thistlewaite.
…Cllrs H. Thistlewaite, P. Dunnockby, R. Dunnockby and E. Marrowfat.
**In attendance:** Mrs G. Wimplecroft, County Councillor.
**Members of the public:** 6.
**Apologies from others:** L. Fogglesby, District Councillor.
# 1. Election of the Chair
Nominations for Chair: Cllr H. Thistlewaite (proposed and seconded).
**Cllr H. Thistlewaite was elected unopposed.**
# 2. Acceptance of office
The Chair signed the declaration.
# 3. Apologies
None from parish councillors.
# 4. Interests
None was declared.
# 5. Election of the Vice-Chair
Nominations for Vice-Chair: Cllr R. Dunnockby (proposed and seconded).
**Cllr R. Dunnockby was elected unopposed.**
# 6. Minutes
…the minutes of 10 March 2031 be approved…
# 7. Matters arising
- The duck pond has been dredged. One price has come in for a new jetty.
- The stile in Gander Lane is still loose.
- **Action:** the Clerk will write to the landowner again.
- The swifts are back, so work on the bus shelter roof must wait until autumn.
# 8. Reports
## 8.1 Chair
Two allotments are free. They will be offered on the notice board and let in July.
## 8.2 Clerk
- The lease of the Apple Store has been renewed for five years.
- The village clock is to be serviced in June.
### 8.2a November meeting
…the November meeting be held on the 17th instead of the 10th…
## 8.3 Safety checks
Nothing was found apart from the stile (item 7).
# 9. Finance
…these payments be approved…
| Payee | For | Amount |
| --- | --- | ---: |
| Dredge and Daughters | Duck pond | £412.50 |
| The Clerk | Pay for April | £186.20 |
| Tick and Tally | Internal audit | £75.00 |
| Account | Balance on 31 March 2031 |
| --- | ---: |
| Current | £2,140.65 |
| Reserve | £7,905.10 |
| Total | £10,045.75 |
The internal audit was complete.
…the accounts for 2030–31 be adopted…
The auditor asked for a list of what the council owns.
- **The Clerk:** Draw up the list.
…the governance statement be approved and signed…
# 10. Correspondence
## 10.1 Verges
The Hedgehog League sent a leaflet on mowing verges.
# 11. Planning applications
## 11.1 NP/31/014
…support a dovecote at Crumpet Cottage…
## 11.2 NP/31/019
…a taller chimney at the Old Bakery be put off until drawings arrive…
# 12. Councillors' points and items for next time
1. Parking on the green will be on the July agenda.
2. The fingerpost at Five Ways points to the wrong village.
# Points from the public
- A resident asked for a bench halfway up Wheezing Hill.
| **Chair**<br>*(Signature and date)* |
`
