package saving

import (
	"time"

	tea "charm.land/bubbletea/v2"
)

// retryDelay is the pause before a failed draft is saved again. Keys wait during
// each attempt, and a failing disk may be slow.
const retryDelay = 3 * time.Second

// draftFailures describes the drafts that failed to save.
type draftFailures struct {
	values map[string]string // the last value of each, by its key
	reason string            // why typed text is not on disk even as a draft, or ""
	at     time.Time         // when the last one failed
}

// Autosave saves unfinished input or display state under the given key. It does not repeat a value that
// has failed to save, until [Saver.AllowRetry] says so.
func (v *Saver) Autosave(key, value string) tea.Cmd {
	if failed, found := v.drafts.values[key]; found && failed == value {
		return nil
	}
	return v.Start(Save{Write: v.Ledger.PrepareDraft(key, value), IsAutomatic: true})
}

// NoteAutomaticFailure remembers that the automatic save s failed with err, if it is that of a draft.
func (v *Saver) NoteAutomaticFailure(s *Save, err error, now time.Time) {
	if s.Steps != nil {
		return
	}
	if v.drafts.values == nil {
		v.drafts.values = map[string]string{}
	}
	v.drafts.values[s.Draft.Key], v.drafts.reason, v.drafts.at = s.Draft.Value, v.Explain(err), now
}

// DraftFailure returns why typed text is not on disk even as a draft, or "".
func (v *Saver) DraftFailure() string { return v.drafts.reason }

// ForgetSettledFailure ends the warning that a draft failed to save, if no draft is left unsaved.
func (v *Saver) ForgetSettledFailure() {
	if v.drafts.reason != "" && !v.HasUnsavedDraft() {
		v.drafts.reason = ""
	}
}

// AllowRetry reports whether it is time to save the failed drafts again, and if so lets [Saver.Autosave] do that.
func (v *Saver) AllowRetry(now time.Time) bool {
	if v.drafts.reason == "" || v.InProgress() || now.Sub(v.drafts.at).Abs() < retryDelay {
		return false
	}
	v.retractAutomaticFailure()
	clear(v.drafts.values)
	return true
}
