package votes

import "thuky/meeting"

// WriteWordingNotes writes the paragraphs with which [Writer.WriteVote] says that the motion r, or
// an amendment to it, was corrected after the vote. It writes nothing for an election.
func (w *Writer) WriteWordingNotes(r *meeting.Round) {
	if !r.IsMotion() {
		return
	}
	for _, x := range append(w.M.AmendmentsTo(r), r) {
		w.writeRewordings(x)
	}
}

// WriteAllWordingNotes writes the paragraphs on every motion, election or winner whose words were
// corrected after the vote.
func (w *Writer) WriteAllWordingNotes() {
	for _, r := range w.M.Rounds {
		w.writeRewordings(r)
	}
}
