package meeting

import (
	"slices"
	"time"

	"thuky/meeting/lang"
)

// MotionRuleSet sets the rule that the meeting proposes for its motions, such as the
// majority that a law prescribes. It does not change a motion that has already been
// submitted or put to the vote.
type MotionRuleSet struct {
	Rule Rule `json:"rule"`
}

var _ = registerEvent[MotionRuleSet]()

// Kind returns the name and version of the event in the record.
func (b MotionRuleSet) Kind() string { return kindWith("motion-rule-set/1", ruleFeatures(&b.Rule)) }

func (b MotionRuleSet) check(m *Meeting, _ time.Time) error {
	old := m.MotionRule
	return firstError(
		b.checkReplay(m),
		b.Rule.CheckForMotions(),
		refuseIf(old != nil && old.sameProcedure(b.Rule) && old.Source == b.Rule.Source, ErrNoChange),
	)
}

func (b MotionRuleSet) checkReplay(*Meeting) error { return Submission{Rule: b.Rule}.checkSupported() }

func (b MotionRuleSet) apply(m *Meeting, _ Event) { m.MotionRule = &b.Rule }

// CheckForMotions returns an error unless a motion can be decided under the rule.
func (r Rule) CheckForMotions() error {
	return firstError(
		r.check(),
		refuseIf(r.Quota != 0, ErrRange, r.Quota),
		refuseIf(r.hasElectionOnlyOptions(), ErrBallot),
	)
}

// ForMotions returns the rule of p for a show of hands, which is a poll if the rule
// is weighted.
func (p Profile) ForMotions() Rule {
	r := p.Rule
	r.Method, r.Sealed, r.Ties = ShowOfHands, false, slices.Clone(r.Ties)
	return r
}

// MotionRules returns the ready-made rules for a motion in the language l. They are
// those of the function [MotionRules], and the standard weighted rules if the meeting's
// votes are weighted. Those keep their source only if the meeting's own rule has it too,
// so that a company never cites the regulation for blocks of flats.
func (m *Meeting) MotionRules(l lang.Lang) []Profile {
	rules := MotionRules(l)
	for _, p := range standardRules()[l] {
		rule := p.ForMotions()
		if m.MotionRule == nil || m.MotionRule.Source != rule.Source {
			rule.Source = ""
		}
		if m.IsWeighted() && rule.Weighted && rule.CheckForMotions() == nil {
			rules = append(rules, Profile{Rule: rule})
		}
	}
	return rules
}
