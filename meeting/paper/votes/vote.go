package votes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/terms"
)

// WriteVote writes the vote r in the minutes. A motion includes its amendments, unless they
// have passages of their own.
func (w *Writer) WriteVote(r *meeting.Round) {
	typed := r.Subject + r.AsMoved + r.OwnWords()
	for _, amendment := range w.M.AmendmentsTo(r) {
		typed += amendment.Subject + amendment.OwnWords()
	}
	w.WriteAndFormatEmphasis(typed, func() {
		switch {
		case r.Amends != "":
			w.writeParts(motionParts, r)
		case r.IsMotion():
			w.writeMotion(r)
		default:
			w.writeElection(r)
		}
	})
}

// WriteOpening writes the start of the vote r, to go above the secretary's text on it. That is a
// motion or amendment as it was moved, or the heading and candidates of an election.
func (w *Writer) WriteOpening(r *meeting.Round) {
	switch parts := terms.SplitMotion(r.AsMoved); {
	case !r.IsMotion():
		w.writeParts(electionOpening, r)
	case r.Amends != "":
		w.WriteParagraph(w.amendmentAsMoved(r))
	case len(parts.Parts) > 0:
		w.writeClauses(w.clausesIntroduction(r, false), parts)
		w.WriteParagraph(w.moversBelowClauses(r))
	default:
		w.WriteParagraph(w.motionAsMoved(r, false))
	}
}

// WriteSubheading writes the subheading of the election or award r, unless r shares a table or a
// list with other votes.
func (w *Writer) WriteSubheading(r *meeting.Round) {
	if w.AwardVotesReportedInSameTable(r) == nil && !w.isInUncontestedList(r) {
		w.writeElectionHeading(r)
	}
}

// writeHeadingUnlessAbove writes the subheading of r, unless [Writer.WriteSubheading] has done so.
func (w *Writer) writeHeadingUnlessAbove(r *meeting.Round) {
	if !w.Minutes.HasHeadingAbove(r) || w.isInUncontestedList(r) {
		w.writeElectionHeading(r)
	}
}

// writeMotion writes the motion r with its amendments, and then the notes on its decision.
func (w *Writer) writeMotion(r *meeting.Round) {
	isApart := w.Minutes.HasOpeningAbove(r)
	switch {
	case r.IsMotionOnCombinedPaper() && r.State == meeting.Declared:
		w.writeCombinedBallotMotionOutcome(r)
	case w.omitsAsWithdrawn(r) && !isApart:
	default:
		w.WriteCombinedPaperNote(r)
		if w.hasHistory(r) && !isApart {
			w.WriteInRole(w.RoleOfOpening(r), func() { w.WriteOpening(r) })
		}
		for _, a := range slices.DeleteFunc(w.M.AmendmentsTo(r), w.Minutes.HasOpeningAbove) {
			if !w.omitsAsWithdrawn(a) {
				w.writeParts(motionParts, a)
			}
		}
		w.WriteInRole(w.RoleOfResult(r), func() { w.writeParts(motionParts, r) })
	}
	w.Minutes.WriteNotesOnDecision(r)
	w.WriteParagraph(w.closedReversalSentence(r))
	w.WriteParagraph(w.reversalSentence(r))
	for _, x := range append(w.M.AmendmentsTo(r), r) {
		w.writeRemarksOnCount(x)
	}
}

// writeElection writes one round of an election or award in the minutes.
func (w *Writer) writeElection(r *meeting.Round) {
	if shared := w.AwardVotesReportedInSameTable(r); shared != nil {
		if r == shared[0] {
			w.writeAwardsInOneTable(shared)
		}
		w.writeRemarksOnCount(r)
	} else {
		report := w.CaptureBlocks(func() {
			w.WriteCombinedPaperNote(r)
			if !w.Minutes.HasOpeningAbove(r) {
				w.writeParts(electionOpening, r)
			}
			w.writeParts(electionParts, r)
		})
		if w.isInUncontestedList(r) {
			report = w.asLineOfList(r, report)
		}
		w.WriteBlocks(report...)
	}
	w.Minutes.WriteNotesOnDecision(r)
}

// RoleOfResult returns the role of the text that gives the result of r. That is a
// decision if r carried a motion or chose a candidate, and is still in force.
func (w *Writer) RoleOfResult(r *meeting.Round) document.Role {
	decides := len(r.Verdict.Elected) > 0
	if r.IsMotion() {
		decides = HasPassed(r) && r.Amends == ""
	}
	d := w.M.Decision(r.ID)
	if r.State != meeting.Declared || !decides || (d != nil && d.Struck != "") {
		return document.NoRole
	}
	return document.DecisionRole
}

// RoleOfOpening returns the role of the words of r above its debate. They are part of the
// decision if the motion was carried in those words, and its result does not repeat them.
func (w *Writer) RoleOfOpening(r *meeting.Round) document.Role {
	if !r.IsMotion() || w.referenceTo(r) != named || w.asAmendedClause(r) != "" {
		return document.NoRole
	}
	return w.RoleOfResult(r)
}

// writeResult writes sentences that give the result of r, as one paragraph.
func (w *Writer) writeResult(r *meeting.Round, sentences ...string) {
	w.WriteInRole(w.RoleOfResult(r), func() { w.WriteParagraph(strings.Join(sentences, " ")) })
}

// omitsAsWithdrawn reports whether r is a withdrawn motion that the minutes leave out by custom. They keep
// one whose end the secretary has described.
func (w *Writer) omitsAsWithdrawn(r *meeting.Round) bool {
	return w.writesMotionsAsFullSentences() && r.State == meeting.Dropped && r.OwnWords() == ""
}
