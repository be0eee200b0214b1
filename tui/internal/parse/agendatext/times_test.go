package agendatext_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/tui/internal/parse/agendatext"
)

func TestAgenda_ReadsPeriodWithOneUnit(t *testing.T) {
	wantItems(t,
		"8-8h30: Khai mạc\n8h30-9h: Báo cáo\n9-10h: Thảo luận\n10 - 11 giờ: Bế mạc",
		"|Khai mạc||30; |Báo cáo||30; |Thảo luận||60; |Bế mạc||60",
		"11-1pm Fair\n1-2.30 pm Poll", "|Fair||120; |Poll||90",
		"1. Walk (1-2h)\n2. Close", "1.|Walk (1-2h)||0; 2.|Close||0")
}

func TestDraft_LineWithTimeIsTimedItemOrDoubt(t *testing.T) {
	starts := []string{"9-10h:", "9 - 9h30", "9h:", "9g", "9h5", "9h00.", "9:00-", "từ 9h", "- 9h->10h", "(9h)"}
	for _, start := range starts {
		for at := range 4 {
			lines := slices.Insert([]string{"8h00 Sơn", "8h30 Lợp", "8h45 Tưới"}, at, start+" Ta đi ra ao cá.")
			d := read(t, strings.Join(lines, "\n"))
			a, _ := d.Agenda()

			isTimed := slices.ContainsFunc(a.Items, func(it agendatext.Item) bool {
				return it.Line == at && it.Slot.At != ""
			})
			if line := d.Lines()[at]; !isTimed && line.Doubt == agendatext.NoDoubt {
				t.Errorf("%q: %+v", lines, line)
			}
		}
	}
}

func TestAgenda_EmptyCellChangesNoOtherLevel(t *testing.T) {
	for _, table := range []string{
		"Time,Item;9:00,Roof;9:10,Gate;9:20,Wall;9:30,Path;9:40,Pond",
		"Item,Time;Roof,9:00;Gate,9:10;Wall,9:20;Path,9:30;Pond,9:40",
		"9:00,Roof;9:10,Gate;9:20,Wall;9:30,Path;9:40,Pond",
		"Time,Item,Lead;9:00,Roof,Al;9:10,Gate,;9:20,Wall,Bo;9:30,Path,Cy;9:40,Pond,Di",
		"No,Time,Item,Lead;0,9:00,Roof,Al;1,9:10,Gate,;2,9:20,Wall,Bo;3,9:30,Path,Cy;4,9:40,Pond,Di",
	} {
		rows := strings.Split(table, ";")
		for row := len(rows) - 5; row < len(rows); row++ {
			for column := range strings.Count(rows[row], ",") + 1 {
				changed, cells := slices.Clone(rows), strings.Split(rows[row], ",")
				cells[column] = ""
				changed[row] = strings.Join(cells, ",")

				wantOthersOnTop(t, strings.ReplaceAll(strings.Join(changed, "\n"), ",", "\t"), row+1)
				wantOthersOnTop(t, strings.ReplaceAll(","+strings.Join(changed, ",\n,")+",", ",", "|"), row+1)
			}
		}
	}
}

// wantOthersOnTop checks that every row of a table is an item on level 1, apart from its header
// and the line with the given number.
func wantOthersOnTop(t *testing.T, table string, number int) {
	t.Helper()
	for _, line := range read(t, table).Lines() {
		if line.Number != number && line.Role != agendatext.AsColumns && line.Level != 1 {
			t.Errorf("%q: %+v", table, line)
			return
		}
	}
}

func TestAgenda_HeadingDatesItsDay(t *testing.T) {
	for _, c := range []struct{ first, second, want string }{
		{"Thời gian: 14h00 ngày 14/01/2027", "Ngày 15/01/2027", "1 15/01 []"},
		{"Ngày 14/01/2027", "Sáng thứ Bảy, ngày 16 tháng 01 năm 2027", "2 16/01 []"},
		{"**NGÀY 31/12**", "**NGÀY 02/01**", "2 02/01 []"},
		{"Ngày thứ nhất (14/01/2027)", "Ngày thứ hai (16/01/2027): Phiên chính thức", "2 16/01 []"},
		{"I. Ngày 14/01/2027", "II. Ngày 16/01/2027", "2 16/01 []"},
		{"Thursday 14 January 2027", "Monday 25 January", "11 25/01 []"},
		{"Day 1: 14 January 2027", "Day 2: 15 January 2027", "1 15/01 []"},
		{"Date: 14 January 2027", "Day two", "1 15/01 []"},
		{"Date: 14 January 2027", "Bids close 15 January", "0 14/01 [Bids close 15 January]"},
	} {
		a, _ := read(t, c.first+"\n14:00 Roof\n15:00 Gate\n"+c.second+"\n8:00 Wall\n9:00 Path").Agenda()
		var lines []string
		for _, it := range a.Items {
			lines = append(lines, it.Slot.Lines...)
		}

		last := a.Items[len(a.Items)-1]
		if got := fmt.Sprint(last.Slot.Day, last.Date.Format(" 02/01 "), lines); got != c.want {
			t.Errorf("%q gives %s, want %s", c.second, got, c.want)
		}
	}
}

func TestAgenda_DateOfNextMeetingHeadsNoDay(t *testing.T) {
	wantItems(t, "Date: 14 January 2027\n19:00 Roof\n19:30 Next meeting\n21 January 2027\n19:35 Close",
		"|Roof||30; |Next meeting||5|21 January 2027; |Close||0")
}

func TestDayFrom_CountsFromStartIfFirstDayHasNoDate(t *testing.T) {
	d := read(t, "14:00 Roof\n15:00 Gate\nWe resume on 16 January 2027\n8:00 Wall")
	d.SwitchDay(2)

	a, _ := d.Agenda()
	day := a.DayFrom(time.Date(2027, time.January, 14, 14, 0, 0, 0, time.UTC), a.Items[2])
	if day != 2 || len(a.Items[1].Slot.Lines) > 0 {
		t.Errorf("day %d of %+v", day, a.Items)
	}
}

func TestDraft_AsksWhetherNoteHeadsDay(t *testing.T) {
	for note, want := range map[string]int{"16 January: kite fair": 2, "Day 2 of the fair needs stewards": 1} {
		d := read(t, "Date: 14 January 2027\n19:00 Roof\n19:10 Events\n"+note+"\n19:30 Close")
		a, _ := d.Agenda()
		isNote := a.Items[2].Slot.Day == 0 && slices.Contains(a.Items[1].Slot.Lines, note)
		if !isNote || d.Lines()[3].Doubt != agendatext.MayHeadDay {
			t.Errorf("%q gives %+v", note, d.Lines())
		}

		d.SwitchDay(3)
		a, _ = d.Agenda()
		if a.Items[2].Slot.Day != want || agendatext.CountDoubts(d.Lines()) > 0 {
			t.Errorf("as a heading, %q gives %+v", note, a.Items)
		}
	}
}

func TestDraft_DoubtsHeadingThatWouldNotPrintAsWritten(t *testing.T) {
	for _, programme := range []string{
		"Ngày 14/01/2027\n8h00 Sơn\n9h00 Lợp\nSáng 15/01/2027: Tại nhà B\n8h00 Tưới",
		"Chương trình\n1. Sơn\n2. Lợp\nNgày thứ hai: 15/01/2027\n3. Tưới",
	} {
		if line := read(t, programme).Lines()[3]; line.Doubt != agendatext.MayBeItem {
			t.Errorf("got %+v", line)
		}
	}
}

func TestAgenda_ReadsDottedTimesInTabbedTable(t *testing.T) {
	wantItems(t,
		"Time\tItem\tLead\n9.00\tRoof\tAl\n9.30\tGate\t\n10.15\tPond\tBo", "|Roof|Al|30; |Gate||45; |Pond|Bo|0",
		"Time\tItem\n9.00\tRoof\n9.30\tGate", "|Roof||30; |Gate||0")
}

func TestAgenda_HeadingDatesItsDayWithoutClockTimes(t *testing.T) {
	for _, c := range []struct{ first, second, want string }{
		{"Ngày thứ nhất: 14/01/2027", "Ngày thứ hai: 15/01", "1 15/01 [] 0"},
		{"**Thursday 14 January 2027**", "**Saturday 16 January**", "2 16/01 [] 0"},
		{"Date: 14 January 2027", "Day two", "1 15/01 [] 0"},
		{"Date: 14 January 2027", "16 January", "0 14/01 [16 January] 1"},
		{"Date: 14 January 2027", "16 January: kite fair", "0 14/01 [16 January: kite fair] 1"},
		{"Date: 14 January 2027", "Thursday 11 February", "0 14/01 [Thursday 11 February] 1"},
	} {
		d := read(t, c.first+"\n1. Roof\n2. Gate\n"+c.second+"\n3. Wall\n4. Path")
		a, _ := d.Agenda()

		last, doubts := a.Items[len(a.Items)-1], agendatext.CountDoubts(d.Lines())
		got := fmt.Sprint(last.Slot.Day, last.Date.Format(" 02/01 "), a.Items[1].Slot.Lines, doubts)
		if got != c.want || len(a.Items) != 4 {
			t.Errorf("%q gives %s, want %s: %+v", c.second, got, c.want, d.Lines())
		}
	}
}
