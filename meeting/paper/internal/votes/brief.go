package votes

import (
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/name"
	"thuky/meeting/paper/internal/prose"
)

// writeBriefResult writes the outcome and figures of the declared vote r, for
// reading aloud. English motions do not need it, because they are already
// short.
func (w *Writer) writeBriefResult(r *meeting.Round) {
	round := ""
	if r.Number > 1 {
		round = prose.UpperFirst(w.terms.RoundLabel(r.Number)) + ": "
	}
	switch v := r.Verdict; {
	case r.Title == "":
		w.writeBriefMotionDecision(r)
		if hasWeightedVoteCounts(r) {
			w.WriteParagraphf("Có %s.", formatWeightedVoteCounts(w, r, v.Names[0]))
		} else if !r.Uncounted() {
			w.WriteParagraphf("Đồng ý: %s; %s.", w.FormatCount(v.Names[0].Agree),
				w.votesNotInFavourClause(r, v.Names[0]))
		}
	case len(v.Elected) == 0, r.Uncounted(), !ballot.UsesMajority(r.Rule):
		w.WriteParagraph(round + w.describeVotePurposeAndOutcome(r))
	default:
		w.WriteParagraphf("%s%s%s%s", round, w.terms.VotePurposePrefix(r),
			w.terms.WinnersSentence(r, w.winnersWithVotes(r)), w.unfilledSeatsSentence(r))
	}
	w.writeHowUnfilledSeatsWereDecided(r)
	w.writeOverallResult(r)
	w.Minutes.WriteActionsAfterBriefResult(r)
}

// writeBriefMotionDecision writes the Vietnamese motion r and whether it was
// carried, for reading aloud.
func (w *Writer) writeBriefMotionDecision(r *meeting.Round) {
	text, it := w.motionDecisionText(r), w.M.Item(w.M.VotedUnder(r))
	repeatsHeading := it != nil && name.Equal(motionClause(r), it.Name)
	if repeatsHeading && r.Stated == nil && isResolution(r) {
		text = w.motionOutcome(r)
	}
	w.WriteTypedText(text, prose.IsMultiline(r.Subject) && prose.IsMultiline(text))
}
