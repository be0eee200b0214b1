package nominations

import (
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// An English meeting is offered the usual majorities, the user's own of the same name in their place, and none of those that
// Vietnamese texts have written down.
func TestRulesInEnglish(t *testing.T) {
	ours := meeting.Profile{Name: "absolute majority", Rule: meeting.Rule{Rule: tally.Default(tally.Members)}}
	all := append([]meeting.Profile{ours}, meeting.Profiles()...)
	rules := ProfilesForLanguage(lang.English, all)
	if n := len(meeting.Majorities()); len(rules) != n || rules[0].Name != "Most votes" || rules[n-1].Rule.Base != tally.Members {
		t.Errorf("%+v", rules)
	}
	if rules := ProfilesForLanguage(lang.Vietnamese, all); !slices.EqualFunc(rules, all, func(a, b meeting.Profile) bool { return a.Name == b.Name }) {
		t.Errorf("%+v", rules)
	}
}
