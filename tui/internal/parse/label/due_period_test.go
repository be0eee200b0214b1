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
