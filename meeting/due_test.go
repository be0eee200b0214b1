package meeting

import (
	"errors"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/tally"
)

// TestDues_LeadToClose checks that following the suggested steps closes the
// meeting from any state that random events reach.
func TestDues_LeadToClose(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		kinds := userActionKinds()
		for range d.upTo(30) {
			_, _ = d.tryRandomEvent(kinds)
		}
		const enough = 500 // far more steps than such a small meeting needs
		passed := map[string]bool{}
		for range enough {
			if d.r.m.Phase() == Ended {
				return
			}
			due := nextDue(d.r.m, passed)
			b := d.eventForDue(due)
			d.r.now = d.r.now.Add(d.minutes(1))
			if b == nil { // skip this step from now on
				passed[due.Duty] = true
				continue
			}
			if due.Duty == "result" && hasTooFewVotes(d.r.m, due.Round) {
				passed["vote"] = true // the same voters would give the same count
			}
			e, err := d.r.m.Decide(b, d.r.now, d.r.now, d.r.seat)
			if err == nil {
				err = d.r.m.Apply(e)
			}
			if err != nil {
				t.Fatalf("%s is due, and %s refused: %v", due.Duty, b.Kind(), err)
			}
		}
		t.Fatalf("the suggested steps do not end: %s is still due", nextDue(d.r.m, passed).Duty)
	})
}

// hasTooFewVotes reports whether too few votes were cast in r to make a quorum.
func hasTooFewVotes(m *Meeting, r *Round) bool {
	v, err := r.Count()
	return err == nil && m.checkEnoughVotesCast(r, v) != nil
}

// nextDue returns the first suggested step whose duty was not skipped, or else
// the last one.
func nextDue(m *Meeting, passed map[string]bool) DueStep {
	all := DueSteps(m)
	for _, due := range all {
		if !passed[due.Duty] {
			return due
		}
	}
	return all[len(all)-1]
}

// eventForDue returns an event that carries out the suggested step, or nil if
// the test should skip it.
func (d generator) eventForDue(due DueStep) Body {
	m, ann := d.r.m, Person{Name: "Ann"}
	switch due.Duty {
	case "place":
		info := m.Info
		info.Place = "Hội trường"
		return InfoChanged{Info: info}
	case "chair":
		return OfficerAdded{Officer{ID: d.r.newID(), Role: Chair, Person: ann}}
	case "secretary":
		return OfficerAdded{Officer{ID: d.r.newID(), Role: Secretary, Person: ann}}
	case "tellers":
		if due.Another {
			return nil
		}
		return OfficerAdded{Officer{ID: d.r.newID(), Role: HeadTeller, Person: ann}}
	case "item":
		return ItemBegun{due.Item.ID}
	case "attendance":
		return UnitsMarked{idsOf(m.ExpectedMembers()), Present}
	case "head-count":
		return AttendanceCounted{HeadCount{Present: 8}}
	case "speech-end":
		return SpeechEnded{due.Speech.ID}
	case "speech":
		return SpeechBegun{due.Speech.ID}
	case "list":
		return NominationsClosed{due.Election.ID}
	case "vote":
		if !due.Election.Closed { // its candidates come from another vote
			return NominationsClosed{due.Election.ID}
		}
		open := RoundOpened{ID: d.r.newID(), Election: due.Election.ID}
		switch err := m.Check(open, d.r.now); {
		case errors.Is(err, ErrBaseUnknown): // follow the remedy in the refusal
			return AttendanceCounted{HeadCount{Members: 12, Present: 12}}
		case errors.Is(err, ErrNoTellers): // in a write-up, the form that opens the vote asks for one
			return OfficerAdded{Officer{ID: d.r.newID(), Role: HeadTeller, Person: ann}}
		case errors.Is(err, ErrNoNamesToCall):
			return nil
		}
		return open
	case "papers-out":
		return PapersIssued{Round: due.Round.ID, Issued: due.Round.Voters()}
	case "count":
		return d.countingEvent(due.Round)
	case "result":
		b, err := m.Declare(due.Round, "as the chair decides")
		if err != nil || m.Check(b, d.r.now) != nil { // the count cannot be declared
			return RoundVoided{Round: due.Round.ID, Reason: "as the chair decides"}
		}
		return b
	case "compare":
		x := due.Round.Differences()[0]
		if x.First == nil || x.Second == nil { // one count has extra papers at the end
			return DifferenceSettled{
				Round:  due.Round.ID,
				Paper:  max(len(due.Round.Papers), len(due.Round.Second.Papers)),
				Absent: true,
				Reason: "there is none",
			}
		}
		return DifferenceSettled{Round: due.Round.ID, Paper: x.Number, Marks: x.First.Marks, Reason: "looked at again"}
	case "absent":
		return UnitsMarked{idsOf(m.UnaccountedMembers()), Absent}
	case "close":
		return Closed{Draft: true}
	}
	return nil
}

// countingEvent returns an event that advances the count of r by one ballot
// paper or answer, or completes it.
func (d generator) countingEvent(r *Round) Body {
	switch {
	case r.Recounting() && len(r.Second.Papers) < len(r.Papers):
		return PaperRecounted{Round: r.ID, Marks: r.Papers[len(r.Second.Papers)].Marks}
	case r.Recounting():
		return RecountEnded{r.ID}
	case r.Method == SecretPapers:
		return PaperSealed{Round: r.ID, Marks: make(tally.Marks, len(r.Candidates))}
	case r.Method == Consensus:
		return ConsensusAsked{r.ID, true}
	case r.Method == Poll:
		return PollTotalled{Round: r.ID, Candidate: r.Candidates[0].ID, Rest: tally.Agree}
	case r.Method == RollCallVote:
		for i, c := range r.Candidates {
			for _, u := range r.Called(i) {
				if !r.Answered(u, i) {
					return AnswerGiven{r.ID, u, c.ID, tally.Agree}
				}
			}
		}
		return RoundVoided{Round: r.ID, Reason: "nobody is there to answer"}
	}
	n := d.r.m.Asked(r).Voters()
	if r.Issued != nil {
		n = *r.Issued
	}
	all, limit := tally.Totals{Returned: n, Valid: n}, d.r.m.Asked(r).Rule.Marks
	for i, c := range d.r.m.Asked(r).Candidates {
		recused := d.r.m.Asked(r).Recusals(c)
		votes := tally.Votes{Agree: n - recused, Recused: recused}
		// A meeting that always votes to reopen nominations never ends.
		if r.IsNobody(c.Name) || (limit > 0 && i >= limit) {
			votes.Agree, votes.Disagree = 0, votes.Agree
		}
		all.Names = append(all.Names, votes)
	}
	return TotalsEntered{r.ID, all}
}

func TestProposed_DerivesMotionFromItemName(t *testing.T) {
	for name, want := range map[string]string{
		"Giới thiệu chủ trì, thư ký; thông qua chương trình": "thông qua chương trình",
		"Motion: That fees rise; and soon":                   "That fees rise; and soon",
		"Thông qua biên bản, bế mạc":                         "Thông qua biên bản",
		"Bầu Tổ kiểm phiếu, phổ biến thể lệ":                 "Bầu Tổ kiểm phiếu",
		"Chair and secretary; approval of the agenda":        "That the agenda be approved",
		"Approval of the minutes and close":                  "That the minutes be approved",
		"Report on 2020":                                     "",
	} {
		if got := (&Meeting{}).Proposed(&Item{Name: name}); got != want {
			t.Errorf("%q asks for %q, want %q", name, got, want)
		}
	}
}

func TestDues_DoNotAskToMarkRepresentedMembers(t *testing.T) {
	r := newHarnessWithPresent(t, "u1", "u2", "u3")
	isDue := func(duty string) bool {
		return slices.ContainsFunc(DueSteps(r.m), func(d DueStep) bool { return d.Duty == duty })
	}
	r.do(proxyFor("u4", "u1"), proxyFor("u5", "u2"))
	if isDue("attendance") {
		t.Error("the roll call is due although every member is present or represented")
	}
	r.do(ItemBegun{"i2"}, ItemBegun{"i3"}, ItemBegun{"i4"})
	if isDue("absent") {
		t.Error("represented members are to be marked absent")
	}
	r.do(UnitsMarked{[]ID{"u2"}, Left})
	if rest := idsOf(r.m.UnaccountedMembers()); !isDue("absent") || !slices.Equal(rest, []ID{"u5"}) {
		t.Errorf("%v are unaccounted for; want the member whose proxy never counted", rest)
	}
}
