package meeting

import (
	"slices"
	"strconv"
	"strings"
	"testing"
)

func TestClauses_SplitsAtLabels(t *testing.T) {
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

func TestMotionSubmitted_CannotChangeOncePut(t *testing.T) {
	r := newHarnessAt(t, "item")
	b := MotionSubmitted{"i2", Submission{ID: "m1", Question: "Mua máy", Rule: MotionRule()}}
	r.do(b)
	r.wantRefusal(MotionSubmitted{"i2", Submission{ID: "m2", Question: "mua máy", Rule: MotionRule()}}, ErrSameName)
	r.do(Put("r1", &b.Submission))
	r.wantRefusal(MotionDivided{Round: "r1"}, ErrUndivided)
	b.Question = ""
	r.wantRefusal(b, ErrVotedOn)
}

// putThreeMotionsTogether submits three motions and opens one vote on them.
func putThreeMotionsTogether(t *testing.T) (*harness, []*Submission) {
	r := newHarnessAt(t, "item")
	for i, words := range []string{"Mua máy", "Sửa mái", "Bán xe"} {
		r.do(MotionSubmitted{"i2", Submission{ID: ID("m" + strconv.Itoa(i+1)), Question: words, Rule: MotionRule()}})
	}
	all := r.m.Item("i2").Submissions
	r.do(Put("r1", all...))
	return r, all
}

func (r *harness) wantMotionsDue(want ...string) {
	r.t.Helper()
	var got []string
	for _, due := range r.m.Dues() {
		if due.Duty == PutMotion && due.Round != nil {
			got = append(got, due.Round.Subject)
		} else if due.Motion != nil {
			got = append(got, due.Motion.Question)
		}
	}
	if !slices.Equal(got, want) {
		r.t.Fatalf("the motions due are %q, want %q", got, want)
	}
}

func TestWaiting_IncludesMotionsOfVoidedJointVote(t *testing.T) {
	r, all := putThreeMotionsTogether(t)
	r.do(RoundVoided{Round: "r1", Reason: "Nhầm"}, Put("r2", all...), MotionDivided{Round: "r2", Out: "m2"},
		Put("r3", all[0], all[2]))
	r.wantMotionsDue("Sửa mái")
	r.wantRefusal(RoundVoided{Round: "r2", Reason: "Nhầm"}, ErrRoundClosed)
}

func TestWaiting_SameWordsUnderTwoItems(t *testing.T) {
	r := newHarnessAt(t, "item")
	first := Submission{ID: "m1", Question: "Thông qua báo cáo", Rule: MotionRule()}
	second := first
	second.ID = "m2"
	r.do(MotionSubmitted{"i2", first}, MotionSubmitted{"i3", second}, Put("r1", &first),
		MotionLeft{Round: "r1", State: Dropped}, ItemBegun{"i3"})
	r.wantMotionsDue("Thông qua báo cáo")
	r.do(Put("r2", &second))
	r.wantMotionsDue()
}

func TestPostponedMotionItems_SeparatesJointMotions(t *testing.T) {
	r, all := putThreeMotionsTogether(t)
	r.do(MotionLeft{Round: "r1", State: PutOff}, Put("r2", all[1]))
	var got []string
	for _, it := range (nextMeetingBuilder{last: r.m, newID: func() ID { return "x" }}).postponedMotionItems() {
		got = append(got, it.Motion())
	}
	if want := []string{"Mua máy", "Bán xe"}; !slices.Equal(got, want) {
		t.Errorf("the next meeting has %q, want %q", got, want)
	}
}

func TestPut_IsSpecialOnlyIfEveryMotionIs(t *testing.T) {
	special, ordinary := &Submission{}, &Submission{}
	special.Special = true
	if !Put("r1", special, special).Special {
		t.Error("two special resolutions are put as an ordinary one")
	}
	if Put("r1", special, ordinary).Special || Put("r1", ordinary, special).Special {
		t.Error("an ordinary motion is put as a special resolution")
	}
}
