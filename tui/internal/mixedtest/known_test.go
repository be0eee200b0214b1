package mixedtest

import (
	"slices"
	"strings"
)

// knownFaults lists the faults that are still to be fixed. A violation whose
// message contains such a text is only logged.
var knownFaults = []string{
	"does not add up",
	"the registration list has the totals",
	"too early",
}

func isKnownFault(message string) bool {
	return slices.ContainsFunc(knownFaults, func(known string) bool { return strings.Contains(message, known) })
}
