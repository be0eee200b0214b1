package vote

import (
	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// totalsEntry returns the hint and the parser for the tellers' totals of each line
// of r. blank is the number of valid ballot papers without marks, or their votes.
//
// If the paper has a box for "against", a lone number must not record that nobody
// ticked it. The other papers with marks are then against, and are reported as
// calculated. A paper that also has a box for abstaining needs the second number.
func totalsEntry(c *ui.Context, r *meeting.Round, blank int) ballot.TotalsEntry {
	entry := r.BallotType().ParserForTypedTotals()
	if r.Title != "" && paperKeys(c, r).Untyped == tally.None {
		return entry
	}
	hasAbstainBox := r.Title == "" && r.Rule.Weighted
	if !hasAbstainBox {
		entry.Hint = text.TotalsAgainstHint
	}
	parse := entry.Parse
	entry.Parse = func(typed string, valid int) (tally.Votes, error) {
		v, err := parse(typed, valid)
		switch {
		case err != nil || len(ballot.SplitNumbers(typed)) > 1 || v.None <= blank:
		case hasAbstainBox:
			err = errAgainstNeeded
		default:
			v.Disagree, v.None, v.Computed = v.None-blank, blank, tally.Disagree
		}
		return v, err
	}
	return entry
}

// errAgainstNeeded refuses totals that leave the votes against unknown.
var errAgainstNeeded = lang.Errorf(tally.ErrTotals, text.TotalsAgainstNeeded)

// hasCalculatedVotesFor reports whether the votes in favour are the remainder of the
// ballot papers, as after typing "*", and were not counted.
func hasCalculatedVotesFor(v tally.Votes) bool { return v.Computed == tally.Agree }
