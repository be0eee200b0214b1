package meeting

import (
	"errors"
	"slices"
	"testing"

	"thuky/meeting/tally"
)

// openCombinedPaper opens two awards on one ballot paper. The first has two
// candidates for one seat, and the second has one candidate.
func openCombinedPaper(r *harness) {
	s, rule := defaultSetup(), Rule{Method: SecretPapers, Rule: tally.Default(tally.Members)}
	one := rule
	one.Quota, one.Marks = 1, 1
	s.Titles = []NewTitle{
		{ID: "t1", Name: "Cờ thi đua", Rule: one, Shared: true},
		{ID: "t2", Name: "Bằng khen", Rule: rule, Shared: true},
	}
	r.do(Created{s}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	for i, title := range []ID{"t1", "t1", "t2"} {
		r.do(Nominated{title, NewNominee{ID: []ID{"x1", "x2", "x3"}[i], Unit: []ID{"u1", "u2", "u1"}[i]}})
	}
	r.do(NominationsClosed{Title: "t1"}, NominationsClosed{Title: "t2"})
	r.do(RoundOpened{ID: "r1", Title: "t1", With: []RoundOpened{{ID: "r2", Title: "t2"}}},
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
	r.do(PaperMended{Round: "r2", Paper: 3, Marks: marksFromLetters("a-a"), Reason: "đọc nhầm"})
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
	refused(PaperMended{Round: "r1", Paper: 1, Marks: marksFromLetters("a"), Reason: "nhầm"}, ErrRange)
	refused(RecountBegun{Round: "r2", Teller: "An"}, ErrSheetOnce)
	r.declare("r1")
	refused(PaperSealed{Round: "r2", Marks: marksFromLetters("ada")}, ErrPartDeclared)
	refused(PapersIssued{Round: "r2", Issued: 5}, ErrPartDeclared)
	refused(PaperMended{Round: "r2", Paper: 1, Marks: marksFromLetters("dda"), Reason: "nhầm"}, ErrPartDeclared)
	refused(PaperMended{Round: "r2", Paper: 1, Marks: marksFromLetters("ada"), Spoiled: "rách", Reason: "nhầm"},
		ErrPartDeclared)
	r.do(RoundVoided{"r2", "sai danh sách"})
	refused(RoundOpened{ID: "r3", Title: "t2", With: []RoundOpened{{ID: "r4", Title: "t1"}}}, ErrOwnPaper)
	r.do(RoundVoided{"r1", "sai danh sách"})
	refused(RoundOpened{ID: "r3", Title: "t2", With: []RoundOpened{{ID: "r4", Title: "t2"}}}, ErrBallot)
	refused(RoundOpened{ID: "r3", Title: "t1", With: []RoundOpened{{ID: "r3", Title: "t2"}}}, ErrTaken)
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
