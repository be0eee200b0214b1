package saving

import (
	"slices"

	"thuky/meeting"
	"thuky/tui/internal/ledger"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file deals with a record to which other machines also write.

// ResolveUncertain checks whether a save that reported an error was stored
// after all, and returns that save or nil. All such saves tried to write the
// same sequence number, so it forgets them once the meeting record has an event
// with that number.
func (v *Saver) ResolveUncertain() *Save {
	saves := v.uncertain
	if len(saves) == 0 || v.Ledger.M.Head().Seq < saves[0].Steps[0].Event.Seq {
		return nil
	}
	v.uncertain = nil
	if i := slices.IndexFunc(saves, func(s *Save) bool { return s.IsRecordedIn(v.Ledger.M) }); i >= 0 {
		return saves[i]
	}
	return nil
}

// FinishLate completes a save that reported an error but was stored after
// all. It closes the save's dialogs and deletes its drafts, unless the user has
// typed more since. It returns the request that follows the save, or nil if late is nil.
func (v *Saver) FinishLate(late *Save) request.Request {
	if late == nil {
		return nil
	}
	if v.WasEditedSince(late) {
		v.Status.Show(v.t(text.SavedBefore))
		return nil
	}
	v.Ledger.DropUsedDrafts(late.Write)
	v.failure = ""
	v.ForgetSettledFailure()
	v.Status.Show(v.t(text.SavedAfterAll))
	// The failure message may be unread, or may have promised to replay the keys.
	if len(late.Queued) > 0 && v.Dialogs.Has(late.failureDialog) {
		v.StopInput("")
	}
	v.Dialogs.Close(late.Source)
	v.Dialogs.Close(late.failureDialog)
	return late.Then
}

// currentInput returns the current text of the dialog and draft from which s
// was made. Comparing it with s.input shows whether the user has typed more.
func (v *Saver) currentInput(s *Save) string {
	c := dialog.Describe(s.Source)
	return c.Text + c.Draft + v.Ledger.Drafts[s.DraftKey]
}

// WasEditedSince reports whether the user has typed more since s began. s may be nil.
func (v *Saver) WasEditedSince(s *Save) bool { return s != nil && v.currentInput(s) != s.input }

// TrackDialogs notes the meeting's latest event for each newly opened dialog, to detect conflicting edits later.
func (v *Saver) TrackDialogs() {
	open := v.Dialogs.AllWithSuspended()
	if v.InProgress() {
		open = append(open, v.pending.Source)
	}
	knownSeq := map[dialog.Dialog]uint64{}
	for _, d := range open {
		if seq, known := v.knownSeq[d]; known {
			knownSeq[d] = seq
		} else {
			knownSeq[d] = v.Ledger.M.Head().Seq
		}
	}
	v.knownSeq = knownSeq
}

// CheckOverwrite returns an error for [Saver.ReportRefusal] if bodies, entered at device, would replace
// a value that another machine has set since the answered dialog opened.
func (v *Saver) CheckOverwrite(bodies []meeting.Body, device string) error {
	return ledger.CheckOverwrite(v.Ledger.M, bodies, device, v.knownSeq[v.Dialogs.Answered()])
}

// ForgetPeers discards what v knows about the other writers of a meeting that is no longer followed.
func (v *Saver) ForgetPeers() { v.RemoteMessage, v.uncertain, v.knownSeq = "", nil, nil }
