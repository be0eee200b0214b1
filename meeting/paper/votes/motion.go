package votes

import (
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/prose"
)

// This file has the words that put a motion or an amendment before the meeting.

// A reference is the way in which a result points to its motion.
type reference int

const (
	withWords      reference = iota // the passage has the motion's words and movers
	withFinalWords                  // the passage has the final words; the movers are above
	named                           // only the debate comes between, so the result says "the motion"
	quoted                          // other business comes between, so the result repeats the words
)

// referenceTo returns how the result of the motion or amendment r points to r.
func (w *Writer) referenceTo(r *meeting.Round) reference {
	if w.Minutes == nil {
		return withWords
	}
	isApart, isReworded := w.Minutes.HasOpeningAbove(r), r.Subject != r.AsMoved
	switch {
	case r.Amends != "" && isApart && w.M.SectionOf(meeting.VoteKey(r.ID)) != "":
		return named
	case r.Amends != "", len(r.Together) > 0 && !w.hasHistory(r), !isApart && !w.hasHistory(r):
		return withWords
	case isReworded && (!r.IsSetAside() || len(clausesOf(r).Parts) > 0):
		return withFinalWords
	case isReworded, w.isInterrupted(r), !hasResult(r) && w.hasHistory(r):
		return quoted
	}
	return named
}

// hasHistory reports whether the motion r had amendments or was reworded. The minutes then give
// its words as moved, before its result.
func (w *Writer) hasHistory(r *meeting.Round) bool {
	return r.Subject != r.AsMoved || len(w.M.AmendmentsTo(r)) > 0
}

// isInterrupted reports whether another vote stands between the motion r and its result.
func (w *Writer) isInterrupted(r *meeting.Round) bool {
	keys := w.M.EntryOrderInSection(w.M.SectionOf(meeting.VoteKey(r.ID)))
	from, to := slices.Index(keys, meeting.MotionKey(r.ID)), slices.Index(keys, meeting.VoteKey(r.ID))
	if from < 0 || to < from {
		return false
	}
	return slices.ContainsFunc(w.M.Rounds, func(x *meeting.Round) bool {
		isListed := slices.Contains(keys[from:to], meeting.VoteKey(x.ID)) ||
			slices.Contains(keys[from:to], meeting.MotionKey(x.ID))
		isMeanwhile := x.Item == r.Item && x.Opened.After(r.Opened) && x.Opened.Before(r.Ended)
		return x != r && x.Amends != r.ID && (isListed || isMeanwhile)
	})
}

// nounFor returns the words for the motion or amendment r within a sentence, such as "the motion".
func (w *Writer) nounFor(r *meeting.Round) string {
	switch ref := w.referenceTo(r); {
	case r.Amends != "":
		return w.ChooseByLanguage("đề nghị này", "the amendment")
	case ref == quoted:
		return w.quotedMotion(r)
	case r.IsSetAside():
		return w.ChooseByLanguage("nội dung này", "the motion")
	}
	return w.ChooseByLanguage("nội dung trên", "the motion")
}

// quotedMotion returns a noun phrase that quotes the motion r.
func (w *Writer) quotedMotion(r *meeting.Round) string {
	return w.ChooseByLanguage("nội dung", "the motion") + " “" + motionClause(r) + "”"
}

// motionClause returns the text of the motion r on one line, without a leading
// bullet or a final full stop.
func motionClause(r *meeting.Round) string {
	return prose.AsClause(prose.BulletPattern().ReplaceAllString(name.Normalize(r.Subject), ""))
}

// motionAsSentence returns the text of a motion on one line, with a capital and
// a full stop.
func (w *Writer) motionAsSentence(text string) string {
	return w.NormaliseProse(prose.AsSentence(prose.UpperFirst(name.Normalize(text))))
}

// isQuestion reports whether the text of the motion r ends with a question mark.
func isQuestion(r *meeting.Round) bool { return strings.HasSuffix(name.Normalize(r.Subject), "?") }

// writesMotionsAsFullSentences reports whether the minutes describe motions in
// full sentences, which is the American style. It is false if the organisation
// has its own wording for a motion that passed or failed.
func (w *Writer) writesMotionsAsFullSentences() bool {
	return w.American() && !w.HasCustomPhrase("votes.passed", "votes.failed")
}

// narrates reports whether the result of r is a sentence in the American style. A result that
// was stated without a mover is not, because the narrative would say that somebody moved it.
func (w *Writer) narrates(r *meeting.Round) bool {
	isBare := r.Stated != nil && r.Amends == "" && w.terms.MoverSentence(r) == "" && len(clausesOf(r).Parts) == 0
	return w.writesMotionsAsFullSentences() && w.Minutes != nil && (!isBare || w.referenceTo(r) != withWords)
}

// proposalSentences returns the words and movers of r that go before its result. It leaves out
// whatever is already in the document, or will be in the result itself.
func (w *Writer) proposalSentences(r *meeting.Round) string {
	switch ref := w.referenceTo(r); {
	case ref >= named, r.Division.Out != "", w.resultHoldsWords(r):
		return ""
	case r.Amends != "":
		return w.amendmentAsMoved(r)
	case len(clausesOf(r).Parts) > 0 && ref == withWords:
		return w.moversBelowClauses(r)
	case len(clausesOf(r).Parts) > 0:
		return ""
	case ref == withFinalWords:
		return w.motionLine(r, r.Subject, true)
	}
	return w.motionAsMoved(r, true)
}

// motionAsMoved returns the sentences that give the original text of the motion r, on one line,
// and who moved it. resultFollows is true if its result is in the same paragraph.
func (w *Writer) motionAsMoved(r *meeting.Round, resultFollows bool) string {
	if w.writesMotionsAsFullSentences() && (!resultFollows || w.narrates(r)) {
		return w.americanMotionOpening(r)
	}
	return w.motionLine(r, r.AsMoved, resultFollows) + " " + w.terms.MoverSentence(r)
}

// motionLine returns the sentence that gives text as the words of the motion r.
func (w *Writer) motionLine(r *meeting.Round, text string, resultFollows bool) string {
	usesPhrase := !w.Concise || w.HasCustomPhrase("votes.motion", "votes.asked")
	switch {
	case !w.IsVietnamese() && resultFollows && isResolution(r) && !hasOwnLabel(r):
		return w.carriedMotionLine(w.motionAsSentence(text))
	case !w.IsVietnamese():
		return w.questionSentence(r, w.motionAsSentence(text))
	case resultFollows && usesPhrase && wasPut(r) && hasRule(r):
		return w.questionSentence(r, prose.AsClause(text))
	case w.resumesPostponedMotion(r) && text == r.AsMoved:
		return w.localiseDecision(lang.Text{
			"Hội nghị xem xét tiếp nội dung đã hoãn.", "The postponed motion was taken up.",
		})
	}
	return w.localise(lang.Text{"Nội dung đưa ra Hội nghị: “%s”.", "Put to the meeting: “%s”."}, prose.AsClause(text))
}

// resumesPostponedMotion reports whether r is a postponed motion that is taken
// up under its own agenda item, whose name already quotes the text.
func (w *Writer) resumesPostponedMotion(r *meeting.Round) bool {
	it := w.M.Item(r.Item)
	return it != nil && name.Equal(it.Motion(), r.AsMoved)
}

// questionSentence returns the sentence of the minutes that says when and how a
// question was put to the vote. It removes a leading bullet from the question.
func (w *Writer) questionSentence(r *meeting.Round, question string) string {
	question = prose.BulletPattern().ReplaceAllString(question, "")
	at := w.putToVoteAt(r)
	// The Vietnamese placeholder names also match their English equivalents.
	if r.Method == meeting.Consensus {
		return w.PhraseWithTimeFilledIn("votes.asked", at, "nội dung", question)
	}
	method := w.terms.MethodNameOf(r)
	return w.PhraseWithTimeFilledIn("votes.motion", at, "cách biểu quyết", method, "nội dung", question)
}

// putToVoteAt returns the time at which the motion r was put to the vote: when
// its last amendment ended, or when r opened if it had no amendments.
func (w *Writer) putToVoteAt(r *meeting.Round) time.Time {
	at := r.Opened
	for _, amendment := range w.M.AmendmentsTo(r) {
		if amendment.Ended.After(at) {
			at = amendment.Ended
		}
	}
	return at
}

// timeOfVoteSentence returns the Vietnamese sentence that says when the motion r was put. It
// returns "" if its proposal has said so.
func (w *Writer) timeOfVoteSentence(r *meeting.Round) string {
	isApart := r.Amends != "" || w.referenceTo(r) >= named || len(clausesOf(r).Parts) > 0
	if !w.IsVietnamese() || !hasRule(r) || !isApart {
		return ""
	}
	held, at := w.localise(w.terms.MethodNameOf(r))+" về "+w.nounFor(r)+".", w.putToVoteAt(r)
	if !w.IsTimeOfDayKnown(at) {
		return w.withMeetingAsSubject(held)
	}
	format := lang.Text{"Lúc %s, Hội nghị %s", "At %s, the meeting %s"}
	return w.StyleForDecisions().Localise(format, w.FormatTime(at), held)
}

// americanMotionOpening returns the sentence of American minutes that brings the
// motion r before the meeting.
func (w *Writer) americanMotionOpening(r *meeting.Round) string {
	quoted, proposal := "“"+w.motionAsSentence(r.AsMoved)+"”", w.M.ProposalAsInfinitive(r)
	switch mover, _ := w.terms.Movers(r); {
	case w.resumesPostponedMotion(r) && mover != "":
		return "The postponed motion of " + mover + " was taken up."
	case w.resumesPostponedMotion(r):
		return "The postponed motion was taken up."
	case w.terms.IsClauseOfDividedMotion(r):
		return "The question was put on " + quoted
	case w.hasNoMovers(r):
		return "The motion “" + prose.UpperFirst(prose.AsClause(name.Normalize(r.AsMoved))) + "” was considered."
	case proposal != "": // nobody spoke those words
		return w.americanMoverSentence(r, prose.LowerFirst(w.motionAsSentence(proposal)))
	case strings.HasPrefix(strings.ToLower(r.AsMoved), "to "): // it continues the sentence
		return w.americanMoverSentence(r, prose.LowerFirst(w.motionAsSentence(r.AsMoved)))
	}
	return w.americanMoverSentence(r, quoted)
}

// hasNoMovers reports whether r is a new motion for which no mover or second was recorded.
func (w *Writer) hasNoMovers(r *meeting.Round) bool {
	return w.terms.MoverSentence(r) == "" && !w.terms.IsClauseOfDividedMotion(r) && !w.resumesPostponedMotion(r)
}

// americanMoverSentence returns a sentence stating that the given motion was
// moved. It names the mover and seconder from the vote r, which must have a mover or a second.
func (w *Writer) americanMoverSentence(r *meeting.Round, motion string) string {
	mover, seconder := w.terms.Movers(r)
	switch {
	case mover != "" && seconder != "":
		return mover + ", seconded by " + seconder + ", moved " + motion
	case mover != "" && r.Seconded:
		return "It was moved by " + mover + ", and seconded, " + motion
	case seconder == "" && r.Seconded:
		return "It was moved and seconded " + motion
	case mover != "":
		return mover + " moved " + motion
	}
	return "It was moved, and seconded by " + seconder + ", " + motion
}

// amendmentAsMoved returns the sentences that give the amendment r and who moved it.
func (w *Writer) amendmentAsMoved(r *meeting.Round) string {
	switch words := w.amendmentWords(r); {
	case w.IsVietnamese():
		return "Đề nghị sửa đổi: " + prose.AsSentence(words) + " " + w.terms.MoverSentence(r)
	case !w.writesMotionsAsFullSentences():
		return "AMENDMENT: " + w.motionAsSentence(words) + " " + w.terms.MoverSentence(r)
	case w.terms.MoverSentence(r) == "":
		return "An amendment was considered: " + prose.AsSentence(words)
	case followsMoved(words):
		return w.americanMoverSentence(r, prose.AsSentence(words))
	default:
		return w.americanMoverSentence(r, "to amend as follows: “"+w.motionAsSentence(words)+"”")
	}
}

// followsMoved reports whether words, the text of an amendment, can directly follow "moved", as
// "to add a ladder" and "that the fee be $5" can. "add a ladder" and "to $5" cannot.
func followsMoved(words string) bool {
	rest, hasTo := strings.CutPrefix(words, "to ")
	verb, _, _ := strings.Cut(rest, " ")
	isInfinitive := hasTo && verb != prose.UpperFirst(verb) && !slices.Contains([]string{"the", "a", "an"}, verb)
	return isInfinitive || strings.HasPrefix(words, "that ")
}

// amendmentWords returns the amendment r as the secretary typed it. If she gave only the motion's
// new text, the result introduces that text.
func (w *Writer) amendmentWords(r *meeting.Round) string {
	motion := w.M.Round(r.Amends)
	switch {
	case !w.givesOnlyNewText(r):
		return r.Subject
	case r.Carried() && isResolution(motion) && motion.Subject == r.Reads:
		return w.localise(lang.Text{"sửa như dưới đây", "that the motion read as below"})
	}
	return w.localise(lang.Text{"sửa thành “%s”", "that the motion read “%s”"}, prose.AsClause(name.Normalize(r.Reads)))
}

// givesOnlyNewText reports whether the secretary gave the amendment r no words of its own. The
// record then repeats the new text or, from an earlier release, has its [Difference].
func (w *Writer) givesOnlyNewText(r *meeting.Round) bool {
	motion := w.M.Round(r.Amends)
	isComputedFrom := func(before string) bool { return r.Subject == Difference(w.Lang(), before, r.Reads) }
	followsAmendment := func(earlier *meeting.Round) bool { return isComputedFrom(earlier.Reads) }
	return r.Reads != "" && (r.Subject == r.Reads || isComputedFrom(motion.AsMoved) ||
		slices.ContainsFunc(w.M.AmendmentsTo(motion), followsAmendment))
}

// specialResolutionSentence returns the sentence of British minutes that calls
// the motion r a special resolution, or "" if it is not one.
func (w *Writer) specialResolutionSentence(r *meeting.Round) string {
	if w.American() || !r.Special {
		return ""
	}
	return "Put as a special resolution."
}

// coveredItemsSentence returns the sentence that names the sub-items of the consent vote r, or "".
func (w *Writer) coveredItemsSentence(r *meeting.Round) string {
	clause := w.M.CoveredItemsClause(r)
	if clause == "" {
		return ""
	}
	return prose.AsSentence(prose.UpperFirst(clause))
}
