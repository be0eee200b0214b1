package meeting

import (
	"slices"

	"thuky/meeting/ballot"
)

// HasOwnRule reports whether the voting rule of the election or award t is the secretary's. It
// is if her organisation's meeting type gives it, or if she changed the majority or gave its
// source. Renaming t or changing its seats confirms nothing.
func (m *Meeting) HasOwnRule(t *Title) bool {
	if m.Footing(DefaultElections, "") == Confirmed {
		return true
	}
	isSame := func(proposed NewTitle) bool {
		a, b := t.Rule, proposed.Rule
		sameMajority := a.Threshold == b.Threshold &&
			(a.Threshold.Num == 0 || (a.Base == b.Base && a.Strict == b.Strict))
		isPreset := !ballot.UsesMajority(a.Rule) // the type of ballot paper came with its own majority
		return (a.Source == "" || a.Source == b.Source) && (sameMajority || isPreset)
	}
	language := m.Info.Locale.Language
	standard := []NewTitle{defaultBallot(m.Info.conventions()).newTitle("", "", language)}
	initial := filter(m.initialSetup().Titles, func(n NewTitle) bool { return n.ID == t.ID })
	if len(initial) == 0 { // the secretary added t, and it began with the rule of another or the default
		initial = slices.Concat(m.initialSetup().Titles, standard)
	}
	for _, template := range standardTemplates(language) {
		for _, b := range template.Ballots {
			standard = append(standard, b.newTitle("", "", language))
		}
	}
	return !slices.ContainsFunc(initial, isSame) || !slices.ContainsFunc(standard, isSame)
}

// CitedSource returns the law or charter that documents may cite for the rule of the vote r. It
// returns "" if the rule has no source, or only the one that a standard meeting type proposed.
func (m *Meeting) CitedSource(r *Round) string {
	if t := m.Title(r.Title); t != nil {
		if t.Rule.Source == "" || !m.HasOwnRule(t) {
			return ""
		}
		return t.Rule.Source
	}

	proposesSource := func(t Template) bool { return t.Motions.Rule.Source == r.Source }
	isFromType := m.MotionRule != nil && m.MotionRule.Source == r.Source
	isOwnType := m.Footing(DefaultElections, "") == Confirmed
	if isFromType && !isOwnType && slices.ContainsFunc(standardTemplates(m.Info.Locale.Language), proposesSource) {
		return ""
	}
	return r.Source
}
