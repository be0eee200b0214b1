package paper

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// disputed is a council of nine in which the chair changes hands, one declares an interest, and others come late, leave or are not called.
func disputed(t *testing.T, l meeting.Language, change ...func(*meeting.Setup)) *hall {
	t.Helper()
	return disputing(t, l, change...).at(9, 40, meeting.ItemBegun{Item: "rest"}, meeting.ChairTaken{Who: "Ann"}).
		at(9, 40, meeting.Closed{})
}

// disputing is the same before its last item.
func disputing(t *testing.T, l meeting.Language, change ...func(*meeting.Setup)) *hall {
	t.Helper()
	h := newHall(t, append([]func(*meeting.Setup){func(s *meeting.Setup) {
		s.Info.Locale, s.Info.Form.Persons, s.Units = meeting.LocaleAt(l, s.Info.Start), true, nil
		s.Info.Attached, s.Titles[0].Rule.Base = "Annex A\nAnnex B", tally.Present
		for _, n := range []string{"Ann", "Ben", "Cara", "Dan", "Eve", "Fay", "Gil", "Hal", "Ivy"} {
			s.Units = append(s.Units, meeting.NewUnit{ID: meeting.ID(strings.ToLower(n[:1])), Name: n})
		}
		s.Officers = []meeting.Officer{{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Name: "Ann"}}}
		if l != meeting.Vietnam {
			s.Info.Title, s.Info.Cluster, s.Titles[0].Name = "Council Meeting", "Sample Council", "Cup"
			for i, n := range []string{"Attendance", "Fees", "Awards", "Other business"} {
				s.Items[i].Name = n
			}
		}
	}}, change...)...)
	marked := func(s meeting.Status, ids ...meeting.ID) meeting.Body {
		return meeting.UnitsMarked{Units: ids, Status: s}
	}
	return h.at(7, 50, marked(meeting.Present, "f"), marked(meeting.Excused, "h")).open().
		at(8, 6, meeting.ItemBegun{Item: "talk"}).
		hands(8, 7, "m1", "Abc", 4, 2).at(8, 9, marked(meeting.Left, "d")).list().
		at(8, 20, marked(meeting.Present, "g")).
		hands(8, 25, "m2", "Xyz", 5, 1).at(8, 28, marked(meeting.Present, "d")).
		at(8, 30, meeting.ItemBegun{Item: "vote"}, meeting.ChairTaken{Who: "Eve"},
			meeting.InterestDeclared{Unit: "a", Item: "vote"}).
		ballot(9, "r", "1100", "1100", "1100", "1100", "1010", "1010").declare(9, 30, "r", "")
}

func TestWhatAReaderInADisputeNeeds(t *testing.T) {
	for _, l := range meeting.Languages() {
		m := disputed(t, l).m
		goldenText(t, "dispute/"+string(l),
			whole(Minutes(m))+"\n"+whole(one(t, Counts(m)))+"\n"+whole(one(t, Reading(m))))
	}
}

func TestTheAbsentAreNamedWhereTheBodyWantsIt(t *testing.T) {
	unnamed := func(s *meeting.Setup) { s.Info.Form.AbsentUnnamed = true }
	disputed(t, meeting.Britain, unnamed).says("Apologies: 1 member.").never("Hal")
	disputed(t, meeting.Vietnam, unnamed).says("Vắng có lý do: 01 thành viên.").never("Hal")
	h := newHall(t, unnamed).at(7, 50, meeting.UnitsMarked{Units: []meeting.ID{"a"}, Status: meeting.Absent})
	h.says("vắng không lý do 01", "1 | Sở B").never("Sở A")
}

func TestALongAttendanceIsRunningText(t *testing.T) {
	for _, l := range meeting.Languages() {
		for _, persons := range []bool{false, true} {
			var all []meeting.ID
			h := newHall(t, func(s *meeting.Setup) {
				s.Info.Locale, s.Info.Form.Persons, s.Units = meeting.LocaleAt(l, s.Info.Start), persons, nil
				for i := range 40 {
					all = append(all, meeting.ID(fmt.Sprint("u", i)))
					s.Units = append(s.Units, meeting.NewUnit{ID: all[i], Name: fmt.Sprint("Sample name ", i)})
				}
			})
			h.at(7, 55, meeting.UnitsMarked{Units: all, Status: meeting.Present}).
				says("Sample name 0", "Sample name 39")
			if got := lines(Minutes(h.m)); len(got) > 15 {
				t.Errorf("%s: %d lines: %q", l, len(got), got)
			}
		}
	}
}

func TestNothingIsReadBeforeTheMeeting(t *testing.T) {
	if len(Reading(newHall(t).m)) > 0 {
		t.Error("there are minutes to read")
	}
}

func TestManyWhoStayedAwayAreStillNamed(t *testing.T) {
	for _, l := range meeting.Languages() {
		var all []meeting.ID
		h := newHall(t, func(s *meeting.Setup) {
			s.Info.Locale, s.Units = meeting.LocaleAt(l, s.Info.Start), nil
			for i := range mostListed + 1 {
				all = append(all, meeting.ID(fmt.Sprint("u", i)))
				s.Units = append(s.Units, meeting.NewUnit{ID: all[i], Name: fmt.Sprint("Sample name ", i)})
			}
		})
		h.at(7, 55, meeting.UnitsMarked{Units: all, Status: meeting.Excused}).says("Sample name 0", "Sample name 50")
	}
}

// A vote keeps who was counted in it, whatever is learnt later of who was there.
func TestWhoWasThereIsNotSaidToHaveBeenAway(t *testing.T) {
	for l, want := range map[meeting.Language][2]string{
		meeting.Britain: {"Present but not counted: Gil.", "had not yet arrived"},
		meeting.Vietnam: {"Có mặt nhưng không được tính: Gil.", "Chưa đến"},
	} {
		h := disputing(t, l)
		h.at(9, 35, meeting.StayCorrected{Unit: "g", Came: minute(7, 55)}).says(want[0]).never(want[1])
	}
}

func TestApprovingMinutesIsNoDecision(t *testing.T) {
	const last = "Thông qua biên bản cuộc họp trước"
	if meeting.MatterOf(last) != meeting.LastMinutes {
		t.Fatal("these are not the last minutes")
	}
	for about, number := range map[meeting.Matter]string{meeting.LastMinutes: "1", "": "2"} { // earlier records keep their numbers
		h := newHall(t).open().at(8, 6, meeting.ItemBegun{Item: "talk"}).
			moved(8, 7, "m1", last, meeting.Motion{About: about}).
			seen(8, 7, "m1", 4, 1, 0)
		h.says(last).never("Các quyết định")
		h.at(8, 9, meeting.DecisionMade{ID: "d1", Text: "Mua máy"}).says("Các quyết định", number+". Mua máy").
			never("1. " + last)
		if d := one(t, Extracts(h.m)); d.File != "trich-bien-ban-"+number {
			t.Errorf("the extract is %s", d.File)
		}
	}

	concluding(t).at(8, 35, meeting.DecisionMade{ID: "d2", Text: last}).says(last).never("2. " + last)
	concluding(t).hands(8, 35, "m1", last, 4, 1).says(last).never("2. Lúc")
}

func TestEnglishMinutesNameTheTellersOnce(t *testing.T) {
	h := club(t, func(s *meeting.Setup) {
		s.Items = append(s.Items, meeting.NewItem{ID: "tellers", Name: "Scrutineers", Part: meeting.Tellers})
	}).at(19, 30, meeting.ItemBegun{Item: "tellers"})
	if got := whole(Minutes(h.m)); strings.Count(got, "Member L and Member M") != 1 || !strings.Contains(got, "Scrutineers\nTellers: ") {
		t.Error(got)
	}
}

func TestWhatIsReadAloudSaysWhoCarriesOutAMotion(t *testing.T) {
	h := newHall(t).open().at(8, 6, meeting.ItemBegun{Item: "talk"}).hands(8, 7, "m1", "Mua máy", 4, 1)
	h.at(8, 9, meeting.TaskGiven{ID: "t", Decision: "m1", Owner: "Phòng Quản trị"})
	wantIn(t, one(t, Reading(h.m)), "Phòng Quản trị")
}

func TestItemsThatFollowOneAnotherAreARange(t *testing.T) {
	if got := strings.Join(runs(strings.Fields("1 2 3 4 4a 5 6 8 9 10")), " "); got != "1–4 4a 5 6 8–10" {
		t.Error(got)
	}
}
