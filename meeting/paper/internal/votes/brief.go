package votes

import (
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper/internal/prose"
)

// writeBriefResult writes the outcome and figures of the declared vote r, for
// reading aloud. English motions do not need it, because they are already
// short.
func (w *Writer) writeBriefResult(r *meeting.Round) {
	switch v := r.Verdict; {
	case r.Title == "":
		text := w.motionDecisionText(r)
		it := w.M.Item(w.M.VotedUnder(r))
		if it != nil && r.Stated == nil &&
			name.Equal(prose.AsClause(text), it.Name) { // the heading has just been read out
			text = w.StyleForDecisions().Localise(lang.Text{"Hội nghị thông qua.", "Carried."})
		}
		w.WriteTypedText(text, prose.IsMultiline(r.Subject) && prose.IsMultiline(text))
		if hasWeightedVoteCounts(r) {
			w.WriteParagraphf("Có %s.", formatWeightedVoteCounts(w, r, v.Names[0]))
		} else if !r.Uncounted() {
			w.WriteParagraphf("Đồng ý: %s; %s.", w.FormatCount(v.Names[0].Agree),
				w.votesNotInFavourClause(r, v.Names[0]))
		}
	case len(v.Elected) == 0, r.Uncounted(), !ballot.UsesMajority(r.Rule):
		w.WriteParagraph(w.describeVotePurposeAndOutcome(r))
	default:
		w.WriteParagraphf("%s%s%s", w.terms.VotePurposePrefix(r), w.terms.WinnersSentence(r, w.winnersWithVotes(r)),
			w.unfilledSeatsSentence(r))
	}
	w.writeHowUnfilledSeatsWereDecided(r)
	w.writeOverallResult(r)
	w.Minutes.WriteActionsAfterBriefResult(r)
}
