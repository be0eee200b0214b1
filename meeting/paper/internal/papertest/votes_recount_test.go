package papertest_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/votes"
	"thuky/meeting/tally"
)

func TestDescribeRecountAgreement(t *testing.T) {
	w := votes.NewWriter(prose.NewWriter(&meeting.Meeting{}), votes.Options{})
	read := func(marks, spoiled string) *meeting.Reading {
		return &meeting.Reading{Marks: papertest.MustParseMarks(t, marks), Spoiled: spoiled}
	}
	candidates, choices := []string{"Sở A", "Sở B"}, ballot.TypeForRule(tally.Rule{}).Choices(2)
	for _, c := range []struct {
		a    meeting.Agreement
		want string
	}{
		{
			meeting.Agreement{First: read("10", ""), Second: read("1.", ""), Final: read("1*", "")},
			"Sở B: lần thứ nhất không đồng ý, lần thứ hai không đánh dấu, thống nhất là đánh dấu cả hai ô",
		},
		{
			meeting.Agreement{First: read("10", "rách"), Second: read("10", ""), Final: read("10", "")},
			"lần thứ nhất không hợp lệ (rách), lần thứ hai không loại, thống nhất là không loại",
		},
		{meeting.Agreement{First: read("10", "")}, "chỉ có ở lần thứ nhất; thống nhất là không có phiếu này"},
		{
			meeting.Agreement{Second: read("10", ""), Final: read("1.", "bẩn")},
			"chỉ có ở lần thứ hai; thống nhất là có phiếu này, đồng ý: Sở A; không đánh dấu: Sở B; không hợp lệ (bẩn)",
		},
	} {
		if got := w.DescribeRecountAgreement(c.a, candidates, choices); got != c.want {
			t.Errorf("%q, want %q", got, c.want)
		}
	}
	got := w.DescribePaperCorrection(meeting.Correction{
		Before: *read("10", ""), After: *read("11", "rách"),
	},
		candidates, choices)
	want := "Sở B: trước ghi không đồng ý, sửa thành đồng ý; trước ghi không loại, sửa thành không hợp lệ (rách)"
	if got != want {
		t.Errorf("%q, want %q", got, want)
	}
}
