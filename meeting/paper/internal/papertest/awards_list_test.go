package papertest_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper/awards"
	"thuky/meeting/paper/prose"
	"thuky/meeting/tally"
)

func TestAwardList_FormatsWeightedTotal(t *testing.T) {
	r := &meeting.Round{
		Method: meeting.SecretPapers, Rule: tally.Rule{Base: tally.Valid, Weighted: true},
		Weighting: meeting.Weighting{Measure: meeting.FloorArea, Decimals: 2},
	}
	win := meeting.Win{Round: r, Result: tally.NameResult{Agree: 6835, Base: 13670, Percent: "50"}}
	got := awards.NewWriter(prose.NewWriter(&meeting.Meeting{})).DescribePercentageDenominator(win)
	if want := "136,7 phiếu biểu quyết hợp lệ"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAwardList_NamesProxiesInTotal(t *testing.T) {
	r := &meeting.Round{Method: meeting.ShowOfHands, Rule: tally.Default(tally.Present), Proxies: 2}
	win := meeting.Win{Round: r, Result: tally.NameResult{Agree: 9, Base: 12, Percent: "75"}}
	got := awards.NewWriter(prose.NewWriter(&meeting.Meeting{})).DescribePercentageDenominator(win)
	if want := "12 đơn vị có mặt hoặc ủy quyền"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
