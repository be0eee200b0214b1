package console_test

import (
	"fmt"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
)

// openThreeYears shows the start screen in a window where no row is cut.
func openThreeYears(t *testing.T) *story.Story {
	s := story.Open(t, story.ThreeYears())
	s.Resize(200, 50)
	return s
}

func TestSearch_CoversAllMeetings(t *testing.T) {
	s := openThreeYears(t).Press("ctrl+f")
	s.Type("thanh tra co thi dua nganh")
	s.WantRow("2020  Thanh tra Bộ · Cờ thi đua N", text.Outcomes["proposed"][lang.Vietnamese])
	s.WantRow("2019  Thanh tra Bộ · Cờ thi đua N", text.Outcomes["not-proposed"][lang.Vietnamese])
	s.Press("ctrl+u", "co thi dua nganh 2019 to chuc")
	s.WantRow("2019  Vụ Tổ chức cán bộ", text.Outcomes["withdrawn"][lang.Vietnamese])
	s.WantNot("2020  ")
	s.Press("ctrl+u", "quy che cham diem")
	s.Want("[✓] Rà soát quy chế chấm điểm")
	s.Press("ctrl+u", "tran thi hoa")
	s.WantRow("bà Trần Thị Hoa", "đại diện")
	s.Press("ctrl+u", "benh thanh tich")
	s.WantRow("Đại diện Thanh tra Bộ", text.Outcomes["did-not-speak"][lang.Vietnamese])
	s.Press("ctrl+u", "xqz")
	s.Want(text.SearchNone[lang.Vietnamese], story.Truncate(text.SearchHint[lang.Vietnamese], 20))
	s.Press("enter", "esc")
	s.WantText(text.ActionsName)
}

func TestSearch_MatchesOutcome(t *testing.T) {
	s := openThreeYears(t).Press("ctrl+f", "xin rut")
	s.WantRow("Vụ Tổ chức cán bộ", text.Outcomes["withdrawn"][lang.Vietnamese])
	s.Press("ctrl+u", "de nghi tang 2020")
	s.WantRow("2020  Thanh tra Bộ · Cờ thi đua N", text.Outcomes["proposed"][lang.Vietnamese])
}

func TestSearch_OpensMeetingAtResult(t *testing.T) {
	s := openThreeYears(t).Press("ctrl+f", "2019 thanh tra co thi dua khong duoc", "enter")
	s.Want("Hội nghị tổng kết thi đua năm 2019")
	s.WantTab("Cờ thi đua Ngành")
	s.WantRow("Vụ Tổ chức cán bộ", text.Standings["withdrawn"][lang.Vietnamese])
	s.Find("danh sach hoi nghi")
	s.Press("ctrl+f", "quy che cham diem", "enter")
	s.WantTab(text.ActionsSection[lang.Vietnamese])
	s.WantRow("▸ ", "Rà soát quy chế chấm điểm")
	s.Find("danh sach hoi nghi")
	s.Press("ctrl+f", "phong tong hop", "enter")
	s.WantTab(text.RegisterSection[lang.Vietnamese])
	s.WantRow("▸  2", "Phòng Tổng hợp")
	s.Find("danh sach hoi nghi")
	s.Press("ctrl+f", "tran thi hoa", "enter")
	s.WantRow("▸  4", "Thanh tra Bộ")
}

// A meeting loads in the background. If the user opens something else first,
// the meeting does not open.
func TestOpen_DropsLateResult(t *testing.T) {
	s := openThreeYears(t)
	s.HoldCommands()
	s.Press("enter")
	s.WantText(text.MeetingReading)
	s.Press("f1")
	s.ReleaseCommands()
	s.WantText(text.HelpTitle)
	s.Press("esc", "enter")
	s.Want("▶  1 Ổn định tổ chức, điểm danh")
}

func TestMemberHistory_ListsEveryYear(t *testing.T) {
	s := openThreeYears(t)
	s.Press("thanh tra bo")
	s.Want("Dự họp 2/2 lần", "bà Trần Thị Hoa, Phó Chánh Thanh tra (dự thay Đại diện",
		"2020  Cờ thi đua Ngành: đề nghị tặng, 11 phiếu (84,62%)",
		"2019  99 điểm, thứ 1/5 đơn vị",
		"Phòng Tổng hợp: Cờ thi đua Ngành (đăng ký, bị loại: chưa đủ hai năm)",
		"Cờ thi đua Ngành: không được đề nghị, 3 phiếu", "[✓] Rà soát quy chế chấm điểm",
		"đã ký: Đại diện Thanh tra Bộ")
	s.Press("ctrl+u", "to chuc can bo")
	s.Want("96 điểm, thứ 3/5 đơn vị (bằng điểm)", "Cờ thi đua Ngành: xin rút, nhường đơn vị bạn")
}

// A renamed member keeps its earlier years, whether it was renamed in this
// meeting or was imported under a new name with its former name recorded.
func TestMemberHistory_FollowsRenames(t *testing.T) {
	s := story.Open(t, story.ThreeYears())
	s.Press("enter") // 2021
	s.Show(ui.AttendanceScreen).Press("down", "down", "down", "ctrl+e")
	s.FirstField()
	s.Press("Thanh tra Bộ Tư pháp", "ctrl+s", "up", "ctrl+e")
	s.FirstField()
	s.Press("end", " và đối ngoại", "tab", "tab", "tab", "tab", "tab")
	s.WantText(text.FormerlyTip)
	s.Press("ctrl+s")
	s.Find("danh sach hoi nghi")
	s.Resize(200, 50)
	s.Press("thanh tra bo tu phap").Want("▸Thanh tra Bộ Tư pháp", "Tên khi ấy", "2019  Thanh tra Bộ")
	s.Want("99 điểm, thứ 1/5 đơn vị")
}

func TestSearch_UsableWhileLoading(t *testing.T) {
	s := openThreeYears(t).Press("delete")
	s.HoldCommands()
	s.Press("ctrl+y").RunNextHeld() // after a deletion, the book is read again
	s.Press("esc", "thanh tra bo").Want("› thanh tra bo", text.MeetingReading[lang.Vietnamese])
	s.ReleaseCommands()
	s.Want("▸Thanh tra Bộ")
}

func TestSearch_SkipsUnreadableMeeting(t *testing.T) {
	s := openThreeYears(t)
	s.Backend.Records["2020-thu"][0].Kind = "created/9"
	s.Restart()
	s.Press("thanh tra bo").WantText(text.BookUnread, 1)
	s.Want("2019  99 điểm")
}

func TestList_SearchAndDeleteNeedAMeeting(t *testing.T) {
	s := story.Open(t, nil).Press("ctrl+f")
	s.WantError(text.ErrNoMeetings)
	s.Press("delete")
	s.WantError(text.ErrNotOne)
	s = story.Open(t, story.ThreeYears(), func(o *tui.Options) { o.Lang = lang.English }).
		Press("tab", "delete")
	s.Want("Select a meeting first")
}

func TestSearch_FindsItemsAndText(t *testing.T) {
	texts := meeting.MinutesEdited{}
	for section, line := range map[meeting.SectionID]string{
		meeting.ItemSection(story.ItemID(4)): "The **boiler** was inspected",
		meeting.OtherSection:                 "Sale of the pavilion",
	} {
		key := meeting.TypedTextKey("t" + section.AgendaItemID())
		texts.Entries = append(texts.Entries,
			meeting.EntryEdit{Key: key, Lines: []string{line}})
		texts.Orders = append(texts.Orders, meeting.SectionOrder{Section: section, Keys: []meeting.EntryKey{key}})
	}
	bodies := append(story.Begun(5, 5), texts, meeting.ItemNoted{Item: story.ItemID(2), Note: "Hedges were cut"})
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		for _, test := range []struct {
			query, row string
			label      lang.Text
			opened     string
		}{
			{"boiler", "The boiler was inspected", lang.Text{}, "▸    The boiler was inspected"},
			{"hedges", "Hedges were cut", lang.Text{}, "Hedges were cut"},
			{"thao luan", "Thảo luận", text.SearchItem, "▸    3 Thảo luận"},
			{"pavilion", "Sale of the pavilion", lang.Text{}, "Sale of the pavilion"},
		} {
			s := story.OpenIn(t, l, bodies)
			s.Find(text.HomeName.Label[l])
			s.Press("ctrl+f", test.query)
			s.Want(test.row, test.label[l])
			s.Press("enter").Want(test.opened)
		}
	}
}

// longPassage returns an edit that adds 200 numbered lines to item 2.
func longPassage() meeting.MinutesEdited {
	key := meeting.TypedTextKey("long")
	var lines []string
	for i := range 200 {
		lines = append(lines, fmt.Sprintf("Plot p%03d was inspected.", i))
	}
	return meeting.MinutesEdited{
		Entries: []meeting.EntryEdit{{Key: key, Lines: lines}},
		Orders:  []meeting.SectionOrder{{Section: meeting.ItemSection(story.ItemID(2)), Keys: []meeting.EntryKey{key}}},
	}
}

func TestSearch_OpensOnLineOfLongPassage(t *testing.T) {
	for name, last := range map[string][]meeting.Body{
		"running":      nil,
		"signed":       {meeting.Closed{}},
		"confidential": {meeting.ConfidentialitySet{Item: story.ItemID(2), Confidential: true}, meeting.Closed{}},
	} {
		t.Run(name, func(t *testing.T) {
			bodies := append(append(story.Begun(5, 5), longPassage()), last...)
			s := story.Open(t, bodies)
			s.Find(text.HomeName.Label[lang.Vietnamese])
			s.Press("p120")
			if name == "confidential" {
				s.WantNot("Plot")
				s.Find("hop kin")
			}
			s.Press("enter")
			s.WantRow("Plot p120", "▸")
			s.Want("Plot p119")
			s.WantNot("Plot p110")
			s.Press("down")
			s.WantNot("Plot p118")
			s.WantRow("Plot p120", "▸")
		})
	}
}
