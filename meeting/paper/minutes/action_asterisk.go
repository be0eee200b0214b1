package minutes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper/prose"
)

// asteriskStandIn replaces an asterisk that must not be parsed as emphasis. It is
// a noncharacter, which Unicode reserves for internal use.
const asteriskStandIn = "\uFDD0"

// writeActionKeepingAsterisksInNames calls write to print the assigned task action.
// It stops any asterisk in the task's owner, helpers or deadline from being
// read as bold or italics. Those fields are plain text, but they are printed in
// one sentence with the description, which is markup.
func (w *writer) writeActionKeepingAsterisksInNames(action *meeting.Action, write func(*meeting.Action)) {
	protected := *w.ActionWithHonorifics(action)
	for _, field := range []*string{&protected.Owner, &protected.With, &protected.Due} {
		*field = hideAsterisksFromMarkup(*field)
	}
	w.writeThenUnescapeAsterisks(func() { w.WriteAndFormatEmphasis(action.Text, func() { write(&protected) }) })
}

// hideAsterisksFromMarkup replaces each asterisk in s with a placeholder
// character, so that it is not read as marking bold or italics. Write the result
// inside [writer.writeThenUnescapeAsterisks], which puts the asterisks back.
func hideAsterisksFromMarkup(s string) string { return strings.ReplaceAll(s, "*", asteriskStandIn) }

// writeThenUnescapeAsterisks calls write, and then turns each placeholder character
// (asteriskStandIn) in the written text back into an asterisk.
func (w *writer) writeThenUnescapeAsterisks(write func()) {
	w.WriteBlocks(prose.ReplaceText(w.CaptureBlocks(write), asteriskStandIn, "*")...)
}
