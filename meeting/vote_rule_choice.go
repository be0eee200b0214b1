package meeting

import (
	"time"

	"thuky/meeting/tally"
)

// Majority is the part of a voting rule that says how many votes are enough.
type Majority struct {
	Threshold tally.Fraction `json:"threshold"`
	Strict    bool           `json:"strict"` // the threshold must be exceeded, not just reached
	Base      tally.Base     `json:"base"`
}

func majorityOf(r tally.Rule) Majority { return Majority{r.Threshold, r.Strict, r.Base} }

// on returns r with the majority x.
func (x Majority) on(r tally.Rule) tally.Rule {
	r.Threshold, r.Strict, r.Base = x.Threshold, x.Strict, x.Base
	return r
}

// MajorityChosen records which of two possible majorities decides an open vote, such as the
// usual one or a share that the agenda mentions. The vote may have that majority already.
// Any votes that have been counted stay. Use [Meeting.ChooseMajority] to create the event.
type MajorityChosen struct {
	Round ID `json:"round"`
	Majority
	Election *Majority `json:"election,omitempty"` // for the later rounds; nil for a motion
	Special  bool      `json:"special,omitempty"`  // see Motion.Special
	Source   string    `json:"source,omitempty"`   // the text that prescribes the majority
}

var _ = registerEvent[MajorityChosen]()

// Kind returns the name and version of the event in the record.
func (MajorityChosen) Kind() string { return "majority-chosen/1" }

// ChooseMajority returns the event payload that judges the open vote r by the majority of rule.
// If r is a round of an election or award, rule is one for the whole election, and the
// payload also has the form that it takes in r.
func (m *Meeting) ChooseMajority(r *Round, rule Rule) MajorityChosen {
	b := MajorityChosen{Round: r.ID, Majority: majorityOf(rule.Rule), Source: rule.Source}
	e := m.Election(r.Election)
	if e == nil {
		return b
	}

	changed := *e
	changed.Rule.Rule, changed.Rule.Source = b.on(e.Rule.Rule), rule.Source
	held := changed.ruleForRound(r.Rule.Quota, r.MethodForRepeatVote())
	if r.Sheet == "" && m.needsVotesAgainst(held, len(r.Candidates)) {
		held = held.forOrAgainst()
	}
	b.Election, b.Majority = new(b.Majority), majorityOf(held.Rule)
	return b
}

func (b MajorityChosen) check(m *Meeting, _ time.Time) error {
	if err := b.checkCanApplyOnLoad(m); err != nil {
		return err
	}

	changed := *m.Round(b.Round)
	b.applyTo(&changed)
	err := firstError(
		refuseIf(changed.IsMotion() && b.Threshold.Num == 0, ErrRange, b.Threshold),
		refuseIf(changed.Unknown.HasUnknownTotal(b.Base), ErrBaseUnknown),
	)
	if err != nil || !changed.Counted() {
		return err
	}

	if _, err := changed.Count(); err != nil {
		return asRefusal(err)
	}
	if changed.Totals == nil {
		return nil
	}
	return changed.checkOutcomeIsCertain(*changed.Totals)
}

func (b MajorityChosen) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireOpenRound(b.Round)
	if err != nil {
		return err
	}
	if r.IsMotion() != (b.Election == nil) || (b.Special && !r.IsMotion()) {
		return refuse(ErrWrongMethod)
	}

	if b.Election != nil {
		err = errorOf(Rule{
			Method: SecretPapers, Rule: b.Election.on(m.Election(r.Election).Rule.Rule),
		}.unsupportedField())
	}
	return firstError(err, errorOf(Rule{Method: SecretPapers, Rule: b.on(r.Rule)}.unsupportedField()))
}

func (b MajorityChosen) apply(m *Meeting, _ Event) {
	r := m.Round(b.Round)
	b.applyTo(r)
	if e := m.Election(r.Election); e != nil {
		e.Rule.Rule, e.Rule.Source = b.Election.on(e.Rule.Rule), b.Source
	}
}

// applyTo gives r the chosen majority.
func (b MajorityChosen) applyTo(r *Round) {
	if b.Election == nil {
		r.Source, r.Special = b.Source, b.Special
	} else {
		r.isForOrAgainst = b.Election.Threshold.Num == 0 && b.Threshold.Num > 0
	}
	r.setMajority(b.Majority)
}

// setMajority gives r the majority x. It drops a casting vote that no longer breaks a tie.
func (r *Round) setMajority(x Majority) {
	r.Rule, r.baseWidened = x.on(r.Rule), false
	r.includeAbsentVotersInMajority()
	if !r.Casting() {
		r.Cast = nil
	}
}
