package frame

import (
	"time"

	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// noticeDuration is how long a warning stays on the status line while the user
// carries on typing.
const noticeDuration = 15 * time.Second

// A Status holds what the footer reports. Its message lasts until the next key
// press. Its notice lasts for a set time, so that a user who is typing still sees it.
type Status struct {
	Text    string // the message, or "" if there is none
	IsError bool
	// isFailure is true if the message reports lost work, such as a failed save or backup.
	isFailure bool

	Notice      ui.Warn
	noticeUntil time.Time
}

// Show replaces the message.
func (s *Status) Show(message string) { s.Text, s.IsError, s.isFailure = message, false, false }

// ShowError replaces the message with one that reports a refusal.
func (s *Status) ShowError(message string) { s.Text, s.IsError, s.isFailure = message, true, false }

// ShowFailure is like [Status.ShowError] for a failure, which outlasts [Status.EndWithItem].
func (s *Status) ShowFailure(message string) { s.Text, s.IsError, s.isFailure = message, true, true }

// EndWithItem removes a confirmation or a refusal, because another agenda item has begun.
// Failures and warnings stay.
func (s *Status) EndWithItem() {
	if !s.isFailure {
		s.Clear()
	}
	if s.Notice.EndsWithItem {
		s.RetractNotice(s.Notice.Text)
	}
}

// Clear removes the message, but not the notice.
func (s *Status) Clear() { s.Show("") }

// Retract removes the message or the notice if it is still the given one.
func (s *Status) Retract(message string) {
	if s.Text == message {
		s.Clear()
	}
	s.RetractNotice(message)
}

// Warn shows notice in place of any message, from now on.
func (s *Status) Warn(notice ui.Warn, now time.Time) {
	*s = Status{Notice: notice, noticeUntil: now.Add(noticeDuration)}
}

// RetractNotice removes the notice if it still has the given words.
func (s *Status) RetractNotice(words string) {
	if s.Notice.Text == words {
		s.Notice, s.noticeUntil = ui.Warn{}, time.Time{}
	}
}

// HasNotice reports whether the notice is still to be shown.
func (s *Status) HasNotice(now time.Time) bool { return now.Before(s.noticeUntil) }

// Explain shows err in the language of f, unless it is nil.
func (s *Status) Explain(f widget.Frame, err error) {
	if err != nil {
		s.ShowError(text.Explain(f, err))
	}
}
