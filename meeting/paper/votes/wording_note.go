package votes

import "thuky/meeting"

// WriteWordingNotes writes the paragraphs with which [Writer.WriteVote] says that the words of r, of an
// amendment to it or of a winner's name were corrected after the vote. It writes nothing for a confidential
// election, whose notes cannot be deleted.
func (w *Writer) WriteWordingNotes(r *meeting.Round) {
	if !r.IsMotion() && w.M.Secrets().IsConfidential(r.ID) {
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
