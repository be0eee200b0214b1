package name

import "strings"

// Apart is a name with what tells it from another of the same: "Ann Lee (North Ward)". It gets no comma, which parts names in a list.
func Apart(called, by string) string {
	return called + " (" + strings.ReplaceAll(by, ", ", " – ") + ")"
}

// Bare is a name without that.
func Bare(called string) string {
	if bare, _, apart := strings.Cut(called, " ("); apart && strings.HasSuffix(called, ")") {
		return bare
	}
	return called
}

// Tells reports whether a name is told apart by this, which need not be said again.
func Tells(called, by string) bool {
	return strings.HasSuffix(called, ")") && called == Apart(Bare(called), by)
}
