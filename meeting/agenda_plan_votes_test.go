package meeting_test

import (
	"testing"

	"thuky/meeting"
)

func TestProposeSeats_TakesNumberThatLeadsUpToElection(t *testing.T) {
	others := []string{"Chair", "Auditors", "Cờ thi đua", "Bằng khen"}
	for _, c := range []struct {
		title, election string
		want            int
	}{
		{"Election of three trustees", "Trustees", 3},
		{"Election of trustees for 2027-2029 (4 seats)", "Trustees", 4},
		{"Election of trustees on 30/12, minute 105", "Trustees", 0},
		{"Election of a chair and two auditors", "Chair", 0},
		{"Election of 1 chair and Two auditors", "Auditors", 2},
		{"Thank the 12 helpers; elect the trustees", "Trustees", 0},
		{"Chọn 04 đơn vị tặng “Cờ thi đua”, 02 đơn vị tặng “Bằng khen”", "Bằng khen", 2},
		{"Chọn 02 trong số 04 đơn vị nêu trên đề nghị tặng Cờ thi đua Chính phủ.", "Cờ thi đua Chính phủ", 2},
		{"Election of three trustees", "Purser", 0},
	} {
		if got := meeting.ProposeSeats(c.title, c.election, others); got != c.want {
			t.Errorf("%q gives %d seats for %q, want %d", c.title, got, c.election, c.want)
		}
	}
}
