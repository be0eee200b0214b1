package label_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
)

func TestDue_TakesOnlyComingPeriodInWhichToFinish(t *testing.T) {
	day := time.Date(2028, time.July, 14, 8, 30, 0, 0, meeting.Zone)
	for words, want := range map[string]string{
		"Soạn quy chế, hoàn thành trong quý II/2029.":             "quý II/2029",
		"Soạn quy chế. Hoàn thành trong Quý 3 năm 2028./.":        "Quý 3 năm 2028",
		"Rà soát hồ sơ trong Cụm, xong trong tháng 7;":            "tháng 7",
		"Soạn quy chế, hoàn thành xong trong tháng 09/2028":       "tháng 09/2028",
		"Gửi dự thảo trước ngày 30/8, hoàn thành trong quý IV.":   "2028-08-30",
		"Soạn quy chế, hoàn thành trong quý II.":                  "",
		"Rà soát hồ sơ hoàn thành trong tháng 3/2020.":            "",
		"Rà soát hồ sơ đã hoàn thành trong tháng 7.":              "",
		"Báo cáo những việc chưa xong trong quý III.":             "",
		"Tuần sau gửi dự toán hội thao tổ chức trong tháng 12.":   "",
		"Khắc phục các tồn tại đã chỉ ra trong quý IV.":           "",
		"Soạn quy chế, hoàn thành trong tháng 13.":                "",
		"Soạn quy chế, hoàn thành trong tháng tới.":               "",
		"Soạn quy chế, hoàn thành trong 10 ngày.":                 "",
		"Soạn quy chế, hoàn thành trong quý IV năm sau.":          "",
		"Soạn quy chế, hoàn thành trong tháng 9 hoặc tháng 10.":   "",
		"Hoàn thành trong tháng 9 phần một, sau đó làm phần hai.": "",
	} {
		if got := label.Due(meeting.Locale{}, words, day); got != want {
			t.Errorf("%q gives %q, want %q", words, got, want)
		}
	}
}

func TestDue_KeepsWordsOfPlainDeadline(t *testing.T) {
	day := time.Date(2028, time.December, 14, 8, 30, 0, 0, meeting.Zone)
	for words, want := range map[string]string{
		"Mend the roof, damaged due to hail, by next Friday": "next Friday",
		"Nộp sổ trước cuối tháng này.":                       "cuối tháng này",
		"Nộp sổ, hạn: thứ 6 tuần sau":                        "thứ 6 tuần sau",
		"Lena to send the accounts by next Friday":           "next Friday",
		"Ring by the end of March, and report.":              "the end of March",
		"Ring before the next meeting and report":            "the next meeting",
		"Nộp sổ trước cuối tháng 8/2029.":                    "cuối tháng 8/2029",
		"Nộp sổ chậm nhất cuối quý II.":                      "cuối quý II",
		"Ring by next Fri at noon":                           "next Fri",
	} {
		if got := label.Due(meeting.Locale{}, words, day); got != want {
			t.Errorf("%q gives %q, want %q", words, got, want)
		}
	}

	for _, words := range []string{
		"Gửi báo cáo quý II.", "Gửi báo cáo quý II/2029.", "Lập kế hoạch tháng 3.", "Sơ kết công tác quý I/2029",
		"Rà soát chi tiêu trong quý I/2028.", "Rà soát chi tiêu trong tháng 11.", "Rà soát chi tiêu trong quý III.",
		"Chuẩn bị hội thi diễn ra trong tháng 3/2029.", "Lập danh sách người nghỉ hưu trong quý II/2029.",
		"Gia hạn các hợp đồng hết hạn trong quý I/2029.", "Tổng hợp số liệu trong tháng 12.", "Phổ biến trong Cụm.",
		"Tuần sau gửi lịch trực trong tháng 1.", "Họp trong hội trường.", "Dọn sân trước nhà.", "Xem lại tuần trước.",
		"Hạn chế họp cuối tuần.", "Trồng cây trước cổng sau.", "Báo trước 2 tuần.", "Tháng 12",
		"Sort the receipts by month", "Let the hall by the week", "Sort them by year end date", "Stand by the door",
		"Repair the damage done by this week's storm", "Ask for a talk by May", "Read the report by April Quill",
		"Raise the fee by 2", "Park by the end of the lane", "Discuss it next week", "Book the next meeting",
		"Sign before the meeting", "Reply by next post", "Go by this route", "Pay what is due", "Side by side",
		"Widen it by 5 metres", "Sweep before the end", "Replace it by the next size", "Plan next year's fair",
		"Raise the fee by 5 next year", "Rà soát các hợp đồng hết hạn cuối năm nay.",
		"Báo cáo kết quả đạt được trong quý I.", "Xây dựng kế hoạch tham quan cho học sinh trong tháng 4",
		"Xây dựng phần mềm chấm điểm trong quý II/2029.", "Ben to chase subscriptions due next month",
		"List the invoices due by next Friday",
	} {
		if got := label.Due(meeting.Locale{}, words, day); got != "" {
			t.Errorf("%q gives %q", words, got)
		}
	}
}
