package agendatext_test

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"thuky/tui/internal/parse/agendatext"
)

func TestAgenda_KeepsClockTimesAndBreaks(t *testing.T) {
	for text, want := range map[string]string{
		"13h30 - 14h00 Đón tiếp đại biểu\n14h00 Khai mạc\n15h15 Nghỉ giải lao\n15h30 Nghị quyết": "13:30* 14:00 15:15* 15:30",
		"11:30 Rents\n12:30 Lunch\n1:15 Break-even plan":                                         "11:30 12:30* 13:15",
		"6.30 pm Tea and coffee\n7.00 pm Welcome\n7.15 pm Close":                                 "18:30* 19:00 19:15",
		"11:30-1:00 pm Fair\n1:00-2:00 pm Poll":                                                  "11:30 13:00",
		"9:00 Rents\n10:00 Roof\n9:30 Close":                                                     "09:00 10:00 09:30",
		"14h00 Khai mạc\n16h45 Thảo luận\n7h30 Báo cáo":                                          "14:00 16:45 07:30",
		"11:00-13:00 Fair\n2:00 pm Poll\n6:30 Walk":                                              "11:00 14:00 06:30",
		"1. Đón tiếp đại biểu, điểm danh\n2. Báo cáo (15 phút)":                                  "- -",
	} {
		a, err := parse(text)
		var got []string
		for _, it := range a.Items {
			got = append(got, cmp.Or(string(it.Slot.At), "-")+map[bool]string{true: "*"}[it.Slot.ProgrammeOnly])
		}
		if strings.Join(got, " ") != want || err != nil {
			t.Errorf("%q gives %q, %v; want %s", text, got, err, want)
		}
	}
}

func TestAgenda_ReadsDetailsAboveItems(t *testing.T) {
	const items = "\n1. Khai mạc\n2. Báo cáo\n3. Bế mạc"
	for text, want := range map[string]agendatext.Details{
		"SỞ MÂY\nMây, ngày 2 tháng 1 năm 2027\nCHƯƠNG TRÌNH\nHỘI NGHỊ\nSơ kết quý I\nĐịa điểm: Phòng 2.": {
			Title: "Hội nghị Sơ kết quý I", Place: "Phòng 2",
		},
		"Chương trình Đại hội Chi đoàn Mây\n(Ngày 05/3/2027)\n+ Chủ trì: Bà Lê Thị Na": {
			Title: "Đại hội Chi đoàn Mây", When: "Ngày 05/3/2027", Chair: "Bà Lê Thị Na",
		},
		"Kite Club\nAgenda for the Annual General Meeting\nDate: 5 May 2027\nTime: 7 pm\nVenue:\tElm Hall": {
			Title: "Annual General Meeting", When: "5 May 2027 7 pm", Place: "Elm Hall",
		},
		"CHƯƠNG TRÌNH HỘI NGHỊ\nI. Thời gian, địa điểm\n1. Địa điểm: Phòng 2\nII. Nội dung": {
			Title: "HỘI NGHỊ", Place: "Phòng 2",
		},
		"Annual Meeting\nto be held on 6 April at 7.30 pm\nAgenda": {
			Title: "Annual Meeting", When: "to be held on 6 April at 7.30 pm",
		},
		"Board meeting, Thursday 6 May 2027, 7 pm": {Title: "Board meeting", When: "Thursday 6 May 2027, 7 pm"},
		"Agenda": {},
	} {
		if a, err := parse(text + items); a.Details != want || err != nil {
			t.Errorf("%q gives %+v, %v", text, a.Details, err)
		}
	}
}

func TestAgenda_NestsNoBusinessUnderWelcome(t *testing.T) {
	a, err := parse("18:30 Tea\n19:00 1. Adoption of the accounts\n2. Election of officers\n3. Close")
	if err != nil || len(a.Items) != 4 {
		t.Fatalf("got %d items, %v", len(a.Items), err)
	}
	for _, it := range a.Items {
		if it.Level != 1 {
			t.Errorf("%q is at level %d", it.Name, it.Level)
		}
	}
}

func TestSwitchDay_ReadsLaterTimesAfresh(t *testing.T) {
	d := read(t, "2:00 pm Roof\n4:45 Drains\n7:30 Walk\n9:00 Close")
	d.SwitchDay(2)
	a, err := d.Agenda()
	var got []string
	for _, it := range a.Items {
		got = append(got, fmt.Sprint(it.Slot.Day, " ", it.Slot.At, " ", it.Minutes))
	}
	if want := "0 14:00 165, 0 16:45 0, 1 07:30 90, 1 09:00 0"; strings.Join(got, ", ") != want || err != nil {
		t.Errorf("got %q, %v; want %s", got, err, want)
	}
}

func TestAgenda_SentenceAfterCaptionIsNoPresenter(t *testing.T) {
	wantItems(t, "1. Báo cáo\n- Thực hiện: Các đơn vị gửi báo cáo trước ngày họp\n2. Bế mạc\n- Thực hiện: Bà Lê Thị Na",
		"1.|Báo cáo||0; >|Thực hiện: Các đơn vị gửi báo cáo trước ngày họp||0; 2.|Bế mạc|Bà Lê Thị Na|0")
}

func TestSwitchPresenters_TakesEveryLineWithTheCaption(t *testing.T) {
	d := read(t, "Steward: Eva Thorn\n1. Roof\n- Steward: Alma Reed.\n"+
		"2. Reports\na) Drains\nb) Gates\n- Steward: Dev Marsh")
	leads := func() (all string) {
		a, _ := d.Agenda()
		for _, it := range a.Items {
			all += it.Lead + "|"
		}
		return all
	}
	for _, step := range []struct {
		do   func()
		want string
	}{
		{func() { d.SwitchPresenters(2, 2) }, "Alma Reed|||Dev Marsh|"},
		{func() { d.Shift(6, 6, -1) }, "Alma Reed|Dev Marsh|||"},
		{func() { d.SwitchPresenters(6, 6) }, "||||"},
	} {
		step.do()
		if got := leads(); got != step.want {
			t.Errorf("the leads are %q, want %q", got, step.want)
		}
	}
}

func TestAgenda_ReadsMergedCells(t *testing.T) {
	wantItems(t, "| No | Time | Item | Lead |\n| 1 | 14:00-14:30 | Roof | Alma |\n| 2 | 〃 | Drains | 〃 |\n"+
		"| Tea break | | | |\n| II. Afternoon | | | |\n| 3 | 15:15 | Close | Dev |",
		"1.|Roof|Alma|30; 2.|Drains|Alma|0; |Tea break||0; II.|Afternoon||0; 3.|Close|Dev|0")
	wantItems(t, "| Time | Item | Lead |\n| 14:00-14:30 | Reports | Alma |\n| 14:30-14:40 | 〃 | Bram |",
		"|Reports|Alma|30; |Reports|Bram|10")
}

func TestAgenda_DateOfDayIsNoLabel(t *testing.T) {
	wantItems(t, "| Thời gian | Nội dung |\n| Ngày 05/01 (trù bị) | |\n| 14h00 | Sơn |\n| 15h00 | Lợp |\n"+
		"| Ngày 06/01 (chính thức) | |\n| 7h30 | Trồng |\n| 8h00 | Tưới |",
		"|Ngày 05/01 (trù bị)||0; >|Sơn||60; >|Lợp||0; |Ngày 06/01 (chính thức)||0; >|Trồng||30; >|Tưới||0")
}
