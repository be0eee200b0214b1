package ballot

import (
	"iter"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Type prints, reads and counts one kind of ballot paper, such as ranked or
// graded, under a particular voting rule. Its methods do not change their
// arguments.
type Type interface {
	// Form returns the content of the printed ballot paper and tally sheet.
	Form(p Printing) Form
	// Rules returns clauses for the minutes that say how the paper is marked
	// and when it is invalid.
	Rules(w Wording) []string

	// Choices returns every mark that a line can have on a paper with the given
	// number of lines, in the order in which documents list them.
	Choices(lines int) []Choice
	// Legend explains the abbreviations of the choices, without a full stop.
	Legend(l lang.Lang) lang.Text
	// Entry returns the keys and prompts for entering a paper.
	Entry() Entry
	// Complete returns the marks of p with any implied marks filled in. The
	// result is what is recorded.
	Complete(p tally.Paper) tally.Marks
	// Judge returns the reason why the completed paper p is invalid, or "" if
	// it is valid. The reason is p.Invalid or a key of [Definition.Reasons].
	Judge(p tally.Paper) string

	// Format returns the marks of p as the tellers read them out, such as
	// "1 2 5". It returns "" if there are none.
	Format(p tally.Paper) string
	// Summary describes the valid, completed paper p: "valid, 3 marked".
	Summary(l lang.Speaker, p tally.Paper) string
	// Contrast describes the marks of p for comparison with another reading of
	// the same paper. The other reading has no marks if a count lacks the paper.
	Contrast(l lang.Speaker, p, other tally.Paper) string

	// Totals returns the way in which the tellers' totals are typed.
	Totals() TotalsEntry
	// Count returns the verdict for the given papers. In the verdict,
	// [tally.NameResult.Agree] is the figure that ranks a line and sizes its bar.
	Count(v Vote, papers iter.Seq[tally.Paper]) (tally.Verdict, error)
	// CountTotals returns the verdict for the tellers' totals, or an error if
	// they do not add up.
	CountTotals(v Vote, t tally.Totals) (tally.Verdict, error)
	// Result returns the figures of v as a table. For a verdict without names it
	// returns the columns of a report that is filled in by hand. If the meeting
	// has settled a tie, its winners are among the elected in v.
	Result(w Wording, v tally.Verdict) Result
}

// Vote holds the facts about a vote other than its ballot papers.
type Vote struct {
	Subject string
	Heads   tally.Heads
	Names   []string // in ballot paper order
	Nobody  bool     // the last name is a "none of these" line
	Groups  []string // the group of each name, for a [Grader]; nil if there are no groups
	Lots    []Lot    // the lots drawn so far; see [LotDrawer]
}

// addPapers passes each ballot paper to the Add method of a count, and stops at
// the first error. An invalid paper is not an error.
func addPapers(add func(tally.Paper) (reason string, err error), papers iter.Seq[tally.Paper]) error {
	for p := range papers {
		if _, err := add(p); err != nil {
			return err
		}
	}
	return nil
}
