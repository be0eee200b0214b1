package papertest_test

import (
	"fmt"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/tally"
)

// clubOf returns an English meeting without a quorum rule, after a roll call at which all of the
// given number of members were present.
func clubOf(t *testing.T, members int) *papertest.Meeting {
	present := meeting.UnitsMarked{Status: meeting.Present}
	return papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Locale, s.Info.Quorum = meeting.LocaleAt(meeting.Britain, s.Info.Start), tally.Fraction{Den: 1}
		s.Info.Settings.Persons, s.Units, s.Items[0].Name = true, nil, "Attendance"
		for i := range members {
			u := meeting.NewUnit{ID: meeting.ID(fmt.Sprint("u", i)), Name: fmt.Sprint("Kite ", i+1)}
			s.Units, present.Units = append(s.Units, u), append(present.Units, u.ID)
		}
		s.Units[0].Name, s.Units[0].Representative = "Ada Reed", meeting.Person{Name: "Ada Reed", Office: "Chair"}
		s.Officers[0] = meeting.Officer{ID: "o", Role: meeting.Chair, Person: meeting.Person{Name: "Ada Reed"}}
	}).Concise().At(8, 0, present, meeting.ItemBegun{Item: "roll"}).At(8, 5, meeting.ItemBegun{Item: "vote"})
}

func TestEnglishMinutes_HeadNamesChair(t *testing.T) {
	papertest.WantInOrder(t, paper.Minutes(clubOf(t, 40).M), "Ada Reed (Chair)", "Kite 40", "1. Attendance")
	papertest.WantInOrder(t, paper.Minutes(clubOf(t, 41).M), "Chair: Ada Reed", "see the annex", "1. Attendance")
	papertest.WantInOrder(t, paper.Minutes(clubOf(t, 60).M), "Chair: Ada Reed", "1. Attendance")
}

func TestEnglishMinutes_AttendanceItemDoesNotRepeatTurnout(t *testing.T) {
	clubOf(t, 3).WantMinutes("Present (3 of 3 members)", "1. Attendance").WantNotInMinutes("attended.")
}

func TestEnglishMinutes_AttendanceItemLeavesOutLatecomers(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Locale, s.Info.Quorum = meeting.LocaleAt(meeting.Britain, s.Info.Start), tally.Fraction{Den: 1}
		s.Info.Settings.Persons = true
	})
	h.Concise().At(8, 0, meeting.ItemBegun{Item: "roll"},
		meeting.UnitsMarked{Units: []meeting.ID{"a", "b", "c", "d"}, Status: meeting.Present}).
		At(8, 5, meeting.ItemBegun{Item: "talk"}).
		At(8, 20, meeting.UnitsMarked{Units: []meeting.ID{"e"}, Status: meeting.Present})
	h.WantMinutes("arrived at 8.20", "Present at this point: 4 of 5 members.").WantNotInMinutes("attended.")
}

func TestEnglishMinutes_DoNotListReopeningAsNominee(t *testing.T) {
	h := clubOf(t, 3).
		Now(meeting.Nominated{Election: "flag", ID: "n1", Name: "Ron Holt"},
			meeting.Nominated{
				Election: "flag", ID: "n2", Name: "Reopen Nominations (RON)",
			})
	h.WantMinutes("Ron Holt").WantNotInMinutes("Reopen")
	h.UseStyle(meeting.FullRecord).WantMinutes("Ron Holt").WantNotInMinutes("Reopen")
}
