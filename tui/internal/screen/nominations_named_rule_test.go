package screen_test

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/nominations"
)

// An English meeting is offered the usual majorities but no built-in Vietnamese
// profile. The user's own profile replaces a majority of the same name.
func TestNamedRulesForLanguage_EnglishGetsMajorities(t *testing.T) {
	ours := meeting.NamedRule{Name: "absolute majority", Rule: meeting.Rule{Rule: tally.Default(tally.Members)}}
	all := append([]meeting.NamedRule{ours}, meeting.StandardNamedRules()...)
	rules := nominations.VotingRulesForLanguage(lang.English, all)
	n := len(meeting.Majorities())
	want := n + len(meeting.BallotTypeRulePresets(lang.English))
	if len(rules) != want || rules[0].Name != "Most votes" || rules[n-1].Rule.Base != tally.Members {
		t.Errorf("English profiles = %+v, want the majorities with the user's own last", rules)
	}
	rules = nominations.VotingRulesForLanguage(lang.Vietnamese, all)
	all = append(all, meeting.BallotTypeRulePresets(lang.Vietnamese)...)
	if !slices.EqualFunc(rules, all, func(a, b meeting.NamedRule) bool { return a.Name == b.Name }) {
		t.Errorf("Vietnamese profiles = %+v, want them unchanged", rules)
	}
}
