package name

import "strings"

// Apart returns name followed by a qualifier in parentheses that distinguishes
// it from a namesake, as in "Ann Lee (North Ward)". It replaces ", " in the
// qualifier with a dash, because commas separate the names in a list.
func Apart(name, qualifier string) string {
	return name + " (" + strings.ReplaceAll(qualifier, ", ", " – ") + ")"
}

// Bare returns name without its trailing qualifier, such as "(North Ward)". It
// returns name unchanged if there is no qualifier.
func Bare(name string) string {
	if bare, _, found := strings.Cut(name, " ("); found && strings.HasSuffix(name, ")") {
		return bare
	}
	return name
}

// Tells reports whether name already ends with the given qualifier, as added by
// [Apart], so that the caller need not repeat it.
func Tells(name, qualifier string) bool {
	return strings.HasSuffix(name, ")") && name == Apart(Bare(name), qualifier)
}
