package vote

import "thuky/meeting"

// This file finishes a count that a [meeting.CountReopened] left open. The screens record no
// such event, but a stored meeting may have one.

// reopeningReason returns the reason for which the count of r was reopened, or ""
// if it was not.
func reopeningReason(r *meeting.Round) string {
	for _, part := range r.Parts() {
		if part.Reopened != nil {
			return part.Reopened.Reason
		}
	}
	return ""
}
