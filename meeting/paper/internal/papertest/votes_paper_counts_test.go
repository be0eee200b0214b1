package papertest_test

import (
	"testing"

	"thuky/meeting"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/votes"
	"thuky/meeting/tally"
)

func TestWriter_DescribesInvalidPapersAndDiscrepancies(t *testing.T) {
	w := votes.NewWriter(prose.NewWriter(&meeting.Meeting{}), votes.Options{})
	for reason, want := range map[string]string{
		tally.ReasonBlank: "không đánh dấu", tally.ReasonBoth: "đánh dấu cả hai ô của một tên",
		tally.ReasonOverMarked: "đánh dấu quá số lượng", "phiếu rách": "phiếu rách",
	} {
		if got := w.DescribeInvalidPapers(map[string]int{reason: 1}); got != want+": 01" {
			t.Errorf("the reason %q = %q, want %q", reason, got, want)
		}
	}
	got := w.DescribeInvalidPapers(map[string]int{"phiếu rách": 1, tally.ReasonBlank: 2})
	if want := "không đánh dấu: 02; phiếu rách: 01"; got != want {
		t.Errorf("%q, want %q", got, want)
	}
	for problem, want := range map[string]string{
		"returned>issued": "số phiếu thu về nhiều hơn số phiếu phát ra",
		"voters>members":  "số đơn vị tham gia bỏ phiếu nhiều hơn số đơn vị thành viên",
		"paper 7 twice":   "phiếu số 7 được nhập hai lần",
		"a>b":             "a>b", "paper": "paper",
	} {
		if got := w.DescribeVoteCountDiscrepancy(problem, false); got != want {
			t.Errorf("DescribeVoteCountDiscrepancy(%q) = %q, want %q", problem, got, want)
		}
	}
}
