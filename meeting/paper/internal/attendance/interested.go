package attendance

import "thuky/meeting"

// PresentWithInterested returns the number of members who were at the meeting for
// the vote r. Like [TotalMembers], it includes those who declared an interest.
func (w *Writer) PresentWithInterested(r *meeting.Round) int {
	present := r.Present
	for _, id := range r.Interested {
		if isPresentAt(w.M.Unit(id).Stay(), VoteTime(r)) {
			present++
		}
	}
	return present
}
