package votes

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/attendance"
	"thuky/meeting/paper/terms"
)

// WriteInTellersReport writes a motion, or one round of an election or award, in the report of
// the tellers.
func (w *Writer) WriteInTellersReport(r *meeting.Round) {
	if !r.IsMotion() {
		w.writeParts(electionParts, r)
		return
	}
	w.writeParts(motionParts, r)
	w.writeRemarksOnCount(r)
}

// writeMembersAndSeats writes who could vote in r, and for how many seats. In a concise report,
// a later round repeats neither unless it changed.
func (w *Writer) writeMembersAndSeats(r *meeting.Round) {
	previous, _ := w.previousRounds(r)
	isFirst := !w.Concise || previous == nil || !hasRule(previous)
	members := w.describeMembers(r)
	if members != "" && !w.hasDescribedCombinedPaper(r) && (isFirst || members != w.describeMembers(previous)) {
		label := w.attendance.VotersLabel()
		if w.attendance.UnknownAt(r).Any() { // the sentence says whom it counts
			label = w.Phrase("count.units")
		}
		w.WriteLabelled(label, members)
	}
	if !r.RatesEveryCandidate() && (isFirst || r.Rule.Quota != previous.Rule.Quota) {
		w.WriteSeatCount(w.M.Election(r.Election), w.terms.FormatSeatCount(r.Rule))
	}
}

// describeMembers returns how many members there were at the vote r, and who did not take part.
func (w *Writer) describeMembers(r *meeting.Round) string {
	total, came := attendance.TotalMembers(r), w.attendance.PresentWithInterested(r)
	members, present, away := w.FormatCount(total), w.FormatCount(came), w.FormatCount(total-came)
	text := w.Phrase("count.called", "triệu tập", members, "có mặt", present, "vắng mặt", away)
	if r.Written > 0 {
		text = w.Phrase("count.called-written",
			"triệu tập", members, "có mặt", present, "vắng mặt", away, "gửi văn bản", w.FormatCount(r.Written))
	}
	if unknown := w.attendance.UnknownAt(r); unknown.Any() {
		text = w.attendance.TurnoutSentence(meeting.Turnout{Present: r.Present, Members: r.Members, Unknown: unknown})
	}
	if text == "" {
		return ""
	}
	text += w.attendance.DescribeProxyTurnoutAndQuorum(r) + w.attendance.LateMembersSentence(r) +
		w.attendance.MissedVoteSentences(r) + w.recusedMembersSentence(r)
	if !w.Concise {
		text += w.attendance.NonVotersSentence(r)
	}
	return text
}

func (w *Writer) writeBallotOrder(r *meeting.Round) {
	w.WriteField("count.list", w.JoinNames(w.terms.CandidateNames(r))+".")
}

// roundWithoutBallotSentence returns a sentence that says how r was decided without ballot papers, or
// "" if r was a ballot. A reader of the tellers' report would otherwise take it for one.
func (w *Writer) roundWithoutBallotSentence(r *meeting.Round) string {
	switch {
	case !hasRule(r):
		return w.localise(lang.Text{"Lần này không kiểm phiếu.", "No votes were counted."})
	case r.Method.Secret():
		return ""
	}
	return w.localise(lang.Text{"Lần này %s, không bỏ phiếu.", "This round was by %s, without ballot papers."},
		w.terms.MethodName(r))
}

// reopenedNominationsSentences says that nominations were reopened before the round r, and names the
// candidates who stood in no earlier round. It returns "" if they were not reopened.
func (w *Writer) reopenedNominationsSentences(r *meeting.Round) string {
	e := w.M.Election(r.Election)
	previous, voided := w.previousRounds(r)
	wasEverReopened := slices.ContainsFunc(e.ListChanges, func(c meeting.ListChange) bool {
		_, reopened := c.Body.(meeting.NominationsReopened)
		return reopened
	})
	if !wasEverReopened || (previous == nil && voided == nil) {
		return ""
	}
	added := slices.Clone(r.Standing())
	for _, earlier := range w.M.Rounds[:slices.Index(w.M.Rounds, r)] {
		added = slices.DeleteFunc(added, func(c meeting.Candidate) bool {
			return slices.ContainsFunc(earlier.Candidates, func(x meeting.Candidate) bool { return x.ID == c.ID })
		})
	}
	switch {
	case len(added) > 0:
		return w.localiseDecision(terms.ForChoice(e, lang.Text{
			"Hội nghị mở lại danh sách, bổ sung: %s.", "Nominations were reopened, and %s joined the list.",
		}), w.JoinNames(meeting.Names(added)))
	case voided == nil && previous.Renominates():
		return w.localiseDecision(terms.ForChoice(e, lang.Text{
			"Hội nghị mở lại danh sách.", "Nominations were reopened.",
		}))
	}
	return ""
}

// WriteSeatCount writes the line of a tellers' report that gives the number of
// seats or awards.
func (w *Writer) WriteSeatCount(e *meeting.Election, count string) {
	w.WriteLabelled(w.terms.PhraseForElectionOrAward(e, "count.quota"), count+".")
}

// WriteSharedPaperMotionsInTellersReport writes the vote counts and outcome of
// every motion on the same ballot paper as r, for the report of the tellers
// (vote counters).
func (w *Writer) WriteSharedPaperMotionsInTellersReport(r *meeting.Round) {
	w.writeCombinedBallotResultsTable(r)
	for _, question := range DecidedMotionsOnSamePaper(w.M, r) {
		w.WriteParagraphf("%s %s", w.motionDecisionText(question), w.explainMotionResultOnCombinedPaper(question))
		w.writeVoteCountDiscrepancies(question)
		w.writeCorrectionsAndRecount(question)
		w.writeRemarksOnCount(question)
		if question.State == meeting.Void {
			w.WriteParagraph(w.voidedVoteSentence(question))
		}
	}
}
