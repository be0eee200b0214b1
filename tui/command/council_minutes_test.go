package command

import (
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/charmbracelet/x/exp/golden"

	"thuky/data/export"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/paper"
)

const councilMembers = `ông Hải Văn Giáp, Cục trưởng, Chủ tịch Hội đồng
bà Hải Thị Ất, Phó Cục trưởng, Phó Chủ tịch Hội đồng
ông Hải Văn Bính, Chánh Văn phòng Cục, Ủy viên
ông Hải Văn Đinh, Chủ tịch Công đoàn Cục, Ủy viên
bà Hải Thị Mậu, Chuyên viên Văn phòng Cục, Ủy viên kiêm Thư ký
ông Hải Văn Kỷ, Trưởng phòng Tài vụ`

// councilAwards holds each award, and the unit or person who is proposed for it.
var councilAwards = [][2]string{
	{"Cờ thi đua của Bộ", "Trạm phao Hòn Ốc Xà Cừ"},
	{"Tập thể lao động xuất sắc", "Phòng Kỹ thuật đèn"},
	{"Chiến sĩ thi đua cấp Bộ", "Ông Đăng Văn Canh, Trạm trưởng Trạm phao Hòn Ốc Xà Cừ"},
	{"Bằng khen của Bộ trưởng", "Bà Đăng Thị Tân, Kỹ sư Phòng Kỹ thuật đèn"},
}

// The test holds the meeting of an awards council by keys, from an empty
// database. Its minutes number the members, tell the discussion as running text,
// and have one table of the units and persons with their awards.
func TestCouncil_MinutesHaveOneTableOfAwards(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := holdCouncilMeeting(t, "1234", "1234", "1234", "1234", "1234")
	s.completeCouncilMinutes()

	s.press("f7", "enter", "enter") // the export first compares her attendance with the record
	minutes, err := filepath.Glob(filepath.Join(s.exportDir, "*", "bien-ban-phien-hop.docx"))
	if err != nil || len(minutes) != 1 {
		t.Fatalf("exported %q, %v\n%s", minutes, err, s.term.Screen())
	}
	golden.RequireEqual(t, docxText(t, minutes[0]))
	proposal := export.Text(paper.Proposal(s.savedMeeting())[0])
	for _, want := range []string{"xuất sắc cho 01 tập thể:", "cấp Bộ cho 01 cá nhân:", "cho 01 trường hợp:"} {
		if !strings.Contains(proposal, want) {
			t.Errorf("%q is missing from\n%s", want, proposal)
		}
	}
}

func TestCouncil_TableGivesVotesThatDiffer(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := holdCouncilMeeting(t, "1234", "1234", "1234", "124", "12")
	minutes := export.Text(paper.Minutes(s.savedMeeting()))
	for _, row := range []string{
		"Số phiếu (trên 05)",
		"Chiến sĩ thi đua cấp Bộ\t03\t60%\tKhông đạt", "Bằng khen của Bộ trưởng\t04\t80%\tĐược đề nghị",
	} {
		if !strings.Contains(minutes, row) {
			t.Errorf("%q is missing from\n%s", row, minutes)
		}
	}
}

// holdCouncilMeeting returns a secretary who has held and closed the council's
// meeting, with the given ballot papers.
func holdCouncilMeeting(t *testing.T, papers ...string) *secretary {
	t.Helper()
	s := &secretary{t: t, clock: &atomic.Int64{}, exportDir: t.TempDir()}
	s.setClock(13, 0)
	s.openDatabase(filepath.Join(t.TempDir(), "thuky.db"))
	s.startUI()
	s.prepareCouncil()
	s.nominateCouncilAwards()
	s.conductCouncil(papers)
	return s
}

// prepareCouncil creates the meeting on the start screen, and enters its members,
// officers, letterhead and agenda.
func (s *secretary) prepareCouncil() {
	s.pickFromList("enter", "hop hoi dong")
	s.press("f4") // the sample agenda
	s.pressTimes(2, "shift+tab")
	s.fillForm("Hội đồng Thi đua - Khen thưởng Cục Phao tiêu", "Họp Hội đồng Thi đua - Khen thưởng Cục Phao tiêu",
		"Bộ Hải đăng", "2020", "14:00 18/12/2020", "Phòng họp số 2, trụ sở Cục Phao tiêu", "Vịnh Sao Biển")
	ids, err := s.store.IDs()
	if err != nil || len(ids) != 1 {
		s.t.Fatalf("%q, %v\n%s", ids, err, s.term.Screen())
	}
	s.meetingID = ids[0]
	s.press("f4")
	s.term.Paste(councilMembers)
	s.press("ctrl+s")
	s.giveVoters()
	s.press("f4")

	for _, officer := range []string{"giap", "mau"} { // the chair and the secretary
		s.press("f4")
		s.typeText(officer)
		s.press("ctrl+s")
	}
	s.pickFromList("f2", "the thuc")
	s.press("right", "right", "tab", "tab", "right", "ctrl+s") // đồng chí, with the place and date
	s.pickFromList("f2", "thong tin")
	s.pressTimes(14, "tab")
	s.fillForm("Cục Phao tiêu", "9")
	s.press(toAgenda)
	s.term.Paste("Bình xét")
	s.press("enter", "f4")                       // keep the proposed awards
	s.press("enter", "enter", "enter", "ctrl+s") // they have no limit, and each has its own nominees
	s.pickFromList("f2", "tat danh so")
	s.press("right", "ctrl+s")
}

// nominateCouncilAwards enters four awards with one candidate each. The share in
// favour is of the members present.
func (s *secretary) nominateCouncilAwards() {
	const proposedAwards = 2 // the meeting type comes with these
	s.press(toCandidates)
	for i, award := range councilAwards {
		if i < proposedAwards {
			s.press("ctrl+e")
		} else {
			s.press("ctrl+o")
		}
		s.typeText(award[0])
		s.press("tab", "0", "tab") // no limit on the seats
		if i >= proposedAwards {
			s.typeText("4/5")
		}
		s.press("tab", "right", "ctrl+s") // of those present
		s.press(plus)
		s.typeText(award[1])
		s.press("enter", "ctrl+y", "enter", "esc") // confirm the unknown name, and leave out who proposed it
		if i == 0 {
			s.press("right")
		}
	}
}

// conductCouncil calls the roll, notes the discussion, counts the combined ballot
// paper and closes the meeting.
func (s *secretary) conductCouncil(papers []string) {
	s.setClock(14, 0)
	s.press(toAgenda, "home", "enter", "enter") // open the meeting, without a projector
	s.press(toPeople, "end")
	s.pickFromList("enter", "vang co ly do")
	s.press("ctrl+a", toAgenda, "home", "delete", "enter", "space") // leave out the item's heading, and type under it
	s.typeText("Đồng chí chủ trì nhắc lại tiêu chuẩn của từng danh hiệu, hình thức khen thưởng và nêu thành tích " +
		"chính trong 04 hồ sơ. Các thành viên cho ý kiến về từng hồ sơ, lưu ý ưu tiên người làm việc tại các trạm " +
		"xa bờ.")
	s.press("esc", toCandidates)
	for range councilAwards {
		s.press("space", "left") // close the list
	}
	s.press(toVote, "home", "enter")
	s.issuePapers("5")
	s.enterPapers(papers...)
	s.press("ctrl+r", "enter", "enter")
	for range councilAwards[1:] {
		s.press("f4", "enter") // declare the next result
	}
	s.setClock(15, 20)
	s.press("f8", "enter")
	if m := s.savedMeeting(); m.Phase() != meeting.Ended {
		s.t.Fatalf("the meeting is %s\n%s", m.Phase(), s.term.Screen())
	}
}

// completeCouncilMinutes adds the subject, the purpose of the meeting and the
// reason for the absence, which only the secretary knows. It also moves the
// officers above the members.
func (s *secretary) completeCouncilMinutes() {
	s.press(toMinutes, "home", "ctrl+n")
	s.findInMinutes("Họp Hội đồng")
	s.press("ctrl+a")
	s.term.Paste("BIÊN BẢN\nHọp Hội đồng Thi đua - Khen thưởng Cục Phao tiêu\nVề việc xét thành tích công tác năm 2020")
	s.findInMinutes("trụ sở")
	s.press("end", "enter")
	s.typeText("Hội đồng họp để chọn những tập thể, cá nhân tiêu biểu của năm 2020, báo cáo Cục trưởng gửi Hội đồng " +
		"Thi đua - Khen thưởng Bộ thẩm định trước khi trình Bộ trưởng Bộ Hải đăng quyết định.")
	for _, officer := range []string{"Chủ trì:", "Thư ký:"} { // they precede the members
		s.findInMinutes(officer)
		s.pressTimes(2, "ctrl+up")
	}
	s.press("ctrl+f")
	s.typeText("Tài vụ")
	s.press("ctrl+r")
	s.typeText("Tài vụ (đi công tác)")
	s.press("enter", "esc")
	s.press("esc")
}

// findInMinutes moves the editor's cursor to the next occurrence of words.
func (s *secretary) findInMinutes(words string) {
	s.press("ctrl+f")
	s.typeText(words)
	s.press("esc")
}
