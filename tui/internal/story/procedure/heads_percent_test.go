package procedure_test

import "testing"

func TestHeads_HundredPercentCountsEveryVoterInFavour(t *testing.T) {
	t.Parallel()
	for _, typed := range []string{"100%", "100 %", "nhất trí 100%"} {
		wantHeads(atHandsForHeads(t).Press(typed, "f4", "enter"), "(04/04 đơn vị tán thành)")
	}
	for _, typed := range []string{"không thông qua 100%", "75%"} {
		s := atHandsForHeads(t)
		s.WantNoEvents(func() { s.Press(typed, "f4", "enter") })
	}
}
