package votes

import (
	"fmt"
	"strings"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/paper/prose"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

// This file has the figures of a vote on a motion, and the remarks that explain them.

// hadEveryVote reports whether every voter was counted in favour of the motion r.
func hadEveryVote(r *meeting.Round) bool {
	n := r.Verdict.Names[0]
	countsPeople := !r.Uncounted() && !r.Rule.Weighted && !r.Unknown.Present
	return countsPeople && n.Passes && n.Agree == r.Voters()
}

// SupportInBrackets returns a space and the votes on the motion r in brackets, or "" if nothing is known.
func (w *Writer) SupportInBrackets(r *meeting.Round) string {
	support := ""
	switch {
	case w.IsVietnamese():
		support = w.vietnameseSupport(r)
	case !r.Uncounted():
		support = strings.TrimLeft(w.englishSupport(r, "", true), " ,:")
		support = strings.NewReplacer(" (", ", ", ")", "").Replace(support)
	}
	if support == "" {
		return ""
	}
	return " (" + support + ")"
}

// vietnameseSupport returns the votes on the motion r, as in "10/12 đơn vị tán thành, 02 không
// tán thành". It omits figures that are zero, and returns "" if nothing is known.
func (w *Writer) vietnameseSupport(r *meeting.Round) string {
	n, voters := r.AsCounted(r.Verdict.Names[0]), lang.Text{"đơn vị", "member(s)"}
	switch {
	case r.Stated != nil:
		return strings.TrimPrefix(nobodyAgainstClause(lang.Vietnamese, *r.Stated), ", ")
	case r.Uncounted():
		return ""
	case r.Rule.Weighted:
		return formatWeightedVoteCounts(w, r, r.Verdict.Names[0])
	case r.Voters() > r.Present || len(r.Interested) > 0:
		voters = terms.MembersVotingNoun
	}
	text := w.FormatCount(n.Agree)
	if !r.Unknown.Present {
		text += "/" + w.FormatCount(r.Voters()) + " " + w.localise(voters)
	}
	text += " tán thành" + w.announcedShareClause(r)
	if n.Disagree > 0 {
		text += ", " + w.FormatCount(n.Disagree) + " không tán thành"
	}
	if n.None > 0 {
		text += ", " + w.FormatCount(n.None) + " " + prose.LowerFirst(w.localise(sideLabel(r, tally.None)))
	}
	return text + w.nonVotersClause(r, n, ", ")
}

// announcedShareClause returns the clause with the percentage in favour of the motion r, or ""
// if the secretary typed none.
func (w *Writer) announcedShareClause(r *meeting.Round) string {
	share := r.AnnouncedShare()
	if share == "" {
		return ""
	}
	return w.localise(lang.Text{", tỷ lệ %s", "; %s voted for it"}, share.Format(w.Lang()))
}

// englishSupport returns the words that follow the outcome of the counted motion r, such as
// ", 9 for, 2 against". amended is placed among them. inSentence is true if the outcome has a subject.
func (w *Writer) englishSupport(r *meeting.Round, amended string, inSentence bool) string {
	n := r.AsCounted(r.Verdict.Names[0])
	isUnopposed := n.Passes && n.Disagree+n.Uncounted == 0
	switch {
	case r.Rule.Weighted && r.ByName:
		return amended + " on a roll call: " + formatWeightedVoteCounts(w, r, r.Verdict.Names[0])
	case r.Rule.Weighted && r.Method == meeting.Poll:
		return amended + " on a poll: " + formatWeightedVoteCounts(w, r, r.Verdict.Names[0])
	case r.Rule.Weighted:
		return amended + ": " + formatWeightedVoteCounts(w, r, r.Verdict.Names[0])
	case isDecidedByCastingVote(r):
		amended += w.ForResults().WithTerms(" on the Chair's casting vote")
	case r.Unknown.Present, n.NotVoting > 0, r.AbstentionsUnstated: // others may have abstained
	case isUnopposed && n.None+n.Recused == 0 && (n.Computed == tally.None || w.Concise):
		return w.localise(lang.Same(" unanimously%s (%d vote(s))"), amended, n.Agree)
	case isUnopposed && r.Rule.Base == tally.Cast && !inSentence: // abstentions are not votes cast
		return fmt.Sprintf(" nem. con.%s (%d for, %d abstaining)", amended, n.Agree, n.None)
	}
	text := amended + ", " + w.formatForAndAgainst(n, !w.narrates(r))
	switch {
	case n.None == 0:
	case r.Method.Secret():
		text += fmt.Sprintf(", %d blank", n.None)
	default:
		text += fmt.Sprintf(", %d abstaining", n.None)
	}
	return text + w.nonVotersClause(r, n, ", ")
}

// formatForAndAgainst formats the votes on a motion as "9 for, 2 against" if
// inWords is set, or else as "9-2".
func (w *Writer) formatForAndAgainst(n tally.NameResult, inWords bool) string {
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

// votesNotInFavourClause returns the Vietnamese clause with the votes against a
// motion and the abstentions, or the number that were not counted.
func (w *Writer) votesNotInFavourClause(r *meeting.Round, n tally.NameResult) string {
	if n.Uncounted > 0 {
		return "không đếm: " + w.FormatCount(n.Uncounted)
	}
	n = r.AsCounted(n)
	if !r.ReportsAbstentions(n) {
		return "không đồng ý: " + w.FormatCount(n.Disagree)
	}
	neither := answerLabels[tally.None]
	if r.Method.Secret() { // a blank does not show that the voter meant to abstain
		neither = prose.NoMarkColumn
	}
	return "không đồng ý: " + w.FormatCount(n.Disagree) + "; " + prose.LowerFirst(w.localise(neither)) + ": " +
		w.FormatCount(n.None) + w.nonVotersClause(r, n, "; ")
}

// nonVotersClause returns the separator and a clause about the voters of r who did
// not vote on n, or "" if there were none. It calls them present only if all were.
func (w *Writer) nonVotersClause(r *meeting.Round, n tally.NameResult, separator string) string {
	if n.NotVoting == 0 {
		return ""
	}
	format := lang.Text{"%s có mặt nhưng không biểu quyết", "%s present but not voting"}
	if r.Voters() > r.Present {
		format = lang.Text{"%s không biểu quyết", "%s not voting"}
	}
	return separator + w.localise(format, w.FormatCount(n.NotVoting))
}

// isDecidedByCastingVote reports whether the votes on the motion r were equal,
// and the chair has broken the tie.
func isDecidedByCastingVote(r *meeting.Round) bool { return r.Cast != nil && r.Casting() }

// remarksOnResult returns the explanation that follows the result of the motion r, if any.
func (w *Writer) remarksOnResult(r *meeting.Round) string {
	if w.spellsOut(r) { // spelledOutResult includes the explanation
		return ""
	}
	return w.explainMotionResult(r)
}

// explainMotionResult returns notes on the result of the motion r. They report a figure that was
// found by subtraction, a casting vote, or a rule other than a simple majority. A Vietnamese full
// record always has the arithmetic.
func (w *Writer) explainMotionResult(r *meeting.Round) string {
	if r.Uncounted() {
		return w.specialMajoritySentence(r)
	}
	if r.Rule.Weighted {
		return w.explainWeightedResult(r)
	}

	n, text := r.Verdict.Names[0], ""
	n.Computed = r.AsCounted(n).Computed

	// Concise minutes omit a figure of zero against, and so its note too.
	if !w.Concise || n.Disagree > 0 || n.Computed == tally.Agree {
		text = ballot.CalculatedVotesSentence(w, n.Computed) + " "
	}

	seemsCarried := n.Agree > n.Disagree
	if w.IsVietnamese() { // Vietnamese minutes give the votes as a share of the voters
		seemsCarried = 2*n.Agree > r.Voters()
	}
	switch {
	case isDecidedByCastingVote(r) && w.IsVietnamese():
		side := map[bool]tally.Mark{true: tally.Agree, false: tally.Disagree}[*r.Cast]
		return text + w.ForResults().WithTerms("Số ý kiến ngang nhau nên quyết định theo ý kiến của chủ tọa: ") +
			prose.LowerFirst(w.localise(answerLabels[side])) + "."
	case isDecidedByCastingVote(r):
		return text
	case w.IsVietnamese() && !w.Concise && n.Needed > 0:
		text += w.terms.NeededSentence(r, n) + " "
		return text + terms.VotesReceivedClause(w, r.Rule, n, w.FormatCount) + "."
	case n.Needed == 0, hadEveryVote(r):
		return text + w.specialMajoritySentence(r)
	case r.Rule.Threshold == tally.Fraction{Num: 1, Den: 2} && n.Passes == seemsCarried:
		return text
	}

	text += w.terms.NeededSentence(r, n)
	if n.Percent != "" && needsSpecialMajority(r) {
		text += w.localise(lang.Text{" Đạt %s.", " Reached: %s."}, n.ShareUnder(r.Rule).Format(w.Lang()))
	}
	return text
}

// needsSpecialMajority reports whether the motion r needs a share other than half.
func needsSpecialMajority(r *meeting.Round) bool {
	return r.Rule.Threshold.Num > 0 && 2*r.Rule.Threshold.Num != r.Rule.Threshold.Den
}

// specialMajoritySentence returns a sentence that names the majority which the motion
// r needed, or "" for a simple majority. It is for a report that does not give the
// number of votes needed, such as that of a unanimous or uncounted vote.
func (w *Writer) specialMajoritySentence(r *meeting.Round) string {
	if !needsSpecialMajority(r) {
		return ""
	}
	return w.localise(lang.Text{"Cần đạt %s.", "Needed: %s."}, w.terms.RequiredShare(r, w.FormatCount))
}

// papersBeforeResult returns the numbers of ballot papers in the motion r, unless they must
// follow a result that has the motion's words.
func (w *Writer) papersBeforeResult(r *meeting.Round) string {
	switch {
	case !r.Method.Secret(), w.resultHoldsWords(r):
		return ""
	case w.IsVietnamese(): // another sentence names the method
		return w.paperAndVoteCountSentences(r)
	}
	return prose.UpperFirst(w.localise(w.methodName(r))) + ". " + w.paperAndVoteCountSentences(r)
}

// papersAndMoversAfterResult returns what could not precede a result that has the words of r.
func (w *Writer) papersAndMoversAfterResult(r *meeting.Round) string {
	switch {
	case !w.resultHoldsWords(r):
		return ""
	case w.referenceTo(r) == withFinalWords:
		return w.paperAndVoteCountSentences(r)
	}
	return w.paperAndVoteCountSentences(r) + " " + w.terms.MoverSentence(r)
}

// sideLabel returns the word of concise minutes for those who gave the mark m in r.
func sideLabel(r *meeting.Round, m tally.Mark) lang.Text {
	switch {
	case m == tally.Agree:
		return lang.Text{"Tán thành", "For"}
	case m == tally.Disagree:
		return lang.Text{"Không tán thành", "Against"}
	case r.Method.Secret():
		return prose.NoMarkColumn
	}
	return lang.Text{"Không có ý kiến", "Abstained"}
}
