package agendatext_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/tui/internal/parse/agendatext"
)

// read returns a draft of text.
func read(t testing.TB, text string) *agendatext.Draft {
	t.Helper()
	d := agendatext.Draft{Now: time.Date(2026, time.December, 1, 0, 0, 0, 0, time.UTC)}
	if err := d.Append(text); err != nil {
		t.Fatalf("%q: %v", text, err)
	}
	return &d
}

// parse returns the agenda that is proposed for text.
func parse(text string) (agendatext.Agenda, error) {
	var d agendatext.Draft
	if err := d.Append(text); err != nil {
		return agendatext.Agenda{}, err
	}
	return d.Agenda()
}

// wantItems checks pairs of a text and its items. An item is written as a ">"
// for each level above it, then label|name|lead|minutes and any text.
func wantItems(t *testing.T, pairs ...string) {
	t.Helper()
	for i := 0; i < len(pairs); i += 2 {
		a, err := parse(pairs[i])
		var items []string
		for _, it := range a.Items {
			fields := append([]string{it.Label, it.Name, it.Lead, fmt.Sprint(it.Minutes)}, it.Slot.Lines...)
			items = append(items, strings.Repeat(">", it.Level-1)+strings.Join(fields, "|"))
		}
		if got := strings.Join(items, "; "); got != pairs[i+1] || err != nil {
			t.Errorf("%q: %v\n got %s\nwant %s", pairs[i], err, got, pairs[i+1])
		}
	}
}

func TestAgenda_SubItems(t *testing.T) {
	wantItems(t,
		"1. Welcome\n2. Reports\n   a. Chair\n3. Planning\n   3.1 Barn\n   3.2 Oak tree\n4. Close\n",
		"1.|Welcome||0; 2.|Reports||0; >a.|Chair||0; 3.|Planning||0; >3.1|Barn||0; >3.2|Oak tree||0; 4.|Close||0",
		"I. Call to Order\nII. Roll Call\n", "I.|Call to Order||0; II.|Roll Call||0")
}

func TestAgenda_Tables(t *testing.T) {
	wantItems(t,
		"No.\tItem\tLead\tMinutes\n1\tWelcome\tAlma Reed\t5\n2\tBudget\t\t30\n",
		"1.|Welcome|Alma Reed|5; 2.|Budget||30",
		"1\t13h30 - 14h00\tĐón tiếp\tBan Tổ chức\n2\t14h00 - 14h10\tĐiểm danh\tThư ký\n",
		"1.|Đón tiếp|Ban Tổ chức|30; 2.|Điểm danh|Thư ký|10",
		"19:00\tWelcome\tAlma Reed\n19:05\tBudget\tCleo Marsh\n", "|Welcome|Alma Reed|5; |Budget|Cleo Marsh|0",
		"| Who | Topic | Notes |\n|---|---|---|\n| Alma | Rents | See the letter |", "|Rents|Alma|0|See the letter",
		"5\t\"Rents and\nrates\"\tAlma\n7\tClose\tBoris", "|Rents and rates|Alma|5; |Close|Boris|7")
}

func TestAgenda_Lengths(t *testing.T) {
	wantItems(t,
		"1h | Plans\n1:30 | Budget | Cleo Marsh\n7:05 pm Reports (5 min)\nApproval of minutes\n",
		"|Plans||60; |Budget|Cleo Marsh|90; |Reports||5; |Approval of minutes||0",
		"12:30 Lunch\n1:15 Rents\n1:20 Close - 1.5 hours", "|Lunch||45; |Rents||5; |Close||90",
		"- 8h00 – 8h20: Khai mạc\n- Báo cáo (15 phút)", "|Khai mạc||20; |Báo cáo||15")
}

func TestAgenda_TextAndLetterhead(t *testing.T) {
	wantItems(t, "Oak Club\n# Agenda\nDate: 3 May\n# Rents\nThey rose.\n# Reports\n- Chair",
		"|Rents||0|They rose.; |Reports||0; >|Chair||0")
}

func TestAgenda_SurroundingsAreNotItems(t *testing.T) {
	wantItems(t,
		"Agenda\n1. Rents\nAgenda\n2. Close\n# Access\n- By the ramp", "1.|Rents||0; 2.|Close||0",
		"# 6. Evening\n| Time | Item | Lead |\n| 0-10 min | A | — |\n| 10-30 min | B | Al |", "|A||10; |B|Al|20",
		"Welcome\nAgenda\nClose", "|Welcome||0; |Agenda||0; |Close||0")
}

func TestAgenda_RomanNumeralContinuesCount(t *testing.T) {
	wantItems(t,
		"1. A\n2. B\n3. C\nIV. D", "1.|A||0; 2.|B||0; 3.|C||0; IV.|D||0",
		"# 3. C\n# IV. D", "3.|C||0; IV.|D||0")
}

func TestAgenda_TimesOnTheirOwnLines(t *testing.T) {
	wantItems(t,
		"# 1. Rents\n- 7:00 PM\n- Barn\n# 2. Close\n- About 7:25 PM", "1.|Rents||25; >|Barn||0; 2.|Close||0",
		"Phòng 2\n8:00-8:30\nKhai mạc\nÔng An\n8:30-9:15\nBáo cáo", "|Khai mạc||30|Ông An; |Báo cáo||45",
		"8:00-8:30\nA\n2. B\n8:30-9:15\nC", "|A||30; 2.|B||0; |C||45",
		"1. Rents (10:00 - 10:05) - 5 min", "1.|Rents||5")
}

func TestAgenda_KeepsNumbersThatAreNotTimes(t *testing.T) {
	wantItems(t,
		"1. 24 hour access\n2. 50p levy\n3. 24h gate\n4. 5 min Close",
		"1.|24 hour access||0; 2.|50p levy||0; 3.|24h gate||0; 4.|Close||5",
		"1. Hall\n7:30 pm is when the hall must be locked.\n2. Close",
		"1.|Hall||0|7:30 pm is when the hall must be locked.; 2.|Close||0",
		"No.\tItem\tPage\n1\tBudget\t45", "1.|Budget||0|45",
		"1. Rents\n| Plot | Rent |\n| Small | 25 |\n2. Close",
		"1.|Rents||0|Plot · Rent|Small · 25; 2.|Close||0")
}

func TestAgenda_DepthOfHeadings(t *testing.T) {
	wantItems(t,
		"## Reports\n### Chair\n#### Barn\n## Close", "|Reports||0; >|Chair||0; >>|Barn||0; |Close||0",
		"# Oak Club\n## Rents\n## Close", "|Rents||0; |Close||0",
		"1. Reports\n  1. Chair\n  2. Clerk\n2. Close", "1.|Reports||0; >1.|Chair||0; >2.|Clerk||0; 2.|Close||0")
}

func TestAgenda_DottedTimes(t *testing.T) {
	wantItems(t,
		"7.00 Welcome\n7.15 Apologies\n7.20 pm Close", "|Welcome||15; |Apologies||5; |Close||0",
		"7:00 Welcome\n7.15 Apologies", "|Welcome||15; |Apologies||0",
		"7. Plans\n7.15 Barn\n7.20 Oak", "7.|Plans||0; >7.15|Barn||0; >7.20|Oak||0",
		"3.10 Barn\n3.11 Oak", "3.10|Barn||0; 3.11|Oak||0")
}

func TestAgenda_PenceAreNotMinutes(t *testing.T) {
	wantItems(t,
		"1. Subs: 50p\n2. Café (20p)\n3. Any other business",
		"1.|Subs: 50p||0; 2.|Café (20p)||0; 3.|Any other business||0",
		"1. Khai mạc: 5p\n2. Báo cáo (20p)", "1.|Khai mạc||5; 2.|Báo cáo||20")
}

func TestAgenda_LongPeriods(t *testing.T) {
	wantItems(t, "9 am - 10 PM Fair\n8:00 - 20:00 Poll\n11am - 12pm Tea\n11:30 - 1:00 Lunch",
		"|Fair||780; |Poll||720; |Tea||60; |Lunch||90")
}

func TestAgenda_ItemsAreNotLetterhead(t *testing.T) {
	wantItems(t,
		"Welcome\nRents\nVenue: fair\nClose", "|Welcome||0; |Rents||0; |Venue: fair||0; |Close||0",
		"# A\n# B\n# Chương trình năm 2027\n# C", "|A||0; |B||0; |Chương trình năm 2027||0; |C||0",
		"Welcome\nSetting the agenda\nRents (5 min)", "|Welcome||0; |Setting the agenda||0; |Rents||5",
		"Agenda\nWelcome\nReports\n- Chair\nClose", "|Welcome||0; |Reports||0; >|Chair||0; |Close||0")
}

func TestAgenda_RefusalNamesTheLimit(t *testing.T) {
	for text, want := range map[string]string{
		" \n---\n":              "no items",
		"Welcome\n9999 | Rents": "line 2 lasts more than 24 hours",
		strings.Repeat("a\n", agendatext.MaxItems+1):    "more than 500 items",
		strings.Repeat("a\n", agendatext.MaxLines+1):    "more than 5,000 lines",
		strings.Repeat("a", agendatext.MaxCharacters+1): "more than 500,000 characters",

		"1. A\n2. " + strings.Repeat("b", meeting.MaxText+1): "line 2 has more than 20,000 characters",
	} {
		if _, err := parse(text); !errors.Is(err, agendatext.ErrUnusable) || !strings.Contains(err.Error(), want) {
			t.Errorf("%.20q: %v, want %s", text, err, want)
		}
	}
	if _, err := parse(strings.Repeat("a\n\n", agendatext.MaxItems)); err != nil {
		t.Errorf("the longest agenda: %v", err)
	}
}

// FuzzAgenda checks that every agenda that is read could be recorded.
func FuzzAgenda(f *testing.F) {
	f.Add("Agenda\n# I. A (5 min)\nSome text.\n  a) 7:05 pm B\n- 1h | C | D")
	f.Add("No.\tItem\tTime\n1\t\"A\nB\"\t13h30 - 14h00\n| 2 | C | 1:30 |")
	f.Fuzz(func(t *testing.T, text string) {
		a, err := parse(text)
		if err == nil && len(a.Items) == 0 {
			t.Fatal("no items and no error")
		}
		checkGuessLines(t, a.Head)
		level := 0
		for _, it := range a.Items {
			badLevel := it.Level < 1 || it.Level > min(level+1, meeting.MaxItemLevel)
			if badLevel || it.Name == "" || it.Minutes < 0 || utf8.RuneCountInString(it.Label) > meeting.MaxLabel {
				t.Fatalf("%+v after level %d", it, level)
			}
			level = it.Level
		}
	})
}

func TestAppend_RefusesPrivateNote(t *testing.T) {
	for _, line := range []string{
		"// rude", "  - //rude", "2. // rude", "**// rude**", "2\tRoof\t// rude",
		"2. Roof //rude", "| 2 | Mái// rude |",
	} {
		d := read(t, "1. Welcome, at https://club.example")
		err := d.Append("Apologies\n" + line)
		if !errors.Is(err, agendatext.ErrUnusable) || strings.Contains(err.Error(), "rude") || len(d.Lines()) != 1 {
			t.Errorf("%q gives %v, and the lines %v", line, err, d.Lines())
		}
	}
}

func TestAgenda_ReadsRarerTimes(t *testing.T) {
	wantItems(t,
		"1. Roof (25 min, Boris)\n2. Fees (Alma; 5 min)", "1.|Roof (Boris)||25; 2.|Fees (Alma)||5",
		"0900-1000 Roof\n2020-2025 Plan\n1000-1015 Fees", "|Roof||60|2020-2025 Plan; |Fees||15",
		"1930-2020 Roof\n2020-2025 Fees", "|Roof||50; |Fees||5",
		"0900-1000 Roof\n1000-1015 Fees", "|Roof||60; |Fees||15",
		"Time\tItem\n1900\tRoof\n1925\tFees", "|Roof||25; |Fees||0",
		"2025-2030 Plan\n2026-2027 Budget\nClose", "|2025-2030 Plan||0; |2026-2027 Budget||0; |Close||0")
}
