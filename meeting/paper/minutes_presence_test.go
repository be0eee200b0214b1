package paper

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// closedEventfulCouncil returns a closed meeting of nine members in which the
// chair changes hands, one member declares an interest, and others arrive late,
// leave or are never marked.
func closedEventfulCouncil(t *testing.T, l meeting.Language, change ...func(*meeting.Setup)) *testMeeting {
	t.Helper()
	return eventfulCouncil(t, l, change...).at(9, 40, meeting.ItemBegun{Item: "rest"}, meeting.ChairTaken{Who: "Ann"}).
		at(9, 40, meeting.Closed{})
}

// eventfulCouncil returns the meeting of closedEventfulCouncil before its last
// item.
func eventfulCouncil(t *testing.T, l meeting.Language, change ...func(*meeting.Setup)) *testMeeting {
	t.Helper()
	h := newTestMeeting(t, append([]func(*meeting.Setup){func(s *meeting.Setup) {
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
	return h.at(7, 50, marked(meeting.Present, "f"), marked(meeting.Excused, "h")).callRoll().
		at(8, 6, meeting.ItemBegun{Item: "talk"}).
		voteByHands(8, 7, "m1", "Abc", 4, 2).at(8, 9, marked(meeting.Left, "d")).nominateFour().
		at(8, 20, marked(meeting.Present, "g")).
		voteByHands(8, 25, "m2", "Xyz", 5, 1).at(8, 28, marked(meeting.Present, "d")).
		at(8, 30, meeting.ItemBegun{Item: "vote"}, meeting.ChairTaken{Who: "Eve"},
			meeting.InterestDeclared{Unit: "a", Item: "vote"}).
		enterBallots(9, "r", "1100", "1100", "1100", "1100", "1010", "1010").declare(9, 30, "r", "")
}

func TestMinutes_RecordsFactsForDisputes(t *testing.T) {
	for _, l := range meeting.Languages() {
		m := closedEventfulCouncil(t, l).m
		checkGoldenText(t, "dispute/"+string(l),
			dumpDocument(Minutes(m))+"\n"+dumpDocument(onlyDocument(t, Counts(m)))+"\n"+
				dumpDocument(onlyDocument(t, Reading(m))))
	}
}

func TestMinutes_HidesAbsenteesOnRequest(t *testing.T) {
	unnamed := func(s *meeting.Setup) { s.Info.Form.AbsentUnnamed = true }
	closedEventfulCouncil(t, meeting.Britain, unnamed).wantMinutes("Apologies: 1 member.").wantNotInMinutes("Hal")
	closedEventfulCouncil(t, meeting.Vietnam, unnamed).wantMinutes("Vắng có lý do: 01 thành viên.").
		wantNotInMinutes("Hal")
	h := newTestMeeting(t, unnamed).at(7, 50, meeting.UnitsMarked{Units: []meeting.ID{"a"}, Status: meeting.Absent})
	h.wantMinutes("vắng không lý do 01", "1 | Sở B").wantNotInMinutes("Sở A")
}

func TestMinutes_LongAttendanceIsRunningText(t *testing.T) {
	for _, l := range meeting.Languages() {
		for _, persons := range []bool{false, true} {
			var ids []meeting.ID
			h := newTestMeeting(t, func(s *meeting.Setup) {
				s.Info.Locale, s.Info.Form.Persons, s.Units = meeting.LocaleAt(l, s.Info.Start), persons, nil
				for i := range 40 {
					ids = append(ids, meeting.ID(fmt.Sprint("u", i)))
					s.Units = append(s.Units, meeting.NewUnit{ID: ids[i], Name: fmt.Sprint("Sample name ", i)})
				}
			})
			h.at(7, 55, meeting.UnitsMarked{Units: ids, Status: meeting.Present}).
				wantMinutes("Sample name 0", "Sample name 39")
			if got := bodyLines(Minutes(h.m)); len(got) > 15 {
				t.Errorf("%s: %d lines: %q", l, len(got), got)
			}
		}
	}
}

func TestReading_EmptyBeforeMeeting(t *testing.T) {
	if len(Reading(newTestMeeting(t).m)) > 0 {
		t.Error("there are minutes to read")
	}
}

func TestMinutes_NamesManyAbsentees(t *testing.T) {
	for _, l := range meeting.Languages() {
		var ids []meeting.ID
		h := newTestMeeting(t, func(s *meeting.Setup) {
			s.Info.Locale, s.Units = meeting.LocaleAt(l, s.Info.Start), nil
			for i := range maxListedAttendees + 1 {
				ids = append(ids, meeting.ID(fmt.Sprint("u", i)))
				s.Units = append(s.Units, meeting.NewUnit{ID: ids[i], Name: fmt.Sprint("Sample name ", i)})
			}
		})
		h.at(7, 55, meeting.UnitsMarked{Units: ids, Status: meeting.Excused}).
			wantMinutes("Sample name 0", "Sample name 50")
	}
}

// TestMinutes_ArrivalCorrectedAfterVote checks that the vote keeps its
// electorate, and that the member is not reported as absent.
func TestMinutes_ArrivalCorrectedAfterVote(t *testing.T) {
	for l, want := range map[meeting.Language][2]string{
		meeting.Britain: {"Present but not counted: Gil.", "had not yet arrived"},
		meeting.Vietnam: {"Có mặt nhưng không được tính: Gil.", "Chưa đến"},
	} {
		h := eventfulCouncil(t, l)
		h.at(9, 35, meeting.StayCorrected{Unit: "g", Came: testTime(7, 55)}).wantMinutes(want[0]).
			wantNotInMinutes(want[1])
	}
}

func TestMinutes_ApprovalIsNotListedAsDecision(t *testing.T) {
	const last = "Thông qua biên bản cuộc họp trước"
	if meeting.MatterOf(last) != meeting.LastMinutes {
		t.Fatal("the text is not recognised as approving the last minutes")
	}
	// Older records have no Matter, and keep their decision numbers.
	for about, number := range map[meeting.Matter]string{meeting.LastMinutes: "1", "": "2"} {
		h := newTestMeeting(t).callRoll().at(8, 6, meeting.ItemBegun{Item: "talk"}).
			moveMotion(8, 7, "m1", last, meeting.Motion{About: about}).
			countHands(8, 7, "m1", 4, 1, 0)
		h.wantMinutes(last).wantNotInMinutes("Các quyết định")
		h.at(8, 9, meeting.DecisionMade{ID: "d1", Text: "Mua máy"}).wantMinutes("Các quyết định", number+". Mua máy").
			wantNotInMinutes("1. " + last)
		if d := onlyDocument(t, Extracts(h.m)); d.File != "trich-bien-ban-"+number {
			t.Errorf("the extract is %s", d.File)
		}
	}

	newStaffMeeting(t).at(8, 35, meeting.DecisionMade{ID: "d2", Text: last}).wantMinutes(last).
		wantNotInMinutes("2. " + last)
	newStaffMeeting(t).voteByHands(8, 35, "m1", last, 4, 1).wantMinutes(last).wantNotInMinutes("2. Lúc")
}

func TestMinutes_EnglishNamesTellersOnce(t *testing.T) {
	h := newClub(t, func(s *meeting.Setup) {
		s.Items = append(s.Items, meeting.NewItem{ID: "tellers", Name: "Scrutineers", Part: meeting.Tellers})
	}).at(19, 30, meeting.ItemBegun{Item: "tellers"})
	got := dumpDocument(Minutes(h.m))
	if strings.Count(got, "Member L and Member M") != 1 || !strings.Contains(got, "Scrutineers\nTellers: ") {
		t.Error(got)
	}
}

func TestReading_NamesOwnerOfMotionAction(t *testing.T) {
	h := newTestMeeting(t).callRoll().at(8, 6, meeting.ItemBegun{Item: "talk"}).voteByHands(8, 7, "m1", "Mua máy", 4, 1)
	h.at(8, 9, meeting.TaskGiven{ID: "t", Decision: "m1", Owner: "Phòng Quản trị"})
	wantInDocument(t, onlyDocument(t, Reading(h.m)), "Phòng Quản trị")
}

func TestCollapseRanges(t *testing.T) {
	if got := strings.Join(collapseRanges(strings.Fields("1 2 3 4 4a 5 6 8 9 10")), " "); got != "1–4 4a 5 6 8–10" {
		t.Error(got)
	}
}
