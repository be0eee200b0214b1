package votes

import (
	"thuky/meeting"
	"thuky/meeting/paper/prose"
)

// This file lists the parts of the report of a vote, in order. The style of a document selects
// the parts, and each part supplies its sentences in the meeting's language.

// A style is a set of the documents that report votes.
type style uint8

const (
	conciseMinutes style = 1 << iota
	fullMinutes
	conciseReport // the tellers' report of a meeting with concise minutes
	fullReport

	concise    = conciseMinutes | conciseReport
	full       = fullMinutes | fullReport
	inMinutes  = conciseMinutes | fullMinutes
	inReports  = conciseReport | fullReport
	everywhere = concise | full
)

// A part is one step in the report of a vote.
type part struct {
	passage prose.Passage
	styles  style
	applies func(*meeting.Round) bool
	content content
}

// content is the text of a part. write receives the sentences of the open paragraph, and
// returns those that are still unwritten.
type content interface {
	write(w *Writer, r *meeting.Round, open string) string
}

// sentences continue the open paragraph.
type sentences func(*Writer, *meeting.Round) string

// paragraph ends the open paragraph, and starts the next.
type paragraph func(*Writer, *meeting.Round) string

// blocks end the open paragraph, and stand alone.
type blocks func(*Writer, *meeting.Round)

func (f sentences) write(w *Writer, r *meeting.Round, open string) string {
	return open + " " + f(w, r)
}

func (f paragraph) write(w *Writer, r *meeting.Round, open string) string {
	w.WriteParagraph(open)
	return f(w, r)
}

func (f blocks) write(w *Writer, r *meeting.Round, open string) string {
	w.WriteParagraph(open)
	f(w, r)
	return ""
}

// motionParts report a motion or an amendment.
var motionParts = []part{
	{prose.Motion, everywhere, always, blocks((*Writer).writeTextOfMotion)},
	{prose.Motion, inMinutes, always, sentences((*Writer).proposalSentences)},
	{prose.Detail, fullMinutes, wasPut, sentences((*Writer).timeOfVoteSentence)},
	{prose.Note, everywhere, always, sentences((*Writer).describeDemandForPoll)},
	{prose.Attendance, full | conciseReport, wasPut, sentences((*Writer).attendanceBeforeResult)},
	{prose.Ballot, everywhere, hasResult, sentences((*Writer).papersBeforeResult)},
	{prose.Note, everywhere, hasResult, sentences((*Writer).specialResolutionSentence)},
	{prose.Motion, everywhere, always, sentences((*Writer).motionResultSentences)},
	{prose.Note, everywhere, hasResult, sentences((*Writer).remarksOnResult)},
	{prose.Motion, inMinutes, hasResult, sentences((*Writer).papersAndMoversAfterResult)},
	{prose.Attendance, full | conciseReport, hasResult, sentences((*Writer).attendanceAfterResult)},
	{prose.Note, conciseMinutes, hasResult, sentences((*Writer).attendanceAtVoteSentences)},
	{prose.Note, everywhere, always, sentences((*Writer).amendedNote)},
	{prose.Motion, inMinutes, always, sentences((*Writer).coveredItemsSentence)},
	{prose.Note, everywhere, hasResult, blocks((*Writer).writeVoteCountDiscrepancies)},
	{prose.Note, everywhere, hasResult, blocks((*Writer).writeCorrectionsAndRecount)},
	{prose.NamedVotes, concise, hasResult, blocks((*Writer).writeAnswersByName)},
	{prose.Detail, full, hasResult, blocks((*Writer).writeRollCallTable)},
	{prose.Note, everywhere, hasVoidResult, paragraph((*Writer).voidedVoteSentence)},
}

// electionOpening introduces an election or award in the minutes. The secretary's text may
// stand between it and the electionParts.
var electionOpening = []part{
	{prose.ElectionHeading, inMinutes, always, blocks((*Writer).writeHeadingUnlessAbove)},
	{prose.Nominations, inMinutes, always, blocks((*Writer).writeCandidates)},
	{prose.Note, inMinutes, always, paragraph((*Writer).describeNomineesWhoLeft)},
}

// electionParts report one round of an election or award.
var electionParts = []part{
	{prose.Note, inReports, always, paragraph((*Writer).reopenedNominationsSentences)},
	{prose.Detail, full, hasRule, blocks((*Writer).writeRepeatVoteReason)},
	{prose.TellersReport, inReports, hasRule, blocks((*Writer).writeMembersAndSeats)},
	{prose.Detail, fullReport, hasRule, blocks((*Writer).writeBallotOrder)},
	{prose.Rule, concise, IsElectionOrAwardWithTally, paragraph((*Writer).ruleIfItMatters)},
	{prose.Detail, full, hasRule, paragraph((*Writer).openingAndRuleSentences)},
	{prose.Ballot, conciseMinutes, always, paragraph((*Writer).methodUnlessAbove)},
	{prose.Detail, fullMinutes, always, paragraph((*Writer).attendanceAtVoteSentences)},
	{prose.Ballot, inReports, always, paragraph((*Writer).roundWithoutBallotSentence)},
	{prose.Ballot, everywhere, hasResult, sentences((*Writer).paperAndVoteCountSentences)},
	{prose.Note, conciseMinutes, hasResult, sentences((*Writer).attendanceAtVoteSentences)},
	{prose.Note, everywhere, always, sentences((*Writer).noResultSentence)},
	{prose.Ballot, conciseMinutes, isCounted, sentences((*Writer).votesInSentence)},
	{prose.Ballot, everywhere, isCounted, sentences((*Writer).abstentionsSentence)},
	{prose.Note, everywhere, hasResult, blocks((*Writer).writeVoteCountDiscrepancies)},
	{prose.Note, everywhere, hasResult, blocks((*Writer).writeCorrectionsAndRecount)},
	{prose.Ballot, everywhere, hasResult, paragraph((*Writer).consensusQuestionSentence)},
	{prose.Detail, full, isCounted, blocks((*Writer).writeRollCallTable)},
	{prose.Ballot, everywhere, isCounted, blocks((*Writer).writeVotesInTable)},
	{prose.NamedVotes, conciseMinutes, isCounted, blocks((*Writer).writeRollCallInAnnex)},
	{prose.Note, concise, isCounted, blocks((*Writer).writeRemarksOnCount)},
	{prose.Tie, concise, isTied, blocks((*Writer).writeTie)},
	{prose.Result, concise, hasResult, blocks((*Writer).writeWinners)},
	{prose.Detail, full, hasResult, blocks((*Writer).writeDeclaredResult)},
	{prose.Note, everywhere, hasVoidResult, paragraph((*Writer).voidedVoteSentence)},
	{prose.Note, everywhere, hasResult, blocks((*Writer).writeSettlement)},
	{prose.Note, everywhere, hasResult, paragraph((*Writer).declinedSeatsText)},
	{prose.Detail, full, hasResult, blocks((*Writer).writeOverallResult)},
	{prose.Note, inMinutes, hasResult, paragraph((*Writer).attendingSharesSentence)},
	{prose.Note, full, isCounted, blocks((*Writer).writeRemarksOnCount)},
	{prose.Note, everywhere, (*meeting.Round).Uncounted, blocks((*Writer).writeRemarksOnCount)},
	{prose.Note, everywhere, hasResult, blocks((*Writer).writeChangesOfCandidates)},
}

func always(*meeting.Round) bool { return true }

// hasRule reports whether r was opened as a vote, and not just recorded as a result.
func hasRule(r *meeting.Round) bool { return r.Stated == nil }

func wasPut(r *meeting.Round) bool { return !r.IsSetAside() && !r.IsInDebate() }

// hasResult reports whether a result was declared for r, even one that is now void.
func hasResult(r *meeting.Round) bool {
	return !r.IsSetAside() && r.State != meeting.Open && len(r.Verdict.Names) > 0
}

func hasVoidResult(r *meeting.Round) bool { return hasResult(r) && r.State == meeting.Void }

func isCounted(r *meeting.Round) bool { return hasResult(r) && !r.Uncounted() }

func isTied(r *meeting.Round) bool {
	return r.State == meeting.Declared && !r.RatesEveryCandidate() && !r.Uncounted() && r.HasTie(r.Verdict)
}

// style returns the style of the document.
func (w *Writer) style() style {
	kind, detail := inMinutes, full
	if w.Minutes == nil {
		kind = inReports
	}
	if w.Concise {
		detail = concise
	}
	return kind & detail
}

// writeParts writes those of the parts that apply to the vote r and to the document.
func (w *Writer) writeParts(parts []part, r *meeting.Round) {
	open := ""
	for _, p := range parts {
		if p.styles&w.style() != 0 && p.applies(r) {
			open = p.content.write(w, r, open)
		}
	}
	w.WriteParagraph(open)
}
