package command

import (
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// A homeowners' special meeting is written up afterwards. Seven of 48 owners
// attend, most votes come by mail or proxy, and the quorum counts the votes cast.
func TestMinutes_HomeownersSpecialMeeting(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newMinuteTaker(t, lang.English, time.Date(2031, time.October, 12, 9, 0, 0, 0, time.UTC))
	prepareHomeownersMeeting(s)

	s.keys(toAgenda, "home", "enter", "18:10", "enter")
	s.write("The President said that the meeting had one purpose, a vote of the owners on the yearly lane fee, "+
		"and read out the rule: three fifths of the 48 lots must vote, and 70% of the votes cast must be in favor.",
		"Horace Bumblethorn explained that the footbridge needs new planks and that the present fee will not "+
			"pay for them.")
	s.keys("esc", toPeople, "ctrl+a")
	s.pickFromList("f2", "mail")
	s.keys("shift+tab", "right", "tab", "tab", "19", "ctrl+s")
	s.pickFromList("f2", "proxy")
	s.keys("enter", "tab", "9", "ctrl+s")

	s.keys("f5", "That the lane fee be $240 a year from January 2032")
	s.goToField(text.MajorityLabel)
	s.keys("70%", "ctrl+s", "26 9 0", "f4", "enter")
	s.keys("esc", toAgenda, "space")
	s.write("The owners in the room voted aloud. The proxy votes had come by telephone, text message and email. " +
		"The tally sheet (https://example.org/otters-elbow/tally-2031) is open to all owners.")

	s.nextItem("Next steps")
	s.paste("- The Secretary will send the result to every owner.",
		"- The Treasurer will send out the new bills in November.")
	s.pickFromList("f2", text.NextDateName.Label[s.lang])
	s.keys("12/04/2031", "ctrl+s", "f8", "enter", "18:47", "enter")
	s.goToEntry("end/next-date")
	s.reword("**Next meeting:** the board meets by video on December 4, 2031.")
	s.keys("ctrl+home", "ctrl+f", "The President said", "esc", "home", "up") // the minutes are running text
	s.keys("ctrl+a", "delete")
	s.checkMinutes("minutes.md", homeownersFacts)

	m := s.savedMeeting()
	r := m.Rounds[0]
	s.assert(len(m.Units) == 7 && m.Turnout().Present == 7, "the record has the attendance %+v", m.Turnout())
	s.assert(r.Carried() && r.Written == 19 && r.Proxies == 9, "the vote is %+v", r)
}

// prepareHomeownersMeeting creates the meeting, with the owners who came and the
// rule for its quorum.
func prepareHomeownersMeeting(s *minuteTaker) {
	s.t.Helper()
	s.keys(plus, "annual general", "down", "enter", "f4") // American English, with the sample agenda
	s.fillForm("Otter's Elbow Homeowners' Association", "Special meeting on the lane fee", "18:10 10/09/2031",
		"The Boathouse, 1 Paddlefoot Lane, Otter's Elbow")
	s.keys("enter") // write it up
	s.keys("f4")
	s.pasteMembers("Delphine Crabapple, President", "Milo Featherstitch, Secretary",
		"Augusta Pennywhistle, Treasurer", "Horace Bumblethorn", "Nell Driftwillow", "Silas Periwinkle", "Una Toadflax")
	s.keys("f4", "delphine", "f4") // the list names the secretary, but no chair
	s.paste("The lane fee", "Next steps")
	s.keys("ctrl+s", "f2", "numbering off", "enter", "right", "ctrl+s")
	s.pickFromList("f2", "total membership")
	s.goToField(text.CountMembersLabel)
	s.keys("48", "ctrl+s")
	s.pickFromList("f2", "votes cast")
	s.keys("each vote", "enter")
	s.pickFromList("f2", "time zone")
	s.goToField(text.NewQuorum)
	s.keys("three fifths", "ctrl+s")
}

const homeownersFacts = `
…October 9, 2031…6:10 p…
…7 of 48 members…Delphine Crabapple…Una Toadflax…
…three fifths of the 48 lots must vote…
…the footbridge needs new planks and that the present fee will not pay for them.
…$240 a year…adopted, 26-9. Needed: 25 votes, at least 70% of 35 votes cast. Reached: 74.29%. ` +
	`19 absent members voted in writing. Votes cast: 35; needed for a quorum: 29.**
…voted aloud…telephone, text message and email…tally-2031…
…Next steps
- The Secretary will send the result to every owner.
- The Treasurer will send out the new bills in November.
…by video on December 4, 2031…6:47 p…
`
