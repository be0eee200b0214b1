package ballot

import (
	"slices"
	"strconv"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// TotalsEntry describes how the tellers' totals for one line are typed.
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
}

// SplitNumbers splits typed totals at spaces, hyphens, slashes, commas and
// semicolons.
func SplitNumbers(s string) []string {
	return strings.FieldsFunc(s, func(c rune) bool { return strings.ContainsRune(" -/,;", c) })
}

// ParseVotes parses typed totals such as "9 3 1": the votes for, the votes
// against and the abstentions. Omitted votes against are zero. Omitted
// abstentions are the rest of the valid votes. An error is a [lang.Error] that
// wraps [tally.ErrTotals].
//
// A "*" in place of the votes for or against stands for a majority that was not
// counted. That number is derived from the others and marked as computed.
func ParseVotes(s string, valid, recused int) (tally.Votes, error) {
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
	v := tally.Votes{Agree: nums[0], Disagree: nums[1], None: nums[2], Recused: recused}
	if majority != tally.None {
		full, err := tally.FillMajority(valid, v, majority)
		if err != nil {
			return v, lang.Errorf(tally.ErrTotals, tooManyVotes, v.Agree+v.Disagree+v.None, valid)
		}
		return full, nil
	}
	if len(fields) < 3 {
		v.None = valid - v.Agree - v.Disagree - v.Recused
	}
	if v.None < 0 {
		return v, lang.Errorf(tally.ErrTotals, tooManyVotes, v.Agree+v.Disagree, valid-v.Recused)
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

// DescribeVotes returns the votes for and against and the abstentions in words.
func DescribeVotes(l lang.Speaker, v tally.Votes) string {
	return l.T(lang.Text{"%d đồng ý, %d không đồng ý, %d không ý kiến", "%d in favour, %d against, %d abstained"},
		v.Agree, v.Disagree, v.None)
}
