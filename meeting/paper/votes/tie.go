package votes

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
)

// tieSentence returns a sentence stating that the named candidates tied for the
// open seats. The result starts with a space.
func (w *Writer) tieSentence(r *meeting.Round, names []string) string {
	votes := resultOf(r.Verdict.Names, names[0]).Agree
	return " " + w.terms.PhraseForElectionOrAward(w.M.Election(r.Election), "votes.tied",
		"số", w.FormatCount(len(names)), "loại", w.terms.CandidateNounForVote(r), "bằng phiếu",
		terms.TiedAdjective(r.Method),
		"số phiếu", w.localise(lang.Same("%s %s"), w.terms.VoteCountFormatter(r)(votes),
			terms.NounAfterVoteCount(r.Method)),
		"số chỗ", w.terms.FormatSeats(r, r.Vacant()), "tên", w.joinCalled(names))
}

// shortfallSentence returns the English sentence, after a space, that gives the votes which the tied candidates of r
// needed. It returns "" if one more vote would have settled the tie.
func (w *Writer) shortfallSentence(r *meeting.Round) string {
	n := resultOf(r.Verdict.Names, r.TiedIn(r.Verdict)[0])
	if n.Needed <= n.Agree+1 {
		return ""
	}
	return w.terms.UseAwardTermsUnlessElection(w.M.Election(r.Election), " To win, a candidate needed ") +
		w.terms.VoteCountFormatter(r)(n.Needed) + "."
}

// writeTie writes who tied in r, and how that was settled unless another round followed.
func (w *Writer) writeTie(r *meeting.Round) {
	w.WriteParagraph(w.unfilledSeatsSentence(r))
	w.writeWithdrawalsBeforeSettlement(r)
	if s := r.Settlement; s != nil {
		w.WriteInRole(document.DecisionRole, func() { w.WriteParagraph(w.settlementBelowHeading(r)) })
	}
}

// writeSettlement writes what the meeting did about the seats that the vote r left unfilled,
// unless it held another round, or writeTie has said so.
func (w *Writer) writeSettlement(r *meeting.Round) {
	s := r.Settlement
	if s == nil || (w.Concise && isTied(r)) {
		return
	}

	w.writeWithdrawalsBeforeSettlement(r)
	if w.Concise {
		w.WriteParagraph(w.settlementBelowHeading(r))
		return
	}
	label := w.PhraseWithTimeFilledIn("votes.settling", s.At)
	if !w.HasCustomPhrase("votes.settling") {
		label = w.terms.UseAwardTermsUnlessElection(w.M.Election(r.Election), label)
	}
	if r.HasTie(r.Verdict) {
		label = w.PhraseWithTimeFilledIn("votes.settling-tie", s.At, "bằng phiếu", terms.TiedAdjective(r.Method))
	}
	w.WriteLabelled(label, w.settlementBelowHeading(r))
}

// DescribeDecisionOnUnfilledSeats describes how the seats that the vote r did
// not fill were dealt with: the method, the winners, the reason, and the
// witnesses if lots were drawn.
func (w *Writer) DescribeDecisionOnUnfilledSeats(r *meeting.Round, s meeting.Settlement) string {
	return w.describeSettlement(r, s, w.WinnersResultPhrase(r, s.Names))
}

// settlementBelowHeading is like [Writer.DescribeDecisionOnUnfilledSeats] for the report of the settled vote r.
func (w *Writer) settlementBelowHeading(r *meeting.Round) string {
	return w.describeSettlement(r, *r.Settlement, w.resultBelowHeading(r, r.Settlement.Names))
}

// describeSettlement describes the settlement s of r. result says what its winners have won.
func (w *Writer) describeSettlement(r *meeting.Round, s meeting.Settlement, result string) string {
	purpose, names := w.terms.VotePurpose(r), s.Names
	if w.terms.IsElection(r) {
		purpose = w.terms.OfficeOrAwardName(r)
	}
	if s.Way == meeting.Council {
		names = meeting.Names(r.TiedCandidates())
	}
	facts := []any{
		"số chỗ", w.terms.FormatSeats(r, r.Vacant()), "mục đích", purpose, "kết quả", result,
		"loại", w.terms.CandidateNounForVote(r), "bằng phiếu", w.localise(terms.TiedAdjective(r.Method)),
		"tên", w.joinCalled(names), "trưởng", w.HeadTitle(), "phó", w.DeputyTitle(),
		"người chứng kiến", prose.AsName(s.Witnesses), "lý do", prose.ReasonClause(s.Reason),
	}
	if key, ok := settlementPhrases[s.Way]; ok {
		return prose.UpperFirst(w.Phrase(key, facts...))
	}

	e := w.M.Election(r.Election)
	if e.IsChoice() && len(w.M.Winners(e)) > 0 {
		return w.FillTemplate(w.localiseDecision(terms.NoFurtherOption), facts...)
	}
	return prose.UpperFirst(w.terms.PhraseForElectionOrAward(e, "votes.settled-open", facts...))
}

// settlementPhrases holds the key of the phrase for each way to settle a tie.
var settlementPhrases = map[meeting.Way]string{
	meeting.Council: "votes.settled-council", meeting.HigherScore: "votes.settled-score",
	meeting.Lot: "votes.settled-lot", meeting.ChairWay: "votes.settled-chair",
	meeting.HeadsWay: "votes.settled-heads", meeting.ChairVote: "votes.settled-vote",
}
