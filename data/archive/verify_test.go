package archive

import (
	"errors"
	"slices"
	"testing"
	"time"

	"thuky/data/fault"
	"thuky/meeting"
	"thuky/meeting/tally"
)

// A record that breaks the current rules is still valid, and the event is
// reported as a doubt.
func TestVerify_ReportsRuleBreachAsDoubt(t *testing.T) {
	events := recordWithVote(t, func(*meeting.RoundDeclared) {})
	if v, err := Verify("m", events); err != nil || len(v.Doubts) != 0 || v.Results != 1 {
		t.Errorf("by the rules: %v, %v, %d results", err, v.Doubts, v.Results)
	}
	refused := appendUnchecked(t, events,
		meeting.RoundOpened{ID: "r2", Question: "Nghỉ", Rule: new(meeting.MotionRule()), Written: 9})
	v, err := Verify("m", refused)
	if err != nil || len(v.Doubts) != 1 {
		t.Fatalf("nine written votes with nobody absent: %v, %v", err, v.Doubts)
	}
	if doubt := v.Doubts[0]; doubt.Seq != uint64(len(refused)) || !errors.Is(doubt.Why, meeting.ErrRange) {
		t.Errorf("nine written votes with nobody absent: %v", doubt)
	}
}

// A wrong result is an error and not just a doubt, even if the event breaks
// other rules too.
func TestVerify_RejectsWrongResult(t *testing.T) {
	for name, change := range map[string]func(*meeting.RoundDeclared){
		"lost":                     func(b *meeting.RoundDeclared) { b.Verdict.Names[0].Passes = false },
		"other votes":              func(b *meeting.RoundDeclared) { b.Verdict.Names[0].Agree++ },
		"nobody elected":           func(b *meeting.RoundDeclared) { b.Verdict.Elected = []string{} },
		"also an unknown decision": func(b *meeting.RoundDeclared) { b.Decision, b.Verdict.Elected = "d9", []string{} },
	} {
		_, err := Verify("m", recordWithVote(t, change))
		verifyErr, ok := errors.AsType[*fault.VerifyError](err)
		if !ok || verifyErr.Seq != 6 || !errors.Is(err, meeting.ErrVerdict) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

// recordWithVote returns a record in which a motion is carried. change may
// alter the declared result.
func recordWithVote(t *testing.T, change func(*meeting.RoundDeclared)) []meeting.Event {
	t.Helper()
	at := time.Date(2026, time.March, 3, 19, 30, 0, 0, time.UTC)
	board := meeting.EnglishTemplates()[1].Setup(2026, at, func() meeting.ID { return "chair" })
	board.Units = []meeting.NewUnit{{ID: "ann", Name: "Ann"}, {ID: "ben", Name: "Ben"}}
	events, err := meeting.Begin([]meeting.Body{
		meeting.Created{Setup: board},
		meeting.UnitsMarked{Units: []meeting.ID{"ann", "ben"}, Status: meeting.Present},
		meeting.ItemBegun{Item: board.Items[0].ID},
		meeting.RoundOpened{ID: "r1", Question: "That the accounts be approved", Rule: new(meeting.MotionRule())},
		meeting.TotalsEntered{
			Round: "r1", Totals: tally.Totals{Returned: 2, Valid: 2, Names: []tally.Votes{{Agree: 2}}},
		},
	}, at, meeting.SecretarySeat)
	must(t, err)
	m, err := meeting.Fold(events)
	must(t, err)
	b, err := m.Declare(m.Round("r1"), "")
	must(t, err)
	change(&b)
	return appendUnchecked(t, events, b)
}

// appendUnchecked adds an event to a record without checking the rules.
func appendUnchecked(t *testing.T, events []meeting.Event, b meeting.Body) []meeting.Event {
	t.Helper()
	raw, err := meeting.EncodeBody(b)
	must(t, err)
	last := events[len(events)-1]
	next := meeting.Event{At: last.At, Occurred: last.At, Seat: last.Seat, Kind: b.Kind(), Body: raw}.Seal(last)
	return append(slices.Clip(events), next)
}

func TestSameOutcome_ComparesDetailOfBallotType(t *testing.T) {
	good, poor := tally.Verdict{Detail: `{"level":2}`}, tally.Verdict{Detail: `{"level":3}`}
	if sameOutcome(good, poor) || !sameOutcome(good, good) {
		t.Error("verdicts must agree in their levels")
	}
}

func TestVerify_RecountsBothDeclarationsOfCorrectedCount(t *testing.T) {
	// corrected appends a correction of the count, whose result change may alter.
	corrected := func(events []meeting.Event, change func(*meeting.RoundDeclared)) []meeting.Event {
		events = appendUnchecked(t, events, meeting.CountReopened{Round: "r1", Reason: "Misread"})
		events = appendUnchecked(t, events, meeting.TotalsEntered{
			Round: "r1", Totals: tally.Totals{Returned: 2, Valid: 2, Names: []tally.Votes{{Disagree: 2}}},
		})
		m, err := meeting.Fold(events)
		must(t, err)
		b, err := m.Declare(m.Round("r1"), "")
		must(t, err)
		change(&b)
		return appendUnchecked(t, events, b)
	}
	keep, forge := func(*meeting.RoundDeclared) {}, func(b *meeting.RoundDeclared) { b.Verdict.Names[0].Agree++ }
	v, err := Verify("m", corrected(recordWithVote(t, keep), keep))
	if err != nil || v.Results != 1 || v.Doubts != nil {
		t.Errorf("a true correction: %+v, %v", v, err)
	}
	for seq, events := range map[uint64][]meeting.Event{
		6: corrected(recordWithVote(t, forge), keep), 9: corrected(recordWithVote(t, keep), forge),
	} {
		_, err := Verify("m", events)
		if verifyErr, ok := errors.AsType[*fault.VerifyError](err); !ok || verifyErr.Seq != seq {
			t.Errorf("a wrong result in event %d: %v", seq, err)
		}
	}
}
