package name

import "strings"

// Apart appends a qualifier in parentheses to a name, to distinguish people
// with the same name: "Ann Lee (North Ward)". It replaces ", " in the qualifier
// with a dash, because commas separate the names in a list.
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

// Tells reports whether a name already ends with the given qualifier in
// parentheses, as in "Ann Lee (North Ward)", so that the caller need not repeat
// it. See [Apart].
func Tells(name, qualifier string) bool {
	return strings.HasSuffix(name, ")") && name == Apart(Bare(name), qualifier)
}
