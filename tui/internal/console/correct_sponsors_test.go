package console_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// closedWithSponsors opens a closed meeting whose Treasurer was proposed by Gus Pike and seconded by Ivo Lake.
func closedWithSponsors(t *testing.T) closedMeeting {
	t.Helper()
	h := storytest.PasteAgenda(t, lang.English, "annual", "1. Welcome", "2. Election of Treasurer").Begin(1, 2)
	election := h.Election(1).ID
	h.Record(
		meeting.Nominated{
			Election: election, ID: "a", Name: "Zoe Tansy", By: "Gus Pike",
		},
		meeting.NomineeSeconderSet{Election: election, Nominee: "a", Seconder: "Ivo Lake", With: true},
		meeting.Nominated{Election: election, ID: "b", Unit: story.MemberID(1)},
		meeting.NominationsClosed{Election: election})
	h.Elect(1)
	return closedMeeting{h.Record(meeting.Closed{Draft: true}).Open(), lang.English}
}

func TestSponsors_AreCorrectedFromClosedMinutes(t *testing.T) {
	t.Parallel()
	for _, f := range []printedFact{
		{"nominated by ", "Gus Pike", "Eva Thorn"}, {"seconded by ", "Ivo Lake", "Eva Thorn"},
	} {
		s := closedWithSponsors(t)
		s.find(f.before+f.old).Press("ctrl+e", "who proposed", "enter")
		s.fill(f.old, f.now)
		s.save()

		s.wantOnce(f.before + f.now)
		s.wantOnce(f.old) // among those present
		s.Press("ctrl+z")
		s.wantOnce(f.before + f.old)
	}
}

func TestSponsors_FollowCorrectedName(t *testing.T) {
	t.Parallel()
	for _, f := range []printedFact{
		{"nominated by ", "Gus Pike", "Gus Pyke"}, {"seconded by ", "Ivo Lake", "Ivor Lake"},
	} {
		s := closedWithSponsors(t)
		s.find(f.old).Press("ctrl+e", "enter")
		s.fill(f.old, f.now)
		s.save()

		s.wantOnce(f.before + f.now)
		s.wantNowhere(f.old)
	}
}
