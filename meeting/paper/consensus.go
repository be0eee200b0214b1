package paper

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// consensus tells what the chair asked the hall about a title, and its answer. Nobody was counted.
func (w *writer) consensus(r *meeting.Round) {
	w.say("%s", w.in(lang.Text{"Chủ trì hỏi: %s %s", "The Chair asked: %s %s"}, Question(w.m, r), w.unanimity(r)))
}

// Question is what the chair asks the hall where all are to agree (nhất trí): about a title, or the motion itself.
func Question(m *meeting.Meeting, r *meeting.Round) string {
	if r.Title == "" {
		return r.Subject
	}
	w := writerOf(m)
	return w.phrase("votes.question", "kết quả", w.elects(r, len(r.Candidates)), "tên", w.names(w.candidates(r)))
}

// unanimity is the hall's answer to the chair.
func (w *writer) unanimity(r *meeting.Round) string {
	if passed(r) {
		return w.phrase("votes.unanimous")
	}
	return w.phrase("votes.not-unanimous")
}
