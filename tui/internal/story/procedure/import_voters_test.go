package procedure_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
)

// namesOfMembers returns the names of the members of m, in order.
func namesOfMembers(m *meeting.Meeting) []string {
	return slice.Map(m.Units, func(u *meeting.Unit) string { return u.Name })
}

// wantVoters checks the names of the saved members who have a vote.
func wantVoters(s *story.Story, want ...string) {
	s.T.Helper()
	got := namesOfMembers(s.M().WithVotersOnly())
	s.Assert(slices.Equal(got, want), "the voters are %q, want %q", got, want)
}

func TestMemberList_SavesUsualOfficesWithoutPreview(t *testing.T) {
	for _, c := range []struct {
		lang              lang.Lang
		meetingType, list string
	}{
		{lang.English, "board", "Ada Reed\nBen de Holt\nCy O'Marsh\nDr Di Frost\nEd Lake MBE\nF. Wren"},
		{lang.English, "board", "Ada Reed\nBen Holt\nDi Head\nJo Warden"},
		{lang.Vietnamese, "hoi-dong", "Lê Thị Na\nVũ Văn Bo\nLê Văn Chánh\nHà Văn Trưởng"},
		{lang.English, "board", "Ada\nBen\nCy Marsh"},
		{lang.English, "annual", "Ada Reed, Vice-Chair\nBen Holt, Hon. Secretary\nCy Marsh, Treasurer"},
		{lang.Vietnamese, "hoi-dong", "Lê Thị Na, Chủ tịch Hội đồng\nVũ Văn Bo, Thư ký Hội đồng\nHà Thị Cúc, Ủy viên"},
		{lang.Vietnamese, "hoi-dong", "Lê Thị Na\tPhó Chủ tịch hội đồng\nVũ Văn Bo\tUỷ viên Hội đồng"},
		{lang.Vietnamese, "", "Vụ Gió\tLê Thị Na\tVụ trưởng\nCục Mưa\tVũ Văn Bo\tKế toán"},
	} {
		s := submitFirstList(t, c.lang, c.meetingType, c.list)
		voters := s.M().WithVotersOnly().Members()
		s.Assert(voters == strings.Count(c.list, "\n")+1, "%q gives %d voters", c.list, voters)
	}
}

func TestListPreview_OpensAtUnusualRowAndTakesNoVote(t *testing.T) {
	for _, list := range []string{
		"Ada Reed, Chair\nBen Holt, Director\nEd Lake, General Manager",
		"Ada Reed, Chair\nBen Holt, Director\nEd Lake, Minute taker",
		"Ada Reed\nBen Holt\nEd Lake (observer)",
		"Ada Reed\nBen Holt\nObservers",
		"Name\tRole\nAda Reed\tChair\nBen Holt\tVoting member\nEd Lake\tNon-voting member",
	} {
		s := submitFirstList(t, lang.English, "annual", list)
		s.Want("3 of 3 can vote", "? yes")
		s.Press("x").Want("2 of 3 can vote")
		s.WantNot("marked ?")
		wantVoters(s.Press("f4"), "Ada Reed", "Ben Holt")
	}
}

func TestListPreview_LeavesStaffOutOfQuorum(t *testing.T) {
	s := submitFirstList(t, lang.English, "board",
		"Ada Reed, Chair", "Cy Marsh, Director", "Di Frost, Director",
		"Ben Holt, Board Clerk", "Flo Wren, General Manager")
	s.Want("5 of 5 can vote")
	wantVoters(s.Press("x", "n", "x", "f4"), "Ada Reed", "Cy Marsh", "Di Frost")
	s.Find("checklist")
	s.Want("3 of 5 can vote")
}

func TestListPreview_KeepsSpaceForRowsInSmallWindow(t *testing.T) {
	s := submitFirstList(t, lang.English, "annual",
		"Ada Reed\tChair", "Ben Holt", "Cy Marsh", "Ed Lake (observer)", "Flo Wren", "Gus Pike", "Hal Moor")
	s.Want("yes  Ada Reed", "yes  Gus Pike")
	s.Press("right").Want("what this column contains")
}

const listWithGuests = "Present:\nAda Reed, Chair\nBen Holt\nGuests:\nHal Moor\nIvy Stone"

func TestListPreview_AsksWhetherEachGroupVotes(t *testing.T) {
	s := submitFirstList(t, lang.English, "annual", listWithGuests)
	s.WantNoEvents(func() {
		s.Press("f4").Want("Present: Are these members")
		s.Press("yes", "enter", "f4", "f4", "enter").Want("Guests: Are these members")
		s.Press("no", "enter").Want("2 of 4 can vote")
	})
	wantVoters(s.Press("f4"), "Ada Reed", "Ben Holt")
}

func TestListPreview_SwitchesGroupAtItsHeading(t *testing.T) {
	s := submitFirstList(t, lang.English, "annual", listWithGuests)
	s.Want("(whole group)")
	wantVoters(s.Press("x", "f4", "yes", "enter", "f4"), "Ada Reed", "Ben Holt")
}

func TestMemberList_BlindF4SavesNoGuestOrLabel(t *testing.T) {
	for want, s := range map[string]*story.Story{
		"Khách mời: Nhóm này": submitFirstList(t, lang.Vietnamese, "",
			"Vụ Gió", "Vụ Mưa", "Cục Nắng", "Khách mời:", "Ban Thi đua tỉnh", "Báo Mây"),
		"“Chair:” is not a name": submitFirstList(t, lang.English, "board",
			"Chair: Ada Reed", "Secretary: Ben Holt", "Treasurer: Ben Holt", "Priya Nair: Fundraising"),
	} {
		wantVoters(s.Press("f4", "f4", "f4"))
		s.Want(want)
	}
}

func TestMemberList_KeepsNamesAddedAfterPaste(t *testing.T) {
	s := storytest.OpenOfType(t, lang.English, "board")
	s.Paste("Ada Reed, Chair\nCy Marsh, Webmaster\n")
	s.Paste("Di Frost\n")
	s.Type("Ed Lake")
	wantVoters(s.Press("f4", "4", "f4"), "Ada Reed", "Cy Marsh", "Di Frost", "Ed Lake")
}

func TestListPreview_CountsNobodyWhoResigned(t *testing.T) {
	resigned := meeting.MembershipChanged{Unit: story.MemberID(1), How: meeting.Resigned}
	s := story.OpenIn(t, lang.English, append(story.Committee(5), resigned))
	previewListFile(s, "Name", "Ruth Pemberton", "Priya Nair").Want("4 of 4 can vote")
	s.Press("x", "down", "x").Want("3 of 4 can vote")
}

func TestPeople_OneKeySwitchesVote(t *testing.T) {
	s := submitFirstList(t, lang.English, "annual", "Ada Reed", "Gus Pike")
	wantVoters(s.Press("end", "ctrl+x"), "Ada Reed")
	s.Want("Gus Pike · no vote")

	wantVoters(s.Press("ctrl+x"), "Ada Reed", "Gus Pike")
	s.Find("checklist")
	s.WantNot("can vote")
}

func TestPeople_MarkingAbsenceTakesNoVote(t *testing.T) {
	s := submitFirstList(t, lang.Vietnamese, "", "Vụ Gió", "Vụ Mưa")
	wantVoters(s.Press("home", "enter", "khong", "enter"), "Vụ Gió", "Vụ Mưa")
	s.Assert(s.M().Units[0].Status == meeting.Absent, "the member is %q", s.M().Units[0].Status)
}

func TestPeople_AcceptsTypedApologies(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(3)).Show(ui.AttendanceScreen)
	for _, u := range s.Press("Apologies: Helen Carter, Joan Whitby", "enter").M().Units[3:] {
		s.Assert(u.Status == meeting.Excused, "%s is %q", u.Name, u.Status)
	}
}

func TestGuests_DifferFromMembersByDiacritics(t *testing.T) {
	for typed, isGuest := range map[string]bool{
		"Nguyễn Văn Hùng": true, "Trần Thị Hoa": true,
		"Nguyễn Văn Hưng": false, "Nguyen Van Hung": false, "Tạ Văn Quý": false,
	} {
		s := story.Open(t, storytest.MeetingOfPeople("Nguyễn Văn Hưng", "Trần Thị Hà", "Ta Van Quy"))
		guests := s.Show(ui.AttendanceScreen).Press("right", typed, "enter").M().Guests
		isAdded := slices.ContainsFunc(guests, func(g meeting.Guest) bool { return g.Person.Name == typed })
		s.Assert(isAdded == isGuest, "after %q, the guests are %v", typed, guests)
		if !isGuest {
			isRefused := strings.Contains(s.Screen(), "Trùng tên một thành viên")
			s.Assert(isRefused || len(s.M().NameLines()) == 1, "%q is neither refused nor asked about", typed)
		}
	}
}
