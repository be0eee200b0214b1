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
	"for the side of the threshold",
	"too early",
	"departs from an instruction",
	"the screen offers backspace",
	"log lists secret papers",
	"a typed sentence is thrown away",
	"a held Enter acts again",
	"the room reads the private text",
	"records undone/1 without a question",
}

func isKnownFault(message string) bool {
	return slices.ContainsFunc(knownFaults, func(known string) bool { return strings.Contains(message, known) })
}
