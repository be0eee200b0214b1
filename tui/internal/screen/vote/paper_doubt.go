package vote

import (
	"cmp"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// This file catches keys that fit a ballot paper at first sight, but are probably mistyped votes.

// hasRefusedKey reports whether the line that was tried on e had a key that marks nothing.
func (e *paperEntry) hasRefusedKey() bool { return e.refusedKey || e.refusedNumber }

// finishTypingCandidateNumber finishes the entry of a candidate's number, so
// that the next digit starts a new number. If the number was 0, or a repeat
// that the ballot paper does not allow, it notes that a key press was rejected.
func (v *Screen) finishTypingCandidateNumber() {
	v.entry.refusedKey = v.entry.hasRefusedKey()
	v.entry.typedNumber, v.entry.refusedNumber = 0, false
}

// confirmSubmitIfTenWasTyped adds a confirmation to submit, the action that records the ballot paper p,
// if 10 was typed where the tenth line has the key 0. The user is asked only once, so they can
// go back, correct p and record it as usual.
func (v *Screen) confirmSubmitIfTenWasTyped(
	c *ui.Context, r *meeting.Round, p meeting.Paper, submit ui.Action,
) ui.Action {
	if !v.entry.typedTen || p.Spoiled != "" || v.isCountComplete(r, p) {
		return submit
	}
	do := submit.Do
	submit.Do = func() request.Request {
		v.entry.typedTen = false
		warning, label := c.T(text.PaperTypedTen), c.T(submit.Label())
		entered := c.T(text.PaperEntered, cmp.Or(summariseVotesPerCandidate(c, r, p), formatMarks(r, p), "–"))
		proceed := ui.WithContext(func(*ui.Context) request.Request { return do() })
		question := dialog.NewConfirm(label+"?", []string{warning, entered}, label, proceed).
			CancelOnBackspace()
		if hidesMarksFromAudience(r) {
			question.WithPublicLines(warning, c.T(text.SealedRetype))
		}
		return ui.OpenDialog{Dialog: question}
	}
	return submit
}
