package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// endMark replaces the last full stop of a Vietnamese document.
const endMark = "./."

// dropEndOfDocumentMarkIfNotLast replaces "./." with a full stop in the closing
// sentence of the minutes, if anything but an annex follows that sentence. The
// mark "./." ends a Vietnamese document, so it must not appear in the middle.
//
// It does not move the mark to the later text, which the secretary wrote
// herself.
func dropEndOfDocumentMarkIfNotLast(sections []Section) {
	var closing *Entry
	for _, s := range sections {
		for i := range s.Entries {
			switch e := &s.Entries[i]; {
			case e.Key == entrykey.ClosingTime:
				closing = e
			case closing != nil && len(e.Printed) > 0 && s.ID != meeting.AnnexSection:
				closing.Generated = prose.ReplaceText(slices.Clone(closing.Generated), endMark, ".")
				if !closing.isReworded() {
					closing.Printed = prose.ReplaceText(slices.Clone(closing.Printed), endMark, ".")
				}
				return
			}
		}
	}
}

// writeEndOfDocumentMark turns the last full stop of the body into "./.", which
// ends a Vietnamese document.
func (w *writer) writeEndOfDocumentMark() {
	runs := document.RunsOf(w.Body[len(w.Body)-1])
	if n := len(runs); n > 0 && strings.HasSuffix(runs[n-1].Text, ".") {
		runs[n-1].Text += "/."
	}
}
