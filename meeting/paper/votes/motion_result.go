package votes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
)

// This file has every sentence for the result of a motion or an amendment, except the phrases
// that an organisation can reword.

// resolvedLabel introduces the words of a carried motion in English.
const resolvedLabel = "RESOLVED"

// motionPhraseKeys lists the keys of the customisable sentences on a motion and its outcome.
var motionPhraseKeys = []string{
	"votes.motion", "votes.asked", "votes.passed", "votes.failed", "votes.unanimous", "votes.not-unanimous",
}

// HasPassed reports whether the motion, or the first candidate, in r got enough
// votes.
func HasPassed(r *meeting.Round) bool { return len(r.Verdict.Names) > 0 && r.Verdict.Names[0].Passes }

// isResolution reports whether the motion r was carried and is still in force. A
// motion that is worded as a question is never a resolution.
func isResolution(r *meeting.Round) bool {
	return HasPassed(r) && r.State != meeting.Void && r.Reversed == "" && !isQuestion(r)
}

// hasOwnResultWord reports whether the secretary recorded the result of the
// motion r, without vote counts, in a word other than "carried" or "lost". That
// word, such as "received", then introduces the text.
func hasOwnResultWord(r *meeting.Round) bool {
	return r.Stated != nil && r.Stated.Word != meeting.WordCarried && r.Stated.Word != meeting.WordLost
}

// hasOwnLabel reports whether the result word of r, such as "Received", introduces its text in English.
func hasOwnLabel(r *meeting.Round) bool {
	return r.Stated != nil && (r.Stated.Word == meeting.WordReceived || r.Stated.Word == meeting.WordNoted)
}

// spellsOut reports whether the result of r is given in Vietnamese as figures and a phrase,
// instead of in one sentence.
func (w *Writer) spellsOut(r *meeting.Round) bool {
	return w.IsVietnamese() && hasRule(r) && (w.style() != conciseMinutes || w.HasCustomPhrase(motionPhraseKeys...))
}

// resultHoldsWords reports whether the sentence on the result of r has the motion's words in it.
func (w *Writer) resultHoldsWords(r *meeting.Round) bool {
	ref := w.referenceTo(r)
	isPlain := hasResult(r) && r.OwnWords() == "" && r.Amends == "" && len(clausesOf(r).Parts) == 0
	switch {
	case !isPlain, ref >= named, w.Minutes == nil:
		return false
	case w.IsVietnamese():
		return !w.spellsOut(r) && r.Demand == nil
	case w.narrates(r):
		return ref == withFinalWords || (w.hasNoMovers(r) && !r.Method.Secret())
	}
	return hasOwnLabel(r)
}

// motionResultSentences returns the sentences that say how the motion or amendment r ended.
func (w *Writer) motionResultSentences(r *meeting.Round) string {
	switch {
	case r.State == meeting.Divided:
		return w.dividedMotionSentence(r)
	case r.OwnWords() != "":
		return w.ownWordsSentence(r)
	case r.IsSetAside():
		return w.setAsideSentence(r, w.nounFor(r), w.referenceTo(r) >= named)
	case !hasResult(r) && w.referenceTo(r) == quoted:
		return w.ChooseByLanguage("Về ", "On ") + w.nounFor(r) + ": " + w.noResultSentence(r)
	case !hasResult(r):
		return w.noResultSentence(r)
	case w.spellsOut(r):
		return w.spelledOutResult(r)
	case w.IsVietnamese():
		return w.vietnameseResult(r)
	case hasOwnLabel(r) && !w.narrates(r) && w.resultHoldsWords(r):
		return w.labelledMotion(r, w.asAmendedClause(r))
	}
	return w.englishResult(r)
}

// spelledOutResult returns the Vietnamese sentences with the votes on r, their arithmetic and the outcome.
func (w *Writer) spelledOutResult(r *meeting.Round) string {
	lead, figures := "", ""
	if w.Concise && w.referenceTo(r) == quoted {
		lead = "Về " + w.nounFor(r) + ":"
	}
	n := r.Verdict.Names[0]
	switch {
	case r.Method == meeting.Consensus:
	case r.Consensus != nil:
		figures = w.localise(lang.Same("Chủ tọa kết luận, không đếm số."))
	case r.Rule.Weighted:
		figures = "Kết quả: " + formatWeightedVoteCounts(w, r, n) + "."
	default:
		figures = "Đồng ý: " + w.FormatCount(n.Agree) + w.announcedShareClause(r) + "; " +
			w.votesNotInFavourClause(r, n) + "."
	}
	return strings.Join([]string{lead, figures, w.explainMotionResult(r), w.outcomeUnlessVoid(r)}, " ")
}

// vietnameseResult returns a clerk's sentence for the result of r, such as "Hội nghị nhất trí
// thông qua chương trình (13/13 đơn vị tán thành)".
func (w *Writer) vietnameseResult(r *meeting.Round) string {
	predicate, support, rest := w.vietnameseVerb(r), w.vietnameseSupport(r), ""
	words, carried := motionClause(r), outcomeWord(true)[lang.Vietnamese]
	object := prose.WithoutRepeat(carried, words)
	proposal, elected, isProposal := w.M.CutProposal(r)
	amended := w.asAmendedClause(r)
	switch {
	case !w.resultHoldsWords(r):
		predicate += " " + w.nounFor(r)
	case isProposal && isResolution(r) && strings.HasSuffix(predicate, carried): // it starts with a verb of its own
		predicate = strings.TrimSuffix(predicate, carried) + prose.LowerFirst(prose.AsClause(proposal))
		if elected != "" {
			rest = " gồm " + elected
		}
	case isQuestion(r):
		predicate += " " + w.quotedMotion(r)
	case strings.HasSuffix(predicate, carried) && strings.HasPrefix(strings.ToLower(words), carried+" "):
		predicate += " " + object
	case w.hasOwnVerb(r):
		predicate, support = w.withOwnVerb(r, predicate)
	default:
		predicate, amended = predicate+amended+": "+words, ""
	}
	predicate += amended

	switch {
	case support == "", w.attendingSharesSayAll(r):
	case r.Rule.Weighted && !r.Uncounted(): // the figures have brackets of their own
		rest += ", với " + support
	default:
		rest = " (" + support + ")" + rest
	}
	return prose.AsSentence(w.withMeetingAsSubject(predicate + rest))
}

// vietnameseVerb returns how the meeting decided on r, such as "biểu quyết thông qua". A counted
// motion is "nhất trí" (unanimous) only if every voter was for it.
func (w *Writer) vietnameseVerb(r *meeting.Round) string {
	manner := "biểu quyết "
	switch {
	case r.Stated != nil:
		return statedMethods[r.Stated.By][lang.Vietnamese] + statedVietnameseVerb(*r.Stated)
	case r.Method == meeting.Consensus && !HasPassed(r):
		manner = ""
	case r.Method == meeting.Consensus, r.Method == meeting.ShowOfHands && hadEveryVote(r):
		manner = "nhất trí "
	case r.Method != meeting.ShowOfHands:
		manner = w.localise(w.methodName(r)) + " "
	}
	return manner + outcomeWord(HasPassed(r))[lang.Vietnamese]
}

// outcomeWord returns the word for a motion that passed or failed, such as "carried".
func outcomeWord(passed bool) lang.Text {
	if passed {
		return meeting.WordCarried.Name()
	}
	return meeting.WordLost.Name()
}

// withMeetingAsSubject returns predicate after the word for the meeting that decides.
func (w *Writer) withMeetingAsSubject(predicate string) string {
	return w.StyleForDecisions().Localise(lang.Text{"Hội nghị %s", "The meeting %s"}, predicate)
}

// englishResult returns the outcome of r with its votes: "Carried, 9 for, 2 against." or "The
// motion was adopted, 9-2."
func (w *Writer) englishResult(r *meeting.Round) string {
	subject, amended := w.englishSubject(r), w.asAmendedClause(r)
	if strings.Contains(subject, "as amended") {
		amended = ""
	}
	if r.Stated != nil {
		return prose.UpperFirst(strings.TrimSpace(subject+" "+describeStatement(lang.English, *r.Stated, amended))) +
			"."
	}
	lead, outcome := "", prose.AsClause(w.motionOutcome(r))
	switch {
	case subject == "":
	case w.HasCustomPhrase(motionPhraseKeys[2:]...): // those need not fit into a sentence
		lead, subject = "On "+w.nounFor(r)+": ", ""
	default:
		outcome = subject + " " + prose.LowerFirst(outcome)
	}
	switch {
	case r.Method == meeting.Consensus && subject == "":
		return lead + w.consensusOutcomeSentence(r)
	case r.Method == meeting.Consensus && HasPassed(r):
		return outcome + amended + " without objection."
	case r.Method == meeting.Consensus, r.Consensus != nil && w.Concise:
		return lead + outcome + amended + "."
	case r.Consensus != nil:
		return lead + outcome + amended + " without a count."
	}
	return lead + outcome + w.englishSupport(r, amended, subject != "") + w.announcedShareClause(r) + "."
}

// englishSubject returns the words that start the result of r, such as "The motion was". It
// returns "" if the result follows the motion's words as a bare "Carried".
func (w *Writer) englishSubject(r *meeting.Round) string {
	switch ref := w.referenceTo(r); {
	case !w.narrates(r) && ref < named:
		return ""
	case r.Amends != "", ref == quoted:
	case len(r.Together) > 0 && w.narrates(r):
		return "The consent agenda was"
	case w.resultHoldsWords(r) && ref == withWords:
		return "The motion “" + prose.UpperFirst(motionClause(r)) + "” was"
	case w.resultHoldsWords(r) && w.asAmendedClause(r) != "":
		return "The motion as amended, “" + prose.AsClause(r.Subject) + "”, was"
	case w.resultHoldsWords(r):
		return "The motion as reworded, “" + prose.AsClause(r.Subject) + "”, was"
	case w.terms.IsClauseOfDividedMotion(r):
		return "The clause was"
	}
	return prose.UpperFirst(w.nounFor(r)) + " was"
}

// asAmendedClause returns the words that follow the outcome of r, after a space, or "" if r was
// not amended.
func (w *Writer) asAmendedClause(r *meeting.Round) string {
	if !r.Amended && !slices.ContainsFunc(w.M.AmendmentsTo(r), (*meeting.Round).Carried) {
		return ""
	}
	return w.localise(lang.Text{" sau khi sửa đổi", " as amended"})
}

// amendedNote says that r was amended in unrecorded words, if its result has no room for that.
func (w *Writer) amendedNote(r *meeting.Round) string {
	isPhrase := w.spellsOut(r) || (r.Method == meeting.Consensus && !w.IsVietnamese() && w.englishSubject(r) == "")
	if !r.Amended || (hasResult(r) && r.OwnWords() == "" && !isPhrase) {
		return ""
	}
	return w.localise(lang.Text{"Nội dung này đã có sửa đổi.", "The motion had been amended."})
}

// outcomeUnlessVoid returns the sentence that says whether the motion r was
// carried, or "" if the vote is void.
func (w *Writer) outcomeUnlessVoid(r *meeting.Round) string {
	switch {
	case r.State == meeting.Void:
		return ""
	case r.Method == meeting.Consensus:
		return w.consensusOutcomeSentence(r)
	}
	return w.motionOutcome(r)
}

// motionOutcome returns the sentence that says whether the motion r was
// carried.
func (w *Writer) motionOutcome(r *meeting.Round) string {
	if HasPassed(r) {
		return w.Phrase("votes.passed")
	}
	return w.Phrase("votes.failed")
}

// consensusOutcomeSentence returns the sentence that says whether the meeting agreed to
// r by general consent.
func (w *Writer) consensusOutcomeSentence(r *meeting.Round) string {
	if HasPassed(r) {
		return w.Phrase("votes.unanimous")
	}
	return w.Phrase("votes.not-unanimous")
}

// statedMethods holds the words that go before a Vietnamese verb, or after an
// English one, to say how the vote was taken.
var statedMethods = map[meeting.StatedMethod]lang.Text{
	meeting.ByVote:  {"biểu quyết ", " by a vote"},
	meeting.ByHands: {"giơ tay biểu quyết ", " by a show of hands"},

	meeting.ByBallot:  {"bỏ phiếu ", " by a ballot"},
	meeting.ByRanking: {"bỏ phiếu xếp thứ tự ưu tiên ", " by a ranked ballot"},
}

// DescribeUncountedOutcome returns the outcome of a motion whose votes were not counted, as a
// clause such as "carried, with nobody against". Documents, screens and the room view all use it.
func DescribeUncountedOutcome(l lang.Lang, s meeting.Statement) string {
	return describeStatement(l, s, "")
}

// describeStatement is like [DescribeUncountedOutcome], but adds the English clause amended.
func describeStatement(l lang.Lang, s meeting.Statement, amended string) string {
	switch {
	case s.Words != "":
		return prose.AsClause(s.Words)
	case l == lang.Vietnamese:
		return strings.TrimSpace(statedMethods[s.By][l]+statedVietnameseVerb(s)) + nobodyAgainstClause(l, s)
	case s.Assent == meeting.Unanimous:
		return s.Word.Name().In(l) + " unanimously" + percentClause(l, s) + statedMethods[s.By][l] + amended
	}
	return s.Word.Name().In(l) + statedMethods[s.By][l] + amended + nobodyAgainstClause(l, s)
}

// statedVietnameseVerb returns the Vietnamese verb for s, the
// outcome of a vote that was decided without counting. It includes "nhất trí"
// (unanimously) if everyone agreed. It may return "" for an election, whose
// outcome need not have a verb.
func statedVietnameseVerb(s meeting.Statement) string {
	verb := s.Word.Name().In(lang.Vietnamese)
	switch {
	case s.Assent != meeting.Unanimous:
		return verb
	case s.Word == "" || s.Word == meeting.WordAgreed:
		return "nhất trí" + percentClause(lang.Vietnamese, s)
	}
	return "nhất trí" + percentClause(lang.Vietnamese, s) + " " + verb
}

// percentClause returns the "100%" that follows the word for unanimity, or "" if the secretary typed none.
func percentClause(l lang.Lang, s meeting.Statement) string {
	if !s.InPercent {
		return ""
	}
	return lang.Text{" 100%", " (100%)"}[l]
}

// nobodyAgainstClause returns ", with nobody against" if s records that nobody objected, or else "".
func nobodyAgainstClause(l lang.Lang, s meeting.Statement) string {
	if s.Assent != meeting.NobodyAgainst {
		return ""
	}
	return lang.Text{", không có ý kiến phản đối", ", with nobody against"}.In(l)
}

// labelledMotion returns the English motion r after its stated result: "Received: The report."
func (w *Writer) labelledMotion(r *meeting.Round, amended string) string {
	return prose.UpperFirst(describeStatement(lang.English, *r.Stated, amended)) + ": " + w.motionAsSentence(r.Subject)
}

// carriedMotionLine returns "RESOLVED: " and the text of a carried motion. If
// motion is empty, the line ends at the colon, to introduce a list. In a news
// article about the meeting, the label is "The meeting resolved:".
func (w *Writer) carriedMotionLine(motion string) string {
	if w.IsNews {
		return strings.TrimSpace(w.localise(lang.Same("The meeting resolved: %s"), motion))
	}
	return strings.TrimSpace(resolvedLabel + ": " + motion)
}

// NotPutSentence returns the sentence for a motion with the given text that never came to a vote.
func (w *Writer) NotPutSentence(text string) string {
	r := &meeting.Round{Subject: text, State: meeting.NotPut}
	return w.setAsideSentence(r, w.quotedMotion(r), true)
}

// setAsideSentence returns the sentence that says how r, which noun refers to, ended without a
// decision. A British sentence leaves out the noun, unless it stands apart from the motion.
func (w *Writer) setAsideSentence(r *meeting.Round, noun string, isApart bool) string {
	ending := w.localiseDecision(setAsideEndings[r.State])
	switch {
	case w.IsVietnamese():
		ending += " " + noun
	case r.State == meeting.NoDecision && isApart:
		ending += " for " + noun
	case r.State != meeting.NoDecision && (isApart || (w.American() && r.State != meeting.Dropped)):
		ending = noun + " was " + ending
	}
	if until := prose.AsClause(r.Until); until != "" {
		ending += w.ChooseByLanguage(" đến ", " to ") + until
	}
	if r.State == meeting.NoDecision {
		return prose.UpperFirst(ending) + "." + w.handsCountedBeforeCancellationSentence(r)
	}
	return prose.UpperFirst(ending) + "."
}

// setAsideEndings holds the Vietnamese words that go before the noun for a motion, and the English
// ones that follow "was".
var setAsideEndings = map[meeting.RoundState]lang.Text{
	meeting.Dropped: {"Người đề xuất đã rút", "withdrawn"},
	meeting.PutOff:  {"Hội nghị hoãn", "postponed"},
	meeting.NotPut:  {"Không đưa ra biểu quyết", "not put"},

	meeting.NoDecision: {"Không có kết quả nào được ghi cho", "no result was recorded"},
}

// ownWordsSentence returns the secretary's own words for the result of r. They may not fit into a
// sentence, so they stand alone or follow a label.
func (w *Writer) ownWordsSentence(r *meeting.Round) string {
	words := prose.AsSentence(r.OwnWords())
	if w.referenceTo(r) < named {
		return prose.UpperFirst(words)
	}
	return w.ChooseByLanguage("Kết quả về ", "Result of ") + w.nounFor(r) + ": " + words
}

// reversalSentence returns the sentence that says that the meeting went back on its decision on the
// motion r, or "" if it did not.
func (w *Writer) reversalSentence(r *meeting.Round) string {
	if r.Reversed == "" {
		return ""
	}
	return w.localise(lang.Text{
		"Quyết định này sau đó được %s và không còn hiệu lực.", "This decision was later %s, and no longer stands.",
	}, r.Reversed.Name())
}

// closedReversalSentence returns the sentence that says that the confidential motion r has cancelled a
// public decision, which the public minutes do not mention. It returns "" for any other motion.
func (w *Writer) closedReversalSentence(r *meeting.Round) string {
	if r.Reverses == nil {
		return ""
	}
	earlier, secrets := w.M.Round(r.Reverses.Of), w.Secrets()
	hasEffect := r.Reverses.How == meeting.Reconsidered || r.Carried()
	if !secrets.IsConfidential(r.ID) || secrets.IsConfidential(earlier.ID) || !hasEffect || earlier.Reversed == "" {
		return ""
	}
	return w.localise(lang.Text{
		"Quyết định công khai về %s được %s và không còn hiệu lực.",
		"The public decision on %s was %s, and no longer stands.",
	}, w.quotedMotion(earlier), r.Reverses.How.Name())
}

// listedMotionDecision returns the motion r as an entry in a list of decisions, with no vote
// counts, as in "RESOLVED: That the accounts be approved."
func (w *Writer) listedMotionDecision(r *meeting.Round) string {
	text := w.listedClauses(r)
	switch {
	case text != "":
	case w.IsVietnamese():
		text = prose.AsSentence(prose.UpperFirst(w.vietnameseMotionDecision(r)))
	case hasOwnResultWord(r):
		text = w.labelledMotion(r, "")
	case isResolution(r):
		text = w.motionLine(r, r.Subject, true)
	case r.Stated != nil && r.Stated.Assent == meeting.Unanimous:
		text = w.motionLine(r, r.Subject, true) + " " + prose.AsClause(w.motionOutcome(r)) + " unanimously."
	default:
		text = w.motionLine(r, r.Subject, true) + " " + w.motionOutcome(r)
	}
	return w.withQualifications(r, text)
}

// withQualifications returns the decision of r, followed by its [Writer.qualifyingRemark].
func (w *Writer) withQualifications(r *meeting.Round, decision string) string {
	return withRemark(decision, w.qualifyingRemark(r))
}

// qualifyingRemark returns, in brackets, whatever the meeting decided on the motion r that its text
// does not say. It returns "" if there is nothing.
func (w *Writer) qualifyingRemark(r *meeting.Round) string {
	lines := w.M.Qualifications(r)
	if r.Amended && !w.M.AwaitsFinalWords(r) {
		lines = slices.Insert(lines, 0, w.ChooseByLanguage("có sửa đổi", "as amended"))
	}
	if len(lines) == 0 {
		return ""
	}
	for i, line := range lines {
		lines[i] = prose.AsSentence(prose.UpperFirst(line))
	}
	return "(" + strings.Join(lines, " ") + ")"
}

// motionDecisionText is like listedMotionDecision, but is for a report of the
// vote r and not a list of decisions. It always says whether r was carried.
func (w *Writer) motionDecisionText(r *meeting.Round) string {
	text := w.listedMotionDecision(r)
	switch {
	case !w.IsVietnamese() || !isResolution(r) || hasOwnResultWord(r):
		return text
	case prose.IsMultiline(text):
		return text + "\n" + w.motionOutcome(r)
	}
	return w.withQualifications(r, prose.UpperFirst(w.quotedMotion(r))+" được thông qua.")
}

// vietnameseMotionDecision returns the decision on the motion r in Vietnamese. A
// carried motion is the decision, in its own words. The text of any other motion
// follows its outcome.
func (w *Writer) vietnameseMotionDecision(r *meeting.Round) string {
	subject := motionClause(r)
	_, _, isProposal := w.M.CutProposal(r)
	isStatedMotion := r.Stated != nil && !isQuestion(r)
	switch {
	case !HasPassed(r) && r.Stated != nil:
		return statedVietnameseVerb(*r.Stated) + " " + w.quotedMotion(r)
	case !HasPassed(r):
		return "không thông qua " + w.quotedMotion(r)
	case isStatedMotion && !w.IsNews && w.hasOwnVerb(r) && ownVerbGivesResult(r):
		return subject
	case hasOwnResultWord(r):
		return statedVietnameseVerb(*r.Stated) + ": " + subject
	case isProposal && w.IsNews:
		return w.withMeetingAsSubject(prose.LowerFirst(subject))
	case isQuestion(r), w.IsNews:
		return "thông qua " + w.quotedMotion(r)
	case r.Stated != nil && r.Stated.Assent == meeting.Unanimous:
		return "nhất trí: " + subject
	}
	return subject
}

// listedClauses formats a carried motion of several clauses as a
// decision, with a line for each clause. It does the same for several
// Vietnamese motions that were lost in one vote, because in a single sentence
// all but the first would read as carried. It returns "" for any other motion.
func (w *Writer) listedClauses(r *meeting.Round) string {
	text := clausesOf(r)
	lead, parts := text.Lead, text.Parts
	if len(r.Together) > 0 && w.IsVietnamese() && !HasPassed(r) {
		return "Không thông qua các nội dung biểu quyết chung sau:\n" + strings.Join(parts, "\n")
	}
	if len(parts) == 0 || !isResolution(r) {
		return ""
	}
	opening := w.carriedMotionLine(strings.TrimSpace(prose.UpperFirst(lead)))
	switch {
	case lead != "" && w.hasOwnVerb(r) && ownVerbGivesResult(r):
		opening = prose.UpperFirst(lead)
	case r.Stated != nil && r.OwnWords() == "":
		opening = strings.TrimSpace(prose.UpperFirst(DescribeUncountedOutcome(w.Lang(), *r.Stated)) + ": " +
			prose.UpperFirst(lead))
	case w.IsVietnamese() && lead == "":
		opening = "Các nội dung được thông qua:"
	case w.IsVietnamese():
		opening = prose.UpperFirst(lead)
	}
	return opening + "\n" + strings.Join(parts, "\n")
}
