package saving

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// LocalCopy is this machine's copy of the records that it shares with its
// peers.
type LocalCopy interface {
	// IsUnreachable reports whether err means that the shared records cannot be
	// reached.
	IsUnreachable(err error) bool
	// GoOffline makes the store use the copy from now on, unless the shared
	// records are reachable again.
	GoOffline()
	// Offline reports whether the store is using the copy.
	Offline() bool
	// LocalCopyPath returns the location of the copy.
	LocalCopyPath() string
}

// canGoOfflineAfter reports whether the failure err could be avoided by working
// offline, in this machine's copy of the meeting record.
func (v *Saver) canGoOfflineAfter(err error) bool {
	return v.LocalCopy != nil && !v.IsOffline() && v.LocalCopy.IsUnreachable(err)
}

// IsOffline reports whether v is saving to this machine's own copy of the
// meeting record instead of the shared one.
func (v *Saver) IsOffline() bool { return v.LocalCopy != nil && v.LocalCopy.Offline() }

// Explain returns a sentence that describes err. For unreachable servers
// it omits their addresses, which are of no use in the middle of a meeting.
func (v *Saver) Explain(err error) string {
	if v.canGoOfflineAfter(err) {
		return v.t(text.Away)
	}
	return text.Explain(v.Frame(), err)
}

// goOfflineQuestion returns a dialog that offers to continue offline after the
// save s has failed. If the user agrees, s is saved in this machine's copy of
// the record. The event must be identical to the first attempt: other machines
// may have received that attempt, and a different event would make the records
// diverge.
func (v *Saver) goOfflineQuestion(s *Save) dialog.Dialog {
	lines := []string{
		v.t(text.AwayInputSaved), "", v.t(text.AloneOffer, v.LocalCopy.LocalCopyPath()), "", v.t(text.AloneBack),
	}
	if len(s.Queued) > 0 {
		lines[2] += " " + v.t(text.KeysWait)
	}
	return dialog.NewConfirm(v.t(text.SaveFailed), lines, v.t(text.AloneName), request.Run(func() tea.Cmd {
		v.LocalCopy.GoOffline()
		same := func(failed *Save) bool { return s.SameEvents(failed.Write) }
		if first := slices.IndexFunc(v.uncertain, same); first >= 0 {
			usedDrafts := s.UsedDrafts // more drafts may have been saved since
			s.Write = v.uncertain[first].Write
			s.UsedDrafts = usedDrafts
		}
		v.uncertain = slices.DeleteFunc(v.uncertain, same)
		return v.Retry(s)
	})).Guarded().StopsTyping()
}
