package meeting

import (
	"strings"
	"testing"
)

func TestClausesAreToldByTheirMarks(t *testing.T) {
	for _, want := range []string{
		"That the club|1. raises the fee to 12 pounds;|2. asks the Treasurer to report;|3. thanks the volunteers.",
		"That we:|(a) buy (i) nets and (ii) balls; and|(b) sell the van",
		"That we|(i) buy nets,|(ii) sell the van",
		"|1) Buy nets.|2) Sell the van.",
		"Hội nghị thống nhất:|a) một;|b) hai;|c) ba;|d) bốn;|đ) năm",
		"Thông qua các chỉ tiêu:|- Thu - chi cân đối;|- Không có vi phạm.",
		"That we|• buy nets|• sell the van",
		"That rule 1. and rule 2. be deleted",
		"Sửa khoản 1. và khoản 2. của Quy chế",
		"That 1. May be a holiday",
		"Kế hoạch 2025 - 2030 của Vụ Thi đua - Khen thưởng",
		"That we finish 1. or 2.",
		"",
	} {
		lead, clauses := Clauses(strings.TrimSpace(strings.ReplaceAll(want, "|", " ")))
		if got := strings.Join(append([]string{lead}, clauses...), "|"); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
}

func TestAMotionThatWasPutIsNotWordedAnew(t *testing.T) {
	r := stage(t, "item")
	b := MotionSubmitted{"i2", Submission{ID: "m1", Question: "Mua máy", Rule: MotionRule()}}
	r.do(b)
	r.refuse(MotionSubmitted{"i2", Submission{ID: "m2", Question: "mua máy", Rule: MotionRule()}}, ErrSameName)
	r.do(Put("r1", &b.Submission))
	r.refuse(MotionDivided{Round: "r1"}, ErrUndivided)
	b.Question = ""
	r.refuse(b, ErrVotedOn)
}
