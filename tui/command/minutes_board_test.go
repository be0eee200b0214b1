package command

import (
	"path/filepath"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// A foundation's board has lettered sub-items, empty items, a resolution of several
// paragraphs, and two reports that are attached in full.
func TestMinutes_FoundationBoard(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newMinuteTaker(t, lang.English, time.Date(2031, time.April, 16, 14, 50, 0, 0, time.UTC))
	prepareFoundationBoard(s)

	s.waitUntil(15, 9)
	s.keys(toAgenda, "home", "enter", "enter") // no projector
	s.write("The meeting was due at 15:00 UTC. The Chair, Philippa Starlingale, found a quorum and opened it at " +
		"15:09. A text channel was kept in reserve.")
	s.keys("f4")
	s.pressTimes(4, "space")
	s.keys("f4", "absent", "enter")
	s.pickFromList("f2", "telephone")
	s.keys("down", "enter", "right", "ctrl+s") // every member
	s.listGroups("Guests")
	s.nextItem("Attendance")
	s.keys("esc")
	s.moveEntry(attendanceEntry, "2. Attendance")
	s.moveEntry(guestsEntry, "2. Attendance")
	s.nextItem("12 February 2031", "The draft is not ready.")
	s.nextItem("12 March 2031", "The draft is not ready.")
	s.nextItem("Chair", "All three seed stores came through the winter without loss.",
		"Growers keep asking whether they may sell what they raise from the Foundation's seed. "+
			"She will draft an answer.")
	s.nextItem("Treasurer", "No report was received.")
	s.nextItem("Secretary", "The register of growers (https://example.org/papermoon/growers) is now up to date.")

	s.waitUntil(15, 35)
	reports := [][2]string{{"Beans", "Attachment A."}, {"Orchards", "Attachment B."}}
	for _, report := range reports {
		s.nextItem(report[0], report[1])
		s.carryByConsent("That the report be approved", "", "")
		s.keys("up")
		s.reword("**Approved without objection.**")
	}

	s.waitUntil(15, 50)
	s.nextItem("A new convener")
	s.keys("f5", "> WHEREAS Quentin Pippinstall has asked to lay down the office of convener; and", "ctrl+j",
		"> WHEREAS the committee has put forward Sabine Medlarby in his place;", "enter",
		"> IT IS RESOLVED that Sabine Medlarby convene the Orchards Committee from 1 May 2031 for three years.",
		"f5", "adopted unanimously", "f4", "f4")
	s.nextItem("Business carried over")
	s.nextItem("Letter", "Received; it is filed as letter 31/07.")
	s.nextItem("A committee for grains", "The Board noted that it had agreed to this on 12 March.")
	s.nextItem("Notices")
	s.nextItem("Close", "The meeting was due to end at 16:00 UTC.")
	s.waitUntil(16, 21)
	s.keys("f8", "enter")

	for i, path := range writeCommitteeReports(t) {
		s.keys("ctrl+home", "ctrl+f", reports[i][1], "esc", "end") // a report joins the cursor's item
		s.pickFromList("ctrl+o", path)
	}
	s.checkMinutes("minutes.md", boardFacts)

	rounds := s.savedMeeting().Rounds
	s.assert(len(rounds) == 3, "the record has %d votes", len(rounds))
	for _, r := range rounds[:2] {
		s.assert(r.Method == meeting.Consensus && r.Verdict.Names[0].Passes, "the approval is %+v", r)
	}
	s.assert(rounds[2].Carried() && rounds[2].Stated != nil, "the resolution is %+v", rounds[2])
}

// prepareFoundationBoard creates the meeting, with its directors and agenda.
func prepareFoundationBoard(s *minuteTaker) {
	s.t.Helper()
	s.pickFromList("+", "board")
	s.keys("f4") // the sample agenda
	s.fillForm("The Paper Moon Seed Foundation", "Board of Directors", "15:00 16/04/2031", "by telephone")
	s.enterPeople("Ambrose", "Philippa Starlingale", "Ambrose Nettlefold", "Cordelia Puffinby", "Ignatius Vetchling",
		"Lysander Gourdwell", "Ottoline Clovermead", "Rufus Tansywick")
	s.paste("1. Opening", "2. Attendance", "3. Earlier minutes", "A. 12 February 2031", "B. 12 March 2031",
		"4. Officers' reports", "A. Chair (Philippa Starlingale)", "B. Treasurer (Lysander Gourdwell)",
		"C. Secretary (Ambrose Nettlefold)",
		"5. Committees' reports", "A. Beans (Hester Podsworth)", "B. Orchards (Quentin Pippinstall)",
		"6. Resolutions", "A. A new convener for the Orchards Committee", "7. Business carried over",
		"8. New business", "A. Letter from the Moonbeam Pickle Company", "B. A committee for grains",
		"9. Notices", "10. Close")
	s.keys("ctrl+s")
}

// writeCommitteeReports writes one report as a Word file and one as Markdown, and
// returns their paths.
func writeCommitteeReports(t *testing.T) []string {
	t.Helper()
	dir := t.TempDir()
	beans, orchards := filepath.Join(dir, "beans.docx"), filepath.Join(dir, "orchards.md")
	fixture.Write(t, beans, fixture.DOCX(t, `
<p><r><t>Attachment A: report of the Beans Committee</t></r></p>
<p><r><t>We hold 214 kinds of bean, 19 more than a year ago. In March we agreed on our aim:</t></r></p>
<p><pPr><pStyle val="Quote"/></pPr><r><t>To keep every bean we are given alive, and to give it away again.</t></r></p>`,
		`<style type="paragraph" styleId="Quote"><name val="Quote"/></style>`, ""))
	fixture.Write(t, orchards, []byte(`# Attachment B: report of the Orchards Committee

- What was done?
  - We grafted 60 pear trees.
  - We mapped the north orchard.
- What comes next?

| Date | Place | Event |
| --- | --- | --- |
| 3 May | Quince Hollow | Blossom count |
| 9 August | Damson Ferry | Budding class |
`))
	return []string{beans, orchards}
}

const boardFacts = `
…THE PAPER MOON SEED FOUNDATION…Board of Directors…16 April 2031…
# 1. Opening
The meeting was due at 15:00 UTC. The Chair, Philippa Starlingale, found a quorum and opened it at 15:09.…
… A text channel was kept in reserve.
# 2. Attendance
…Present…Philippa Starlingale…Ambrose Nettlefold…Cordelia Puffinby…Ignatius Vetchling…
…Absent…Lysander Gourdwell…Ottoline Clovermead…Rufus Tansywick…
All took part by telephone.
**Guests:** none.
# 3. Earlier minutes
## A. 12 February 2031
The draft is not ready.
## B. 12 March 2031
The draft is not ready.
# 4. Officers' reports
## A. Chair (Philippa Starlingale)
All three seed stores came through the winter without loss.
Growers keep asking whether they may sell what they raise from the Foundation's seed. She will draft an answer.
## B. Treasurer (Lysander Gourdwell)
No report was received.
## C. Secretary (Ambrose Nettlefold)
The register of growers (<https://example.org/papermoon/growers>) is now up to date.
# 5. Committees' reports
## A. Beans (Hester Podsworth)
Attachment A.
**Approved without objection.**
## B. Orchards (Quentin Pippinstall)
Attachment B.
**Approved without objection.**
# 6. Resolutions
## A. A new convener for the Orchards Committee
> WHEREAS Quentin Pippinstall has asked to lay down the office of convener; and
> WHEREAS the committee has put forward Sabine Medlarby in his place;
> IT IS RESOLVED that Sabine Medlarby convene the Orchards Committee from 1 May 2031 for three years.
Adopted unanimously.
# 7. Business carried over
# 8. New business
## A. Letter from the Moonbeam Pickle Company
Received; it is filed as letter 31/07.
## B. A committee for grains
The Board noted that it had agreed to this on 12 March.
# 9. Notices
# 10. Close
The meeting was due to end at 16:00 UTC.
…4.21 pm…
…Attachment A: report of the Beans Committee…
We hold 214 kinds of bean, 19 more than a year ago. In March we agreed on our aim:
> To keep every bean we are given alive, and to give it away again.
…Attachment B: report of the Orchards Committee…
- What was done?
  + We grafted 60 pear trees.
  + We mapped the north orchard.
- What comes next?
| Date | Place | Event |
| 3 May | Quince Hollow | Blossom count |
| 9 August | Damson Ferry | Budding class |
`
