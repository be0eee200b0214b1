package nominations

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// ProfilesForLanguage returns the predefined voting rules to offer in a meeting
// held in the language l. For English, it replaces the built-in Vietnamese
// rules with common ones such as a simple majority. A rule that the user saved
// replaces a common one of the same name. The rules for further types of ballot
// paper come last.
func ProfilesForLanguage(l lang.Lang, profiles []meeting.Profile) []meeting.Profile {
	if l != lang.Vietnamese {
		own := excludeProfilesByName(profiles, meeting.Profiles())
		profiles = append(excludeProfilesByName(meeting.Majorities(), own), own...)
	}
	return slices.Concat(profiles, excludeProfilesByName(meeting.BallotProfiles(l), profiles))
}

// excludeProfilesByName returns a copy of the first list without the profiles
// whose names appear in the second.
func excludeProfilesByName(profiles, others []meeting.Profile) []meeting.Profile {
	return slices.DeleteFunc(slices.Clone(profiles), func(p meeting.Profile) bool {
		return slices.ContainsFunc(others, func(o meeting.Profile) bool { return name.Equal(o.Name, p.Name) })
	})
}

// profileLabel returns the name of p followed by its threshold, so that voting
// rules can be told apart in one line.
func profileLabel(f widget.Frame, p meeting.Profile) string {
	if share := formatThreshold(f, p); share != "" {
		return p.Name + ": " + share
	}
	return p.Name
}

// describeProfile returns a summary of the voting rule of p, followed by its
// source or by a warning that the source is outdated.
func describeProfile(f widget.Frame, p meeting.Profile) string {
	description := text.Capitalise(text.FormatRuleShort(f, p.Rule.Method, p.Rule.Rule)) + "."
	source := p.Rule.Source
	if p.Year > 0 {
		source = f.T(text.ProfileYear, source, p.Year)
	}
	if source == "" && ballot.IsUnofficialPreset(p.Rule.Rule) {
		source = f.T(text.RuleIsProposal)
	}
	source = cmp.Or(outdatedRuleWarning(f, p), source)
	if source != "" {
		description += " " + text.Capitalise(source) + "."
	}
	return description
}

// formatThreshold formats the share of the votes that the voting rule p
// requires. It returns "" if the candidate with the most votes simply wins,
// because the rule's name already says so. For a rule that no regulation
// prescribes, it returns the word "proposal".
func formatThreshold(f widget.Frame, p meeting.Profile) string {
	switch {
	case p.Rule.Source == "" && ballot.IsUnofficialPreset(p.Rule.Rule):
		return f.T(text.RuleProposal)
	case p.Rule.Threshold.Num == 0, !ballot.UsesMajority(p.Rule.Rule):
		return ""
	case p.Rule.Strict:
		return f.T(text.ShareOver, p.Rule.Threshold)
	}
	return f.T(text.ShareFrom, p.Rule.Threshold)
}
