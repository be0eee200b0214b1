package votes

import (
	"reflect"

	"thuky/meeting"
	"thuky/meeting/tally"
)

// This file decides which changes to a declared result a document notes.

// NotesChange reports whether the document has a note on the change c to a vote that still has a result.
// Concise minutes omit it for a slip, and if only the rule or the base of a percentage changed.
func (w *Writer) NotesChange(c meeting.ResultChange) bool {
	if keepsCountAndOutcome(c) {
		return w.notesEveryCorrection() || w.hasUnaskedReason(c)
	}
	return !w.IsUnnotedSlip(c)
}

// IsUnnotedSlip reports whether the document leaves c to the full record, because c neither has nor needs a reason.
func (w *Writer) IsUnnotedSlip(c meeting.ResultChange) bool {
	isSlip := c.Reason == "" && !c.LacksReason() && !c.IsDecisionOnSeats()
	return isSlip && !replacesRecount(c) && !w.mustDisclose(c)
}

// MayOmitChange reports whether the secretary may delete the note on c. In concise minutes she may if a
// public vote was struck, because only she knows whether it was ever held.
func (w *Writer) MayOmitChange(c meeting.ResultChange) bool {
	return w.M.Round(c.Vote().ID) == nil && !w.mustDisclose(c)
}

// mustDisclose reports whether the document cannot leave c to the full record, which omits confidential votes.
func (w *Writer) mustDisclose(c meeting.ResultChange) bool {
	return w.notesEveryCorrection() || w.Secrets().IsEntryConfidential(c.Key())
}

// notesEveryCorrection reports whether the document also notes a correction that changes no
// outcome or winner. Concise minutes do not.
func (w *Writer) notesEveryCorrection() bool {
	return w.style() != conciseMinutes
}

// hasUnaskedReason reports whether the secretary added a reason to a correction that was saved without one.
// A reason that was saved with it may concern another vote, and earlier releases always required one.
func (w *Writer) hasUnaskedReason(c meeting.ResultChange) bool {
	saved, isCorrection := w.M.Trail()[c.Seq-1].Body.(meeting.Revised)
	return isCorrection && saved.Reason == "" && c.Reason != ""
}

// keepsCountAndOutcome reports whether c leaves the ballot papers, votes, outcome and winners as they
// were first declared. The rule, and the base of a percentage, may differ.
func keepsCountAndOutcome(c meeting.ResultChange) bool {
	if c.ChangesOutcome() || c.Redeclared || replacesRecount(c) {
		return false
	}

	totals := func(v tally.Verdict) []any {
		return []any{v.Issued, v.Valid, v.Invalid, v.Blank, v.Votes, v.Detail, len(v.Names)}
	}
	return reflect.DeepEqual(totals(c.Before.Verdict), totals(c.After.Verdict)) && haveSameVotes(c)
}

// replacesRecount reports whether c removes a recount, and with it the note on that recount. c must
// neither add nor remove a result.
func replacesRecount(c meeting.ResultChange) bool {
	return len(c.After.CountCorrections) < len(c.Before.CountCorrections)
}
