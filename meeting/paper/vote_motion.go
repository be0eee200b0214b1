package paper

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/tally"
)

// writeVietnameseMotion writes the motion r in Vietnamese minutes: its original
// text and amendments, if it had any, and then the vote on the final text.
func (w *writer) writeVietnameseMotion(r *meeting.Round) {
	amendments := w.m.AmendmentsTo(r)
	if len(amendments) == 0 && !isMotionSetAside(r) {
		w.writeVoteOnMotionText(r, w.moverSentence(r))
		return
	}
	opening := w.localise(motionPutFormat, asClause(r.AsMoved))
	if w.resumesPostponedMotion(r) {
		opening = w.localise(lang.Text{"Hội nghị xem xét tiếp nội dung đã hoãn.", "The postponed motion was taken up."})
	}
	w.writeParagraphf("%s %s", opening, w.moverSentence(r))
	w.writeAmendments(amendments)
	if isMotionSetAside(r) {
		w.writeParagraph(w.motionSetAsideSentence(r))
		return
	}
	w.writeVoteOnMotionText(r, "")
}

var motionPutFormat = lang.Text{"Nội dung đưa ra Hội nghị: “%s”.", "Put to the meeting: “%s”."}

// writeVoteOnMotionText writes the vote on the final text of the motion r, in
// Vietnamese. The parameter "movers" is a sentence that names who proposed the
// motion, or is empty.
func (w *writer) writeVoteOnMotionText(r *meeting.Round, movers string) {
	if w.concise || r.Stated != nil {
		w.writeConciseMotionVote(r, "", movers)
	} else {
		w.writeVietnameseMotionVote(r, w.questionSentence(r, asClause(r.Subject))+" "+movers)
	}
}

// writeAmendments writes each amendment to a motion, with its outcome.
func (w *writer) writeAmendments(amendments []*meeting.Round) {
	for _, a := range amendments {
		switch {
		case w.isVietnamese() && (w.concise || a.Stated != nil):
			w.writeConciseMotionVote(a, "đề nghị sửa đổi ("+lowerFirst(asClause(a.Subject))+")", w.moverSentence(a))
		case w.isVietnamese():
			opening := w.localiseAtIn(w.styleForDecisions(), timedText{
				lang.Text{
					"Lúc %[3]s, Hội nghị %[1]s về đề nghị sửa đổi: %[2]s.", "At %[3]s, %[1]s on an amendment: %[2]s.",
				},
				lang.Text{"Hội nghị %s về đề nghị sửa đổi: %s.", "%s on an amendment: %s."},
			}, a.Opened, methodNameOf(a), lowerFirst(asClause(a.Subject)))
			w.writeVietnameseMotionVote(a, opening+" "+w.moverSentence(a))
		case !w.usesNarrativeMotions():
			w.writeEnglishMotionVote(a, "AMENDMENT: "+w.motionAsSentence(a.Subject)+" "+w.moverSentence(a), "")
		case a.State != meeting.Dropped:
			w.writeEnglishMotionVote(a, w.americanMoverSentence(a, lowerFirst(asSentence(a.Subject))),
				"The amendment was")
		}
	}
}

// resumesPostponedMotion reports whether r is a postponed motion that is taken
// up under its own agenda item, whose name already quotes the text.
func (w *writer) resumesPostponedMotion(r *meeting.Round) bool {
	it := w.m.Item(r.Item)
	return it != nil && name.Equal(it.Motion(), r.AsMoved)
}

// writeVietnameseMotionVote writes the vote on the motion r as one paragraph,
// which starts with the given opening words. For a roll call, each member's
// answer follows.
func (w *writer) writeVietnameseMotionVote(r *meeting.Round, opening string) {
	opening += " " + w.pollDemandSentences(r)
	if s := w.noResultSentence(r); s != "" {
		w.writeParagraphf("%s %s %s", opening, w.attendanceAtVoteSentences(r), s)
		return
	}
	n := r.Verdict.Names[0]
	switch {
	case r.Method == meeting.Consensus:
		w.writeParagraphf("%s %s %s", opening, w.attendanceAtVoteSentences(r), w.consensusAnswer(r))
	case r.Consensus != nil:
		w.writeParagraphf("%s %s Chủ tọa kết luận, không đếm số. %s", opening,
			w.attendanceAtVoteSentences(r),
			w.outcomeUnlessVoid(r))
	case r.Rule.Weighted:
		w.writeParagraphf("%s %s %s Kết quả: %s. %s %s", opening, w.attendanceAtVoteSentences(r),
			w.ballotPaperCounts(r), joinWeightedSides(w, r, n), w.explainWeightedResult(r), w.outcomeUnlessVoid(r))
	default:
		w.writeParagraphf("%s %s %s Đồng ý: %s; %s. %s %s %s",
			opening, w.attendanceAtVoteSentences(r), w.ballotPaperCounts(r),
			w.formatCount(n.Agree), w.votesNotInFavourClause(r, n),
			w.votesBySubtractionSentence(n.Computed), w.explainVietnameseMotionResult(r), w.outcomeUnlessVoid(r))
	}
	w.writeDiscrepancies(r)
	w.writeCorrectionsAndRecount(r)
	w.writeRollCallTable(r)
	if r.State == meeting.Void {
		w.writeParagraph(w.voidedVoteSentence(r))
	}
}

// explainVietnameseMotionResult explains the result of the motion r: the votes
// needed and received, or the chair's casting vote. It does not say whether the
// motion was carried, because the next sentence does.
func (w *writer) explainVietnameseMotionResult(r *meeting.Round) string {
	if r.Cast != nil && r.Casting() {
		return "Số ý kiến ngang nhau nên quyết định theo ý kiến của chủ tọa: " +
			lowerFirst(w.localise(answerLabels[castingVoteMark(*r.Cast)])) + "."
	}
	n := r.Verdict.Names[0]
	received := votesReceivedClause(w, n, w.formatCount) + "."
	if n.Needed == 0 { // the total is unknown
		return received
	}
	return Needed(w, r.Method, r.Rule, n, w.formatCount) + " " + received
}

// votesNotInFavourClause returns the Vietnamese clause with the votes against a
// motion and the abstentions, or the number that were not counted.
func (w *writer) votesNotInFavourClause(r *meeting.Round, n tally.NameResult) string {
	if n.Uncounted > 0 {
		return "không đếm: " + w.formatCount(n.Uncounted)
	}
	if r.CountsOnlyHands() && n.None == 0 {
		return "không đồng ý: " + w.formatCount(n.Disagree)
	}
	return "không đồng ý: " + w.formatCount(n.Disagree) + "; " + lowerFirst(w.localise(abstentionLabel(r.Method))) +
		": " +
		w.formatCount(n.None) + w.nonVotersClause(r, n, "; ")
}

// nonVotersClause returns the separator and a clause about the voters of r who did
// not vote on n, or "" if there were none. It calls them present only if all were.
func (w *writer) nonVotersClause(r *meeting.Round, n tally.NameResult, separator string) string {
	if n.NotVoting == 0 {
		return ""
	}
	format := lang.Text{"%s có mặt nhưng không biểu quyết", "%s present but not voting"}
	if r.Voters() > r.Present {
		format = lang.Text{"%s không biểu quyết", "%s not voting"}
	}
	return separator + w.localise(format, w.formatCount(n.NotVoting))
}

func castingVoteMark(agreed bool) tally.Mark {
	if agreed {
		return tally.Agree
	}
	return tally.Disagree
}

// moverSentence names the mover and seconder of the motion r. It returns "" if
// neither is known. It also returns "" if r is a clause of a divided motion,
// and they were already named for the whole motion.
func (w *writer) moverSentence(r *meeting.Round) string {
	mover, seconder := w.briefMention(asClause(r.Mover)), w.briefMention(asClause(r.Seconder))
	switch {
	case w.isClauseOfDividedMotion(r):
		return ""
	case r.Seconded && mover == "" && seconder == "":
		return w.localise(lang.Text{"Nội dung này có người đề xuất và người tán thành.", "Proposed and seconded."})
	case r.Seconded && seconder == "":
		return w.localise(lang.Text{"Người đề xuất: %s; có người tán thành.", "Proposed by %s and seconded."}, mover)
	case mover == "" && seconder == "":
		return ""
	case seconder == "":
		return w.localise(lang.Text{"Người đề xuất: %s.", "Proposed by %s."}, mover)
	case mover == "":
		return w.localise(lang.Text{"Người tán thành: %s.", "Seconded by %s."}, seconder)
	}
	return w.localise(lang.Text{"Người đề xuất: %s; người tán thành: %s.", "Proposed by %s, seconded by %s."},
		mover, seconder)
}

// moverClause names the mover and seconder of the motion r in a clause, not a
// sentence. The clause goes in brackets after the motion when several motions
// are voted on together.
func (w *writer) moverClause(r *meeting.Round) string {
	if w.isClauseOfDividedMotion(r) {
		return ""
	}
	moved := lang.Text{"người đề xuất: %s", "proposed by %s"}
	seconded := lang.Text{"người tán thành: %s", "seconded by %s"}
	if w.usesNarrativeMotions() {
		moved[lang.English] = "moved by %s"
	}
	var clauses []string
	if mover := w.briefMention(asClause(r.Mover)); mover != "" {
		clauses = append(clauses, w.localise(moved, mover))
	}
	if seconder := w.briefMention(asClause(r.Seconder)); seconder != "" {
		clauses = append(clauses, w.localise(seconded, seconder))
	}
	return strings.Join(clauses, w.chooseByLanguage("; ", ", "))
}

// isClauseOfDividedMotion reports whether r is one clause of a motion that was
// divided for separate votes.
func (w *writer) isClauseOfDividedMotion(r *meeting.Round) bool {
	return slices.ContainsFunc(w.m.Rounds, func(whole *meeting.Round) bool {
		return whole.Item == r.Item && whole.Mover == r.Mover && whole.Seconder == r.Seconder &&
			slices.ContainsFunc(whole.Division.Clauses, func(s meeting.Submission) bool {
				return s.Question == r.AsMoved
			})
	})
}

// isMotionSetAside reports whether the motion r was withdrawn, postponed or divided.
func isMotionSetAside(r *meeting.Round) bool {
	return r.State == meeting.Dropped || r.State == meeting.PutOff || r.State == meeting.Divided
}

// motionSetAsideSentence returns a sentence stating that the motion r was withdrawn,
// postponed or divided.
func (w *writer) motionSetAsideSentence(r *meeting.Round) string {
	if r.State == meeting.Divided {
		return w.dividedMotionSentence(r)
	}
	if r.State == meeting.Dropped {
		return w.localise(lang.Text{"Người đề xuất đã rút nội dung này.", "Withdrawn."})
	}
	statement := lang.Text{"Hội nghị hoãn nội dung này", "Postponed"}
	switch {
	case w.American() && r.Amends != "":
		statement[lang.English] = "The amendment was postponed"
	case w.American():
		statement[lang.English] = "The motion was postponed"
	}
	if until := asClause(r.Until); until != "" {
		return w.localise(lang.Text{"%s đến %s.", "%s to %s."}, statement, until)
	}
	return w.localise(statement) + "."
}

// questionSentence returns the sentence of the minutes that says when and how a
// question was put to the vote. It removes a leading bullet from the question.
func (w *writer) questionSentence(r *meeting.Round, question string) string {
	question = bulletPattern().ReplaceAllString(question, "")
	at := w.putToVoteAt(r)
	// The Vietnamese placeholder names also match their English equivalents.
	if r.Method == meeting.Consensus {
		return w.phraseAt("votes.asked", at, "nội dung", question)
	}
	return w.phraseAt("votes.motion", at, "cách biểu quyết", methodNameOf(r), "nội dung", question)
}

// putToVoteAt returns the time at which the motion r was put to the vote: when
// its last amendment ended, or when r opened if it had no amendments.
func (w *writer) putToVoteAt(r *meeting.Round) time.Time {
	at := r.Opened
	for _, amendment := range w.m.AmendmentsTo(r) {
		if amendment.Ended.After(at) {
			at = amendment.Ended
		}
	}
	return at
}

// outcomeUnlessVoid returns the sentence that says whether the motion r was
// carried, or "" if the vote is void.
func (w *writer) outcomeUnlessVoid(r *meeting.Round) string {
	if r.State == meeting.Void {
		return ""
	}
	return w.motionOutcome(r)
}

// motionOutcome returns the sentence that says whether the motion r was
// carried.
func (w *writer) motionOutcome(r *meeting.Round) string {
	if hasPassed(r) {
		return w.phrase("votes.passed")
	}
	return w.phrase("votes.failed")
}

// hasPassed reports whether the motion, or the first candidate, in r got enough
// votes.
func hasPassed(r *meeting.Round) bool { return len(r.Verdict.Names) > 0 && r.Verdict.Names[0].Passes }

// motionDecisionText returns the motion r worded as a decision.
func (w *writer) motionDecisionText(r *meeting.Round) string {
	switch listed := w.multipartDecisionText(r); {
	case listed != "":
		return listed
	case !w.isVietnamese():
		return w.englishMotionDecision(r)
	case r.Stated != nil:
		return asSentence(upperFirst(vietnameseStatedDecision(r, "")))
	}
	return asSentence(vietnameseMotionDecision(hasPassed(r), r.Subject))
}

// vietnameseMotionDecision returns a Vietnamese clause stating that the motion
// with the given text was carried or lost. A motion that starts with a verb of
// decision, such as "Bầu" (elect) or "Thông qua" (approve), needs no second
// verb.
func vietnameseMotionDecision(passed bool, subject string) string {
	subject = bulletPattern().ReplaceAllString(name.Normalize(subject), "")
	switch verb := decisionVerbPattern().FindString(subject); {
	case verb == "" && passed:
		return "Thông qua: " + subject
	case verb == "":
		return "Không thông qua: " + subject
	case passed:
		return upperFirst(subject)
	case approvalVerbPattern().MatchString(verb):
		return "Không " + strings.ToLower(verb) + subject[len(verb):]
	}
	return "Không thông qua việc " + lowerFirst(subject)
}

var (
	// decisionVerbPattern matches a leading verb by which a meeting decides.
	decisionVerbPattern = lazy.Regexp(`^(?i:` + approvalVerbs +
		`|bầu|cử|giao (?:cho|ông|bà|đồng chí)|đề nghị|công nhận|bổ nhiệm|miễn nhiệm|kết nạp)[ :]`)
	// approvalVerbPattern matches a leading verb that only expresses approval.
	approvalVerbPattern = lazy.Regexp(`^(?i:` + approvalVerbs + `)`)
	// agreementVerbPattern matches a leading verb that already says that all agreed.
	agreementVerbPattern = lazy.Regexp(`^(?:nhất trí|thống nhất|đồng ý|tán thành) `)
)

const approvalVerbs = `thông qua|nhất trí|thống nhất|đồng ý|tán thành|chấp thuận|phê duyệt`

// motionLine returns the motion r as English minutes show it: "RESOLVED: That
// the accounts be approved." if it was carried, or else "MOTION: That …".
func (w *writer) motionLine(r *meeting.Round) string {
	text := w.motionAsSentence(r.Subject)
	if isResolution(r) {
		return w.carriedMotionLine(text)
	}
	return w.questionSentence(r, text)
}

// carriedMotionLine returns the English line that records a carried motion. An empty
// motion yields the line that introduces a list of clauses. A news item uses a
// full sentence where the motion's wording allows it.
func (w *writer) carriedMotionLine(motion string) string {
	proposal, isThatClause := strings.CutPrefix(motion, "That ")
	switch {
	case w.isNews && isThatClause:
		return "The meeting resolved that " + proposal
	case w.isNews && motion == "":
		return "The meeting resolved:"
	case motion == "":
		return "RESOLVED:"
	}
	return "RESOLVED: " + motion
}

// motionAsSentence returns the text of a motion on one line, with a capital and
// a full stop.
func (w *writer) motionAsSentence(text string) string {
	return w.normaliseProse(asSentence(upperFirst(name.Normalize(text))))
}

// isResolution reports whether the motion r was carried and is not void. A
// motion that is worded as a question is never a resolution.
func isResolution(r *meeting.Round) bool {
	return hasPassed(r) && r.State != meeting.Void && !strings.HasSuffix(name.Normalize(r.Subject), "?")
}

// englishMotionDecision returns the motion r and its outcome, without any
// figures.
func (w *writer) englishMotionDecision(r *meeting.Round) string {
	switch {
	case isStatedPlainly(r):
		return w.englishStatedDecision(r)
	case isResolution(r):
		return w.motionLine(r)
	}
	return w.motionLine(r) + " " + w.motionOutcome(r)
}

// writeEnglishMotion writes the motion r in English minutes: its mover, its
// amendments, and the outcome with the votes.
func (w *writer) writeEnglishMotion(r *meeting.Round) {
	amendments := w.m.AmendmentsTo(r)
	// The narrative says that somebody moved the motion, which may not be so.
	wasMoved := w.moverSentence(r) != ""
	if r.Stated != nil && len(amendments) == 0 && (!wasMoved || !w.usesNarrativeMotions()) {
		w.writeEnglishStatedMotion(r)
		return
	}
	if w.usesNarrativeMotions() {
		w.writeAmericanMotion(r, amendments)
		return
	}
	if len(amendments) == 0 {
		w.writeEnglishMotionVote(r, w.motionLine(r)+" "+w.moverSentence(r), "")
		return
	}
	w.writeParagraphf("%s %s", w.questionSentence(r, w.motionAsSentence(r.AsMoved)), w.moverSentence(r))
	w.writeAmendments(amendments)
	w.writeEnglishMotionVote(r, w.motionLine(r), "")
}

// usesNarrativeMotions reports whether motions are written in full sentences,
// as in American minutes. Custom phrases for the outcome turn this off.
func (w *writer) usesNarrativeMotions() bool {
	return w.American() && w.m.Phrases["votes.passed"] == "" && w.m.Phrases["votes.failed"] == ""
}

// writeAmericanMotion writes the motion r in full sentences: Member A moved
// “That …” The motion was adopted, 5-1. It omits a withdrawn motion.
func (w *writer) writeAmericanMotion(r *meeting.Round, amendments []*meeting.Round) {
	if r.State == meeting.Dropped {
		return
	}
	opening, outcomeLead := w.americanMoverSentence(r, "“"+w.motionAsSentence(r.AsMoved)+"”"), "The motion was"
	if w.isClauseOfDividedMotion(r) {
		opening, outcomeLead = "The question was put on “"+w.motionAsSentence(r.AsMoved)+"”", "The clause was"
	}
	if w.resumesPostponedMotion(r) {
		motion := "The postponed motion"
		if mover := w.briefMention(asClause(r.Mover)); mover != "" {
			motion += " of " + mover
		}
		opening, outcomeLead = motion+" was taken up.", motion+" was taken up and"
		if len(amendments) == 0 {
			opening = ""
		}
	}
	if len(amendments) == 0 {
		w.writeEnglishMotionVote(r, opening, outcomeLead)
		return
	}
	w.writeParagraph(opening)
	w.writeAmendments(amendments)
	if r.Subject == r.AsMoved {
		w.writeEnglishMotionVote(r, "", "The motion was")
	} else {
		w.writeEnglishMotionVote(r, "", "The motion as amended, “"+asClause(r.Subject)+"”, was")
	}
}

// americanMoverSentence returns a sentence stating that the given motion was
// moved. It names the mover and seconder from the vote r, if they are known.
func (w *writer) americanMoverSentence(r *meeting.Round, motion string) string {
	switch mover, seconder := w.briefMention(asClause(r.Mover)), w.briefMention(asClause(r.Seconder)); {
	case mover != "" && seconder != "":
		return mover + ", seconded by " + seconder + ", moved " + motion
	case mover != "" && r.Seconded:
		return "It was moved by " + mover + ", and seconded, " + motion
	case seconder == "" && r.Seconded:
		return "It was moved and seconded " + motion
	case mover != "":
		return mover + " moved " + motion
	case seconder != "":
		return "It was moved, and seconded by " + seconder + ", " + motion
	}
	return "It was moved " + motion
}

// writeEnglishMotionVote writes the text of a motion, followed by the result of
// the vote r on it. outcomeLead starts the result sentence in American minutes,
// as in "The motion was", and is otherwise empty.
func (w *writer) writeEnglishMotionVote(r *meeting.Round, motion, outcomeLead string) {
	motion += " " + w.pollDemandSentences(r)
	if s := w.noResultSentence(r); s != "" {
		w.writeParagraphf("%s %s", motion, s)
		return
	}
	if r.Method.Secret() {
		motion += " " + upperFirst(w.localise(methodName(r.Method))) + ". " + w.ballotPaperCounts(r)
	}
	w.writeParagraphf("%s %s %s", motion, w.englishOutcomeWithVotes(r, outcomeLead), w.presentAtVoteSentence(r))
	w.writeDiscrepancies(r)
	w.writeAnswersByName(r)
	if r.State == meeting.Void {
		w.writeParagraph(w.voidedVoteSentence(r))
	}
}

// englishOutcomeWithVotes returns the outcome of the motion r with its figures:
// "Carried, 9 for, 2 against." or "The motion was adopted, 9-2." It adds the
// number needed if the votes alone do not explain the result. outcomeLead is
// the start of the sentence in American minutes, such as "The motion was", and
// is otherwise empty.
func (w *writer) englishOutcomeWithVotes(r *meeting.Round, outcomeLead string) string {
	if r.Stated != nil {
		return upperFirst(strings.TrimSpace(outcomeLead+" "+StatedOutcome(lang.English, *r.Stated))) + "."
	}
	n := r.Verdict.Names[0]
	var outcome string
	switch {
	case outcomeLead == "":
		outcome = asClause(w.motionOutcome(r))
	case n.Passes:
		outcome = outcomeLead + " adopted"
	default:
		outcome = outcomeLead + " lost"
	}
	casting := r.Cast != nil && r.Casting()
	switch {
	case r.Method == meeting.Consensus && outcomeLead == "":
		return w.consensusAnswer(r)
	case r.Method == meeting.Consensus && n.Passes:
		return outcome + " without objection."
	case r.Method == meeting.Consensus:
		return outcome + "."
	case r.Consensus != nil:
		return outcome + " without a count."
	case r.Rule.Weighted:
		return w.englishWeightedOutcome(r, outcome)
	case r.Unknown.Present && !casting: // others may have abstained, so give only the figures
	case n.NotVoting > 0 && !casting:
	case n.Passes && n.Disagree+n.None+n.Recused+n.Uncounted == 0 && n.Computed == tally.None:
		return w.localise(lang.Same("%s unanimously (%d vote(s))."), outcome, n.Agree)
	case n.Passes && n.Disagree+n.Uncounted == 0 && r.Rule.Base == tally.Cast && outcomeLead == "":
		// Abstentions are not votes cast, so nobody opposed the motion.
		return fmt.Sprintf("%s nem. con. (%d for, %d abstaining). %s", outcome, n.Agree, n.None,
			w.votesBySubtractionSentence(n.Computed))
	case casting:
		outcome += " on the Chair's casting vote"
	}
	text := outcome + ", " + w.formatForAndAgainst(n, outcomeLead == "")
	switch {
	case n.None == 0:
	case r.Method.Secret():
		text += fmt.Sprintf(", %d blank", n.None)
	case !w.American(): // American minutes omit abstentions
		text += fmt.Sprintf(", %d abstaining", n.None)
	}
	text += w.nonVotersClause(r, n, ", ") + ". " + w.votesBySubtractionSentence(n.Computed)
	simpleMajority := r.Rule.Threshold == tally.Fraction{Num: 1, Den: 2} && n.Passes == (n.Agree > n.Disagree)
	if !casting && !simpleMajority && n.Needed > 0 {
		text += " " + w.neededAndReachedSentences(r, n)
	}
	return text
}

// formatForAndAgainst formats the votes on a motion as "9 for, 2 against" if
// inWords is set, or else as "9-2".
func (w *writer) formatForAndAgainst(n tally.NameResult, inWords bool) string {
	switch {
	case n.Uncounted > 0:
		return fmt.Sprintf("%d for, the others not counted", n.Agree)
	case !inWords:
		return fmt.Sprintf("%d-%d", n.Agree, n.Disagree)
	case n.Disagree == 0:
		return fmt.Sprintf("%d for, none against", n.Agree)
	}
	return fmt.Sprintf("%d for, %d against", n.Agree, n.Disagree)
}

// writeAnswersByName lists the members by their answer, if the motion r was
// decided by roll call.
func (w *writer) writeAnswersByName(r *meeting.Round) {
	w.writeCardsByName(r)
	if r.Method != meeting.RollCallVote {
		return
	}
	noAnswer := lang.Text{"Không trả lời, tính là không có ý kiến", "No answer, counted as abstaining"}
	namesByAnswer := map[lang.Text][]string{}
	for _, id := range r.RollCallVoters() {
		answer := noAnswer
		if r.Answered(id, 0) {
			answer = answerLabels[r.Vote(id).Marks[0]]
		}
		namesByAnswer[answer] = append(namesByAnswer[answer], w.calledName(r, id))
	}
	var sentences []string
	for _, answer := range []lang.Text{
		answerLabels[tally.Agree], answerLabels[tally.Disagree], answerLabels[tally.None], noAnswer,
	} {
		if len(namesByAnswer[answer]) > 0 {
			sentences = append(sentences, w.localise(answer)+": "+w.joinNames(namesByAnswer[answer])+".")
		}
	}
	w.writeParagraph(strings.Join(sentences, " "))
}
