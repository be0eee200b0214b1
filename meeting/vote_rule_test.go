package meeting

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/tally"
)

// TestNamedRules_MatchTheirSources also checks that each is a valid rule.
func TestNamedRules_MatchTheirSources(t *testing.T) {
	want := map[string]string{ // base, threshold and year, as in the regulations
		"Kiểm sát": "members ≥ 4/5, 2019",
		"Tòa án":   "members ≥ 2/3, 2016",
		"Giáo dục": "voters ≥ 7/10, 2015",
		"Kiểm toán nhà nước, cờ thi đua":                        "members > 1/2, 0",
		"Kiểm toán nhà nước, cá nhân":                           "members > 9/10, 0",
		"Hội đồng Thi đua - Khen thưởng, danh hiệu cá nhân cao": "members ≥ 9/10, 2017",
		"Tòa án, cờ thi đua":                                    "members ≥ 4/5, 2024",
		"Hội nghị cán bộ, công chức":                            "present > 1/2, 2016",
		"Đại hội của hội":                                       "members > 1/2, 2024",
		"Quy chế của Hội đồng, từ 80%":                          "members ≥ 80/100, 0",
		"Quy chế của Hội đồng, từ 90%":                          "members ≥ 90/100, 0",
		"Quy chế của cơ quan, trên 50%":                         "members > 1/2, 0",
		"Hội nghị nhà chung cư":                                 "voters > 1/2, 2024",
		"Đại hội đồng cổ đông, trên 50%":                        "returned > 1/2, 2020",
		"Đại hội đồng cổ đông, từ 65%":                          "returned ≥ 65/100, 2020",
		"Đại hội chi bộ":                                        "members > 1/2, 0",
		"Đại hội công đoàn":                                     "returned > 1/2, 2020",
		"Hội đồng Thi đua - Khen thưởng, cờ và cấp cơ sở":       "members ≥ 4/5, 2023",
		"Hội đồng Thi đua - Khen thưởng, cấp tỉnh và toàn quốc": "members ≥ 9/10, 2023",
	}
	for _, p := range slices.DeleteFunc(StandardNamedRules(), NamedRule.isForMotions) {
		sign := map[bool]string{true: ">", false: "≥"}[p.Rule.Strict]
		got := fmt.Sprintf("%s %s %d/%d, %d", p.Rule.Base, sign, p.Rule.Threshold.Num, p.Rule.Threshold.Den, p.Year)
		if got != want[p.Name] {
			t.Errorf("%s: %s, want %s", p.Name, got, want[p.Name])
		}
		delete(want, p.Name)
		yearOK := p.Year == 0 || strings.Contains(p.Rule.Source, fmt.Sprint(p.Year))
		isOwnRule := strings.HasPrefix(p.Name, "Quy chế") || p.Name == "Đại hội chi bộ"
		if !yearOK || (p.Rule.Source == "") != isOwnRule {
			t.Errorf("%s of %d is from %q", p.Name, p.Year, p.Rule.Source)
		}
		if _, known := outdatedSince[p.Rule.Source]; known != (p.Outdated != "" && p.Name != unionRuleName) {
			t.Errorf("%s: Outdated and outdatedSince disagree about %q", p.Name, p.Rule.Source)
		}
		if err := p.Rule.check(); err != nil {
			t.Errorf("%s: %v", p.Name, err)
		}
	}
	if len(want) > 0 {
		t.Errorf("there is no profile of %v", want)
	}
	StandardNamedRules()[0].Rule.Quota = 9
	if StandardNamedRules()[0].Rule.Quota != 0 {
		t.Error("modifying a returned profile changed the standard one")
	}
}

// TestMajorities_CountOnlyVotesFor uses one seat and three candidates. A vote
// for one is not a vote against the others, and a blank ballot paper is not a
// vote.
func TestMajorities_CountOnlyVotesFor(t *testing.T) {
	for _, c := range []struct {
		votes   [4]int // for each of the three candidates, then blank
		elected string // the rules under which the first candidate is elected
	}{
		{[4]int{3, 2, 1, 0}, "Most votes"},
		{[4]int{3, 2, 0, 1}, "Most votes, Simple majority, Majority of the papers"},
		{
			[4]int{4, 1, 1, 0},
			"Most votes, Simple majority, Majority of the papers, Majority of those present, Two-thirds majority",
		},
		{
			[4]int{5, 1, 0, 0},
			"Most votes, Simple majority, Majority of the papers, Majority of those present, Absolute majority, Two-thirds majority",
		},
	} {
		var by []string
		for _, p := range Majorities() {
			r := p.On(NewElection{Rule: Rule{Rule: tally.Rule{Quota: 1, Marks: 1}}}).Rule
			count, err := tally.New("Chair", r.Rule, tally.Heads{Members: new(9), Present: new(6)},
				[]string{"Ann", "Ben", "Cara"})
			if err != nil {
				t.Fatal(err)
			}
			for name, n := range c.votes {
				for i := range n {
					marks := tally.Marks{tally.None, tally.None, tally.None}
					if name < len(marks) {
						marks[name] = tally.Agree
					}
					if _, err := count.Add(tally.Paper{Serial: fmt.Sprint(name, i), Marks: marks}); err != nil {
						t.Fatal(err)
					}
				}
			}
			if slices.Equal(count.Verdict().Elected, []string{"Ann"}) {
				by = append(by, p.Name)
			}
		}
		if got := strings.Join(by, ", "); got != c.elected {
			t.Errorf("%v: elected by %s, want %s", c.votes, got, c.elected)
		}
	}
	for language, want := range map[Language]string{
		Britain: "Most votes", America: "Majority of the papers", Vietnam: "",
	} {
		if got := ElectionRule(language).Name; got != want {
			t.Errorf("in %s the usual rule is %q", language, got)
		}
	}
}

// TestContested_KeepsBaseWithoutSeatLimitOrPapers checks the cases in which
// voters vote for or against each candidate separately.
func TestContested_KeepsBaseWithoutSeatLimitOrPapers(t *testing.T) {
	own := NamedRule{Name: "Ours", Rule: secretBallotRule(1, 2, true, tally.Cast)}
	for seats, want := range map[int]tally.Base{0: tally.Cast, 1: tally.Valid, 3: tally.Valid} {
		if got := own.On(NewElection{Rule: Rule{Rule: tally.Rule{Quota: seats}}}).Rule.Base; got != want {
			t.Errorf("%d seats: a share of %s", seats, got)
		}
	}
	own.Rule.Method = ShowOfHands
	if got := own.On(NewElection{Rule: Rule{Rule: tally.Rule{Quota: 1}}}).Rule.Base; got != tally.Cast {
		t.Errorf("by hands, where each name is asked about: a share of %s", got)
	}
}

func TestNamedRules_VotesNeeded(t *testing.T) {
	for base, want := range map[int][5]int{
		5: {3, 4, 4, 4, 5}, 6: {4, 4, 5, 5, 6}, 8: {5, 6, 6, 7, 8}, 10: {6, 7, 7, 8, 9}, 13: {7, 9, 10, 11, 12},
	} {
		p := StandardNamedRules()
		flag, court, school, prosecutors, council := p[3], p[1], p[2], p[0], p[5]
		for i, p := range []NamedRule{flag, court, school, prosecutors, council} {
			if got := p.Rule.Needed(base); got != want[i] {
				t.Errorf("%s, base %d: %d needed, want %d", p.Name, base, got, want[i])
			}
		}
	}
}

func TestElectionAdded_RejectsInvalidRule(t *testing.T) {
	r := newHarnessAt(t, "item")
	for _, c := range []struct {
		what   string
		change func(n *NewElection)
		want   error
	}{
		{"hands that are sealed", func(n *NewElection) { n.Rule.Method, n.Rule.Sealed = ShowOfHands, true }, ErrWrongMethod},
		{"a roll call that is sealed", func(n *NewElection) { n.Rule.Method, n.Rule.Sealed = RollCallVote, true }, ErrWrongMethod},
		{"a roll call of papers issued", func(n *NewElection) {
			n.Rule.Method, n.Rule.Base = RollCallVote, tally.Issued
		}, ErrWrongMethod},
		{"an office there is not", func(n *NewElection) { n.Office = "treasurer" }, ErrUnknown},
		{"two heads", func(n *NewElection) { n.Office, n.Rule.Quota = HeadOffice, 2 }, ErrRange},
		{"any number of heads", func(n *NewElection) { n.Office, n.Rule.Quota = HeadOffice, 0 }, ErrRange},
		{"a ceiling of no share", func(n *NewElection) { n.Ceiling.Source = "Nghị định" }, ErrRange},
		{"a ceiling above all", func(n *NewElection) { n.Ceiling.Share = tally.Fraction{Num: 6, Den: 5} }, ErrRange},
		{"a ceiling below nothing", func(n *NewElection) { n.Ceiling.Share = tally.Fraction{Num: -1, Den: 5} }, ErrRange},
	} {
		n := NewElection{ID: "t9", Name: "Bằng khen", Rule: newRule(SecretPapers, 1)}
		c.change(&n)
		if err := r.m.Check(ElectionAdded{n}, r.now); !errors.Is(err, c.want) {
			t.Errorf("%s: %v, want %v", c.what, err, c.want)
		}
	}
	n := NewElection{ID: "t9", Name: "Bằng khen", Rule: newRule(SecretPapers, 1)}
	n.Rule.Sealed, n.Rule.Ties = true, []Way{RunOff, LeaveOpen}
	r.do(ElectionAdded{n}, Nominated{"t9", NewNominee{ID: "n9", Unit: "u1"}}, NominationsClosed{"t9"},
		RoundOpened{ID: "r9", Election: "t9"})
	if got := r.m.Round("r9"); !got.Sealed || got.Recuse || !slices.Equal(got.Ties, n.Rule.Ties) {
		t.Errorf("%+v", got)
	}
}

// TestAboveCeiling_WarnsButNeverBlocks covers both bases: the winners of the
// source award, and all members.
func TestAboveCeiling_WarnsButNeverBlocks(t *testing.T) {
	r := newHarnessAt(t, "decided") // two are elected
	flag, state := r.m.Election("flag"), r.m.Election("state").NewElection
	if _, _, above := r.m.AboveCeiling(flag, 0); above {
		t.Error("an award without a ceiling is above it")
	}
	state.Ceiling = Ceiling{tally.Fraction{Num: 1, Den: 5}, "Nghị định 91/2017/NĐ-CP"}
	r.do(ElectionChanged{state}, NominationsClosed{"state"}, RoundOpened{ID: "r2", Election: "state"},
		PapersIssued{Round: "r2", Issued: 4})
	check := func(election ID, winners, of int, above bool) {
		t.Helper()
		if w, o, a := r.m.AboveCeiling(r.m.Election(election), 0); w != winners || o != of || a != above {
			t.Errorf("%d of %d, above %t", w, o, a)
		}
	}
	check("state", 0, 2, false)
	r.enterPapers("r2", "1. 1. 1. 1.")
	r.declare("r2")
	check("state", 1, 2, true)
	r.do(Closed{})

	for den, above := range map[int64]bool{5: true, 2: false} { // two of five members win
		r = newHarnessAt(t, "item")
		free := r.m.Election("flag").NewElection
		free.Ceiling = Ceiling{tally.Fraction{Num: 1, Den: den}, ""}
		r.do(ElectionChanged{free}, NominationsClosed{"flag"}, RoundOpened{ID: "r1", Election: "flag"},
			PapersIssued{Round: "r1", Issued: 4})
		r.enterPapers("r1", "11.. 11.. 11.. 11..")
		r.declare("r1")
		check("flag", 2, 5, above)
	}
}

// TestNextHeads checks that an announcement takes precedence over elections,
// and that cancelled ones are ignored.
func TestNextHeads(t *testing.T) {
	r := newHarnessAt(t, "item")
	if r.m.NextHeads() != nil {
		t.Fatal("heads are known before any election or announcement")
	}
	r.do(ElectionAdded{NewElection{ID: "head", Name: "Trưởng Cụm", Rule: newRule(ShowOfHands, 1), Office: HeadOffice}})
	r.do(ElectionAdded{
		NewElection{ID: "deputy", Name: "Phó Trưởng Cụm", Rule: newRule(ShowOfHands, 2), Office: DeputyOffice},
	})
	elect := func(election, nominee ID, people ...string) {
		t.Helper()
		totals := tally.Totals{Returned: 4, Valid: 4}
		for i, p := range people {
			r.do(Nominated{election, NewNominee{ID: ID(fmt.Sprint(nominee, i)), Name: p}})
			totals.Names = append(totals.Names, tally.Votes{Agree: 3 - i, Disagree: 1 + i})
		}
		round := "r-" + election
		r.do(NominationsClosed{election}, RoundOpened{ID: round, Election: election}, TotalsEntered{round, totals})
		r.declare(round)
	}
	elect("deputy", "p", "Phan Anh Tuấn", "Lê Thị D", "Trần Văn E")
	if h := r.m.NextHeads(); h == nil || !h.Head.IsZero() || len(h.Deputies) != 2 || h.Deputies[1].Name != "Lê Thị D" {
		t.Fatalf("%+v", h)
	}
	elect("head", "h", "Bạch Quốc An", "Nguyễn Văn A")
	h := r.m.NextHeads()
	if h.Head.Name != "Bạch Quốc An" || h.Year != 2021 || r.m.Heads != nil {
		t.Errorf("%+v", h)
	}
	announced := Heads{ID: "h9", Year: 2021, Head: Person{Name: "Nguyễn Văn A"}}
	r.do(HeadsAnnounced{announced})
	if got := r.m.NextHeads(); got.Head.Name != "Nguyễn Văn A" {
		t.Errorf("%+v", got)
	}
	r.do(DecisionStruck{"h9", "Chưa có Quyết định"}, RoundVoided{"r-head", "Đếm nhầm"})
	if got := r.m.NextHeads(); !got.Head.IsZero() || len(got.Deputies) != 2 {
		t.Errorf("%+v", got)
	}
}

// TestNextHeads_ExcludesOtherOffices checks that an elected treasurer is not
// listed as a deputy.
func TestNextHeads_ExcludesOtherOffices(t *testing.T) {
	r := newHarnessAt(t, "planned")
	info := r.m.Info
	info.Head, info.Deputy, info.Locale = "President", "Vice-President", Locale{Language: Britain}
	r.do(InfoChanged{Info: info}, ItemBegun{"i1"})
	for i, office := range []string{"Treasurer", "Vice-President"} {
		election, round := ID(fmt.Sprint("t", i)), ID(fmt.Sprint("x", i))
		r.do(ElectionAdded{
			NewElection{ID: election, Name: office, Rule: newRule(ShowOfHands, 1), Office: DeputyOffice},
		})
		r.do(Nominated{election, NewNominee{ID: ID(fmt.Sprint("y", i)), Name: "Candidate for " + office}},
			NominationsClosed{election})
		r.do(RoundOpened{ID: round, Election: election}, TotalsEntered{round, handTotals(4, 0)})
		r.declare(round)
	}
	if h := r.m.NextHeads(); h == nil || len(h.Deputies) != 1 || h.Deputies[0].Name != "Candidate for Vice-President" {
		t.Errorf("%+v", h)
	}
}

func threeQuartersCast(round ID) MajorityChanged {
	return MajorityChanged{Round: round, Threshold: tally.Fraction{Num: 3, Den: 4}, Base: tally.Cast, Special: true}
}

func motionOfCast() RoundOpened {
	rule := Rule{Method: ShowOfHands, Rule: tally.Default(tally.Cast)}
	return RoundOpened{ID: "r1", Question: "Mua bàn", Rule: &rule}
}

func handsOfFour(round ID, names ...tally.Votes) TotalsEntered {
	return TotalsEntered{round, tally.Totals{Returned: 4, Valid: 4, Names: names}}
}

func init() {
	goldenRecords["every-majority"] = func(r *harness) {
		r.beginWithFourPresent()
		r.do(motionOfCast(), handsOfFour("r1", tally.Votes{Agree: 2, Disagree: 1, None: 1}))
		r.do(threeQuartersCast("r1"))
		r.declare("r1")
	}
	sampleBodies = append(sampleBodies, func(*harness) Body { return threeQuartersCast("r1") })
	outcomeTable = append(outcomeTable,
		"majority-changed/1 Unknown   WrongMethod opened issued entered unbalanced recounting differing"+
			"   + hands asked handed called   RoundClosed decided tied short settled voided")
	randomBodies["majority-changed/1"] = func(d generator) Body { return threeQuartersCast(d.round()) }
}

func TestMajorityChanged_JudgesCountedHandsAgain(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(motionOfCast(), handsOfFour("r1", tally.Votes{Agree: 2, Disagree: 1, None: 1}), threeQuartersCast("r1"))
	r.wantRefusal(threeQuartersCast("r1"), ErrNoChange)
	r.declare("r1")
	if motion := r.m.Round("r1"); motion.Carried() || motion.Verdict.Names[0].Needed != 3 {
		t.Errorf("the verdict is %+v", motion.Verdict)
	}
	r.wantRefusal(threeQuartersCast("r1"), ErrRoundClosed)
}

func TestMajorityChanged_RefusesIfUncountedHandsThenMatter(t *testing.T) {
	r := newHarness(t).beginWithFourPresent()
	r.do(motionOfCast(), handsOfFour("r1", tally.Votes{Agree: 3, Uncounted: 1}))
	more := threeQuartersCast("r1")
	more.Strict = true
	r.wantRefusal(more, ErrUncounted)
}
