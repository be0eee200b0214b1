package command

import (
	"archive/zip"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/text"
)

// The units whose names the story needs.
const (
	danSu      = "Vụ Pháp luật dân sự - kinh tế"
	keHoach    = "Cục Kế hoạch - Tài chính"
	quocTe     = "Vụ Pháp luật quốc tế"
	phiaNam    = "Cục Công tác phía Nam"
	hopTac     = "Vụ Hợp tác quốc tế"
	congNghe   = "Cục Công nghệ thông tin"
	khenThuong = "Vụ Thi đua - Khen thưởng"
)

// welcome is what the minutes say of the opening.
const welcome = "Đơn vị Trưởng Cụm tuyên bố lý do, giới thiệu đồng chí Phan Chí Hiếu."

// The whole conference of 18 December 2020, by nothing but keys. In the middle of the count the program is killed.
func TestTheConferenceOf2020(t *testing.T) {
	t.Parallel()
	s := atTheTable(t, 13, 50)

	// The roll call: one is excused, one is not there yet.
	s.press("2", "home")
	s.times(7, "space") // each unit present, and on to the next
	s.choose("enter", "vang co ly do")
	s.press("down", "space", "space", "down", "space", "space")
	s.present(11)

	s.at(14, 0)
	s.begin("Ổn định tổ chức")
	s.at(14, 6)
	s.begin("Tuyên bố lý do")
	s.write("space", welcome)

	s.at(14, 10)
	s.begin("thông qua chương trình")
	s.motion("Thông qua chương trình Hội nghị", "11")

	s.at(14, 17)
	s.begin("Báo cáo tổng kết")
	s.at(14, 21)
	s.press("2", "home")
	s.times(10, "down")
	s.press("space")
	s.present(12)
	if m := s.meeting(); !m.Late(unit(m, congNghe)) || unit(m, phiaNam).Status != meeting.Excused {
		t.Errorf("%+v, %+v", unit(m, congNghe), unit(m, phiaNam))
	}

	// Two speakers, five minutes each. The second runs over and is interrupted.
	s.at(14, 36)
	s.begin("Thảo luận")
	s.press("3")
	s.speaker("to chuc can bo", "phong trào thi đua giữa các đơn vị")
	s.speaker("hop tac quoc te", "các đợt thi đua theo chuyên đề")
	s.press("home", "enter")
	s.wait(4 * time.Minute)
	s.term.Want(text.FormatDuration(4 * time.Minute))
	s.press("enter")
	s.write("ctrl+n", "Phong trào thi đua chưa đều.")
	s.press("down", "enter")
	s.wait(2 * time.Minute)
	s.press("space")
	s.wait(time.Minute) // the clock stands
	s.press("space")
	s.wait(4*time.Minute - time.Second)
	s.term.Want(text.ClockOver.In(lang.Vietnamese, text.FormatDuration(time.Minute)))
	s.press("enter")
	if m := s.meeting(); m.Speeches[0].Elapsed(s.now()).Round(time.Minute) != 4*time.Minute ||
		m.Speeches[1].Elapsed(s.now()).Round(time.Minute) != 6*time.Minute {
		t.Errorf("speeches: %v", m.Speeches)
	}

	s.at(15, 0)
	s.begin("bảng điểm")
	s.motion("Thông qua bảng điểm tự chấm, chấm chéo", "10 1")

	// Six are nominated, one withdraws, the list is closed.
	s.at(15, 10)
	s.begin("Đề cử")
	s.press("4", "home")
	s.nominate("dan su", "")
	s.nominate("ke hoach", "Văn phòng Bộ")
	s.nominate("van de chung", "Vụ Tổ chức cán bộ")
	s.nominate("phap luat quoc te", "")
	s.nominate("hop tac quoc te", "")
	s.nominate("khen thuong", "Thanh tra Bộ")
	s.press("home", "down", "down", "-")
	s.typed("để tập trung suy tôn các đơn vị khác")
	s.press("enter", "space")
	m := s.meeting()
	if got := names(m.Candidates(m.Titles[0])); !slices.Equal(got, []string{danSu, keHoach, quocTe, hopTac, khenThuong}) {
		t.Fatalf("on the paper: %q", got)
	}
	if n := m.Titles[0].Nominees; len(n) != 6 || n[2].Standing != meeting.Withdrawn {
		t.Errorf("%d nominees, the third %s", len(n), n[2].Standing)
	}

	s.at(15, 20)
	s.begin("Bầu Tổ kiểm phiếu")
	s.motion("Thông qua danh sách Tổ kiểm phiếu", "12")

	// The secret ballot. While the tellers count in another room, the Deputy Minister speaks.
	s.at(15, 27)
	s.begin("Bỏ phiếu")
	s.press("5", "home", "enter", "enter") // the first title; nobody votes in writing
	s.issue("12")
	s.papers("1235", "1235")
	s.at(15, 35)
	s.press("esc")
	s.begin("Phát biểu chỉ đạo")
	s.press("5", "home", "enter")
	s.papers("2345", "1235")
	s.press("enter", "enter", "ctrl+z") // a blank paper, which is asked about, entered by mistake all the same
	s.papers("123")

	// The sixth paper is half marked, and the program is gone.
	s.press("2", "3", "up", "up") // the hand back on the first name
	was := s.term.Screen()
	s = s.killedAndStartedAgain()
	if is := s.term.Screen(); is != was {
		t.Fatalf("before:\n%s\n\nafter:\n%s", was, is)
	}
	m = s.meeting()
	if r := m.OpenRounds()[0]; m.RunningItem().Part != meeting.Directing || len(r.Papers) != 5 || *r.Issued != 12 {
		t.Fatalf("item %s, %d papers of %d", m.RunningItem().Name, len(r.Papers), *r.Issued)
	}

	s.papers("5") // the sixth agrees to 2, 3 and 5
	s.papers("1235", "12345", "1234", "1234", "1235", "1245")
	s.declare("ctrl+r")
	s.elected(keHoach, quocTe, danSu, khenThuong)
	m = s.meeting()
	if v := m.LastRound(m.Titles[0]).Verdict; v.Returned != 12 || v.InvalidReasons[tally.ReasonOverMarked] != 1 {
		t.Errorf("of the first title: %+v", v)
	}

	// Its winners are the candidates of the second title, in the order of the result.
	s.at(15, 49)
	s.press("4", "right", "space", "1")
	s.begin("Bỏ phiếu")
	s.press("5", "home", "down", "enter", "enter")
	if got := names(s.meeting().OpenRounds()[0].Candidates); !slices.Equal(got, []string{keHoach, quocTe, danSu, khenThuong}) {
		t.Fatalf("on the second paper: %q", got)
	}
	s.issue("12")
	s.papers("23", "23", "12", "23", "24", "23", "23", "14", "23", "3", "12", "23")
	s.declare("ctrl+r")
	s.elected(quocTe, danSu)

	s.at(16, 11)
	s.begin("Công bố Quyết định")
	s.press("6", "ctrl+o", "shift+tab") // the form begins at the name
	s.fields("ông", "Bạch Quốc An", "Vụ trưởng Vụ Pháp luật quốc tế", "ông", "Phan Anh Tuấn",
		"Cục trưởng Cục Kế hoạch - Tài chính")
	if h := s.meeting().Heads; h == nil || h.Head.Name != "Bạch Quốc An" || h.Deputies[0].Name != "Phan Anh Tuấn" {
		t.Fatalf("heads: %+v", h)
	}

	s.at(16, 16)
	s.begin("Ký giao ước")
	s.press("6", "right", "ctrl+a")
	if m := s.meeting(); m.Signed() != 12 || unit(m, phiaNam).Signed {
		t.Errorf("%d have signed", m.Signed())
	}

	s.at(16, 24)
	s.begin("Phát biểu chỉ đạo")
	s.press("6", "right", "+")
	s.fields("Phát hiện và nhân rộng các điển hình tiên tiến", "Các đơn vị thuộc Cụm", "", "31/3/2021")
	if d := s.meeting().Directives[0]; d.Owner != "Các đơn vị thuộc Cụm" || d.Due != "2021-03-31" || d.By != "" { // nobody had the floor
		t.Errorf("directive: %+v", d)
	}

	s.at(16, 40)
	s.begin("Thông qua biên bản")
	s.motion("Thông qua biên bản Hội nghị", "12")
	s.at(16, 50)
	s.press("f8", "enter")
	if m := s.meeting(); m.Phase() != meeting.Ended {
		t.Fatalf("the meeting is %s", m.Phase())
	}

	s.press("f7", "t", "u", "n", "g", "enter", "end", "ctrl+a", "enter") // every paper, in every format
	markdown, docx := s.exported("md"), wordsOf(t, s.exported("docx"))
	told(t, "Markdown", string(read(t, markdown)))
	told(t, "DOCX", docx)
	s.counted(markdown, docx, 0, map[string]int{danSu: 9, keHoach: 11, quocTe: 10, hopTac: 4, khenThuong: 8})
	s.counted(markdown, docx, 1, map[string]int{keHoach: 3, quocTe: 10, danSu: 8, khenThuong: 2})
}

// told checks what the minutes say of the whole conference.
func told(t *testing.T, paper, said string) {
	t.Helper()
	for _, want := range []string{
		welcome, "có mặt 12", congNghe, "14 giờ 21", "xin rút", "Phong trào thi đua chưa đều.",
		"Đồng ý: 11; không đồng ý: 0; không ý kiến: 0", "Đồng ý: 10; không đồng ý: 01; không ý kiến: 01",
		"phát ra: 12; thu về: 12; hợp lệ: 11; không hợp lệ: 01", "phát ra: 12; thu về: 12; hợp lệ: 12; không hợp lệ: 0",
		"Bạch Quốc An", "Phan Anh Tuấn", "12 trên 13", "ngày 31 tháng 3 năm 2021", "16 giờ 50",
		"04 đơn vị: " + strings.Join([]string{keHoach, quocTe, danSu, khenThuong}, "; "),
		"02 đơn vị: " + quocTe + "; " + danSu,
	} {
		if !strings.Contains(said, want) {
			t.Errorf("the minutes as %s do not say %q", paper, want)
		}
	}
}

func (s *secretary) present(n int) {
	s.t.Helper()
	if q := s.meeting().Quorum(); q.Present != n || q.Members != 13 || !q.Met {
		s.t.Fatalf("quorum %+v\n%s", q, s.term.Screen())
	}
}

// elected checks the last result, from most agreements to fewest, on the disk and on the screen.
func (s *secretary) elected(want ...string) {
	s.t.Helper()
	m := s.meeting()
	v := m.Rounds[len(m.Rounds)-1].Verdict
	if !slices.Equal(v.Elected, want) || v.Status != tally.Decided || !v.Balanced {
		s.t.Fatalf("elected %q, %s", v.Elected, v.Status)
	}
	s.term.Want(want...)
}

// exported finds the minutes of that kind, of which one must have been written.
func (s *secretary) exported(extension string) string {
	s.t.Helper()
	found, err := filepath.Glob(filepath.Join(s.out, "*", "bien-ban-hoi-nghi."+extension))
	if err != nil || len(found) != 1 {
		s.t.Fatalf("%q, %v\n%s", found, err, s.term.Screen())
	}
	return found[0]
}

// counted checks the votes for each name in one of the tables of results, in both forms of the minutes.
func (s *secretary) counted(markdown, docx string, table int, want map[string]int) {
	s.t.Helper()
	page := string(read(s.t, markdown))
	heads := regexp.MustCompile(`(?m)^\|.*\| Đồng ý \|.*$`).FindAllStringIndex(page, -1)
	if len(heads) <= table {
		s.t.Fatalf("%d tables of results", len(heads))
	}
	rows, _, _ := strings.Cut(page[heads[table][0]:], "\n\n")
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

func unit(m *meeting.Meeting, name string) *meeting.Unit {
	i := slices.IndexFunc(m.Units, func(u *meeting.Unit) bool { return u.Name == name })
	return m.Units[i]
}

func names(list []meeting.Candidate) []string {
	var out []string
	for _, c := range list {
		out = append(out, c.Name)
	}
	return out
}

// wordsOf gives what a DOCX says, without its markup; a paragraph is a line.
func wordsOf(t *testing.T, path string) string {
	t.Helper()
	z, err := zip.OpenReader(path)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = z.Close() }()
	f, err := z.Open("word/document.xml")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()
	markup, err := io.ReadAll(f)
	if err != nil {
		t.Fatal(err)
	}
	lines := strings.NewReplacer("\n", "", "</w:p>", "\n").Replace(string(markup))
	return regexp.MustCompile(`<[^>]*>`).ReplaceAllString(lines, "")
}
