package votes

import (
	"thuky/meeting"
	"thuky/meeting/lang"
)

// writeConsensusQuestion writes the question that the chair asked about the
// candidates in r, and the meeting's answer. No votes were counted.
func (w *Writer) writeConsensusQuestion(r *meeting.Round) {
	w.WriteParagraph(w.consensusQuestionSentence(r))
}

func (w *Writer) consensusQuestionSentence(r *meeting.Round) string {
	return w.Localise(lang.Text{"Chủ trì hỏi: %s %s", "The Chair asked: “%s” %s"}, Question(w.M, r),
		w.consensusOutcomeSentence(r))
}

// Question returns the question that the chair asks when the vote r is decided
// by general consent (nhất trí), without a count. For a motion, it is the
// motion's text.
func Question(m *meeting.Meeting, r *meeting.Round) string {
	if r.Title == "" {
		return r.Subject
	}
	w := newWriter(m)
	return w.Phrase("votes.question",
		"kết quả", w.terms.WinnersResultPhrase(r, w.terms.CandidateNames(r)), "tên", w.JoinNames(w.terms.CandidateNames(r)))
}

// consensusOutcomeSentence returns the sentence that says whether the meeting agreed to
// r by general consent.
func (w *Writer) consensusOutcomeSentence(r *meeting.Round) string {
	if HasPassed(r) {
		return w.Phrase("votes.unanimous")
	}
	return w.Phrase("votes.not-unanimous")
}
