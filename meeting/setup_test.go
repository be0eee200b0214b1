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
		if got := placeIn(body); got != want {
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
		if got := (Info{Place: venue, Organisation: "Cụm thi đua tỉnh Hòa Bình"}).Town(); got != want {
			t.Errorf("a meeting at %q is in %q, not %q", venue, got, want)
		}
	}
}

func init() {
	goldenRecords["every-school-year"] = func(r *harness) {
		s := defaultSetup()
		s.Info.SchoolYear = true
		changed := s.Info
		changed.Year++
		r.do(Created{s}, InfoChanged{Info: changed})
	}
}

func TestYearName_NamesSchoolYearByItsEnd(t *testing.T) {
	for want, info := range map[string]Info{
		"2031":          {},
		"học 2030-2031": {SchoolYear: true},
		"2030-2031":     {SchoolYear: true, Locale: Locale{Language: "en-GB"}},
	} {
		if got := info.YearName(2031); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestWithTitle_JanuaryConferenceReviewsLastYear(t *testing.T) {
	january := defaultSetup().Info.WithStart(time.Date(2021, 1, 14, 14, 0, 0, 0, Zone), Zone)
	for title, want := range map[string]int{
		"Hội nghị triển khai nhiệm vụ năm 2021": 2020,
		"Họp xếp loại tháng 1":                  2021,
		"Họp xét thi đua đợt 9/1":               2021,
		"Sơ kết năm học 2020-21":                2021,
		"AGM 2020/21":                           2021,
		"Hội nghị Cụm thi đua số 2":             2020,
		"Hội nghị triển khai nhiệm vụ quý I":    2021,
	} {
		if got := january.WithTitle(title).Year; got != want {
			t.Errorf("%q reviews %d, want %d", title, got, want)
		}
	}
}

// heldWithDetails returns a meeting that has begun, after change has been applied to its details.
func heldWithDetails(t *testing.T, change func(*Info)) *Meeting {
	t.Helper()
	r, s := newHarness(t), defaultSetup()
	change(&s.Info)
	r.do(Created{s}, ItemBegun{"i1"})
	return r.m
}

func TestNextDetails_TakeYearFromLastTitle(t *testing.T) {
	for _, c := range []struct {
		title               string
		stored              int
		wantTitle, wantYear string
	}{
		{"Tổng kết năm 2020", 2020, "Tổng kết năm 2021", "2021"},
		{"Tổng kết năm 2019", 2020, "Tổng kết năm 2020", "2020"},
		{"Tổng kết năm học 2019-2020", 2020, "Tổng kết năm học 2020-2021", "2020-2021"},
		{"Tổng kết", 2019, "Tổng kết", "2020"},
	} {
		last := heldWithDetails(t, func(i *Info) { i.Title, i.Year = c.title, c.stored })
		next := Inheritance{Last: last}.NextDetails()
		if next.Title != c.wantTitle || next.YearInFigures(next.Year) != c.wantYear || last.Info.Year != c.stored {
			t.Errorf("%+v gives %+v", c, next)
		}
	}
}

func TestNextTitle_JanuaryAdvancesOnlyYearOfMonth(t *testing.T) {
	for title, want := range map[string]string{
		"Kế hoạch công tác năm 2021":         "Kế hoạch công tác năm 2021",
		"Nhiệm vụ năm học 2020-2021":         "Nhiệm vụ năm học 2020-2021",
		"Kết quả tháng 12/2020":              "Kết quả tháng 01/2021",
		"Kết quả tháng 9 năm 2020":           "Kết quả tháng 9 năm 2020",
		"December 2020, and the 2021 budget": "January 2021, and the 2021 budget",
	} {
		last := heldWithDetails(t, func(i *Info) { i.Title, i.Settings.Every = title, Monthly })
		january := time.Date(2021, 1, 14, 14, 0, 0, 0, Zone)
		if got := (Inheritance{Last: last, Start: january}).NextTitle(); got != want {
			t.Errorf("%q gives %q, want %q", title, got, want)
		}
	}
}

func TestNextMeeting_JanuaryKeepsYearsInMonthlyAgenda(t *testing.T) {
	const report, award = "Kết quả năm 2020 và năm học 2020-2021", "Giấy khen năm 2020"
	r, s := newHarness(t), defaultSetup()
	s.Info.Settings.Every, s.Items[0].Name, s.Elections[0].Name = Monthly, report, award
	r.do(Created{s}, ItemBegun{"i1"})

	next := setUpNextMeeting(t, r.m).m
	if next.Info.Year != 2021 || next.Items[0].Name != report || next.Elections[0].Name != award {
		t.Errorf("%d has %q and %q", next.Info.Year, next.Items[0].Name, next.Elections[0].Name)
	}
}

func FuzzWithTitle(f *testing.F) {
	f.Add("Tổng kết năm học 2019-2020 và ký giao ước năm 2021")
	f.Add("Kế hoạch 12/2019/KH \xff 9999 0000")
	f.Fuzz(func(t *testing.T, title string) {
		once := defaultSetup().Info.WithTitle(title)
		twice := once.WithTitle(title)
		if once.Year < 2019 || once.Year > 2021 || twice.Year != once.Year {
			t.Errorf("a meeting in 2020 reviews %d, and then %d", once.Year, twice.Year)
		}
	})
}
