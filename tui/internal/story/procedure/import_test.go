package procedure_test

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

func TestChooseFile_DropsLateListAfterOpeningMeeting(t *testing.T) {
	s := story.Open(t, story.Created(3)).WithTimers(story.StartAtHome)
	s.HoldCommands()
	s.Press("down", "down", "enter")
	s.AllowNewCommands()
	s.Pause(10 * time.Second) // keys wait no longer
	s.Press("home", "enter")  // Open the existing meeting instead.
	s.ReleaseCommands()
	s.Want("Chưa khai mạc")
	s.WantNot(story.Truncate(text.RosterPick[lang.Vietnamese], 10))
}

func TestImport_DropsLateFileAfterOpeningMeeting(t *testing.T) {
	s := story.Open(t, story.Created(3)).WithTimers(story.StartAtHome)
	s.SetRosterFile("/nhà/a.xlsx", story.Roster(story.RosterHeader, []string{"1", "Đơn vị lạ", "", "", "", ""}))
	s.Find("tu tep")
	s.Pause(time.Second)
	s.Press("enter")
	s.Pause(time.Second)
	s.Press("down") // It is a list of members.
	s.HoldCommands()
	s.Press("enter")          // Import into a new meeting.
	s.Pause(11 * time.Second) // keys wait no longer
	s.AllowNewCommands()
	s.Press("home", "enter")
	s.ReleaseCommands()
	s.Want("Chưa khai mạc")
	s.WantNot("Đơn vị lạ")
	s.Assert(len(s.MeetingIDs()) == 1 && len(s.M().Units) == 3,
		"the meetings are %v, with %d members", s.MeetingIDs(), len(s.M().Units))
}

// The import is planned again on Enter, so it sees events that were recorded
// after the preview opened.
func TestImport_UsesCurrentMeetingState(t *testing.T) {
	s := story.Open(t, story.Created(3)).WithTimers()
	s.SetRosterFile("/nhà/a.xlsx",
		story.Roster(story.RosterHeader, []string{"1", "Thanh tra Bộ", "ông Nguyễn Văn An", "Chánh Thanh tra", "", ""}))
	s.Show(ui.AttendanceScreen).Press("ctrl+o")
	s.HoldCommands()
	s.Press("enter")
	s.AllowNewCommands()
	s.Pause(10 * time.Second) // keys wait no longer
	s.Press("+", "Thanh tra Bộ").HoldCommands()
	s.Press("ctrl+s")
	s.RunNextHeld()          // Import into a new meeting.
	s.Want("+ Thanh tra Bộ") // The new member has not been saved yet.
	s.ReleaseCommands()
	s.Press("4", "enter")
	s.WantText(text.RosterImported, 0, 1)
	units := s.M().Units
	s.Assert(len(units) == 4 && units[3].Name == "Thanh tra Bộ" && units[3].Representative.Name == "Nguyễn Văn An",
		"the members are %+v", units)
}

// A new meeting that takes several events is created completely or not at all,
// whichever write fails. A retry creates exactly one meeting.
func TestNewMeeting_IsAtomic(t *testing.T) {
	closedMeeting := append(story.Begun(3, 3),
		meeting.ActionGiven{
			ID: "k1", Text: "Kiện toàn Hội đồng", Owner: "Các đơn vị",
		},
		meeting.Closed{})
	for _, tc := range []struct {
		name    string
		before  []meeting.Body
		prepare func(s *story.Story) // presses every key but the last
		key     string               // the last key, which saves
		check   func(m *meeting.Meeting) bool
	}{
		{
			"by its name", nil, func(s *story.Story) { s.Press("enter", "enter", "f4", "Cụm 2") }, "ctrl+s",
			func(m *meeting.Meeting) bool {
				return m.Info.Organisation == "Cụm 2"
			},
		},
		{"from a list", nil, func(s *story.Story) {
			s.SetRosterFile("/nhà/a.xlsx",
				story.Roster(story.RosterHeader, []string{"1", "Văn phòng Bộ", "", "", "", "97"}))
			s.Press("down", "enter", "enter", "enter", "1", "enter", "f4", "Cụm 2")
		}, "ctrl+s", func(m *meeting.Meeting) bool { p, ok := m.Total(m.Units[0].ID); return ok && p == 9700 }},
		{"from last year", closedMeeting, func(s *story.Story) {
			s.Press("f4", "f4", "f4", "17/12/2021")
			s.WantText(text.NewPlace)
		}, "ctrl+s", func(m *meeting.Meeting) bool { return len(m.Actions) == 1 }},
	} {
		for _, f := range []story.Failure{
			{Err: story.ErrDisk},
			{Err: story.ErrDisk, After: 1},
			{Err: story.ErrDisk, After: 2},
			{Err: story.ErrDisk, After: 3},
			{Err: story.ErrDisk, Written: true},
		} {
			t.Run(tc.name, func(t *testing.T) {
				s := story.Open(t, tc.before, story.StartAtHome)
				existing := len(s.MeetingIDs())
				isComplete := func() bool {
					ids := s.MeetingIDs()
					return len(ids) == existing+1 && tc.check(s.Backend.Replay(t, ids[existing]))
				}
				tc.prepare(s)
				s.Backend.Fail(f)
				s.Press(tc.key)
				s.Backend.Fail()
				s.Assert(len(s.MeetingIDs()) == existing || isComplete(), "part of a meeting was made")
				if len(s.MeetingIDs()) == existing {
					s.WantText(text.SaveFailed)
					s.Press("esc", tc.key) // The form still has its input.
				}
				s.Want("Chuẩn bị · ")
				s.Assert(isComplete(), "the meetings are %v", s.MeetingIDs())
			})
		}
	}
}

func TestPreview_SwitchesWorksheet(t *testing.T) {
	s := story.Open(t, story.Created(1))
	first := story.Roster(story.RosterHeader, []string{"1", "Thanh tra Bộ", "", "", "", ""})
	second := story.Roster(story.RosterHeader, []string{"1", "Báo Pháp luật", "", "", "", ""})
	first.Sheets, first.Unread = []string{"Năm 2020", "Năm 2021"}, []string{"Ghi chép"}
	first.Sheet, second.Sheet, second.Sheets = "Năm 2020", "Năm 2021", first.Sheets
	s.Backend.Rosters = map[string]roster.Roster{
		"/nhà/a.xlsx": first, "/nhà/a.xlsxNăm 2021": second, "/nhà/a.xlsxNăm 2020": first,
	}
	s.Show(ui.AttendanceScreen).Press("ctrl+o")
	s.Press("enter") // The fake lists each worksheet as a file; the first is the workbook.
	s.WantText(text.RosterWorksheets, "Năm 2021")
	s.Want("+ Thanh tra Bộ")
	s.Press("tab")
	s.Want("+ Báo Pháp luật")
	s.WantText(text.RosterWorksheets, "Năm 2020")
	s.Press("tab")
	s.Want("+ Thanh tra Bộ")
	s.Press("tab", "2", "enter")
	s.Assert(len(s.M().Units) == 2 && s.M().Units[1].Name == "Báo Pháp luật", "the members are %+v", s.M().Units)
}

// The n key visits each row with a problem in turn, and the problem is shown in
// full even if its line wraps.
func TestPreview_JumpsToNextProblem(t *testing.T) {
	s := story.Open(t, story.Created(1))
	lines := [][]string{story.RosterHeader}
	for i := range 200 {
		phone := ""
		if i == 60 || i == 198 {
			phone = "gọi sau " + strconv.Itoa(i)
		}
		lines = append(lines, []string{
			strconv.Itoa(i + 1), "Phòng Giáo dục và Đào tạo số " + strconv.Itoa(i+1), "ông Nguyễn Văn Bình",
			"Trưởng phòng", phone, "97",
		})
	}
	s.SetRosterFile("/nhà/a.xlsx", story.Roster(lines...))
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter")
	s.Want("+ Phòng Giáo dục và Đào tạo số 61", "“gọi sau 60”")
	s.Press("n")
	s.Want("+ Phòng Giáo dục và Đào tạo số 199", "“gọi sau 198”")
	s.Press("n")
	s.Want("“gọi sau 60”")
	s.Press("end", "n")
	s.Want("“gọi sau 60”")
}

// A total that differs from the sum of the imported scores and an unknown
// column are both reported in the preview and again after the import.
func TestPreview_WarnsAboutWrongTotalAndUnknownColumn(t *testing.T) {
	s := story.Open(t, story.Created(1))
	s.SetRosterFile("/nhà/a.xlsx",
		story.Roster([]string{"STT", "Đơn vị", "Tự chấm", "Thẩm định", "Điểm nóng", "Tổng điểm"},
			[]string{"1", "Vụ A", "90", "91", "1", "91"}, []string{"2", "Vụ B", "80", "81", "1", "81"},
			[]string{"3", "Vụ C", "70", "71", "1", "141"}))
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter")
	s.WantText(text.RosterLeftOut, "Điểm nóng")
	s.Want("chưa rõ nội dung")
	s.Press("n")
	s.Want("+ Vụ C", "ô F4: tổng trong danh sách là 141, nhưng cộng các cột được 71")
	s.WantNoEvents(func() { s.Press("4", "enter") }) // The first Enter only warns.
	s.WantText(text.RosterSure)
	s.Press("enter")
	s.WantMessage("Không lấy: 1 cột. Có 1 tổng không khớp.")
	s.Assert(len(s.M().Units) == 4, "the members are %+v", s.M().Units)
	total, _ := s.M().Total(s.M().Units[3].ID)
	s.Assert(total == 7100, "the total is %v", total)
}

func TestPreview_AsksWhichColumnHasNames(t *testing.T) {
	s := story.Open(t, story.Created(1))
	r, err := roster.Find([]roster.Sheet{{File: "a", Lines: []roster.Line{
		{Number: 1, Cells: []string{"Alpha 1", "7"}}, {Number: 2, Cells: []string{"Beta 2", "9"}},
	}}}, "")
	s.Assert(errors.Is(err, roster.ErrNoHeader), "the list was recognised: %v", err)
	s.SetRosterFile("/nhà/a.xlsx", r)
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter")
	s.WantText(text.RosterNoUnit)
	s.Press("1", "right", "0", "3", "enter")
	s.Assert(len(s.M().Units) == 3 && s.M().Units[1].Name == "Alpha 1", "the members are %+v", s.M().Units)
}

// The +, - and Space keys decide whether a doubtful or skipped row is a member.
// The choice affects only that row and applies to the import.
func TestPreview_IncludesAndExcludesRows(t *testing.T) {
	s := story.Open(t, story.Created(1))
	s.SetRosterFile("/nhà/a.csv",
		story.Roster([]string{"Đơn vị", "Người đại diện"}, []string{"KHỐI SỞ", ""}, []string{"Sở A", "Lê A"},
			[]string{"Sở B", "Lê B"}, []string{"Sở C", ""}, []string{"Tổng cộng", ""}, []string{"Người lập", ""},
			[]string{"Lê Ký", ""}))
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter", "9", "enter") // A wrong number reveals the counts.
	s.WantText(text.RosterCount, 7, 4)
	s.Want("+ KHỐI SỞ (chỉ có tên)") // the row under the cursor
	s.Press("+")                     // It is already included.
	s.WantText(text.RosterCount, 7, 4)
	s.Press("-")
	s.WantText(text.RosterCount, 7, 3)
	s.Press("n")
	s.Want("+ Sở C (chỉ có tên)")
	s.Press("end", "+")
	s.Want("+ Lê Ký")
	s.WantText(text.RosterCount, 7, 4)
	s.Press("space") // Exclude it again.
	s.WantText(text.RosterCount, 7, 3)
	s.Press("4", "enter")
	var names []string
	for _, u := range s.M().Units[1:] {
		names = append(names, u.Name)
	}
	s.Assert(slices.Equal(names, []string{"Sở A", "Sở B", "Sở C"}), "the members are %q", names)
	s.Press("ctrl+z")
	s.Assert(len(s.M().Units) == 1, "after undo the members are %+v", s.M().Units)
}

// A list in which no member was detected still has a preview, so that the user
// can include rows by hand.
func TestPreview_IncludesRowsWhenNoneDetected(t *testing.T) {
	s := story.Open(t, story.Created(1))
	s.SetRosterFile("/nhà/a.csv", story.Roster([]string{"Đơn vị"}, []string{"I. Sở A"}, []string{"II. Sở B"}))
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter")
	s.WantText(text.RosterEmpty)
	s.Press("enter", "+", "down", "+")
	s.Press("3", "enter")
	s.Assert(len(s.M().Units) == 3, "the members are %+v", s.M().Units)
}

// A digit assigns a meaning to an unknown column, including a missing column of
// members. The meaning is remembered for the next import.
func TestPreview_AssignsAndRemembersColumnMeaning(t *testing.T) {
	s := story.Open(t, story.Created(1))
	s.SetRosterFile("/nhà/a.xlsx",
		story.Roster([]string{"Nhóm", "Cán bộ đi họp", "Điểm nóng"}, []string{"Khoa Nội", "Nguyễn Văn A", "91"},
			[]string{"Khoa Ngoại", "Trần Thị B", "92"}))
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter")
	s.WantText(text.RosterLeftOut, "Nhóm")
	s.Press("right", "1", "2", "6") // Each digit moves on to the next unresolved column.
	s.Assert(len(s.Backend.Settings[roster.SettingKey]) == 0, "the headings were saved before the import")
	s.Want("+ Khoa Nội · Nguyễn Văn A · Điểm nóng 91")
	s.Press("3", "enter")
	s.Assert(len(s.M().Units) == 3 && s.M().Units[2].Representative.Name == "Trần Thị B", "the members are %+v",
		s.M().Units)

	s.SetRosterFile("/nhà/b.xlsx", story.Roster([]string{"Nhóm", "Cán bộ đi họp"}, []string{"Khoa Sản", "Lê C"}))
	s.Press("ctrl+o", "enter")
	s.Want("+ Khoa Sản · Lê C")
}

func TestPreview_AsksForMemberColumn(t *testing.T) {
	s := story.Open(t, story.Created(1))
	s.SetRosterFile("/nhà/a.xlsx", story.Roster([]string{"Nhóm", "Điểm"}, []string{"Khoa Nội", "91"}))
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter", "f4") // There is nothing to import yet.
	s.WantText(text.RosterNoUnit)
	s.Press("1").Want("+ Khoa Nội")
}

// wideRoster returns a list of eight members and the given number of criteria
// with long names. Each criterion has one or two columns. The scores of the
// last two members exceed the maximum.
func wideRoster(criteria, columns int) roster.Roster {
	names := []string{
		"Thực hiện nhiệm vụ chính trị được giao trong năm", "Công tác xây dựng Đảng, đoàn thể và đời sống",
		"Phong trào thi đua và các cuộc vận động lớn", "Công tác cải cách hành chính, chuyển đổi số",
		"Chế độ thông tin, báo cáo định kỳ, đột xuất", "Nhân điển hình tiên tiến, gương người tốt",
		"Sáng kiến, đề tài nghiên cứu khoa học", "Kỷ luật, kỷ cương, văn hóa công sở",
		"Hoạt động của Cụm thi đua trong năm", "Công tác kiểm tra, giám sát nội bộ",
	}
	top, below := []string{"STT", "Đơn vị", "Đại diện"}, []string{"", "", ""}
	for _, name := range names[:criteria] {
		top, below = append(top, name+" (tối đa 10)"), append(below, "Tự chấm")
		if columns == 2 {
			top, below = append(top, ""), append(below, "Thẩm định")
		}
	}
	lines := [][]string{top}
	if columns == 2 {
		lines = append(lines, below)
	}
	for i := range 8 {
		line := []string{strconv.Itoa(i + 1), "Vụ " + strconv.Itoa(i+1), "Ông Bùi Văn " + string(rune('A'+i))}
		for range columns * criteria {
			line = append(line, map[bool]string{true: "12", false: "9"}[i >= 6])
		}
		lines = append(lines, line)
	}
	return story.Roster(lines...)
}

// However many columns a list has, the preview shows the cursor's column with
// its meaning, the cursor's row with its problem, the question and the keys.
func TestPreview_CursorStaysVisibleInWideList(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {60, 18}, {120, 36}} {
		t.Run(fmt.Sprintf("%dx%d", size[0], size[1]), func(t *testing.T) {
			s := story.Open(t, nil)
			s.SetRosterFile("/nhà/rộng.csv", wideRoster(10, 2))
			s.Resize(size[0], size[1])
			s.Press("down", "enter", "enter", "enter")
			for _, row := range []string{"7", "8", "7"} {
				s.Want("Vụ "+row, "12 điểm vượt mức tối đa 10", "biểu quyết?", "Lấy (Enter)")
				if size[1] > 18 { // a lower window shows more rows instead
					s.Want("+ Vụ "+row, "40 ô điểm")
				}
				s.Press("n")
			}
			for range 30 {
				s.Press("right")
			}
			s.Want("tiêu chí", "nội dung của cột này", "F4 Lấy")
			s.Press("f1")
			s.Resize(min(size[0], 80), 90) // the dialog covers the start screen
			read := strings.Join(strings.Fields(strings.ReplaceAll(s.Screen(), "│", " ")), " ")
			for _, c := range wideRoster(10, 2).Columns[3:] {
				s.Assert(strings.Contains(read, c.Title), "the summary omits %q", c.Title)
			}
		})
	}
}

func TestPreview_ChangesHeaderRow(t *testing.T) {
	s := story.Open(t, story.Created(1))
	s.SetRosterFile("/nhà/a.csv",
		story.Roster([]string{"Đơn vị", "Điện thoại"}, []string{"Đơn vị", "Chức vụ"}, []string{"Sở A", "Giám đốc"}))
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter", "home", "down", "h", "down")
	s.Want("+ Sở A · Giám đốc")
}

// The number of skipped scores is shown after the import, until the next key.
func TestImport_ReportsSkippedScores(t *testing.T) {
	s := story.Open(t, story.Created(1))
	s.SetRosterFile("/nhà/rộng.csv", wideRoster(1, 1))
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter", "9", "enter", "enter")
	s.WantText(text.RosterImported, 8, 0)
	s.Want("Không lấy: 2 ô điểm.")
	s.Press("down")
	s.WantNot("Không lấy: 2 ô điểm")

	s = story.Open(t, nil) // a new meeting
	s.SetRosterFile("/nhà/rộng.csv", wideRoster(1, 1))
	s.Resize(60, 18)
	s.Press("down", "enter", "enter", "enter", "8", "enter", "enter", "f4", "Cụm 2", "ctrl+s")
	s.WantMessage("Đã lấy 8 đơn vị mới, cập nhật 0. Không lấy: 2 ô điểm.")
	s.Show(ui.AgendaScreen)
	s.WantNot("Không lấy: 2 ô điểm")
}

func TestImport_EnglishPlurals(t *testing.T) {
	english := func(o *tui.Options) { o.Lang = lang.English }
	s := story.Open(t, nil, english)
	s.SetRosterFile("/nhà/a.xlsx", story.Roster(story.RosterHeader, []string{"1", "Thanh tra Bộ", "", "", "", ""}))
	s.Press("down", "enter", "enter", "enter", "1", "enter", "f4", "Riverside", "ctrl+s")
	s.Want("Added 1 member, updated 0.")

	s = story.Open(t, story.Created(1), english)
	s.SetRosterFile("/nhà/a.xlsx",
		story.Roster(story.RosterHeader, []string{"1", "Văn phòng Bộ", "ông Nguyễn Văn An", "", "", "97"},
			[]string{"2", "Thanh tra Bộ", "", "", "", "96"}, []string{"3", "Cục Kế hoạch", "", "", "", "95"}))
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter", "3", "enter")
	s.Want("Added 2 members, updated 1.")
	s.Press("ctrl+z")
	s.Assert(len(s.M().Units) == 1 && len(s.M().Criteria) == 0 && s.M().Units[0].Representative.Name == "",
		"after undo the members are %+v", s.M().Units)
	s.Press("ctrl+y")
	s.Assert(len(s.M().Units) == 3 && len(s.M().Criteria) == 1, "after redo the members are %+v", s.M().Units)

	s = story.Open(t,
		append(story.Begun(1, 1),
			meeting.ActionGiven{
				ID: "k1", Text: "Kiện toàn", Owner: "Các đơn vị",
			},
			meeting.Closed{}),
		english, story.StartAtHome)
	s.Press("f4", "f4", "f4", "17/12/2021", "ctrl+s")
	s.Want("1 member, 1 action.")
}

func TestImport_Golden(t *testing.T) { story.CheckGoldens(t, story.ImportScenarios()) }

// If the audience can see the secretary's screen, the preview hides phone
// numbers.
func TestPreview_MasksPhoneNumbersFromAudience(t *testing.T) {
	s := story.Open(t, story.Created(1))
	s.SetRosterFile("/nhà/a.xlsx", story.Roster([]string{"Đơn vị", "Điện thoại"}, []string{"Khoa Nội", "0912345678"}))
	s.UseOneScreen()
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter")
	s.WantText(text.VotersAsk)
	s.WantNot("Khoa Nội", "0912345678")
	s.Press("f9")
	s.Want("Khoa Nội")
	s.WantNot("0912345678")
}

// All columns of a name stay visible beside an unresolved column on the far
// right, and the preview says that other columns are hidden.
func TestPreview_NameColumnsStayVisible(t *testing.T) {
	s := story.Open(t, story.Created(1))
	s.SetRosterFile("/nhà/a.csv", story.Roster(
		[]string{"Membership No.", "Title", "First Name", "Surname", "Post", "Mobile no.", "Email", "Handicap"},
		[]string{"101", "Mr", "Seán", "Kelly", "Chair", "07700 900101", "sean@example.org", "12"}))
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter")
	s.WantRow("Surname  ", "First Name", "Handicap")
	s.Want("cột bị khuất")
}

func TestPreview_ExcludingDoubtfulRowClearsWarning(t *testing.T) {
	s := story.Open(t, story.Created(1))
	s.SetRosterFile("/nhà/a.csv",
		story.Roster([]string{"STT", "Đơn vị"}, []string{"1", "Sở A"}, []string{"", "Khối hai"}, []string{"2", "Sở B"}))
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter")
	s.Want("1 dòng có thể là đơn vị")
	s.Press("-")
	s.WantNot("có thể là đơn vị")
	s.Press("3", "enter")
	s.WantText(text.RosterImported, 2, 0)
}

// Ctrl+E switches to the next encoding that changes the text and quotes a
// changed cell. The user's choices of rows and columns are kept.
func TestPreview_ChangingEncodingKeepsChoices(t *testing.T) {
	s := story.Open(t, story.Created(1))
	list := func(heading, who string) roster.Roster {
		return story.Roster([]string{"Member", heading}, []string{"Zoë", "0912345670"}, []string{who, "0912345678"})
	}
	western := list("Gäi", "Seán")
	s.Backend.Rosters = map[string]roster.Roster{"/a.csv": western, "/a.csvauto": western, "/a.csvutf-8": western}
	s.Backend.Rosters["/a.csvtcvn3"] = list("Gọi", "Sến")
	s.Show(ui.AttendanceScreen).Press("ctrl+o", "enter", "right", "4", "-", "ctrl+e")
	s.WantText(text.RosterReads, "Sến", "Seán")
	s.Press("2", "enter")
	units := s.M().Units
	s.Assert(len(units) == 2 && units[1].Name == "Sến" && units[1].Phone == "0912345678", "the members are %+v", units)

	s.Backend.Rosters["/a.csvtcvn3"] = western
	s.Press("ctrl+o", "enter", "ctrl+e")
	s.WantText(text.RosterReadsAlike)
}
