package votes

import (
	"cmp"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/internal/prose"
	"thuky/meeting/paper/internal/terms"
	"thuky/meeting/tally"
)

// This file has the sentences with which concise minutes report a motion.

// writeConciseMotionVote writes the vote on the motion r in concise Vietnamese
// minutes, usually as one sentence.
//
// shortNameForMotion is a phrase to write in place of the motion's text, such
// as "nội dung trên" (the above). If it is empty, the motion's own words are
// used.
//
// proposerSentence names who proposed the motion, or is empty. It is written
// after the result.
func (w *Writer) writeConciseMotionVote(r *meeting.Round, shortNameForMotion, proposerSentence string) {
	subject := prose.BulletPattern().ReplaceAllString(prose.AsClause(r.Subject), "")
	quoted := cmp.Or(shortNameForMotion, "nội dung “"+subject+"”")
	if s := w.noResultSentence(r); s != "" {
		w.WriteParagraphf("Về %s: %s %s %s", quoted, w.describeDemandForPoll(r), s, proposerSentence)
		return
	}
	demand := ""
	if r.Demand != nil {
		demand = "Về " + quoted + ": " + w.describeDemandForPoll(r)
		shortNameForMotion, quoted = "nội dung này", "nội dung này"
	}
	outcome := "thông qua " + quoted
	if !HasPassed(r) {
		outcome = "không " + outcome
	}
	isOneClause := !strings.ContainsAny(subject, "?!") && !strings.Contains(subject, ". ")
	if shortNameForMotion == "" && isOneClause && decisionVerbPattern().MatchString(subject) {
		outcome = prose.LowerFirst(vietnameseMotionDecision(HasPassed(r), subject))
	}
	sentence := w.conciseMotionSentence(r, outcome)
	if r.Stated != nil {
		sentence = w.vietnameseUncountedMotionSentence(r, shortNameForMotion)
	} else if w.HasCustomPhrase(motionPhraseKeys...) {
		opening := "Về " + quoted + ":"
		if shortNameForMotion == "" && w.HasCustomPhrase("votes.motion", "votes.asked") {
			opening = w.questionSentence(r, subject)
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

// conciseMotionSentence returns a Vietnamese sentence that gives the meeting's
// vote on the motion r and the resulting decision. outcome is that decision as
// a phrase, such as "thông qua báo cáo" (approve the report).
func (w *Writer) conciseMotionSentence(r *meeting.Round, outcome string) string {
	s := w.StyleForDecisions()
	switch {
	case r.Method == meeting.Consensus && (!HasPassed(r) || agreementVerbPattern().MatchString(outcome)):
		return s.Localise(lang.Text{"Hội nghị %s.", "The meeting decided to %s."}, outcome)
	case r.Method == meeting.Consensus:
		return s.Localise(lang.Text{"Hội nghị nhất trí %s.", "The meeting agreed to %s."}, outcome)
	case r.Consensus != nil:
		// Without vote counts, only a verb of approval shows that the motion passed.
		if HasPassed(r) && !approvalVerbPattern().MatchString(outcome) {
			outcome = "thông qua việc " + outcome
		}
		return s.Localise(lang.Text{"Hội nghị biểu quyết %s.", "The meeting voted to %s."}, outcome)
	}
	method := terms.MethodName(r.Method)
	if r.Method == meeting.ShowOfHands {
		method = terms.NounForVotingMethod(r.Method)
	}
	return s.Localise(lang.Text{"Hội nghị %s %s, với %s.", "The meeting held a %s to %s, with %s."}, method, outcome,
		w.conciseMotionVoteCounts(r))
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
	n, voters := r.Verdict.Names[0], lang.Text{"đơn vị", "member(s)"}
	switch {
	case r.Voters() > r.Present || len(r.Interested) > 0:
		voters = terms.MembersVotingNoun
	case r.Present < r.Members || r.Unknown.Members:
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
// majority. It returns "" for a routine vote, such as a unanimous one.
func (w *Writer) explainUnusualResult(r *meeting.Round) string {
	if r.Uncounted() {
		return ""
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
	case n.Needed == 0, isUnanimous, isHalf && n.Passes == (2*n.Agree > r.Voters()):
		return text
	}
	return text + " " + w.terms.NeededAndReachedSentences(r, n)
}
