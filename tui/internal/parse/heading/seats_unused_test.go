package heading_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/tui/internal/parse/heading"
)

func TestUnusedSeats_FindsNumbersThatNoElectionTakes(t *testing.T) {
	for _, c := range []struct {
		title, elections string
		want             []int
	}{
		{"Election of two directors for three years and one director for one year", "Directors", []int{1}},
		{"Election of 2 trustees for 3 years; 2 for 1 year", "Trustees", []int{2}},
		{"Election of Chair and 3 trustees for two years and one for one year", "Chair,Trustees", []int{1}},
		{"Bình xét Bằng khen (02 tập thể, 03 cá nhân)", "Bằng khen", []int{3}},
		{"Election of two directors for three years", "Directors", nil},
		{"Election of two (2) directors", "Directors", nil},
		{"Election of 2 of the 5 directors", "Directors", nil},
		{"Election of 2 directors and 1 auditor", "Directors,Auditor", nil},
		{"Bình xét 02 Cờ thi đua (02 đơn vị)", "Cờ thi đua", nil},
		{"Bình xét 02 Cờ thi đua (12 đơn vị tham gia) (15 phút)", "Cờ thi đua", nil},
	} {
		if got := heading.UnusedSeats(c.title, strings.Split(c.elections, ",")); !slices.Equal(got, c.want) {
			t.Errorf("%q leaves %v, want %v", c.title, got, c.want)
		}
	}
}
