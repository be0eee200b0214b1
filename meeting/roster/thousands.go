package roster

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
)

// This file reads a score such as "1.000", which may be a thousand or one.

// A separatorReading is the meaning of the separator in such a score.
type separatorReading int

const (
	unknownSeparator separatorReading = iota
	groupsThousands
	startsDecimals
)

var ambiguousScorePattern = lazy.Regexp(`^[1-9][.,]\d{3}$`)

// ReadingThousands rereads the roster with the user's answer to a [DoubtfulScore]: whether the
// separator groups thousands, or starts the decimals.
func (r Roster) ReadingThousands(isThousands bool) Roster {
	hints := r.hints
	hints.thousands = startsDecimals
	if isThousands {
		hints.thousands = groupsThousands
	}
	return r.reread(hints)
}

// scoreEvidence summarises the unambiguous scores of a table.
type scoreEvidence struct {
	byColumn     map[int]scoreSizes // by the position of the column
	basic        scoreSizes         // of all columns but bonuses and penalties
	decimalSigns string             // the separators that start their decimals
}

// scoreSizes counts the scores below and from largeScore.
type scoreSizes struct{ small, large int }

func (s scoreSizes) with(points meeting.Points) scoreSizes {
	switch {
	case points >= largeScore:
		s.large++
	case points != 0:
		s.small++
	}
	return s
}

// sizesFor returns the scores that show the scale of c: its own, or else those of similar columns.
func (e scoreEvidence) sizesFor(c Column) scoreSizes {
	if own := e.byColumn[c.At]; own != (scoreSizes{}) || c.Kind != meeting.Basic {
		return own
	}
	return e.basic
}

// largeScore is the least score that can be on a scale of a thousand and not on one of a hundred.
const largeScore = 200_00

// examineScores returns the evidence in the scores of lines.
func (r *Roster) examineScores(lines []Line) scoreEvidence {
	e := scoreEvidence{byColumn: map[int]scoreSizes{}}
	for _, l := range lines[:min(len(lines), 1000)] {
		for _, c := range r.Columns {
			if c.Field != Score && c.Field != Sum {
				continue
			}
			isNumber := slices.Contains(l.Numbers, c.At)
			points, _, err := parsePoints(l.cell(c.At), isNumber)
			if err != nil {
				continue
			}
			text := bareScore(l.cell(c.At))
			at := strings.LastIndexAny(text, ".,")
			if at >= 0 && !isNumber && !strings.Contains(e.decimalSigns, text[at:at+1]) {
				e.decimalSigns += text[at : at+1]
			}
			e.byColumn[c.At] = e.byColumn[c.At].with(points)
			if c.Kind == meeting.Basic {
				e.basic = e.basic.with(points)
			}
		}
	}
	return e
}

// bareScore returns the number in text, without a maximum or a word for points.
func bareScore(text string) string {
	text, _ = cutMaximum(text)
	return trimPointsSuffix(text)
}

// readSeparator returns the meaning of the separator in score, which is ambiguous and in column c.
// It groups thousands if the column's maximum or the other scores show that, and none of them
// uses it for decimals.
func (r *Roster) readSeparator(score string, c Column) separatorReading {
	sizes, signs := r.scores.sizesFor(c), r.scores.decimalSigns
	isGroupSign := !strings.Contains(signs, score[1:2])
	isLikely := c.Max >= 1000_00 || sizes.large > sizes.small || (sizes.large > 0 && signs != "")
	if r.hints.thousands == unknownSeparator && isGroupSign && isLikely {
		return groupsThousands
	}
	return r.hints.thousands
}

// withoutGroupSign returns text without the separator of an ambiguous number, such as a maximum.
func withoutGroupSign(text string) string {
	if ambiguousScorePattern().MatchString(text) {
		return text[:1] + text[2:]
	}
	return text
}
