package terms

import (
	"fmt"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// Figures is a function that formats a number for use in a sentence. Documents
// add a leading zero ("04"). Use strconv.Itoa if the sentence appears beside
// unpadded numbers.
//
// Its underlying type is func(n int) string.
type Figures func(n int) string

// VoteCountFormatter returns the function that formats a number of votes for a
// candidate or motion in the vote r.
func (w *Writer) VoteCountFormatter(r *meeting.Round) Figures {
	if !r.Rule.Weighted {
		return w.FormatCount
	}
	return func(n int) string { return r.FormatVotes(w.Speaks(), n) }
}

// PlainFigures returns the wording for a table, whose numbers have no leading
// zero.
func (w *Writer) PlainFigures() ballot.Wording {
	return ballot.Wording{Speaker: w, Number: strconv.Itoa}
}

// NumberFormatsForSentences returns the settings for formatting vote counts
// inside a sentence. A count in a sentence may have a leading zero, as in "02",
// whereas a count in a table has none.
func (w *Writer) NumberFormatsForSentences() ballot.Wording {
	return ballot.Wording{Speaker: w, Number: w.FormatCount}
}

// formatFraction formats f as voting rules do: hundredths as a percentage, the
// whole as "100%" or "all", and common fractions in English words. Other
// fractions stay as figures.
func formatFraction(f tally.Fraction) lang.Text {
	switch f.Den {
	case 100:
		return lang.Same(fmt.Sprintf("%d%%", f.Num))
	case f.Num:
		return lang.Text{"100%", "all"}
	}
	if words, ok := englishFractionNames[f]; ok {
		return lang.Text{f.String(), words}
	}
	return lang.Same(f.String())
}

var englishFractionNames = map[tally.Fraction]string{
	{Num: 1, Den: 2}: "half",
	{Num: 1, Den: 3}: "one-third",
	{Num: 2, Den: 3}: "two-thirds",
	{Num: 1, Den: 4}: "one-quarter",
	{Num: 3, Den: 4}: "three-quarters",
}
