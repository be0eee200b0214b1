package papertest_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/minutes"
)

// closedEventfulCouncil returns a closed meeting of nine members in which the
// chair changes hands, one member declares an interest, and others arrive late,
// leave or are never marked.
func closedEventfulCouncil(t *testing.T, l meeting.Language, change ...func(*meeting.Setup)) *papertest.Meeting {
	t.Helper()
	return papertest.EventfulCouncil(t, l, change...).
		At(9, 40, meeting.ItemBegun{Item: "rest"}, meeting.ChairTaken{Who: "Ann"}).
		At(9, 40, meeting.Closed{Draft: true})
}

func TestMinutes_RecordsFactsForDisputes(t *testing.T) {
	for _, l := range meeting.Languages() {
		m := closedEventfulCouncil(t, l).M
		papertest.CheckGoldenText(t, "dispute/"+string(l),
			papertest.DumpDocument(paper.Minutes(m))+"\n"+
				papertest.DumpDocument(papertest.OnlyDocument(t, paper.Counts(m)))+"\n"+
				papertest.DumpDocument(papertest.OnlyDocument(t, paper.Reading(m))))
	}
}

func TestMinutes_HidesAbsenteesOnRequest(t *testing.T) {
	unnamed := func(s *meeting.Setup) { s.Info.Settings.AbsentUnnamed = true }
	closedEventfulCouncil(t, meeting.Britain, unnamed).WantMinutes("Apologies: 1 member.").WantNotInMinutes("Hal")
	closedEventfulCouncil(t, meeting.Vietnam, unnamed).WantMinutes("Vắng có lý do: 01 thành viên.").
		WantNotInMinutes("Hal")
	h := papertest.NewMeeting(t, unnamed).
		At(7, 50, meeting.UnitsMarked{Units: []meeting.ID{"a"}, Status: meeting.Absent})
	h.WantMinutes("vắng không lý do 01", "1 | Sở B").WantNotInMinutes("Sở A")
}

func TestMinutes_LongAttendanceIsRunningText(t *testing.T) {
	for _, l := range meeting.Languages() {
		for _, persons := range []bool{false, true} {
			var ids []meeting.ID
			h := papertest.NewMeeting(t, func(s *meeting.Setup) {
				s.Info.Locale, s.Info.Settings.Persons, s.Units = meeting.LocaleAt(l, s.Info.Start), persons, nil
				for i := range 40 {
					ids = append(ids, meeting.ID(fmt.Sprint("u", i)))
					s.Units = append(s.Units, meeting.NewUnit{ID: ids[i], Name: fmt.Sprint("Sample name ", i)})
				}
			})
			h.At(7, 55, meeting.UnitsMarked{Units: ids, Status: meeting.Present}).
				WantMinutes("Sample name 0", "Sample name 39")
			if got := papertest.BodyLines(paper.Minutes(h.M)); len(got) > 15 {
				t.Errorf("%s: %d lines: %q", l, len(got), got)
			}
		}
	}
}

func TestReading_EmptyBeforeMeeting(t *testing.T) {
	if len(paper.Reading(papertest.NewMeeting(t).M)) > 0 {
		t.Error("there are minutes to read")
	}
}

func TestMinutes_NamesManyAbsentees(t *testing.T) {
	for _, l := range meeting.Languages() {
		var ids []meeting.ID
		h := papertest.NewMeeting(t, func(s *meeting.Setup) {
			s.Info.Locale, s.Units = meeting.LocaleAt(l, s.Info.Start), nil
			for i := range minutes.MaxListedAttendees + 1 {
				ids = append(ids, meeting.ID(fmt.Sprint("u", i)))
				s.Units = append(s.Units, meeting.NewUnit{ID: ids[i], Name: fmt.Sprint("Sample name ", i)})
			}
		})
		h.At(7, 55, meeting.UnitsMarked{Units: ids, Status: meeting.Excused}).
			WantMinutes("Sample name 0", "Sample name 50")
	}
}

// TestMinutes_ArrivalCorrectedAfterVote checks that the vote keeps its
// electorate, and that the member is not reported as absent.
func TestMinutes_ArrivalCorrectedAfterVote(t *testing.T) {
	for l, want := range map[meeting.Language][2]string{
		meeting.Britain: {"Present but not counted: Gil.", "had not yet arrived"},
		meeting.Vietnam: {"Có mặt nhưng không được tính: Gil.", "Chưa đến"},
	} {
		h := papertest.EventfulCouncil(t, l)
		h.At(9, 35, meeting.StayCorrected{Unit: "g", Came: papertest.Time(7, 55)}).WantMinutes(want[0]).
			WantNotInMinutes(want[1])
	}
}

func TestMinutes_ApprovalIsNotListedAsDecision(t *testing.T) {
	const last = "Thông qua biên bản cuộc họp trước"
	if meeting.MatterOf(last) != meeting.LastMinutes {
		t.Fatal("the text is not recognised as approving the last minutes")
	}
	// Older records have no Matter, and keep their decision numbers.
	for about, number := range map[meeting.Matter]string{meeting.LastMinutes: "1", "": "2"} {
		h := papertest.NewMeeting(t).CallRoll().At(8, 6, meeting.ItemBegun{Item: "talk"}).
			MoveMotion(8, 7, "m1", last, meeting.Motion{About: about}).
			CountHands(8, 7, "m1", 4, 1, 0)
		h.WantMinutes(last).WantNotInMinutes("Các quyết định")
		h.At(8, 9, meeting.DecisionMade{ID: "d1", Text: "Mua máy"}).WantMinutes("Các quyết định", number+". Mua máy").
			WantNotInMinutes("1. " + last)
		if d := papertest.OnlyDocument(t, paper.KindNamed("extract").Build(h.M)); d.File != "trich-bien-ban-"+number {
			t.Errorf("the extract is %s", d.File)
		}
	}

	papertest.NewStaffMeeting(t).At(8, 35, meeting.DecisionMade{ID: "d2", Text: last}).WantMinutes(last).
		WantNotInMinutes("2. " + last)
	papertest.NewStaffMeeting(t).VoteByHands(8, 35, "m1", last, 4, 1).WantMinutes(last).WantNotInMinutes("2. Lúc")
}

func TestMinutes_EnglishNamesTellersOnce(t *testing.T) {
	h := papertest.NewClub(t, func(s *meeting.Setup) {
		s.Items = append(s.Items, meeting.NewItem{ID: "tellers", Name: "Scrutineers", Type: meeting.Tellers})
	}).At(19, 30, meeting.ItemBegun{Item: "tellers"})
	got := papertest.DumpDocument(paper.Minutes(h.M))
	if strings.Count(got, "Member L and Member M") != 1 || !strings.Contains(got, "Scrutineers\nTellers: ") {
		t.Error(got)
	}
}

func TestReading_NamesOwnerOfMotionAction(t *testing.T) {
	h := papertest.NewMeeting(t).CallRoll().At(8, 6, meeting.ItemBegun{Item: "talk"}).
		VoteByHands(8, 7, "m1", "Mua máy", 4, 1)
	h.At(8, 9, meeting.TaskGiven{ID: "t", Decision: "m1", Owner: "Phòng Quản trị"})
	papertest.WantInDocument(t, papertest.OnlyDocument(t, paper.Reading(h.M)), "Phòng Quản trị")
}

func TestMinutes_RefersToListForManyDelegates(t *testing.T) {
	h := papertest.NewMeeting(t, func(s *meeting.Setup) {
		s.Info.Settings = meeting.Settings{Persons: true, Member: "đại biểu", Called: "đại hội"}
		s.Units = nil
		for n := range minutes.MaxListedAttendees + 1 {
			s.Units = append(s.Units,
				meeting.NewUnit{ID: meeting.ID(strconv.Itoa(n)), Name: "Đại biểu " + strconv.Itoa(n)})
		}
	})
	for _, u := range h.M.Units {
		h.At(8, 0, meeting.UnitsMarked{Units: []meeting.ID{u.ID}, Status: meeting.Present})
	}
	h.WantMinutes("Có mặt 51 trên 51 đại biểu: có danh sách kèm theo.").WantNotInMinutes("Đại biểu 7")
}
