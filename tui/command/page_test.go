package command

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
)

// pageFacts holds what each page in testdata/page must give, as describePage writes it.
var pageFacts = map[lang.Lang]string{
	lang.English: `item Water supply
item Plot rents
item Spring tidy
item Any other business
present Ann Reed
present Dev Shah
present Sue Lamb
present Tom Okafor
present Tom Bright
excused Priya Nair
chair Ann Reed
secretary Sue Lamb
decision 1, item 1: to replace the standpipe for no more than £240.
decision 2, item 2: that the rent for a full plot be £35 from April.
action, item 1: Dev to book the plumber by 15 January | Dev Shah | 2027-01-15
action, item 2: Tom to write to all plot holders by 31 January |  | 2027-01-31
action, item 3: Sue and Dev to order a skip by 6 March | Sue Lamb, Dev Shah | 2027-03-06
action, item 3: Put a notice on the gate (Priya) | Priya Nair | 
action, item 3: Return the borrowed strimmer to Ann |  | 
next 2027-02-09 19:30, 0 votes`,
	lang.Vietnamese: `item Quỹ của tổ
item Liên hoan cuối năm
item Việc khác
present Nguyễn Thị Lan
present Phạm Văn Hùng
present Lê Thu Hà
present Trần Quang Minh
present Đỗ Văn Minh
excused Vũ Thị Mai
chair Nguyễn Thị Lan
secretary Phạm Văn Hùng
decision 1, item 1: Mỗi người đóng 50.000 đồng một tháng, từ tháng 1.
decision 2, item 2: Tổ chức tại nhà ăn, chi không quá 1.500.000 đồng.
action, item 1: Chị Hà lập danh sách thu trước ngày 15/01 | Lê Thu Hà | 2027-01-15
action, item 2: Hùng và Hà đặt món, hạn 22/01/2027 | Phạm Văn Hùng, Lê Thu Hà | 2027-01-22
action, item 2: Minh mượn loa |  | 
action, item 2: Soạn lời mời (Mai) | Vũ Thị Mai | 
next 2027-01-12 14:00, 0 votes`,
}

// describePage returns the agenda, people, decisions, actions and next date of m.
func describePage(m *meeting.Meeting) string {
	var b strings.Builder
	for _, it := range m.Items {
		fmt.Fprintln(&b, "item", it.Heading())
	}
	for _, u := range m.Units {
		fmt.Fprintln(&b, u.Status, u.Name)
	}
	for _, o := range m.With(meeting.Chair, meeting.Secretary) {
		fmt.Fprintln(&b, o.Role, o.Person.Name)
	}
	for _, d := range m.Decisions {
		fmt.Fprintf(&b, "decision %d, item %s: %s\n", m.PrintedNumber(d), m.Item(d.Item).Number, d.Text)
	}
	for _, a := range m.Actions {
		fmt.Fprintf(&b, "action, item %s: %s | %s | %s\n", m.Item(a.Item).Number, a.Text, a.Owner, a.Due)
	}
	fmt.Fprintf(&b, "next %s %s, %d votes", m.NextDate.Date, m.NextDate.Time, len(m.Rounds))
	return b.String()
}

func TestPage_GivesItsFactsAndPDF(t *testing.T) {
	for _, page := range []struct {
		lang               lang.Lang
		zone               *time.Location
		organisation, note string
	}{
		{lang.English, time.UTC, "Hill Lane Allotment Society", "cousin"},
		{lang.Vietnamese, meeting.Zone, "Tổ Văn phòng", "còn nợ"},
	} {
		notes := fixture.Read(t, filepath.Join("testdata", "page", "notes-"+page.lang.String()+".txt"))
		for how, enter := range map[string]func(*minuteTaker, ...string){
			"typed": (*minuteTaker).write, "pasted": (*minuteTaker).paste,
		} {
			t.Run(page.lang.String()+"-"+how, func(t *testing.T) {
				if how == "typed" {
					fixture.OutsideSample(t)
				}
				t.Parallel()
				s := newMinuteTaker(t, page.lang, time.Date(2026, time.December, 8, 19, 0, 0, 0, page.zone))
				s.keys("ctrl+n") // six keys in all, besides the page and the name
				enter(s, strings.TrimSpace(string(notes)))
				s.waitUntil(20, 0)
				s.keys("f4", "enter", page.organisation, "enter", "f7", "enter")
				m := s.savedMeeting()
				s.assert(describePage(m) == pageFacts[page.lang], "the page gave:\n%s", describePage(m))
				for _, step := range m.Trail() {
					s.assert(!strings.Contains(string(step.Event.Body), page.note), "the private note is in the record")
				}
				pdfs, _ := filepath.Glob(filepath.Join(s.exportDir, "*", "*.pdf"))
				s.assert(len(pdfs) > 0, "no PDF was written")
				s.keys("esc")
				s.checkMinutes(lang.Text{"bien-ban*.md", "minutes.md"}[page.lang], "")
			})
		}
	}
}
