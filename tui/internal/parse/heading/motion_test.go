package heading_test

import (
	"testing"

	"thuky/tui/internal/parse/heading"
)

func TestMotionIn_FindsProposals(t *testing.T) {
	for line, want := range map[string]string{
		"It is proposed that the subscription be £12.":   "That the subscription be £12.",
		"- The committee recommends that dogs be barred": "That dogs be barred",
		"Recommendation: approve the lease":              "Approve the lease",
		"Proposal to raise fees":                         "To raise fees",
		"Biểu quyết miễn nhiệm Phó Chủ tịch":             "Miễn nhiệm Phó Chủ tịch",
		"Thảo luận và biểu quyết về việc bán xe":         "Bán xe",
		"Đề nghị tăng hội phí":                           "Đề nghị tăng hội phí",
	} {
		if got := heading.MotionIn(line); got != want {
			t.Errorf("%s: got %q", line, got)
		}
	}
}

func TestMotionIn_FindsNothingInEverydayLines(t *testing.T) {
	lines := []string{"Vote of thanks to the Chair", "Recommendation to Council", "Note that it rains", "Biểu quyết"}
	for _, line := range append(lines, everydayHeadings...) {
		if got := heading.MotionIn(line); got != "" {
			t.Errorf("%s: got %q", line, got)
		}
	}
}
