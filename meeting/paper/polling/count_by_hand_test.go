package polling

import (
	"testing"

	"thuky/meeting/tally"
)

func TestTallyBoxes(t *testing.T) {
	for papers, want := range map[int]string{0: "", 1: "□", 5: "□□□□□", 7: "□□□□□  □□", 101: ""} {
		if got := tickBoxes(papers); got != want {
			t.Errorf("%d papers: %q", papers, got)
		}
	}
}

func TestBallotPaper_VotesNeededSentence(t *testing.T) {
	rule := tally.Default(tally.Members)
	for _, c := range []struct {
		change func(*tally.Rule)
		want   string
	}{
		{func(*tally.Rule) {}, "Cần trên 1/2 tổng số 05 đơn vị thành viên: 03 phiếu."},
		{func(r *tally.Rule) { r.Base = tally.Valid }, "Cần trên 1/2 tổng số phiếu hợp lệ (……): …… phiếu."},
		{func(r *tally.Rule) {
			r.Base, r.Threshold, r.Strict = tally.Present, tally.Fraction{Num: 2, Den: 3}, false
		}, "Cần từ 2/3 tổng số đơn vị có mặt (……) trở lên: …… phiếu."},
		{
			func(r *tally.Rule) { r.Threshold, r.Strict = tally.Fraction{Num: 0, Den: 1}, false },
			"Cần ít nhất 01 phiếu.",
		},
	} {
		r := rule
		c.change(&r)
		if got := (ballotPaper{writer: newWriter(meetingOfFive(t)), rule: r}).votesNeededSentence(); got != c.want {
			t.Errorf("%q, want %q", got, c.want)
		}
	}
}
