package paper

import (
	"slices"
	"strings"

	"thuky/meeting"
)

// asteriskStandIn replaces an asterisk that must not be parsed as emphasis. It is
// a noncharacter, which Unicode reserves for internal use.
const asteriskStandIn = "\uFDD0"

// writeActionWithPlainOwners calls write with a copy of the action d whose owner,
// helpers and deadline are protected from package markup. Those fields are plain
// text, but they share a sentence with the action's text, which may have emphasis.
func (w *writer) writeActionWithPlainOwners(d *meeting.Directive, write func(*meeting.Directive)) {
	protected := *w.actionWithOwnerHonorifics(d)
	for _, field := range []*string{&protected.Owner, &protected.With, &protected.Due} {
		*field = protectAsterisks(*field)
	}
	w.writeRestoringAsterisks(func() { write(&protected) })
}

// protectAsterisks hides the asterisks of s from package markup. The result must be
// written inside [writer.writeRestoringAsterisks].
func protectAsterisks(s string) string { return strings.ReplaceAll(s, "*", asteriskStandIn) }

// writeRestoringAsterisks calls write, and restores the protected asterisks in the
// blocks that it wrote.
func (w *writer) writeRestoringAsterisks(write func()) {
	start := len(w.body)
	write()
	replaceRuns(w.body[start:], withAsterisksRestored)
}

// withAsterisksRestored returns a copy of runs with an asterisk for each
// asteriskStandIn.
func withAsterisksRestored(runs []Run) []Run {
	runs = slices.Clone(runs)
	for i := range runs {
		runs[i].Text = strings.ReplaceAll(runs[i].Text, asteriskStandIn, "*")
	}
	return runs
}
