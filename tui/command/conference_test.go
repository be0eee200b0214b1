package command

import (
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/data/docxtest"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/internal/text"
)

// Members of the demo conference that the tests refer to.
const (
	danSu      = "Vụ Pháp luật dân sự - kinh tế"
	keHoach    = "Cục Kế hoạch - Tài chính"
	quocTe     = "Vụ Pháp luật quốc tế"
	phiaNam    = "Cục Công tác phía Nam"
	hopTac     = "Vụ Hợp tác quốc tế"
	congNghe   = "Cục Công nghệ thông tin"
	khenThuong = "Vụ Thi đua - Khen thưởng"
)

// openingNote is the note on the opening item, which the minutes must include.
const openingNote = "Đơn vị Trưởng Cụm tuyên bố lý do, giới thiệu đồng chí Phan Chí Hiếu."

// The test runs the whole conference of 18 December 2020 from the keyboard,
// with a simulated crash in the middle of the count.
func TestConference_RunsByKeyboard(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newSecretary(t, 13, 50)

	// In the roll call, one member is excused and one has not arrived yet.
	s.press(toPeople, "home")
	s.pressTimes(7, "space") // mark a member present and move to the next
	s.pickFromList("enter", "vang co ly do")
	s.press("down", "space", "space", "down", "space", "space")
	s.wantPresent(11)

	s.setClock(14, 0)
	s.beginItem("Ổn định tổ chức")
	s.setClock(14, 6)
	s.beginItem("Tuyên bố lý do")
	s.writeNote("space", openingNote)

	s.setClock(14, 10)
	s.beginItem("thông qua chương trình")
	s.carryMotion("Thông qua chương trình Hội nghị", "11")

	s.setClock(14, 17)
	s.beginItem("Báo cáo tổng kết")
	s.setClock(14, 21)
	s.press(toPeople, "home")
	s.pressTimes(10, "down")
	s.press("space")
	s.wantPresent(12)
	if m := s.savedMeeting(); !m.Late(memberNamed(m, congNghe)) || memberNamed(m, phiaNam).Status != meeting.Excused {
		t.Errorf("%+v, %+v", memberNamed(m, congNghe), memberNamed(m, phiaNam))
	}

	// Two speakers, five minutes each. The second runs over and is interrupted.
	s.setClock(14, 36)
	s.beginItem("Thảo luận")
	s.press(toSpeakers)
	s.addSpeaker("to chuc can bo", "phong trào thi đua giữa các đơn vị")
	s.addSpeaker("hop tac quoc te", "các đợt thi đua theo chuyên đề")
	s.press("home", "enter")
	s.advanceClock(4 * time.Minute)
	s.term.Want(text.FormatDuration(4 * time.Minute))
	s.press("enter")
	s.writeNote("ctrl+n", "Phong trào thi đua chưa đều.")
	s.press("down", "enter")
	s.advanceClock(2 * time.Minute)
	s.press("space")
	s.advanceClock(time.Minute) // the speaker's timer is paused
	s.press("space")
	s.advanceClock(4*time.Minute - time.Second)
	s.term.Want(text.ClockOver.In(lang.Vietnamese, text.FormatDuration(time.Minute)))
	s.press("enter")
	if m := s.savedMeeting(); m.Speeches[0].Elapsed(s.now()).Round(time.Minute) != 4*time.Minute ||
		m.Speeches[1].Elapsed(s.now()).Round(time.Minute) != 6*time.Minute {
		t.Errorf("speeches: %v", m.Speeches)
	}

	s.setClock(15, 0)
	s.beginItem("bảng điểm")
	s.carryMotion("Thông qua bảng điểm tự chấm, chấm chéo", "10 1 1")

	// Six members are nominated, one withdraws, and nominations close.
	s.setClock(15, 10)
	s.beginItem("Đề cử")
	s.press(toCandidates, "home")
	s.nominate("dan su", "")
	s.nominate("ke hoach", "Văn phòng Bộ")
	s.nominate("van de chung", "Vụ Tổ chức cán bộ")
	s.nominate("phap luat quoc te", "")
	s.nominate("hop tac quoc te", "")
	s.nominate("khen thuong", "Thanh tra Bộ")
	s.press("home", "down", "down", minus)
	s.typeText("để tập trung suy tôn các đơn vị khác")
	s.press("enter", "space")
	m := s.savedMeeting()
	candidates := candidateNames(m.Candidates(m.Elections[0]))
	if !slices.Equal(candidates, []string{danSu, keHoach, quocTe, hopTac, khenThuong}) {
		t.Fatalf("on the paper: %q", candidates)
	}
	if n := m.Elections[0].Nominees; len(n) != 6 || n[2].Standing != meeting.Withdrawn {
		t.Errorf("%d nominees, the third %s", len(n), n[2].Standing)
	}

	s.setClock(15, 20)
	s.beginItem("Bầu Tổ kiểm phiếu")
	s.carryMotion("Thông qua danh sách Tổ kiểm phiếu", "12")

	// The secret ballot. While the tellers count in another room, the Deputy Minister speaks.
	s.setClock(15, 27)
	s.beginItem("Bỏ phiếu")
	s.press(toVote, "home", "enter") // the first award, with no written votes
	s.issuePapers("12")
	s.enterPapers("1235", "1235")
	s.setClock(15, 35)
	s.press("esc", "tab") // in the list of votes, a digit would return to the count
	s.beginItem("Phát biểu chỉ đạo")
	s.press(toVote, "home", "enter")
	s.enterPapers("2345", "1235")
	s.press("enter", "enter", "ctrl+z") // confirm a blank ballot paper by mistake, then undo it
	s.enterPapers("123")

	// The program crashes while the sixth ballot paper is half marked.
	s.press("2", "3", "up", "up") // move the cursor back to the first name
	before := s.term.Screen()
	s = s.crashAndRestart()
	s.term.Want(text.PaperResumed[lang.Vietnamese])
	hint := regexp.MustCompile(`(gõ số tên đồng ý|Phiếu đang gõ dở).*`)
	if after := s.term.Screen(); hint.ReplaceAllString(after, "") != hint.ReplaceAllString(before, "") {
		t.Fatalf("before:\n%s\n\nafter:\n%s", before, after)
	}
	m = s.savedMeeting()
	if r := m.OpenRounds()[0]; m.RunningItem().Type != meeting.Directing || len(r.Papers) != 5 || *r.Issued != 12 {
		t.Fatalf("item %s, %d papers of %d", m.RunningItem().Name, len(r.Papers), *r.Issued)
	}

	s.enterPapers("5") // completes the sixth ballot paper: 2, 3 and 5
	s.enterPapers("1235", "12345", "1234", "1234", "1235", "1245")
	s.declareResult()
	s.wantElected(keHoach, quocTe, danSu, khenThuong)
	m = s.savedMeeting()
	if v := m.LastRound(m.Elections[0]).Verdict; v.Returned != 12 || v.InvalidReasons[tally.ReasonOverMarked] != 1 {
		t.Errorf("result for the first award: %+v", v)
	}

	// The winners become the candidates for the second award, in order of
	// votes.
	s.setClock(15, 49)
	s.press(toCandidates, "right", "space", toAgenda)
	s.beginItem("Bỏ phiếu")
	s.press(toVote, "home", "down", "enter")
	s.issuePapers("12")
	got := candidateNames(s.savedMeeting().OpenRounds()[0].Candidates)
	if !slices.Equal(got, []string{danSu, keHoach, quocTe, khenThuong}) {
		t.Fatalf("on the second paper: %q", got)
	}
	s.enterPapers("13", "13", "23", "13", "34", "13", "13", "24", "13", "1", "23", "13")
	s.declareResult()
	s.wantElected(quocTe, danSu)

	s.setClock(16, 11)
	s.beginItem("Công bố Quyết định")
	s.press(toDecisions, "ctrl+o")
	s.fillForm("Bạch Quốc An", "Phan Anh Tuấn")
	if h := s.savedMeeting().Heads; h == nil || h.Head.Name != "Bạch Quốc An" || h.Deputies[0].Name != "Phan Anh Tuấn" {
		t.Fatalf("heads: %+v", h)
	}

	s.setClock(16, 16)
	s.beginItem("Ký giao ước")
	s.press(toDecisions, "right", "ctrl+a")
	if m := s.savedMeeting(); m.Signed() != 12 || memberNamed(m, phiaNam).Signed {
		t.Errorf("%d have signed", m.Signed())
	}

	s.setClock(16, 24)
	s.beginItem("Phát biểu chỉ đạo")
	s.press(toDecisions, "right", plus)
	s.fillForm("Phát hiện và nhân rộng các điển hình tiên tiến", "Các đơn vị thuộc Cụm", "", "31/3/2021")
	action := s.savedMeeting().Actions[0] // By is empty because nobody had the floor
	if action.Owner != "Các đơn vị thuộc Cụm" || action.Due != "2021-03-31" || action.By != "" {
		t.Errorf("action: %+v", action)
	}

	s.setClock(16, 40)
	s.beginItem("Thông qua biên bản")
	s.carryMotion("Thông qua biên bản Hội nghị", "12")
	s.setClock(16, 50)
	s.press("f8", "enter")
	if m := s.savedMeeting(); m.Phase() != meeting.Ended {
		t.Fatalf("the meeting is %s", m.Phase())
	}

	s.press("f7", "t", "u", "n", "g", "enter", "end", "ctrl+a", "enter") // export every document in every format
	markdown, docx := s.exportedMinutesPath("md"), docxText(t, s.exportedMinutesPath("docx"))
	checkConferenceMinutes(t, "Markdown", string(readFile(t, markdown)))
	checkConferenceMinutes(t, "DOCX", docx)
	s.wantVoteCounts(markdown, docx, 0, map[string]int{danSu: 9, keHoach: 11, quocTe: 10, hopTac: 4, khenThuong: 8})
	s.wantVoteCounts(markdown, docx, 1, map[string]int{keHoach: 3, quocTe: 10, danSu: 8, khenThuong: 2})
}

// checkConferenceMinutes checks that the text of the minutes has the main facts
// of the conference. format is used in failure messages.
func checkConferenceMinutes(t *testing.T, format, minutes string) {
	t.Helper()
	for _, want := range []string{
		openingNote, "có mặt 12", congNghe, "14 giờ 21", "xin rút", "Phong trào thi đua chưa đều.",
		"Đồng ý: 11; không đồng ý: 0; không ý kiến: 0", "Đồng ý: 10; không đồng ý: 01; không ý kiến: 01",
		"phát ra: 12; thu về: 12; hợp lệ: 11; không hợp lệ: 01", "phát ra: 12; thu về: 12; hợp lệ: 12; không hợp lệ: 0",
		"Bạch Quốc An", "Phan Anh Tuấn", "12 trên 13", "ngày 31 tháng 3 năm 2021", "16 giờ 50",
		"04 đơn vị: " + strings.Join([]string{keHoach, quocTe, danSu, khenThuong}, "; "),
		"02 đơn vị: " + quocTe + "; " + danSu,
	} {
		if !strings.Contains(minutes, want) {
			t.Errorf("the minutes as %s do not say %q", format, want)
		}
	}
}

// wantPresent checks that n of the 13 members are present, and that they form a
// quorum.
func (s *secretary) wantPresent(n int) {
	s.t.Helper()
	if q := s.savedMeeting().Quorum(); q.Present != n || q.Members != 13 || !q.Met {
		s.t.Fatalf("quorum %+v\n%s", q, s.term.Screen())
	}
}

// wantElected checks the winners of the last vote, in descending order of
// votes, both in the database and on the screen.
func (s *secretary) wantElected(want ...string) {
	s.t.Helper()
	m := s.savedMeeting()
	v := m.Rounds[len(m.Rounds)-1].Verdict
	if !slices.Equal(v.Elected, want) || v.Status != tally.Decided || !v.Balanced {
		s.t.Fatalf("elected %q, %s", v.Elected, v.Status)
	}
	if s.mirrored { // no winner is revealed yet
		s.term.Want(name.Capitalise(text.ReadNext.In(lang.Vietnamese, 1)))
		s.term.WantNot(want...)
		return
	}
	s.term.Want(want...)
}

// exportedMinutesPath returns the path of the exported minutes with the given
// extension. It fails the test unless there is exactly one such file.
func (s *secretary) exportedMinutesPath(extension string) string {
	s.t.Helper()
	found, err := filepath.Glob(filepath.Join(s.exportDir, "*", "bien-ban-hoi-nghi."+extension))
	if err != nil || len(found) != 1 {
		s.t.Fatalf("%q, %v\n%s", found, err, s.term.Screen())
	}
	return found[0]
}

// wantVoteCounts checks each candidate's votes in the results table with the
// given index. markdown is the path of the Markdown minutes, and docx is the
// text of the DOCX minutes.
func (s *secretary) wantVoteCounts(markdown, docx string, table int, want map[string]int) {
	s.t.Helper()
	page := string(readFile(s.t, markdown))
	headers := regexp.MustCompile(`(?m)^\|.*\| Đồng ý \|.*$`).FindAllStringIndex(page, -1)
	if len(headers) <= table {
		s.t.Fatalf("%d tables of results", len(headers))
	}
	rows, _, _ := strings.Cut(page[headers[table][0]:], "\n\n")
	for name, votes := range want {
		row := regexp.MustCompile(`(?m)^\| \d+ \| ` + regexp.QuoteMeta(name) + ` \| (\d+) \|`).FindStringSubmatch(rows)
		if row == nil || row[1] != strconv.Itoa(votes) {
			s.t.Errorf("%s has %d, the minutes say %q", name, votes, row)
		}
		if cells := "\n" + name + "\n" + strconv.Itoa(votes) + "\n"; !strings.Contains(docx, cells) {
			s.t.Errorf("the DOCX has no cells %q", cells)
		}
	}
}

func memberNamed(m *meeting.Meeting, name string) *meeting.Unit {
	i := slices.IndexFunc(m.Units, func(u *meeting.Unit) bool { return u.Name == name })
	return m.Units[i]
}

func candidateNames(list []meeting.Candidate) []string {
	var out []string
	for _, c := range list {
		out = append(out, c.Name)
	}
	return out
}

// docxText returns the text of the DOCX file at path, with one line for each
// paragraph.
func docxText(t *testing.T, path string) string {
	t.Helper()
	return docxtest.Text(t, readFile(t, path))
}
