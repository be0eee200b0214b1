package votes

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/terms"
)

// This file has the sentences for a vote that is open, was called off or is void.

// noResultSentence returns the sentence for a vote r that is still open or was called off. It
// returns "" if r has a result.
func (w *Writer) noResultSentence(r *meeting.Round) string {
	switch {
	case hasResult(r):
		return ""
	case r.IsInDebate():
		return w.localise(lang.Text{"Nội dung này chưa có kết quả.", "Not yet decided."})
	case r.State == meeting.Open && r.Method.Secret():
		return w.Phrase("votes.counting")
	case r.State == meeting.Open:
		return w.Phrase("votes.voting")
	}
	return w.voidedVoteSentence(r) + w.handsCountedBeforeCancellationSentence(r)
}

// handsCountedBeforeCancellationSentence reports the hands that were counted before the motion
// r was called off, since everyone in the room saw them. The result starts with
// a space, or is empty if there was no such count.
func (w *Writer) handsCountedBeforeCancellationSentence(r *meeting.Round) string {
	v, err := r.Count()
	if err != nil || !r.IsMotion() || r.Totals == nil || r.Method.Secret() {
		return ""
	}
	n := v.Names[0]
	if w.IsVietnamese() {
		return " Trước đó đã đếm: đồng ý: " + w.FormatCount(n.Agree) + "; " + w.votesNotInFavourClause(r, n) + "."
	}
	return " The hands counted were " + w.formatForAndAgainst(n, true) + "."
}

// voidedVoteSentence returns a sentence stating when and why r was cancelled, before
// or after its result was declared.
func (w *Writer) voidedVoteSentence(r *meeting.Round) string {
	when := w.localise(lang.Text{" (lúc %s)", " at %s"}, w.FormatTime(r.Voided))
	if w.Concise || !w.IsTimeOfDayKnown(r.Voided) {
		when = ""
	}
	return w.SentenceWithReason(w.cancellationClause(r)+when, r.VoidReason)
}

// cancellationClause returns a clause stating that r was called off, or that
// its result was declared void.
func (w *Writer) cancellationClause(r *meeting.Round) string {
	if len(r.Verdict.Names) == 0 {
		return w.localise(lang.Text{"Lần %s này bị hủy trước khi công bố kết quả", "This %s was called off"},
			terms.NounForVotingMethod(r.Method))
	}
	return w.localise(lang.Text{"Kết quả lần này bị hủy", "This result was declared void"})
}
