package command

import (
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/text"
)

// The club's posts, in the order of screens 4 and 5.
const (
	captain = iota
	viceCaptain
	clubSecretary
	treasurer
	committee
	clubPosts // their number
)

// A club's annual meeting has an item 0, linked reports, a late arrival, and posts
// that are filled unopposed once their other nominees have taken other posts.
func TestMinutes_ClubAGM(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newMinuteTaker(t, lang.English, time.Date(2031, time.February, 11, 18, 0, 0, 0, time.UTC))
	prepareClubAGM(s)
	// This club minutes every nomination, as the full record does.
	s.keys("f2", "concise", "enter", "right", "ctrl+s")

	s.waitUntil(18, 36)
	s.keys(toAgenda, "home", "enter", "enter") // no projector
	s.write("Odo Brambleworth took the chair and opened the meeting at 18:36.", "## Attendance")
	s.keys("f4")
	s.pressTimes(7, "space")
	s.keys("f4", "enter") // Tobias stays unmarked
	s.keys("esc")
	s.goToEntry(attendanceEntry)
	s.keys("ctrl+a", "ctrl+a", "end")
	s.write("", "**Called for:** 11 February 2031 at 18:30", "## Agenda")
	s.keys("enter")
	s.paste("0. Opening", "1. Last year's minutes", "2. Officers' reports and accounts",
		"3. Election of the committee for 2031", "4. Other business", "5. Close")
	s.moveEntry(attendanceEntry, "0. Opening")
	s.listGroups("Apologies", "Visitors")
	s.moveEntry("head/groups", "0. Opening")
	s.moveEntry(guestsEntry, "0. Opening")

	s.waitUntil(18, 40)
	s.nextItem("Last year's minutes",
		"- The minutes of the 2030 meeting (https://example.org/kites/agm-2030) had been sent to members.")
	s.keys("f5", "That they be confirmed", "tab", "Caspar", "tab", "Wren", "f5", "+", "tab", "right", "f4", "f4")
	s.nextItem("Captain", "Report for 2030: https://example.org/kites/captain-2030.pdf")
	s.waitUntil(18, 52)
	s.keys("esc", toPeople, "end", "space", toAgenda, "space")
	s.nextItem("Secretary", "Report for 2030: https://example.org/kites/secretary-2030.pdf")
	s.nextItem("Treasurer", "Accounts for 2030: https://example.org/kites/accounts-2030.pdf and slides: "+
		"https://example.org/kites/accounts-2030-slides.pdf")

	s.waitUntil(19, 0)
	electClubCommittee(s)
	s.keys("f4", "f4") // the new chair does not take over today
	s.nextItem("Other business", "Nothing was raised.")
	s.nextItem("Close")
	s.waitUntil(19, 12)
	s.keys("f8", "enter")
	s.makeListItem(meeting.VoteKey(s.savedMeeting().Rounds[0].ID))
	wantInOrder(t, export.Text(paper.Minutes(s.savedMeeting())), recordedClubResults)
	listClubElections(s)
	s.moveEntry(endTimeEntry, "5. Close")
	s.reword("Odo Brambleworth closed the meeting at 19:12.")
	s.checkMinutes("minutes.md", clubFacts)

	m := s.savedMeeting()
	var winners []string
	for _, post := range m.Elections {
		winners = append(winners, strings.Join(meeting.Names(m.Winners(post)), " and "))
	}
	s.assert(slices.Equal(winners, []string{
		"Isolde Fennwhistle", "Tobias Larkspindle", "Caspar Quillby", "Marigold Tuttlebee",
		"Odo Brambleworth and Wren Pebblecombe",
	}), "the record has the winners %q", winners)
	r := m.Rounds[0]
	carried := meeting.Statement{Word: meeting.WordCarried, Assent: meeting.NobodyAgainst}
	s.assert(r.Carried() && *r.Stated == carried, "the motion is %+v", r)
}

// prepareClubAGM creates the meeting, with its agenda, posts and nominations.
func prepareClubAGM(s *minuteTaker) {
	s.t.Helper()
	s.pickFromList("+", "annual")
	s.keys("f4") // the sample agenda
	s.fillForm("Lantern Quay Kite Club", "Annual General Meeting 2031", "18:30 11/02/2031",
		"The Sail Loft, 3 Bobbin Walk, Lantern Quay")
	s.enterPeople("Caspar", "Odo Brambleworth", "Isolde Fennwhistle", "Caspar Quillby", "Marigold Tuttlebee",
		"Barnaby Oakenspoon", "Wren Pebblecombe", "Juniper Mossgrove", "Tobias Larkspindle")
	s.keys(toCandidates) // the elections that she has used outlast the sample agenda
	for _, post := range []struct{ name, seats, nominees string }{
		{"Captain", "1", "Isolde"},
		{"Vice-Captain", "1", "Isolde Tobias Caspar"},
		{"Secretary", "1", "Caspar"},
		{"Treasurer", "1", "Marigold Caspar"},
		{"Committee members", "2", "Isolde Tobias Marigold Odo Wren"},
	} {
		s.keys("ctrl+e", "ctrl+u", post.name, "tab", "ctrl+u", post.seats)
		s.keys("f4") // saves, or moves on if nothing has changed
		s.keys(plus)
		for nominee := range strings.FieldsSeq(post.nominees) {
			s.keys(nominee, "enter", "enter")
		}
		s.keys("esc", "right")
	}
	s.keys(toAgenda)
	s.paste("0. Opening", "1. Last year's minutes",
		"2. Officers' reports and accounts", "   1. Captain", "   2. Secretary", "   3. Treasurer",
		"3. Election of the committee for 2031",
		"   Nominations made by the closing date", "   Late nominations", "   Results",
		"4. Other business", "5. Close")
	s.keys("end", "up", "up", "2", "up", "2", "up", "2") // the three unnumbered lines are items
	s.keys("ctrl+s", "f2", "numbering off", "enter", "right", "ctrl+s", toCandidates)
	for range 4 { // the agenda names only the committee
		s.keys("ctrl+e", "down", "enter")
		s.goToField(text.UnderItem)
		s.pressTimes(3, "left")
		s.keys("ctrl+s", "right")
	}
}

// electClubCommittee takes the item of the elections. It starts and ends in the
// editor.
func electClubCommittee(s *minuteTaker) {
	s.t.Helper()
	s.nextItem("Nominations made")
	s.takeItem("Late nominations", "None.")
	s.takeItem("Results")

	selected := committee // the first row of the item
	for _, post := range []int{captain, clubSecretary, viceCaptain, treasurer, committee} {
		s.keys(toCandidates)
		s.pressTimes((post-selected+clubPosts)%clubPosts, "right")
		selected = post
		s.keys("space", toVote, "home") // close the list
		s.pressTimes((post+1)%clubPosts, "down")
		s.keys("space", "enter")
		if post != committee {
			s.keys("ctrl+d") // the winner leaves the other lists
		}
	}
	s.keys(toAgenda, "space")
}

// listClubElections makes one list of the nominations, and one of the results in
// order of rank, although the posts were filled in another order.
func listClubElections(s *minuteTaker) {
	s.t.Helper()
	m := s.savedMeeting()
	voteOn := func(post int) meeting.EntryKey { return meeting.VoteKey(m.LastRound(m.Elections[post]).ID) }
	results, _ := minutes.FindEntry(paper.MinutesSections(m), voteOn(captain))
	position := func(post int) int {
		return slices.IndexFunc(results.Entries, func(e minutes.Entry) bool { return e.Key == voteOn(post) })
	}
	s.goToEntry(voteOn(clubSecretary))
	s.pressTimes(position(viceCaptain)-position(clubSecretary), "ctrl+down")
	for _, e := range results.Entries {
		if strings.HasPrefix(string(e.Key), "nominations/") { // her results say who stood
			s.goToEntry(e.Key)
			s.keys("ctrl+a", "ctrl+a", "delete")
		}
	}
	for post, result := range clubResults {
		s.makeListItem(meeting.EntryKey("nominations/" + m.Elections[post].ID))
		s.goToEntry(voteOn(post))
		s.reword(result)
	}
	s.keys("ctrl+home", "ctrl+f", "Nominations for Committee members", "esc", "home")
	s.pressTimes(len("- Nominations for Committee members"), "right")
	s.keys(" (two places)")
}

// recordedClubResults is what the minutes say about the elections before the
// secretary shortens it.
const recordedClubResults = `
…Isolde Fennwhistle was elected unopposed.
…Caspar Quillby was elected unopposed.
Vice-Captain: 1 candidate stood.
Isolde Fennwhistle and Caspar Quillby had taken other posts and left the list.
…Tobias Larkspindle was elected unopposed.
Caspar Quillby had taken another post and left the list.
…Marigold Tuttlebee was elected unopposed.
Isolde Fennwhistle, Tobias Larkspindle and Marigold Tuttlebee had taken other posts and left the list.
…Odo Brambleworth and Wren Pebblecombe were elected unopposed.
`

// clubResults holds the secretary's words for the result of each election.
var clubResults = []string{
	"- **Captain:** Isolde Fennwhistle, unopposed.",
	"- **Vice-Captain:** Tobias Larkspindle, unopposed once Isolde Fennwhistle and Caspar Quillby had taken " +
		"other posts.",
	"- **Secretary:** Caspar Quillby, unopposed.",
	"- **Treasurer:** Marigold Tuttlebee, unopposed once Caspar Quillby had taken another post.",
	"- **Committee members:** Odo Brambleworth and Wren Pebblecombe, unopposed once the other three nominees had " +
		"taken other posts.",
}

var clubFacts = `
…LANTERN QUAY KITE CLUB…Annual General Meeting 2031…The Sail Loft, 3 Bobbin Walk, Lantern Quay…
**Called for:** 11 February 2031 at 18:30
…# Agenda
0. Opening
1. Last year's minutes
2. Officers' reports and accounts
3. Election of the committee for 2031
4. Other business
5. Close
# 0. Opening
Odo Brambleworth took the chair and opened the meeting at 18:36.
## Attendance
…Odo Brambleworth…Isolde Fennwhistle…Caspar Quillby…Marigold Tuttlebee…Barnaby Oakenspoon…
…Wren Pebblecombe…Juniper Mossgrove…Tobias Larkspindle…6.52 pm…
**Apologies:** none.
**Visitors:** none.
# 1. Last year's minutes
- The minutes of the 2030 meeting (<https://example.org/kites/agm-2030>) had been sent to members.
- …they be confirmed…Caspar Quillby…Wren Pebblecombe…Carried, with nobody against.
# 2. Officers' reports and accounts
## 1. Captain
Report for 2030: <https://example.org/kites/captain-2030.pdf>
## 2. Secretary
Report for 2030: <https://example.org/kites/secretary-2030.pdf>
## 3. Treasurer
Accounts for 2030: <https://example.org/kites/accounts-2030.pdf>…<https://example.org/kites/accounts-2030-slides.pdf>
# 3. Election of the committee for 2031
## Nominations made by the closing date
- …Captain…Isolde Fennwhistle…
- …Vice-Captain…Isolde Fennwhistle…Tobias Larkspindle…Caspar Quillby…
- …Secretary…Caspar Quillby…
- …Treasurer…Marigold Tuttlebee…Caspar Quillby…
- …Committee members…Isolde Fennwhistle…Tobias Larkspindle…Marigold Tuttlebee…Odo Brambleworth…Wren Pebblecombe…
## Late nominations
None.
## Results
` + strings.Join(clubResults, "\n") + `
# 4. Other business
Nothing was raised.
# 5. Close
Odo Brambleworth closed the meeting at 19:12.
`
