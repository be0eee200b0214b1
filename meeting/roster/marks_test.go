package roster_test

import (
	"strings"
	"testing"
)

func TestNewPlan_ReadsMarksOutOfMaximum(t *testing.T) {
	for cell, want := range map[string]string{
		"95/100": "95", "92,5 / 100": "92,5", "95/100 điểm": "95", "95đ/100đ": "95", "95 out of 100": "95",
		"95": "95", "95 pts": "95", "9/10": "", "101/100": "", "12/2026": "", "1/2/100": "", "95/0": "",
	} {
		p := newTestMeeting(t).planImport(splitRows("Đơn vị;Điểm\nVụ A;" + cell + "\nVụ B;93/100\nVụ C;90/100")...)
		got := ""
		if e := p.Entries[0]; len(e.Scores) > 0 {
			got = e.Scores[0].Points.String()
		}
		if got != want || p.Added()[0].Max != 100_00 {
			t.Errorf("%q is read as %q under %+v, want %q", cell, got, p.Added(), want)
		}
	}
}

func TestNewPlan_DoubtsSkippedMarks(t *testing.T) {
	for column, want := range map[string]int{
		"Bình xét;9/10;8/10": 1, "Ghi chú;95/100;90/100": 1, "Điểm xếp loại;95;90": 1, "Mức điểm đạt;95;90": 1,
		"Kết quả;95%;90%": 1, "Kết quả;1010;1005": 1, "Jury;95 (good);80 (fair)": 1, "Thêm;+2;+1": 1,
		"Ghi chú;95;93,5": 1, "Xếp loại;2;1": 0, "Điểm tối đa;100;100": 0, "Ngày nộp;5/10;6/10": 0, "Tuổi;45;50": 0,
	} {
		cells := strings.Split(column, ";")
		list := "Đơn vị;" + cells[0] + "\nVụ A;" + cells[1] + "\nVụ B;" + cells[2]
		if got := newTestMeeting(t).planImport(splitRows(list)...).LeftOut; len(got) != want {
			t.Errorf("%s: %d doubtful columns, want %d", column, len(got), want)
		}
	}
}
