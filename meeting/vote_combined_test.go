package meeting

import (
	"errors"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting/tally"
)

// openCombinedPaper opens two awards on one ballot paper. The first has two
// candidates for one seat, and the second has one candidate.
func openCombinedPaper(r *harness) {
	s, rule := defaultSetup(), Rule{Method: SecretPapers, Rule: tally.Default(tally.Members)}
	one := rule
	one.Quota, one.Marks = 1, 1
	s.Elections = []NewElection{
		{ID: "t1", Name: "Cờ thi đua", Rule: one, Shared: true},
		{ID: "t2", Name: "Bằng khen", Rule: rule, Shared: true},
	}
	r.do(Created{s}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	for i, election := range []ID{"t1", "t1", "t2"} {
		r.do(Nominated{election, NewNominee{ID: []ID{"x1", "x2", "x3"}[i], Unit: []ID{"u1", "u2", "u1"}[i]}})
	}
	r.do(NominationsClosed{Election: "t1"}, NominationsClosed{Election: "t2"})
	r.do(RoundOpened{ID: "r1", Election: "t1", With: []RoundOpened{{ID: "r2", Election: "t2"}}},
		PapersIssued{Round: "r1", Issued: 4})
}

func marksFromLetters(s string) (marks tally.Marks) {
	for _, c := range s {
		marks = append(marks, map[rune]tally.Mark{'a': tally.Agree, 'd': tally.Disagree}[c])
	}
	return marks
}

func countCombinedPaper(r *harness) {
	openCombinedPaper(r)
	for _, p := range []string{"ada", "aaa", "a-d"} {
		r.do(PaperSealed{Round: "r1", Marks: marksFromLetters(p)})
	}
	r.do(PaperSealed{Round: "r1", Marks: marksFromLetters("a-a"), Spoiled: "không có dấu"})
}

func recordCombinedPaper(r *harness) {
	countCombinedPaper(r)
	r.declare("r1")
	r.do(PaperCorrected{Round: "r2", Paper: 3, Marks: marksFromLetters("a-a"), Reason: "đọc nhầm"})
	r.declare("r2")
}

func TestCombinedPaper_CountsVotesSeparately(t *testing.T) {
	r := newHarness(t)
	recordCombinedPaper(r)
	flag, letter := r.m.Round("r1"), r.m.Round("r2")
	if v := flag.Verdict; v.Returned != 4 || v.Invalid != 2 || v.Names[0].Agree != 2 || len(flag.Corrected) != 0 {
		t.Errorf("the flag has %+v", v)
	}
	if v := letter.Verdict; v.Returned != 4 || v.Invalid != 1 || v.Names[0].Agree != 3 || len(letter.Corrected) != 1 {
		t.Errorf("the letter has %+v", v)
	}
}

func TestCombinedPaper_RejectsInvalidEvents(t *testing.T) {
	r := newHarness(t)
	countCombinedPaper(r)
	refused := func(b Body, why error) {
		t.Helper()
		if err := r.m.Check(b, r.m.Head().At); !errors.Is(err, why) {
			t.Errorf("%+v: %v, not %v", b, err, why)
		}
	}
	refused(PaperSealed{Round: "r1", Marks: marksFromLetters("ad")}, ErrRange)
	refused(PaperCorrected{Round: "r1", Paper: 1, Marks: marksFromLetters("a"), Reason: "nhầm"}, ErrRange)
	refused(RecountBegun{Round: "r2", Teller: "An"}, ErrSheetOnce)
	r.declare("r1")
	refused(PaperSealed{Round: "r2", Marks: marksFromLetters("ada")}, ErrPartDeclared)
	refused(PapersIssued{Round: "r2", Issued: 5}, ErrPartDeclared)
	refused(PaperCorrected{Round: "r2", Paper: 1, Marks: marksFromLetters("dda"), Reason: "nhầm"}, ErrPartDeclared)
	refused(PaperCorrected{Round: "r2", Paper: 1, Marks: marksFromLetters("ada"), Spoiled: "rách", Reason: "nhầm"},
		ErrPartDeclared)
	r.do(RoundVoided{"r2", "sai danh sách"})
	refused(RoundOpened{ID: "r3", Election: "t2", With: []RoundOpened{{ID: "r4", Election: "t1"}}}, ErrOwnPaper)
	r.do(RoundVoided{"r1", "sai danh sách"})
	refused(RoundOpened{ID: "r3", Election: "t2", With: []RoundOpened{{ID: "r4", Election: "t2"}}}, ErrBallot)
	refused(RoundOpened{ID: "r3", Election: "t1", With: []RoundOpened{{ID: "r3", Election: "t2"}}}, ErrTaken)
}

func TestCombinedPaper_IsHandedOutAndVoidedWhole(t *testing.T) {
	r := newHarness(t)
	openCombinedPaper(r)
	r.do(UnitsMarked{[]ID{"u5"}, Present}, PaperHanded{"r1", "u5"}, RoundVoided{"r2", "in sai"})
	wrong := func(x *Round) bool { return *x.Issued != 5 || x.Present != 5 || x.State != Void }
	if slices.ContainsFunc(r.m.Rounds, wrong) {
		t.Errorf("%+v, %+v", r.m.Rounds[0], r.m.Rounds[1])
	}
}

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
	for _, due := range DueSteps(r.m) {
		if due.Duty == "motion" && due.Round != nil {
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
