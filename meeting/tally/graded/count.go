package graded

import (
	"fmt"
	"slices"

	"thuky/meeting/tally"
)

// Vote contains the facts about a graded vote that are fixed before counting.
type Vote struct {
	Title string
	Rule  tally.Rule // see [Options.ApplyToRule]
	Heads tally.Heads
	Names []string // in ballot order

	// Groups has the group of each name, or is empty if there are no groups.
	// The names with an empty group form a group too.
	Groups []string
}

// options returns the grading options of v's voting rule. It returns an error
// if they are invalid, or if v.Groups is set but does not have one entry for
// each candidate.
func (v Vote) options() (Options, error) {
	if len(v.Groups) > 0 && len(v.Groups) != len(v.Names) {
		return Options{}, fmt.Errorf("%w: %d groups for %d names", tally.ErrNames, len(v.Groups), len(v.Names))
	}
	return OptionsOf(v.Rule)
}

// equivalentForAgainstRule returns the graded rule r as an ordinary for/against
// rule without a limit on seats. The highest grade then counts as "for", and
// any other as "against".
//
// This lets package tally validate graded ballot papers, check that their
// numbers add up, and find the total for each candidate's percentages.
func equivalentForAgainstRule(r tally.Rule) tally.Rule {
	r.Paper, r.Options, r.Quota = "", "", 0
	return r
}

// appendGradesAsForOrAgainst converts graded marks to for/against marks and
// appends them to dst. The highest grade becomes "for", and any other grade
// "against".
func appendGradesAsForOrAgainst(dst, marks tally.Marks) tally.Marks {
	for _, m := range marks {
		switch l := GradeFromBallotMark(m); {
		case l == Top:
			m = tally.Agree
		case l > Top:
			m = tally.Disagree
		}
		dst = append(dst, m)
	}
	return dst
}

// InvalidReason returns the first reason why the graded paper p is invalid under the rule
// r, or "" if it is valid. The reason is p.Invalid, [tally.ReasonBoth],
// [tally.ReasonOverMarked] or [tally.ReasonBlank].
func InvalidReason(r tally.Rule, p tally.Paper) (reason string) {
	p.Marks = appendGradesAsForOrAgainst(nil, p.Marks)
	reason, _ = equivalentForAgainstRule(r).Judge(p)
	return reason
}

// Count accumulates graded ballot papers. Like [tally.Count], it stores running
// totals and is not safe for concurrent use.
type Count struct {
	vote    Vote
	options Options
	plain   *tally.Count
	buffer  tally.Marks // the plain marks of the current paper
	counts  [][]int     // counts[i][l-1] is the votes of name i for level l
}

// New starts the count of the vote v. It returns the errors of [OptionsOf] and
// [tally.New].
func New(v Vote) (*Count, error) {
	options, err := v.options()
	if err != nil {
		return nil, err
	}
	plain, err := tally.New(v.Title, equivalentForAgainstRule(v.Rule), v.Heads, v.Names)
	if err != nil {
		return nil, err
	}
	v.Groups = slices.Clone(v.Groups)
	c := &Count{vote: v, options: options, plain: plain, counts: make([][]int, len(v.Names))}
	for i := range c.counts {
		c.counts[i] = make([]int, len(options.Levels))
	}
	return c, nil
}

// Add counts the ballot paper p and returns the reason why it is invalid, or ""
// if it is valid. If p is malformed, Add does not count it and returns an error
// that wraps [tally.ErrPaper]. Add does not retain p.Marks.
func (c *Count) Add(p tally.Paper) (invalidReason string, err error) {
	for _, m := range p.Marks {
		if m == tally.Agree || m == tally.Disagree || int(GradeFromBallotMark(m)) > len(c.options.Levels) {
			return "", fmt.Errorf("%w: paper %s: %v is not a level", tally.ErrPaper, p.Serial, m)
		}
	}
	c.buffer = appendGradesAsForOrAgainst(c.buffer[:0], p.Marks)
	plain := p
	plain.Marks = c.buffer
	if invalidReason, err = c.plain.Add(plain); invalidReason != "" || err != nil {
		return invalidReason, err
	}
	for i, m := range p.Marks {
		if l := GradeFromBallotMark(m); l != NoLevel {
			c.counts[i][l-1]++
		}
	}
	return "", nil
}

// Verdict returns the result for the papers added so far.
func (c *Count) Verdict() tally.Verdict {
	return c.options.addGradesToVerdict(c.vote, c.plain.Verdict(), c.counts)
}

// GradeCountsToForAgainst converts a candidate's votes per grade to votes for and
// against. Votes for the highest grade, votesPerGrade[0], count as "for". All
// other grades count as "against".
//
// The result's None field is validPapers minus all the votes, and may be
// negative.
func GradeCountsToForAgainst(votesPerGrade []int, validPapers int) tally.Votes {
	votes := tally.Votes{None: validPapers}
	for i, n := range votesPerGrade {
		if i == 0 {
			votes.Agree = n
		} else {
			votes.Disagree += n
		}
		votes.None -= n
	}
	return votes
}

// VerdictFromTotals returns the result of a graded vote from totals that were
// counted by hand. t.Figures[i] holds candidate i's votes for each grade, best
// grade first. Any other valid ballot papers are taken to give that candidate
// no grade. The for-and-against totals in t.Names are ignored.
//
// It returns a [*tally.SumError] if a candidate has more votes than there are
// valid ballot papers. It can also return the errors of [New] and
// [tally.OfTotals].
func VerdictFromTotals(v Vote, t tally.Totals) (tally.Verdict, error) {
	options, err := v.options()
	if err != nil {
		return tally.Verdict{}, err
	}
	if len(t.Figures) != len(v.Names) {
		return tally.Verdict{}, fmt.Errorf("%w: votes for %d names, but the ballot has %d",
			tally.ErrTotals, len(t.Figures), len(v.Names))
	}
	plain := t
	plain.Names, plain.Figures = make([]tally.Votes, len(v.Names)), nil
	for i, counts := range t.Figures {
		if err := options.validateGradeCounts(v.Names[i], counts, t.Valid); err != nil {
			return tally.Verdict{}, err
		}
		plain.Names[i] = GradeCountsToForAgainst(counts, t.Valid)
	}
	verdict, err := tally.OfTotals(v.Title, equivalentForAgainstRule(v.Rule), v.Heads, v.Names, plain)
	if err != nil {
		return tally.Verdict{}, err
	}
	return options.addGradesToVerdict(v, verdict, t.Figures), nil
}

// validateGradeCounts returns an error unless counts holds one number of votes
// for each grade, and none is out of range. Their sum must not exceed
// validPapers, the number of valid ballot papers. candidateName is used only in
// the error.
func (o Options) validateGradeCounts(candidateName string, counts []int, validPapers int) error {
	if len(counts) != len(o.Levels) {
		return fmt.Errorf("%w: %q has %d numbers for %d levels", tally.ErrTotals, candidateName, len(counts),
			len(o.Levels))
	}
	var total int64
	for _, n := range counts {
		if n < 0 || n > tally.MaxCount {
			return fmt.Errorf("%w: %d is not a number from 0 to %d", tally.ErrTotals, n, tally.MaxCount)
		}
		total += int64(n)
	}
	if total > int64(validPapers) {
		return &tally.SumError{Sum: tally.SumName, Name: candidateName, Left: int(total), Right: validPapers}
	}
	return nil
}
