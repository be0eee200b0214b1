package minutes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper/document"
)

// minutesSignatures returns the usual signature blocks of the minutes. Vietnamese
// minutes follow the official form (Mẫu 1.9), with the secretary on the left
// and the chair on the right. British minutes are signed by the chair and the
// secretary, and American ones by the secretary alone. So are any English minutes
// of a meeting that closed without a chair.
func (w *writer) minutesSignatures() []document.Signature {
	hadNoChair := !w.IsVietnamese() && w.M.Phase() == meeting.Ended && len(w.M.With(meeting.Chair)) == 0
	switch {
	case w.American(), hadNoChair:
		return []document.Signature{w.SecretarySignature()}
	case w.Settings.Persons && !w.IsVietnamese(): // the chair alone signs, once the next meeting approves them
		return w.ChairSignatures()
	}
	return w.SecretaryAndChairSignatures()
}

// minutesRecipients returns the recipients of the minutes. The guests who gave
// directions come first, as superiors to whom the meeting reports. They are not
// added if the secretary has changed the default list.
func (w *writer) minutesRecipients() []string {
	lines := w.RecipientLines()
	if !slices.Equal(lines, meeting.DefaultRecipients()) {
		return lines
	}
	var superiors []string
	for _, g := range w.M.GuestsAttending() {
		if w.isListedAsGuestGivingDirections(g) {
			superiors = append(superiors, w.guestListLine(g)+" (để báo cáo)")
		}
	}
	return append(superiors, lines...)
}
