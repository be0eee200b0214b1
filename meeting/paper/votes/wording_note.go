package votes

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/slice"
)

// WriteWordingNotes writes the paragraphs with which [Writer.WriteVote] says that the words of r, of an
// amendment to it or of a winner's name were corrected after the vote. It writes nothing for a confidential
// election, whose notes cannot be deleted.
func (w *Writer) WriteWordingNotes(r *meeting.Round) {
	if !r.IsMotion() && w.Secrets().IsConfidential(r.ID) {
		return
	}
	for _, x := range append(w.M.AmendmentsTo(r), r) {
		w.writeRewordings(x)
	}
}

// writeRewordings writes a paragraph with the [Writer.WordingNotes] of r, if it has any.
func (w *Writer) writeRewordings(r *meeting.Round) {
	w.WriteParagraph(strings.Join(slice.Map(w.WordingNotes(r), func(n WordingNote) string { return n.Text }), " "))
}

// A WordingNote discloses that some words of a result were corrected after the vote.
type WordingNote struct {
	Words string // the motion, office, award or name as it now reads
	Text  string
}

// WordingNotes returns the notes on the [NotedRewordings] of r. Concise minutes note
// only a winner's name, unless that was merely completed. It never quotes a motion's earlier words,
// which may have been removed because they were private.
func (w *Writer) WordingNotes(r *meeting.Round) (notes []WordingNote) {
	for _, c := range NotedRewordings(w.M, r) {
		note := lang.Text{"“%s” lúc đầu được ghi là “%s”.", "“%s” was first recorded as “%s”."}.With(c.Now, c.Was)
		switch {
		case !c.IsName && !w.notesEveryCorrection():
			continue
		case c.IsName && name.IsCompletion(c.Was, c.Now) && w.Concise:
			continue
		case r.Amends != "":
			note = lang.Text{
				"Câu chữ của đề nghị sửa đổi đã được sửa sau khi biểu quyết.",
				"The wording of the amendment was corrected after the vote.",
			}
		case r.IsMotion():
			note = lang.Text{
				"Câu chữ của nội dung này đã được sửa sau khi biểu quyết.",
				"The wording of the motion was corrected after the vote.",
			}
		case c.Was == "":
			note = lang.Text{
				"Tên “%s” đã được sửa sau khi công bố kết quả.", "The name “%s” was corrected after the vote.",
			}.With(c.Now)
		}

		text := w.localise(note)
		if r.IsMotion() && c.Was != "" {
			text += " " + w.changedWordsSentence(c)
		}
		notes = append(notes, WordingNote{c.Now, text})
	}
	return notes
}
