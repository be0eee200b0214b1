package meeting

import (
	"slices"
	"strings"
	"testing"
)

// electNomineeForTwoOffices elects a head who is also nominated as deputy, if the
// meeting is running.
func (r *harness) electNomineeForTwoOffices() {
	if r.m.Phase() != Running {
		return
	}
	r.addUnopposedElection()
	deputy := NewTitle{ID: "deputy", Name: "Phó Trưởng Cụm", Rule: newRule(SecretPapers, 1), Office: DeputyOffice}
	r.do(TitleAdded{deputy})
	r.do(Nominated{"deputy", NewNominee{ID: "n8", Unit: "u5"}}, Nominated{"deputy", NewNominee{ID: "n7", Unit: "u1"}},
		Nominated{"deputy", NewNominee{ID: "n6", Unit: "u2"}}, NominationsClosed{"deputy"})
	r.do(ResultStated{
		ID: "r8", Title: "head", Winners: []ID{"n9"}, Statement: Statement{Word: WordAgreed, Assent: Unanimous},
	})
}

func recordStatedResults(r *harness) {
	r.do(Created{defaultSetup()}, VerbChosen{"flag", "đề nghị công nhận"}, ItemBegun{"i1"},
		UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	r.do(ResultStated{
		ID: "r1", Question: "Báo cáo quý I", Motion: Motion{Mover: "Thanh tra Bộ"}, Seconded: true,
		Statement: Statement{Word: WordReceived, Assent: NobodyAgainst},
	})
	r.do(RoundOpened{ID: "r2", Question: "Mua máy", Rule: new(MotionRule())},
		SecondingNoted{Round: "r2", Seconded: true}, ResultStated{Round: "r2", Statement: Statement{Word: WordLost}})
	r.electNomineeForTwoOffices()
	r.do(r.m.EventToWithdrawWinnersOf(r.m.Title("head")),
		SecondingNoted{Title: "deputy", Nominee: "n6", Seconded: true})
	r.do(ResultStated{ID: "r3", Title: "deputy", Winners: []ID{"n6"}}, Closed{})
}

func (d generator) statedResult() Body {
	b := ResultStated{Statement: Statement{Word: OutcomesWithoutVoteCounts()[d.upTo(6)]}}
	switch t := d.r.m.Title(d.title()); {
	case d.upTo(3) == 0:
		b.Round = d.likelyOpenRound()
	case t != nil && t.Closed && len(d.r.m.NextRoundCandidatesAndSeats(t).Candidates) > 0:
		b = ResultStated{
			ID: d.r.newID(), Title: t.ID, Winners: []ID{d.r.m.NextRoundCandidatesAndSeats(t).Candidates[0].ID},
		}
	default:
		b.ID, b.Question = d.r.newID(), d.text()
	}
	return b.withDerivedFields(d.r.m)
}

func (d generator) droppedWinners() Body {
	return d.r.m.eventToWithdrawOfficeHolders(func(*Title, []*Title) bool { return true })
}

func TestResultStated_RefusesImpossibleResults(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	r.electNomineeForTwoOffices()
	r.wantRefusal(ResultStated{ID: "r1", Title: "deputy", Winners: []ID{"n6", "n7"}}, ErrTooManyWinners)
	r.wantRefusal(ResultStated{ID: "r1", Title: "deputy", Winners: []ID{"n9"}}, ErrUnknown)
	r.wantRefusal(ResultStated{ID: "r1", Title: "deputy"}, ErrEmpty)
	r.wantRefusal(ResultStated{ID: "r1", Question: "Mua", Statement: Statement{Word: WordLost, Assent: NobodyAgainst}},
		ErrLostWithAssent)
	r.wantRefusal(WinnersDropped{[]ListedNominee{{"deputy", "n7"}}}, ErrUnknown)
	r.do(RoundOpened{ID: "r2", Question: "Mua máy", Rule: new(MotionRule())}, TotalsEntered{"r2", handTotals(4, 0)})
	r.wantRefusal(ResultStated{Round: "r2", Statement: Statement{Word: WordLost}}, ErrVotedOn)

	r.do(r.m.EventToWithdrawOfficeHoldersFrom(r.m.Title("deputy")))
	r.wantRefusal(ResultStated{ID: "r1", Title: "deputy", Winners: []ID{"n8"}}, ErrUnknown)
	r.do(ResultStated{ID: "r1", Title: "deputy", Winners: []ID{"n6"}})
	if winners := r.m.Winners(r.m.Title("deputy")); !slices.Equal(Names(winners), []string{r.m.Unit("u2").Name}) {
		t.Errorf("the winners are %v", winners)
	}
}

func TestRoundVoided_RestoresDroppedWinner(t *testing.T) {
	for _, votedOn := range []bool{false, true} {
		r := newHarness(t)
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		r.electNomineeForTwoOffices()
		r.do(r.m.EventToWithdrawWinnersOf(r.m.Title("head")))
		elect := ResultStated{ID: "r1", Title: "deputy", Winners: []ID{"n6"}}
		if votedOn {
			r.do(elect, RoundVoided{Round: "r8", Reason: "Nhầm"})
		} else {
			r.do(RoundVoided{Round: "r8", Reason: "Nhầm"}, elect)
		}
		if restored := indexByID(r.m.Candidates(r.m.Title("deputy")), "n8") >= 0; restored == votedOn {
			t.Errorf("voted on: %t, restored: %t", votedOn, restored)
		}
		minutes := DumpPapers(r.m)["minutes"]
		explains := strings.Contains(minutes, "kết quả ấy nay không còn hiệu lực")
		if strings.Contains(minutes, "chức danh khác") || explains != votedOn {
			t.Errorf("voted on: %t, minutes: %s", votedOn, minutes)
		}
		r.checkConsistent()
	}
}

// A result for one question would stop the count of the others on its paper.
func TestResultStated_RejectsMotionOnCombinedPaper(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3", "u4")
	first, second := openMotion("r1", SecretPapers), openMotion("r2", SecretPapers)
	second.Question = "Mua máy in"
	first.With = []RoundOpened{second}
	r.do(first)
	r.wantRefusal(ResultStated{Round: "r2", Statement: Statement{Word: WordCarried}}, ErrOnPrintedPaper)
}

func init() {
	goldenRecords["every-percent"] = func(r *harness) {
		r.beginWithFourPresent()
		r.do(ResultStated{
			ID: "r1", Question: "Mua bàn", Statement: Statement{Word: WordCarried, Assent: Unanimous, InPercent: true},
		})
	}
	goldenRecords["every-counted-percent"] = func(r *harness) {
		r.beginWithFourPresent()
		hands := votesForAndAgainst(4, 0)
		hands.InPercent = true
		r.do(openMotion("r1", ShowOfHands), TotalsEntered{Round: "r1", Totals: hands})
	}
}
