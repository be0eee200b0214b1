package votes

import (
	"cmp"
	"fmt"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/internal/prose"
	"thuky/meeting/paper/internal/terms"
	"thuky/meeting/tally"
)

// This file has the sentences with which concise minutes report a motion.

// writeConciseMotionVote writes the vote on the motion r in concise Vietnamese
// minutes, usually as one paragraph.
//
// shortNameForMotion is a phrase to write in place of the motion's text, such
// as "nội dung trên" (the above). If it is empty, the motion's own words are
// used.
//
// proposerSentence names who proposed the motion, or is empty. It is written
// after the result.
func (w *Writer) writeConciseMotionVote(r *meeting.Round, shortNameForMotion, proposerSentence string) {
	quoted := cmp.Or(shortNameForMotion, quotedMotion(r))
	if s := w.noResultSentence(r); s != "" {
		w.WriteParagraphf("Về %s: %s %s %s", quoted, w.describeDemandForPoll(r), s, proposerSentence)
		return
	}
	demand := ""
	if r.Demand != nil {
		demand = "Về " + quoted + ": " + w.describeDemandForPoll(r)
		shortNameForMotion, quoted = "nội dung này", "nội dung này"
	}
	sentence := w.conciseMotionSentence(r, shortNameForMotion)
	switch routine := w.adoptedProposalSentence(r); {
	case routine != "" && shortNameForMotion == "":
		sentence = routine
	case r.Stated != nil:
		sentence = w.vietnameseUncountedMotionSentence(r, shortNameForMotion)
	case w.HasCustomPhrase(motionPhraseKeys...):
		opening := "Về " + quoted + ":"
		if shortNameForMotion == "" && w.HasCustomPhrase("votes.motion", "votes.asked") {
			opening = w.questionSentence(r, motionClause(r))
		}
		sentence = opening + " " + w.voteCountAndOutcomeSentences(r)
	}
	w.WriteParagraphf("%s %s %s %s %s %s", demand, sentence, w.paperAndVoteCountSentences(r), w.explainUnusualResult(r),
		proposerSentence,
		w.attendanceAtVoteSentences(r))
	w.writeVoteCountDiscrepancies(r)
	w.writeCorrectionsAndRecount(r)
	w.writeAnswersByName(r)
	if r.State == meeting.Void {
		w.WriteParagraph(w.voidedVoteSentence(r))
	}
}

// adoptedProposalSentence returns a clerk's sentence for a carried motion that the
// agenda proposed, such as "Hội nghị nhất trí thông qua chương trình (13/13 đơn vị)".
// Such a motion is known to start with a verb. The result is "" for any other motion,
// and if the secretary or her organisation has its own words for the outcome.
func (w *Writer) adoptedProposalSentence(r *meeting.Round) string {
	proposal, elected, found := w.M.CutProposal(r)
	if !found || !isResolution(r) || hasOwnResultWord(r) || w.HasCustomPhrase(motionPhraseKeys...) {
		return ""
	}
	manner, support := w.mannerAndSupport(r)
	sentence := w.withMeetingAsSubject(strings.TrimSpace(manner + " " + prose.LowerFirst(prose.AsClause(proposal))))
	if elected != "" {
		elected = " gồm " + elected
	}
	switch {
	case support == "":
		sentence += elected
	case r.Rule.Weighted: // the figures have brackets of their own
		sentence += elected + ", với " + support
	default:
		sentence += " (" + support + ")" + elected
	}
	return prose.AsSentence(sentence)
}

// withMeetingAsSubject returns predicate after the word for the meeting that decides.
func (w *Writer) withMeetingAsSubject(predicate string) string {
	return w.StyleForDecisions().Localise(lang.Text{"Hội nghị %s", "The meeting %s"}, predicate)
}

// mannerAndSupport returns the Vietnamese words for how the motion r was carried, and
// for the votes that it had. Either is "" if unknown. A counted motion is "nhất trí"
// (unanimous) only if every voter was for it.
func (w *Writer) mannerAndSupport(r *meeting.Round) (manner, support string) {
	const unanimously, byVote = "nhất trí", "biểu quyết"
	switch s := r.Stated; {
	case s != nil && s.Assent == meeting.Unanimous:
		return statedMethods[s.By][lang.Vietnamese] + unanimously, ""
	case s != nil:
		return statedMethods[s.By][lang.Vietnamese], strings.TrimPrefix(nobodyAgainstClause(*s), ", ")
	case r.Method == meeting.Consensus:
		return unanimously, ""
	case r.Consensus != nil:
		return byVote, ""
	case r.Method != meeting.ShowOfHands:
		return w.Localise(terms.MethodName(r.Method)), w.conciseMotionVoteCounts(r)
	case !r.Rule.Weighted && !r.Unknown.Present && r.Verdict.Names[0].Agree == r.Voters():
		return unanimously, strings.TrimSuffix(w.conciseMotionVoteCounts(r), " tán thành")
	}
	return byVote, w.conciseMotionVoteCounts(r)
}

// conciseMotionSentence returns the Vietnamese sentences that give the meeting's
// vote on the motion r and its result. If shortName is not empty, they use it
// instead of the motion's text.
func (w *Writer) conciseMotionSentence(r *meeting.Round, shortName string) string {
	subject := w.StyleForDecisions().Localise(lang.Text{"Hội nghị", "The meeting"})
	motion, outcome := cmp.Or(shortName, quotedMotion(r)), "thông qua"
	if !HasPassed(r) {
		outcome = "không thông qua"
	}
	method, counts := terms.MethodName(r.Method), ""
	switch {
	case r.Method == meeting.Consensus && !HasPassed(r):
		return subject + " " + outcome + " " + motion + "."
	case r.Method == meeting.Consensus && shortName == "" && !isQuestion(r):
		return prose.AsSentence(subject + " nhất trí: " + motionClause(r))
	case r.Method == meeting.Consensus:
		return subject + " nhất trí " + outcome + " " + motion + "."
	case r.Consensus == nil:
		counts = w.asAmendedClause(r) + ", với " + w.conciseMotionVoteCounts(r)
	}
	if r.Method == meeting.ShowOfHands || r.Consensus != nil {
		method = terms.NounForVotingMethod(meeting.ShowOfHands)
	}
	if shortName != "" {
		return fmt.Sprintf("%s %s %s %s%s.", subject, w.Localise(method), outcome, motion, counts)
	}
	return fmt.Sprintf("%s %s về %s. Kết quả: %s%s.", subject, w.Localise(method), motion, outcome, counts)
}

// motionPhraseKeys lists the keys of the customisable sentences with which full
// minutes report a motion and its outcome.
var motionPhraseKeys = []string{
	"votes.motion", "votes.asked", "votes.passed", "votes.failed", "votes.unanimous", "votes.not-unanimous",
}

// voteCountAndOutcomeSentences returns a Vietnamese sentence with the vote counts of the
// motion r, if votes were counted, and another with its outcome. The outcome
// has its own sentence so that the organisation's custom wording for it can be
// used.
func (w *Writer) voteCountAndOutcomeSentences(r *meeting.Round) string {
	switch {
	case r.Method == meeting.Consensus:
		return w.consensusOutcomeSentence(r)
	case r.Consensus != nil:
		return w.outcomeUnlessVoid(r)
	}
	return "Có " + w.conciseMotionVoteCounts(r) + ". " + w.outcomeUnlessVoid(r)
}

// conciseMotionVoteCounts returns the vote counts of the motion r in Vietnamese,
// as in "10/12 đơn vị có mặt tán thành, 02 không tán thành" (10 of 12 present
// for, 2 against). It omits the votes against and the abstentions if there are
// none.
func (w *Writer) conciseMotionVoteCounts(r *meeting.Round) string {
	if r.Rule.Weighted {
		return formatWeightedVoteCounts(w, r, r.Verdict.Names[0])
	}
	n, voters := r.AsCounted(r.Verdict.Names[0]), lang.Text{"đơn vị", "member(s)"}
	switch {
	case r.Voters() > r.Present || len(r.Interested) > 0:
		voters = terms.MembersVotingNoun
	case r.Present < r.Members || w.attendance.UnknownAt(r).Members:
		voters = terms.BallotBaseNouns[tally.Present]
	}
	figures := []string{
		w.FormatCount(n.Agree) + "/" + w.FormatCount(r.Voters()) + " " + w.Localise(voters) + " tán thành",
	}
	if r.Unknown.Present {
		figures[0] = w.FormatCount(n.Agree) + " tán thành"
	}
	if n.Disagree > 0 {
		figures = append(figures, w.FormatCount(n.Disagree)+" không tán thành")
	}
	if n.None > 0 {
		figures = append(figures, w.FormatCount(n.None)+" "+prose.LowerFirst(w.Localise(abstentionLabel(r.Method))))
	}
	return strings.Join(figures, ", ") + w.nonVotersClause(r, n, ", ")
}

// explainUnusualResult returns a Vietnamese explanation of the result of the
// motion r, if the vote counts alone are not enough. It mentions a casting vote
// by the chair, a number found by subtraction, or a rule other than a simple
// majority. It returns "" for a routine vote.
func (w *Writer) explainUnusualResult(r *meeting.Round) string {
	if r.Uncounted() {
		return w.specialMajoritySentence(r)
	}
	if r.Rule.Weighted {
		return w.explainWeightedResult(r)
	}
	n := r.Verdict.Names[0]
	text := ""
	if n.Disagree > 0 || (n.Computed == tally.Agree && n.None > 0) {
		text = w.votesBySubtractionSentence(n.Computed)
	}
	isHalf := r.Rule.Threshold == tally.Fraction{Num: 1, Den: 2}
	isUnanimous := n.Passes && n.Agree == r.Voters() && !r.Unknown.Present
	switch {
	case isDecidedByCastingVote(r):
		return text + " " + w.explainVietnameseMotionResult(r)
	case n.Needed == 0, isUnanimous:
		return text + " " + w.specialMajoritySentence(r)
	case isHalf && n.Passes == (2*n.Agree > r.Voters()):
		return text
	}
	return text + " " + w.terms.NeededAndReachedSentences(r, n)
}
