package meeting

import (
	"testing"
	"time"

	"pgregory.net/rapid"
)

// TestPeriodAfter_KeepsWeekdayAndTime also checks that the next meeting is in
// the right month.
func TestPeriodAfter_KeepsWeekdayAndTime(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		last := time.Unix(rapid.Int64Range(0, 4e9).Draw(t, "last"), 0).In(Zone)
		every := rapid.SampledFrom(Periods()).Draw(t, "every")
		next := every.After(last)
		wantMonth := (int(last.Month())-1+monthsPerPeriod[every])%12 + 1
		sameSlot := next.Weekday() == last.Weekday() && next.Format(time.TimeOnly) == last.Format(time.TimeOnly)
		monthOK := every == Weekly || int(next.Month()) == wantMonth
		if !sameSlot || !monthOK || !next.After(last) {
			t.Fatalf("after %v it is on %v", last, next)
		}
	})
}

func TestPlaceIn(t *testing.T) {
	for body, want := range map[string]string{
		"Sở Nội vụ tỉnh Hòa Bình":                            "Hòa Bình",
		"Tỉnh Hòa Bình - Khối thi đua các cụm công nghiệp":   "Hòa Bình",
		"Tỉnh ủy Nghệ An":                                    "Nghệ An",
		"Thành ủy Hà Nội":                                    "Hà Nội",
		"Hội Nhà báo TP. Cần Thơ năm 2026":                   "Cần Thơ",
		"Sở Y tế Thành phố Hồ Chí Minh":                      "Thành phố Hồ Chí Minh",
		"Ủy ban nhân dân xã Mai Châu, tỉnh Phú Thọ":          "Mai Châu",
		"Trường Tiểu học phường 12":                          "Phường 12",
		"Hợp tác xã Nông nghiệp, huyện Gia Lâm":              "Gia Lâm",
		"Sở Lao động, Thương binh và Xã hội":                 "",
		"Cụm thi đua số 1, khối các đơn vị thuộc Bộ Tư pháp": "",
		"Khối thi đua các tỉnh miền núi":                     "",
		"Riverside Chess Club":                               "",
	} {
		if got := PlaceIn(body); got != want {
			t.Errorf("%s is in %q", body, got)
		}
	}
}

func TestTown_PrefersVenue(t *testing.T) {
	for venue, want := range map[string]string{
		"Sơn La":                        "Sơn La",
		"Khách sạn Mường Thanh, Sơn La": "Sơn La",
		"Hội trường Ủy ban nhân dân tỉnh Sơn La": "Sơn La",
		"Hội An":      "Hội An",
		"Hội Trường":  "Hòa Bình",
		"Phòng họp 2": "Hòa Bình",
		"":            "Hòa Bình",
	} {
		if got := (Info{Place: venue, Cluster: "Cụm thi đua tỉnh Hòa Bình"}).Town(); got != want {
			t.Errorf("a meeting at %q is in %q, not %q", venue, got, want)
		}
	}
}
