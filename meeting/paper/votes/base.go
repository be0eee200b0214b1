package votes

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/terms"
	"thuky/meeting/tally"
)

// votesOutOfBase returns the votes for n with their noun and total, as in "06/07 phiếu".
// It names a total that is not the number of ballot papers.
func (w *Writer) votesOutOfBase(r *meeting.Round, n tally.NameResult, noun lang.Text) string {
	format := w.terms.VoteCountFormatter(r)
	if !baseDiffersFromPapers(r, n) {
		return w.localise(lang.Same("%s/%s %s"), format(n.Agree), format(n.Base), noun)
	}
	return w.localise(lang.Text{"%s %s trên tổng số %s %s", "%s %s out of %s %s"},
		format(n.Agree), noun, format(n.Base), terms.BaseNoun(r))
}

// baseDiffersFromPapers reports whether the share of n in the ballot r is taken of a total
// other than the number of ballot papers returned.
func baseDiffersFromPapers(r *meeting.Round, n tally.NameResult) bool {
	return r.Method.Secret() && n.Base != r.Verdict.Returned
}
