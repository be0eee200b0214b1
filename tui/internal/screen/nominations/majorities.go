package nominations

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// ProfilesForLanguage returns the voting rule profiles to offer a meeting held
// in l. For English it replaces the built-in Vietnamese profiles with the usual
// majorities. A user's own profile overrides a majority of the same name.
func ProfilesForLanguage(l lang.Lang, all []meeting.Profile) []meeting.Profile {
	if l == lang.Vietnamese {
		return all
	}
	own := without(all, meeting.Profiles())
	return append(without(meeting.Majorities(), own), own...)
}

// without gives the rules that are called like none of the others.
func without(rules, others []meeting.Profile) []meeting.Profile {
	return slices.DeleteFunc(slices.Clone(rules), func(p meeting.Profile) bool {
		return slices.ContainsFunc(others, func(o meeting.Profile) bool { return name.Equal(o.Name, p.Name) })
	})
}

// ruleName names a rule, with how much it asks for: what tells rules apart stands in one line.
func ruleName(f widget.Frame, p meeting.Profile) string {
	if share := ruleShare(f, p); share != "" {
		return p.Name + ": " + share
	}
	return p.Name
}

// ruleNote is what a rule says, and where it is from.
func ruleNote(f widget.Frame, p meeting.Profile) string {
	said, source := text.Capitalise(text.FormatRuleShort(f, p.Rule.Method, p.Rule.Rule))+".", p.Rule.Source
	if p.Year > 0 {
		source = f.T(text.ProfileYear, source, p.Year)
	}
	if source = cmp.Or(ruleAge(f, p), source); source != "" {
		said += " " + text.Capitalise(source) + "."
	}
	return said
}

// ruleShare is how much of all there are a rule asks for; of the most votes its name says it.
func ruleShare(f widget.Frame, p meeting.Profile) string {
	switch {
	case p.Rule.Threshold.Num == 0:
		return ""
	case p.Rule.Strict:
		return f.T(text.ShareOver, p.Rule.Threshold)
	}
	return f.T(text.ShareFrom, p.Rule.Threshold)
}
