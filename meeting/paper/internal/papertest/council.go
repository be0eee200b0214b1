package papertest

import (
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// EventfulCouncil returns the meeting of closedEventfulCouncil before its last
// item.
func EventfulCouncil(t *testing.T, l meeting.Language, change ...func(*meeting.Setup)) *Meeting {
	t.Helper()
	h := NewMeeting(t, append([]func(*meeting.Setup){func(s *meeting.Setup) {
		s.Info.Locale, s.Info.Settings.Persons, s.Units = meeting.LocaleAt(l, s.Info.Start), true, nil
		s.Info.Attached, s.Elections[0].Rule.Base = "Annex A\nAnnex B", tally.Present
		for _, n := range []string{"Ann", "Ben", "Cara", "Dan", "Eve", "Fay", "Gil", "Hal", "Ivy"} {
			s.Units = append(s.Units, meeting.NewUnit{ID: meeting.ID(strings.ToLower(n[:1])), Name: n})
		}
		s.Officers = []meeting.Officer{{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Ann"}}}
		if l != meeting.Vietnam {
			s.Info.Title, s.Info.Organisation, s.Elections[0].Name = "Council Meeting", "Sample Council", "Cup"
			for i, n := range []string{"Attendance", "Fees", "Awards", "Other business"} {
				s.Items[i].Name = n
			}
		}
	}}, change...)...)
	marked := func(s meeting.Status, ids ...meeting.ID) meeting.Body {
		return meeting.UnitsMarked{Units: ids, Status: s}
	}
	return h.At(7, 50, marked(meeting.Present, "f"), marked(meeting.Excused, "h")).CallRoll().
		At(8, 6, meeting.ItemBegun{Item: "talk"}).
		VoteByHands(8, 7, "m1", "Abc", 4, 2).At(8, 9, marked(meeting.Left, "d")).NominateFour().
		At(8, 20, marked(meeting.Present, "g")).
		VoteByHands(8, 25, "m2", "Xyz", 5, 1).At(8, 28, marked(meeting.Present, "d")).
		At(8, 30, meeting.ItemBegun{Item: "vote"}, meeting.ChairTaken{Who: "Eve"},
			meeting.InterestDeclared{Unit: "a", Item: "vote"}).
		EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1010", "1010").Declare(9, 30, "r", "")
}
