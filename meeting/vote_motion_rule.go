package meeting

import (
	"slices"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// MotionRuleSet sets the default voting rule for the meeting's motions, such as
// the majority that a law prescribes. It does not change a motion that has
// already been submitted or put to the vote.
type MotionRuleSet struct {
	Rule Rule `json:"rule"`
}

var _ = registerEvent[MotionRuleSet]()

// Kind returns the name and version of the event in the record.
func (b MotionRuleSet) Kind() string {
	return eventKindWithFeatures("motion-rule-set/1", ruleFeatures(&b.Rule))
}

func (b MotionRuleSet) check(m *Meeting, _ time.Time) error {
	old := m.MotionRule
	return firstError(
		b.checkCanApplyOnLoad(m),
		b.Rule.ValidateAsMotionRule(),
		refuseIf(old != nil && old.sameProcedure(b.Rule) && old.Source == b.Rule.Source, ErrNoChange),
	)
}

func (b MotionRuleSet) checkCanApplyOnLoad(*Meeting) error {
	return Submission{Rule: b.Rule}.checkSupported()
}

func (b MotionRuleSet) apply(m *Meeting, _ Event) { m.MotionRule = &b.Rule }

// ValidateAsMotionRule returns an error unless a motion can be decided under
// the rule.
func (r Rule) ValidateAsMotionRule() error {
	return firstError(
		r.check(),
		refuseIf(r.Quota != 0, ErrRange, r.Quota),
		refuseIf(r.hasElectionOnlyOptions(), ErrBallot),
	)
}

// AsShowOfHandsRule returns the voting rule of the preset p, with the voting
// method set to ShowOfHands. That method also covers votes weighted by shares,
// in which members raise voting cards instead of hands.
func (p Profile) AsShowOfHandsRule() Rule {
	r := p.Rule
	r.Method, r.Sealed, r.Ties = ShowOfHands, false, slices.Clone(r.Ties)
	return r
}

// isForMotions reports whether the standard rule p is meant for motions. A file
// of standard rules marks such a rule by giving it the method "hands".
func (p Profile) isForMotions() bool { return p.Rule.Method == ShowOfHands }

// MotionRules returns the rules for deciding a motion by show of hands: the
// default, the default with a casting vote for the chair, and then others. Only
// the English rules have names.
func MotionRules(l lang.Lang) []Profile { return motionRulesAmong(standardRules()[l], l) }

// motionRulesAmong returns the result of [MotionRules] for the given standard
// rules of language l. By-laws in English name the same majorities for motions
// and elections, so there every rule that needs no ballot papers is included.
func motionRulesAmong(standard []Profile, l lang.Lang) []Profile {
	named := languageConventions(l).namedMajorities
	if named {
		standard = slices.Concat(standard, otherMajorities())
	}
	var rules []Profile
	for _, p := range standard {
		needsBallotPapers := p.Rule.Base == tally.Valid || p.Rule.Base == tally.Marked
		suitable := named || p.isForMotions()
		if !suitable || needsBallotPapers || p.Rule.Weighted {
			continue
		}
		if !named {
			p.Name = ""
		}
		p.Rule.Method = ShowOfHands
		rules = append(rules, p)
	}
	casting := rules[0]
	casting.Rule.Ties = []Way{ChairWay}
	return slices.Insert(rules, 1, casting)
}

// MotionRules returns the ready-made voting rules for a motion, in the language
// l. If the meeting weights its votes, as by shares, the result includes rules
// for weighted voting.
//
// A weighted rule may come from a law that does not apply here, such as housing
// law at a company meeting. Its legal citation is therefore removed, unless the
// meeting's default rule cites the same law.
func (m *Meeting) MotionRules(l lang.Lang) []Profile {
	rules := MotionRules(l)
	for _, p := range standardRules()[l] {
		rule := p.AsShowOfHandsRule()
		if m.MotionRule == nil || m.MotionRule.Source != rule.Source {
			rule.Source = ""
		}
		if m.IsWeighted() && rule.Weighted && rule.ValidateAsMotionRule() == nil {
			rules = append(rules, Profile{Rule: rule})
		}
	}
	return rules
}

// LikelyMotionRule guesses the voting rule for motions from the meeting's other
// votes. Use it if the meeting has not set a rule. For example, it gives the
// chair a casting vote if an earlier motion did.
func (m *Meeting) LikelyMotionRule() Rule {
	rules := MotionRules(m.Info.Locale.Lang())
	rule := rules[0].Rule
	allowedCastingVote := func(r *Round) bool { return r.IsMotion() && slices.Contains(r.Ties, ChairWay) }
	if slices.ContainsFunc(m.Rounds, allowedCastingVote) {
		rule = rules[1].Rule
	}

	// A meeting that elects by a majority of all its members, such as a congress
	// (đại hội), carries motions by the same majority.
	electedByAll := func(t *Title) bool { return t.Office != Award && t.Rule.Base == tally.Members }
	if m.Info.conventions().membersArePersons && slices.ContainsFunc(m.Titles, electedByAll) {
		i := slices.IndexFunc(rules, func(p Profile) bool { return p.Rule.Base == tally.Members })
		rule = rules[max(0, i)].Rule
	}

	rule.Weighted = m.IsWeighted()
	return rule
}
