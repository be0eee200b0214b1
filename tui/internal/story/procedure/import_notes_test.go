package procedure_test

import (
	"fmt"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

const partyCell = "TT\tHọ và tên\tChức vụ\tGhi chú\n1\tLê Thị Na\tBí thư\t\n2\tVũ Văn Bo\tGiáo viên\t\n" +
	"3\tĐỗ Thị Xuyến\tKế toán\tĐảng viên dự bị"

// pasteMembers pastes a list into the open form for members, and submits it.
func pasteMembers(s *story.Story, list string) *story.Story {
	s.Paste(list)
	return s.Press("ctrl+s")
}

// wantWithoutVote checks that the meeting has n members, of whom only the named one has no vote.
func wantWithoutVote(s *story.Story, m *meeting.Meeting, n int, member string) {
	s.T.Helper()
	s.Assert(len(m.Units) == n, "%d members, want %d", len(m.Units), n)
	for _, u := range m.Units {
		s.Assert(m.HasVote(u) == (u.Name != member), "%s has a vote: %v", u.Name, m.HasVote(u))
	}
}

func TestPastedList_ShowsNotesAndMarksWhoHasNoVote(t *testing.T) {
	s := pasteMembers(storytest.OpenOfType(t, lang.Vietnamese, "chi-bo"), partyCell)
	s.Want("Đỗ Thị Xuyến (Đảng viên dự bị)")
	s.Press("x").Want("x có quyền biểu quyết")
	s.WantRow("Đỗ Thị Xuyến", "× không")
	wantWithoutVote(s, s.Press("2", "enter").M(), 3, "Đỗ Thị Xuyến")
	draft, _ := s.Backend.Draft(story.MeetingID, "members")
	s.Assert(len(draft) == 0, "the draft remains: %s", draft)
}

func TestPastedList_CancellingPreviewKeepsText(t *testing.T) {
	s := pasteMembers(storytest.OpenOfType(t, lang.Vietnamese, "chi-bo"), partyCell)
	s.Press("esc").Want("Vũ Văn Bo")
	wantWithoutVote(s, s.Press("ctrl+s", "x", "x", "3", "enter").M(), 3, "")
}

func TestPastedList_NamesEverySkippedColumn(t *testing.T) {
	for list, want := range map[string]string{
		"Name\tStatus\nAda Reed\tFull\nBen Holt\tFull\nCy Marsh\tAssociate":   "Notes: Cy Marsh (Associate)",
		"Name\tOffice\t\nAda Reed\tChair\t\nBen Holt\t\tjoins in May":         "Notes: Ben Holt (joins in May)",
		"Name\tEmail\nAda Reed\tada@example.org\nBen Holt\tben@example.org":   "columns skipped: Email",
		"No.\tName\tOffice\n104\tAda Reed\tChair\n230\tBen Holt\tTreasurer\n": "columns skipped: No.",
	} {
		pasteMembers(storytest.OpenOfType(t, lang.English, "board"), list).Want(want)
	}
}

func TestPreview_KeepsNotesBesideMembersInWideList(t *testing.T) {
	const address = ";12 Long Lane, Little Snoring;ada.reed@mail.example.org;1 January 2020;"
	s := previewOwners(t, "Name;Shares;Address;Email;Joined;Notes", "Ann Lee;7"+address, "Ben Day;5"+address+"observer")
	s.Resize(80, 24)
	s.Want("Ben Day", "Notes: Ben Day (observer)")
	s.WantRow("observer", "Ben Day")
	wantWithoutVote(s, s.Press("x", "1", "enter").M(), 2, "Ben Day")

	s.Press("ctrl+o", "enter").Want(text.RosterWithoutVote.With(1)[lang.English])
	wantWithoutVote(s, s.Press("x", "enter").M(), 2, "")
}

func TestPastedList_ProposesRolesAfterNames(t *testing.T) {
	const list = "1. Flo Fern, Clerk (non-voting)\n2. Ada Reed - Chair\n3. Ben Holt (Senior)\n4. Cy Marsh | Treasurer"
	s := storytest.OpenOfType(t, lang.English, "board")
	s.WantNoEvents(func() { pasteMembers(s, list).Want("Text after a name: “non-voting”, “Chair”") })
	m := s.Press("x", "3", "enter").M()
	wantWithoutVote(s, m, 4, "Flo Fern")
	for i, want := range []string{"Flo Fern, Clerk", "Ada Reed, Chair", "Ben Holt", "Cy Marsh, Treasurer"} {
		s.Assert(m.Units[i].Label() == want, "member %d is %q, want %q", i, m.Units[i].Label(), want)
	}
	s.Assert(len(m.With(meeting.Chair)) == 1, "the officers are %v", m.Officers)
}

// The preview must read a list without headings as the form does, apart from the remark.
func TestPastedList_PreviewKeepsOtherCells(t *testing.T) {
	for _, c := range []struct {
		language   lang.Lang
		kind, list string
	}{
		{
			lang.Vietnamese, "year-end",
			"Sở Gió@ | ông Lê Văn Thử, Giám đốc | 0912 345 678\nSở Mây\nCục Kế hoạch - Tài chính",
		},
		{lang.Vietnamese, "year-end", "Sở Gió@"},
		{lang.Vietnamese, "chi-bo", "1. Bà Lê Thị Na@ | Bí thư | 0912 345 678\n2. Vũ Văn Bo | Phó Bí thư | Đảng viên"},
		{lang.English, "owners", "Ada Reed@ | Flat 2 | 70\nBen Holt | 30"},
		{lang.English, "board", "Mrs Ada Reed@ | 07700 900123\nName Smith | Treasurer"},
	} {
		describe := func(s *story.Story) (members string) {
			for _, u := range s.M().Units {
				members += fmt.Sprintln(u.Name, u.Representative, u.Phone, u.Stake)
			}
			return members
		}
		pasted := pasteFirstList(t, c.language, c.kind, strings.Replace(c.list, "@", " (mới)", 1)).ConfirmRows()
		typed := submitFirstList(t, c.language, c.kind, strings.Replace(c.list, "@", "", 1))
		if got, want := describe(pasted), describe(typed); got != want || want == "" {
			t.Errorf("%q: got\n%swant\n%s", c.list, got, want)
		}
	}
}

func TestPastedList_AsksAboutThousand(t *testing.T) {
	for answer, want := range map[string]meeting.Points{"1000 điểm": 1000_00, "1 điểm và phần thập phân": 1_00} {
		const list = "Đơn vị\tĐiểm\nSở Gió\t1.000\nSở Mây\t9"
		s := pasteMembers(storytest.OpenOfType(t, lang.Vietnamese, "year-end"), list)
		s.WantNoEvents(func() { s.Press("enter").Want("“1.000” là bao nhiêu điểm?") })
		s.ChooseRow(answer)
		m := s.Press("2", "enter").M()
		got, _ := m.Total(m.Units[0].ID)
		s.Assert(got == want, "the score is %v, want %v", got, want)
	}
}

func TestPastedList_KeepsNamesakeUnits(t *testing.T) {
	const list = "Đơn vị\tTrực thuộc\tĐiện thoại\nKhoa Dược\tBệnh viện Mây\nKhoa Dược\tBệnh viện Gió"
	s := pasteMembers(storytest.OpenOfType(t, lang.Vietnamese, "year-end"), list).Press("2", "enter", "enter")
	s.Assert(len(s.M().Units) == 2 && s.M().Units[1].Name == "Khoa Dược (Bệnh viện Gió)", "%s", s.Screen())
}

func TestPeople_RemovesNameListedByMistake(t *testing.T) {
	s := story.OpenIn(t, lang.English, story.Committee(5)).Show(ui.AttendanceScreen)
	s.Press("end", "delete").Want("Was Joan Whitby listed by mistake?")
	s.Press("enter")
	s.Assert(len(s.M().Units) == 4 && s.M().Turnout().Members == 4, "the members are %v", s.M().Units)
	s.Press("ctrl+z", "end", "delete", "ctrl+r", "ctrl+s")
	s.Assert(len(s.M().Units) == 5 && s.M().Units[4].Resigned != nil, "she has not resigned:\n%s", s.Screen())
}
