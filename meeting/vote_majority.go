package meeting

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting/tally"
)

// MajorityChanged replaces the majority that an open motion needs. Any votes that have been
// counted stay, and are judged by the new majority.
type MajorityChanged struct {
	Round     ID             `json:"round"`
	Threshold tally.Fraction `json:"threshold"`
	Strict    bool           `json:"strict"` // the threshold must be exceeded, not just reached
	Base      tally.Base     `json:"base"`
	Casting   bool           `json:"casting,omitempty"` // the chair has a casting vote
	Special   bool           `json:"special,omitempty"` // see Motion.Special
	Source    string         `json:"source,omitempty"`  // the text that prescribes the majority
}

var _ = registerEvent[MajorityChanged]()

// Kind returns the name and version of the event in the record.
func (MajorityChanged) Kind() string { return "majority-changed/1" }

// ruleFor returns the rule of the motion r after b.
func (b MajorityChanged) ruleFor(r *Round) Rule {
	rule := Rule{Method: cmp.Or(r.MethodForRepeatVote(), ShowOfHands), Rule: r.Rule, Source: b.Source}
	rule.Threshold, rule.Strict, rule.Base = b.Threshold, b.Strict, b.Base
	return rule
}

func (b MajorityChanged) check(m *Meeting, _ time.Time) error {
	if err := b.checkCanApplyOnLoad(m); err != nil {
		return err
	}
	r := m.Round(b.Round)
	rule, was := b.ruleFor(r), r.RuleAsOpened()
	current := MajorityChanged{
		r.ID, was.Threshold, was.Strict, was.Base, slices.Contains(r.Ties, ChairWay), r.Special, r.Source,
	}
	err := firstError(
		refuseIf(r.Reopened != nil, ErrRoundClosed),
		refuseIf(b == current, ErrNoChange),
		refuseIf(b.Threshold.Num == 0, ErrRange, b.Threshold),
		rule.ValidateAsMotionRule(),
		refuseIf(r.Unknown.HasUnknownTotal(b.Base), ErrBaseUnknown),
	)
	if err != nil || r.Totals == nil {
		return err
	}
	changed := *r
	b.applyTo(&changed)
	return changed.checkOutcomeIsCertain(*r.Totals)
}

func (b MajorityChanged) checkCanApplyOnLoad(m *Meeting) error {
	r, err := m.requireOpenRound(b.Round)
	if err != nil {
		return err
	}
	return firstError(refuseIf(!r.IsMotion(), ErrWrongMethod), errorOf(b.ruleFor(r).unsupportedField()))
}

func (b MajorityChanged) apply(m *Meeting, _ Event) { b.applyTo(m.Round(b.Round)) }

// applyTo gives r the new majority. It drops a casting vote that no longer breaks a tie.
func (b MajorityChanged) applyTo(r *Round) {
	r.Rule, r.Source, r.Special, r.Ties, r.baseWidened = b.ruleFor(r).Rule, b.Source, b.Special, nil, false
	if b.Casting {
		r.Ties = []Way{ChairWay}
	}
	r.includeAbsentVotersInMajority()
	if !r.Casting() {
		r.Cast = nil
	}
}
