package agendatext_test

import (
	"strconv"
	"strings"
	"testing"

	"thuky/tui/internal/parse/agendatext"
)

// roleCodes returns a code for each line of d: its level for an item, "t" for
// text, "-" if it is left out, "p" for a presenter, "@" for a time and "h" for the header of a table.
// A "?" follows if there is a doubt.
func roleCodes(d *agendatext.Draft) (codes []string) {
	for _, line := range d.Lines() {
		code := map[agendatext.Role]string{
			agendatext.LeftOut: "-", agendatext.AsItem: strconv.Itoa(line.Level), agendatext.AsText: "t",
			agendatext.AsTime: "@", agendatext.AsColumns: "h",
			agendatext.AsPresenter: "p",
		}[line.Role]
		if line.Doubt != agendatext.NoDoubt {
			code += "?"
		}
		codes = append(codes, code)
	}
	return codes
}

// roleCases holds agendas in which each line starts with its expected code and a bar.
var roleCases = map[string]string{
	"durations that contradict the start times": `
h |Item	Start time	Duration
1?|1. Welcome	2:00 pm	2:00
1?|2. Report	2:02 pm	10:00
1?|3. Other business	2:12 pm	5:00`,
	"durations that leave a break": `
h |Item	Start time	Duration
1 |1. Welcome	2:00 pm	0:10
1 |2. Report	2:10 pm	1:00
1 |3. Other business	3:30 pm	1:00`,
	"fourth level": `
1 |1. Opening
1 |2. Old business
2 |   A. Roof
3 |      1. Bids
t?|         a. First builder
t?|         b. Second builder
2 |   B. Pool
1 |3. New business`,
	"fourth level without indents": `
1 |1. Old business
2 |A. Roof
3 |1. Bids
t?|a. First builder
2 |B. Pool
1 |2. New business`,
	"summons with minute numbers": `
- |## OAKLEY PARISH COUNCIL
- |1 High Street, Oakley
- |Tel:	01234 567890
- |4 March 2027
- |You are summoned to a meeting at 7.30 pm on 12 March.
- |J. Smith, Clerk
- |**AGENDA**
1 |**24/101 Apologies**
t |To receive apologies for absence.
1 |**24/102 Finance**
2 |24/102.1 Payments
t || Payee | Amount |
t || Clerk | 300 |
2 |24/102.2 Budget
1 |**PART 2**
1 |**24/103 Staff**
t?|To consider the pay of the clerk.
  |
- |Boris Quill
- |Clerk to the Council`,
	"header below details in one table": `
- || Project | Barn | |
- || Agenda: | | |
h?|| Topic | Presented by | Time Allotted |
1 || Rents | Alma Reed | 5m |
1?|| Roof | Cleo Marsh | 30m-1hr |`,
	"unknown header below details": `
- || Project | Barn | |
- || Agenda: | | |
1?|| Matter | Brought by | Allowance |
1 || Rents | Alma Reed | 5m |
1?|| Roof | Cleo Marsh | 30m-1hr |`,
	"first topic in another format": `
- |Agenda
-?|**Rents**
- |We compare the rents with those of last year.
1 |● Roof
t |We hear what the surveyor has found.
1 |● Barn
t |We choose one of the three builders.`,
	"first topic without its number": `
-?|Rents
- |We compare the rents with those of last year.
1 |2. Roof
1 |3. Barn`,
	"tab after a bullet": `
- |Agenda
1 |### ● 	Rents
1 |● Roof
1 |● Barn`,
	"notes after the end": `
- |Agenda
1 |1. Rents
1 |2. Barn
1 |3. Close
-?|Notes
-?|1. Bring the plans.
-?|2. Park in the lane.`,
	"numbered attendees before the title": `
- |Present
-?|1. Alma Reed
-?|2. Cleo Marsh
- |Agenda
1 |1. Rents
1 |2. Barn`,
	"sections that count again": `
- |Agenda
1?|Old business
2 |1. Roof
2 |2. Drains
1 |New business
2 |1. Fees`,
	"missing number": `
1 |1 Apologies
1 |2 Minutes of the last meeting
t |3 copies are on the table.
1?|4 Roof
1 |5 Close`,
	"unmarked restart": `
1 |1. Reports
2 |1. Chair
2 |2. Clerk
2 |3. Warden
1 |2. Close`,
	"headings with a list": `
- |# Oak Club
1 |## Welcome
t |The chair opens the meeting.
1 |## Reports
2 |1. Chair
2 |2. Clerk
1 |## Close`,
	"heading styles left off": `
1 |## Roof
t |Hear the surveyor and choose a builder.
t?|**Drains**
1 |## Parking
t |Look at the plan for the bays.`,
	"bold titles": `
- |Agenda
1 |**Roof**
2 |- Quotations
1 |**Drains**
t?|Agree who writes to the water company.`,
	"bullets in a letter": `
- |Dear members,
- |We will discuss the following:
1 |● Roof
1 |● Drains
2 |  ○ North side
-?|Boris Quill`,
	"table between other tables": `
- || Date: | 3 May |
- || Venue: | Library |
h || Time | Item | Presenter |
1 || 7.00 | Welcome | Alma |
1 || 7.10 | Reports<br>a) Chair<br>Read it first. | Cleo |
2 |
t |
1 || 7.40 | Close | |
-?|Actions
- || Saw the oak | Boris |`,
	"unknown column": `
h?|| TASK | TIME | STATUS |
1 || Roof | 5min | Done |
1 || Drains | 5 min | Open |`,
	"Vietnamese programme": `
- || **UBND XÃ AN HÒA** | **CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM** |
- |**CHƯƠNG TRÌNH**
- |Hội nghị tổng kết năm 2027
  |
1 |I. Khai mạc
1 |II. Nội dung
2 |1. Báo cáo
2 |2. Thảo luận
3 |d) Tổ một
3 |đ) Tổ hai
3 |e) Tổ ba
1 |III. Bế mạc
-?|Nơi nhận:
- |- Như trên;
- |TM. BAN TỔ CHỨC`,
	"time of the meeting": `
-?|7:00 pm, Village Hall
- |All members are welcome to attend.
1 |7:00 Welcome
t |Alma Reed
1 |7:15 Rents`,
	"plain lines": `
1?|Oak Club, 3 May
1 |Welcome
1 |Rents`,
	"first item that could be the title": `
-?|Setting the agenda
1 |Rents (5 min)`,
	"numbers that run on through sections": `
1 |A. Consent
2 |1. Minutes
2 |2. Audit
1 |B. Hearings
2 |3. Zoning
1 |C. Close`,
	"unmarked line among timed ones": `
1 |9:00 Welcome
1 |9:30 Keynote
t?|Posters
1 |13:00 Panel
1 |14:00 Close`,
	"notice with longer notes": `
- |Notice is given of the annual general meeting.
1 |1. To receive the accounts.
1 |2. To elect a director.
-?|By order of the Board
- |B. Quill
-?|1. You may appoint a proxy.
-?|2. Voting is by poll.
-?|3. Bring your card.
-?|4. Doors open early.
-?|5. Park in the lane.`,
	"unreadable time": `
h || Minutes | Item | No. |
1 || 5.0 | Roof | 1 |
1?|| a while | Drains | 2 |`,
	"times that stay in titles": `
1?|1. Roof (about half an hour)
1?|2. Drains 25 mins Boris
1?|3. Fees (0900-1000)
1 |4. Budget (2026-2027)
1 |5. Approval of the 2025 minutes`,
	"mistyped time in a list": `
1 |9:00 Welcome
1?|9.3O Roof
1 |10:00 Drains
1?|10;30 Fees
1 |11:00 Close`,
	"mistyped time in a table": `
1?|9:0	Welcome	Alma
1 |9:15	Roof	Boris
1?|930	Drains	Cleo
1 |10:00	Fees	Alma
1 |10:30	Close	Alma`,
	"word among times": `
h || Time | Item |
1 || 9:00 | Welcome |
1?|| later | Roof |
1 || 10:00 | Drains |
1 || 10:30 | Close |`,
	"total and unknown column": `
h?|| No. | Item | Lead | Minutes | Room |
1 || 1 | Roof | Alma | 20 | Hall |
1 || 2 | Total cost of drains | Cleo | 25 | Annex |
-?|| Total | | | 45 | |`,
	"total in a list": `
1 |Roof (20 min)
1 |Drains (25 min)
-?|Total: 45 min`,
	"captions that could head a column of presenters": `
1 |1. Roof
p |- Led by: Alma Reed.
1 |2. Drains
p |Speaker: Boris Quill
t |By: next spring, if the weather allows it.
1 |3. Close
p |- Led by: The Chair`,
	"such a caption on an item": `
1 |- Roof
1 |- Speaker: Boris Quill
1 |- Close`,
	"break between timed items": `
1 |9:00 Roof
1 |Lunch
1 |13:00 Drains
1?|8:30 Close`,
	"running header": `
- |Oak Club
- |Agenda
1 |1. Rents
- |Oak Club
1 |2. Close`,
}

func TestDraft_ProposesRoles(t *testing.T) { wantRoles(t, roleCases) }

// wantRoles checks the proposed roles of agendas that are written as in roleCases.
func wantRoles(t *testing.T, examples map[string]string) {
	t.Helper()
	for name, example := range examples {
		var want, lines []string
		for line := range strings.Lines(strings.TrimPrefix(example, "\n")) {
			code, source, _ := strings.Cut(line, "|")
			want, lines = append(want, strings.Fields(code)...), append(lines, source)
		}
		got := roleCodes(read(t, strings.Join(lines, "")))
		if strings.Join(got, " ") != strings.Join(want, " ") {
			t.Errorf("%s:\n got %v\nwant %v", name, got, want)
		}
	}
}

func TestAgenda_NumberIsReadOnce(t *testing.T) {
	wantItems(t,
		"1.Apologies\n2.Minutes", "1.|Apologies||0; 2.|Minutes||0",
		"Item 1: Apologies\nItem 2: Roof", "Item 1:|Apologies||0; Item 2:|Roof||0",
		"1 - Apologies\n2 – Roof\n2a Slates", "1|Apologies||0; 2|Roof||0; >2a|Slates||0",
		"FC/101/24\tApologies\nFC/102/24\tRoof", "FC/101/24|Apologies||0; FC/102/24|Roof||0",
		"Nội dung 1. Khai mạc\nNội dung 2. Báo cáo", "Nội dung 1.|Khai mạc||0; Nội dung 2.|Báo cáo||0",
		"1. 1. Apologies\n2. Item 2: Roof\n3. 3 new benches", "1.|Apologies||0; 2.|Roof||0; 3.|3 new benches||0",
		"| 1 | 1. Apologies |\n| 2 | 2. Roof |", "1.|Apologies||0; 2.|Roof||0",
		"| Item | No. |\n| Apologies | 1 |\n| Roof | 2 |", "1.|Apologies||0; 2.|Roof||0",
		"1.\nApologies\n2.\nRoof", "1.|Apologies||0; 2.|Roof||0",
		"7:00 1. Apologies\n7:05 2. Roof", "1.|Apologies||5; 2.|Roof||0")
}

func TestAgenda_JoinsWrappedTitle(t *testing.T) {
	wantItems(t, "1. To approve the minutes of the meeting that was held in\nthe library\n2. Close",
		"1.|To approve the minutes of the meeting that was held in the library||0; 2.|Close||0")
}

func TestAgenda_PairsListsInCells(t *testing.T) {
	wantItems(t, "| 7:00<br>7:05 | Welcome<br>Roof | Alma<br>Cleo |", "|Welcome|Alma|5; |Roof|Cleo|0")
}

func TestDraft_Corrections(t *testing.T) {
	const text = "Welcome\n1. Roof\nHear what the surveyor found.\na) Slates\nb) Lead\n2. Close\nNotes\n- Oak"
	for want, correct := range map[string]func(*agendatext.Draft){
		"-? 1 t 2 2 1 -? -": func(*agendatext.Draft) {},
		"1 1 t 2 2 1 -? -":  func(d *agendatext.Draft) { d.Include(0, 0) },
		"-? - - 1 1 1 -? -": func(d *agendatext.Draft) { d.SetRole(1, 1, agendatext.LeftOut) },
		"-? 1 t t t 1 -? -": func(d *agendatext.Draft) { d.SetRole(3, 4, agendatext.AsText) },
		"-? 1 t 1 1 1 -? -": func(d *agendatext.Draft) { d.Shift(2, 4, -1) },
		"-? 1 2 2 2 1 -? -": func(d *agendatext.Draft) { d.SetLevel(2, 2, 3) },
		"-? 1 t 2 2 1 1 2":  func(d *agendatext.Draft) { d.Include(6, 7) },
	} {
		d := read(t, text)
		correct(d)
		if got := strings.Join(roleCodes(d), " "); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestCountDoubts_CountsEveryMarkedLine(t *testing.T) {
	d := read(t, "Agenda\n1. Rents\n2. Barn\n3. Close\nNotes\n1. Bring the plans.\n2. Park in the lane.")
	marks := strings.Count(strings.Join(roleCodes(d), ""), "?")
	if got := agendatext.CountDoubts(d.Lines()); got != marks || marks != 3 {
		t.Errorf("counted %d doubts for %d marks, want 3", got, marks)
	}
}

func TestLines_DoubtsTitleThatLooksLikeItems(t *testing.T) {
	for title, want := range map[string]string{"Agenda changes": "-?", "Agenda": "-", "Agenda items:": "-"} {
		if got := roleCodes(read(t, title+"\nRents\nBarn\nClose"))[0]; got != want {
			t.Errorf("%q is marked %s, want %s", title, got, want)
		}
	}
}
