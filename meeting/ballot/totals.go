package ballot

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// TotalsEntry describes how the user types the hand-counted vote totals of one
// candidate or motion.
type TotalsEntry struct {
	Hint  lang.Text // names the numbers to type
	Blank bool      // a valid paper can be blank, so the tellers count those too

	// Parse returns the totals in the typed text, given the number of valid
	// papers. Its errors are sentences for the user.
	Parse func(typed string, valid int) (tally.Votes, error)
	// Format returns v as it is typed.
	Format func(v tally.Votes) string
	// Describe returns v in words, for the history.
	Describe func(l lang.Speaker, v tally.Votes) string

	// Figures replaces Parse, Format and Describe if a line's totals are not votes
	// for and against.
	Figures *FiguresEntry
}

// FiguresEntry describes how to parse and display a candidate's vote totals
// when the user types them as a list of numbers. For example, "6 2 0" gives the
// votes for each of three grades. The numbers are stored in
// [tally.Totals.Figures].
type FiguresEntry struct {
	// Parse returns the figures in the typed text, given the number of valid
	// papers. Its errors are sentences for the user.
	Parse func(typed string, valid int) ([]int, error)
	// Describe returns the figures in words, for the history.
	Describe func(l lang.Speaker, figures []int) string
	// DescribeDoubt returns a clause that the user must confirm before the figures
	// are recorded, or "" if there is none. It may be nil.
	DescribeDoubt func(l lang.Speaker, figures []int, valid int) string
}

// ParseAndAppendTotals parses the totals typed for the next candidate or motion,
// such as "9 3 1", and appends them to t. t.Valid must be set. An error is a
// sentence for the user.
func (e TotalsEntry) ParseAndAppendTotals(t *tally.Totals, typed string) error {
	if e.Figures == nil {
		votes, err := e.Parse(typed, t.Valid)
		t.Names = append(t.Names, votes)
		return err
	}
	figures, err := e.Figures.Parse(typed, t.Valid)
	t.Names, t.Figures = append(t.Names, tally.Votes{}), append(t.Figures, figures)
	return err
}

// FormatCandidateTotals returns one candidate's totals from t as the user types
// them, such as "9 3 1".
func (e TotalsEntry) FormatCandidateTotals(t tally.Totals, candidateIndex int) string {
	if e.Figures == nil {
		return e.Format(t.Names[candidateIndex])
	}
	return strings.Trim(fmt.Sprint(totalsEnteredForCandidate(t, candidateIndex)), "[]")
}

// DescribeCandidateTotals returns the totals in t for one candidate, in words,
// such as "9 in favour, 3 against, 1 abstained".
func (e TotalsEntry) DescribeCandidateTotals(l lang.Speaker, t tally.Totals, candidateIndex int) string {
	if e.Figures == nil {
		return e.Describe(l, t.Names[candidateIndex])
	}
	return e.Figures.Describe(l, totalsEnteredForCandidate(t, candidateIndex))
}

// WarningForDoubtfulTotals returns a warning if the totals in t for one candidate
// look doubtful, for example because some ballot papers gave the candidate no
// grade. The user must then confirm the totals. It returns "" if there is no
// doubt.
func (e TotalsEntry) WarningForDoubtfulTotals(l lang.Speaker, t tally.Totals, candidateIndex int) string {
	if e.Figures == nil || e.Figures.DescribeDoubt == nil {
		return ""
	}
	return e.Figures.DescribeDoubt(l, totalsEnteredForCandidate(t, candidateIndex), t.Valid)
}

// totalsEnteredForCandidate returns the totals that were entered for the
// candidate at candidateIndex, such as the number of votes for each grade. It
// returns nil if t has none for that candidate.
func totalsEnteredForCandidate(t tally.Totals, candidateIndex int) []int {
	if candidateIndex >= len(t.Figures) {
		return nil
	}
	return t.Figures[candidateIndex]
}

// SplitNumbers splits s, a list of vote totals that the user typed, at spaces,
// hyphens, slashes, commas and semicolons. For example, "12/3, 1" gives "12",
// "3" and "1".
func SplitNumbers(s string) []string {
	return strings.FieldsFunc(s, func(c rune) bool { return strings.ContainsRune(" -/,;", c) })
}

// ParseVotes parses typed totals such as "9 3 1": the votes for, the votes
// against and the abstentions. ineligibleVoters is the number of members who
// may not vote on this candidate.
//
// Omitted votes against are zero. Omitted abstentions are validVotes minus the
// typed numbers and ineligibleVoters. An error is a [lang.Error] that wraps
// [tally.ErrTotals].
//
// A "*" in place of the votes for or against stands for a majority that was not
// counted. That number is derived from the others and marked as computed.
func ParseVotes(s string, validVotes, ineligibleVoters int) (tally.Votes, error) {
	fields := SplitNumbers(s)
	if len(fields) == 0 || len(fields) > 3 {
		return tally.Votes{}, lang.Errorf(tally.ErrTotals, unclearVotes, s)
	}

	majority := tally.None
	var nums [3]int
	for i, f := range fields {
		if f == "*" && i < len(sides) && majority == tally.None {
			majority = sides[i]
			continue
		}
		n, err := strconv.Atoi(f)
		if err != nil {
			return tally.Votes{}, lang.Errorf(tally.ErrTotals, notANumber, f)
		}
		nums[i] = n
	}

	v := tally.Votes{Agree: nums[0], Disagree: nums[1], None: nums[2], Recused: ineligibleVoters}
	if majority != tally.None {
		full, err := tally.FillMajority(validVotes, v, majority)
		if err != nil {
			return v, lang.Errorf(tally.ErrTotals, tooManyVotes, v.Agree+v.Disagree+v.None, validVotes)
		}
		return full, nil
	}

	if len(fields) < 3 {
		v.None = validVotes - v.Agree - v.Disagree - v.Recused
	}
	if v.None < 0 {
		return v, lang.Errorf(tally.ErrTotals, tooManyVotes, v.Agree+v.Disagree, validVotes-v.Recused)
	}
	return v, nil
}

// Messages for totals that cannot be read.
var (
	unclearVotes = lang.Text{
		"“%v” không rõ: viết số đồng ý rồi số không đồng ý, như 9 3.",
		"“%v” is not valid. Type the votes for, then against, such as 9 3.",
	}
	notANumber   = lang.Text{"“%v” không phải là số nguyên.", "“%v” is not a whole number."}
	tooManyVotes = lang.Text{"Tổng cộng %v, nhiều hơn %v.", "The total is %v, which is more than %v."}
)

// FormatVotes formats v as [ParseVotes] reads it, such as "9 3 1" or "* 2 0".
func FormatVotes(v tally.Votes) string {
	numbers := []string{strconv.Itoa(v.Agree), strconv.Itoa(v.Disagree), strconv.Itoa(v.None)}
	if v.Uncounted > 0 {
		return numbers[0]
	}
	if side := slices.Index(sides, v.Computed); side >= 0 {
		numbers[side] = "*"
	}
	return strings.Join(numbers, " ")
}

// describeVotes returns the votes for and against and the abstentions in words.
func describeVotes(l lang.Speaker, v tally.Votes) string {
	return l.T(lang.Text{"%d đồng ý, %d không đồng ý, %d không ý kiến", "%d in favour, %d against, %d abstained"},
		v.Agree, v.Disagree, v.None)
}
