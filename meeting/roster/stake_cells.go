package roster

import (
	"math/big"
	"regexp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/slice"
)

// This file reads the cells of a column of stakes.

// A voteWeightColumn reads how much each member owns, such as their number of
// shares, from the lines of an imported table.
type voteWeightColumn struct {
	at         int // the column's position in a line
	measure    meeting.Measure
	notation   lang.Lang     // decides which character is the decimal mark in "1,250"
	multiplier meeting.Stake // 1000 for a heading such as "Shares (thousands)"; usually 1

	// typical is the median of the stakes that have only one reading. It is 0 if
	// there are none, or if the column cannot have decimals to confuse.
	typical meeting.Stake
}

var (
	// longFractionPattern matches a number with more decimals than a stake has,
	// such as the result of a formula.
	longFractionPattern = lazy.Regexp(`^(\d+)[.,](\d{7,}) ?%?$`)
	// ambiguousPattern matches a number whose only mark may precede either
	// thousands or decimals.
	ambiguousPattern = lazy.Regexp(`^[1-9]\d{0,2}[.,]\d{3}(?:$| ?[^\d., ])`)
)

// newVoteWeightColumn returns a reader for the column that says how much each
// member owns, such as their shares. It returns nil if the table has no such
// column. If a number such as "1,250" could be read in two ways, the other
// lines decide which character is the decimal mark.
func (r *Roster) newVoteWeightColumn(lines []Line) *voteWeightColumn {
	i := slices.IndexFunc(r.Columns, func(c Column) bool { return c.Field == Stake })
	if i < 0 {
		return nil
	}
	c := &voteWeightColumn{
		at: r.Columns[i].At, measure: r.VotingWeightUnit(), multiplier: multiplierInHeading(r.Columns[i].Title),
	}
	var texts []string
	for _, l := range lines {
		if !slices.Contains(l.Numbers, c.at) {
			texts = append(texts, l.cell(c.at))
		}
	}
	c.notation = detectNumberFormat(texts, c.measure, r.hints.weighting.numbers)
	c.typical = c.medianOfUnambiguousAmounts(lines)
	return c
}

// medianOfUnambiguousAmounts returns the median of the positive amounts in the
// column, such as numbers of shares. It ignores ambiguous cells, such as
// "1,250", where the comma could be a decimal mark. It returns 0 if no amounts
// remain, or if the column is not expected to have decimals.
func (c *voteWeightColumn) medianOfUnambiguousAmounts(lines []Line) meeting.Stake {
	var stakes []meeting.Stake
	mayHaveDecimals := c.measure == meeting.FloorArea || c.multiplier > 1
	for _, l := range lines {
		if s, err := c.parseVoteWeight(l); err == nil && s > 0 && !c.cellHasAmbiguousSeparator(l) {
			stakes, mayHaveDecimals = append(stakes, s), mayHaveDecimals || s%meeting.WholeStake != 0
		}
	}
	if len(stakes) == 0 || !mayHaveDecimals {
		return 0
	}
	slices.Sort(stakes)
	return stakes[(len(stakes)-1)/2]
}

// parseVoteWeight parses the column's cell in the table row l. The cell says
// how much a member owns, such as a number of shares. It returns 0 if the cell
// is empty.
func (c *voteWeightColumn) parseVoteWeight(l Line) (meeting.Stake, error) {
	s, err := c.parseCell(l)
	if s > meeting.MaxStake/c.multiplier {
		return 0, meeting.ErrStake
	}
	return s * c.multiplier, err
}

// parseCell returns the amount, such as a number of shares, in this column's
// cell of the line l. An empty cell gives 0. A multiplier in the column's
// heading, such as "thousands", is not applied.
func (c *voteWeightColumn) parseCell(l Line) (s meeting.Stake, err error) {
	text, isNumber := l.cell(c.at), slices.Contains(l.Numbers, c.at)
	switch {
	case isEmptyOrPlaceholder(text):
		return 0, nil
	case strings.HasSuffix(text, "%") && c.measure != meeting.Percentage:
		return 0, meeting.ErrStake
	case longFractionPattern().MatchString(text):
		text, isNumber = longFractionPattern().ReplaceAllString(text, "$1.$2"), true
	}
	// A workbook stores 68.35 as a binary number, which may be 68.349999999999994.
	if n, ok := new(big.Float).SetString(text); ok && isNumber && n.MantExp(nil) < 64 {
		err = s.UnmarshalText([]byte(n.Text('f', 6)))
		return s, err
	}
	return c.measure.ParseStake(c.notation, text)
}

// cellHasAmbiguousSeparator reports whether this column's cell in the line l
// could be either a decimal or a number in the thousands, like "68.355". It is
// always false in a column of percentages, which never reach a thousand.
func (c *voteWeightColumn) cellHasAmbiguousSeparator(l Line) bool {
	isText := !slices.Contains(l.Numbers, c.at)
	return isText && c.measure != meeting.Percentage && ambiguousPattern().MatchString(l.cell(c.at))
}

// mayHaveMisreadSeparator reports whether a decimal point in the column's cell
// in line may have been taken for a thousands separator, or the reverse. For
// example, "68.355" can mean about 68 or about 68 thousand. parsed is the
// reading that was chosen. The result is true if the other reading is closer to
// the column's typical amount.
func (c *voteWeightColumn) mayHaveMisreadSeparator(line Line, parsed meeting.Stake) bool {
	const halfway = 32 // the square root of 1000, the factor between the readings
	switch {
	case c.typical == 0 || !c.cellHasAmbiguousSeparator(line):
		return false
	case parsed/c.multiplier >= 1000*meeting.WholeStake:
		return parsed/halfway > c.typical
	}
	return parsed < c.typical/halfway
}

// notationPatterns matches, for each language, a number that cannot be in the
// other's notation. It has a decimal mark that is not followed by exactly three
// digits, or it has two marks between thousands.
var notationPatterns = [...]func() *regexp.Regexp{
	lang.Vietnamese: lazy.Regexp(`^[\d. ]+,(?:\d{1,2}|\d{4,})(?:$|[^\d.,])|^\d+\.\d{3}[.,]\d`),
	lang.English:    lazy.Regexp(`^[\d, ]+\.(?:\d{1,2}|\d{4,})(?:$|[^\d.,])|^\d+,\d{3}[.,]\d`),
}

// detectNumberFormat returns the language whose number format the cells use:
// English (1,234.5) or Vietnamese (1.234,5). The first unambiguous cell
// decides.
//
// If every cell is ambiguous, it returns fallback. However,
// if the cells are floor areas and only the other format gives realistic sizes,
// it returns the other language.
func detectNumberFormat(cells []string, measure meeting.Measure, fallback lang.Lang) lang.Lang {
	other := lang.English
	if fallback == lang.English {
		other = lang.Vietnamese
	}
	for _, cell := range cells {
		for _, l := range []lang.Lang{fallback, other} {
			if notationPatterns[l]().MatchString(cell) {
				return l
			}
		}
	}
	if measure == meeting.FloorArea && !arePlausibleAreas(cells, fallback) && arePlausibleAreas(cells, other) {
		return other
	}
	return fallback
}

// arePlausibleAreas reports whether the numbers in cells could be the floor
// areas of flats. It parses them in the number format of the language l.
//
// No area may be below 5. Up to half may be 10,000 or more, because a list can
// include a total or the developer's unsold area.
func arePlausibleAreas(cells []string, l lang.Lang) bool {
	const tiny, huge = 5 * meeting.WholeStake, 10_000 * meeting.WholeStake
	areas, hugeAreas := 0, 0
	for _, cell := range cells {
		area, _ := meeting.FloorArea.ParseStake(l, cell) // 0 on error
		switch {
		case area == 0:
			continue
		case area < tiny:
			return false
		case area >= huge:
			hugeAreas++
		}
		areas++
	}
	return 2*hugeAreas <= areas
}

// areProportional reports whether two columns give each line of sample nearly the same
// share of their totals, as shares and their percentages do.
func areProportional(a, b Column, sample []Line) bool {
	const tolerance = 10 // in thousandths, which allows for whole percentages
	sample = slices.DeleteFunc(slices.Clone(sample), func(l Line) bool {
		return l.cell(a.At) == "" || l.cell(b.At) == ""
	})
	first, second := thousandthsOfTotal(a, sample), thousandthsOfTotal(b, sample)
	for i := range sample {
		if max(first[i]-second[i], second[i]-first[i]) > tolerance {
			return false
		}
	}
	return true
}

// thousandthsOfTotal returns the share that each line has of the total in a column.
func thousandthsOfTotal(c Column, lines []Line) []int64 {
	texts := slice.Map(lines, func(l Line) string { return l.cell(c.At) })
	column := voteWeightColumn{at: c.At, measure: c.measure}
	column.notation = detectNumberFormat(texts, c.measure, lang.English)
	stakes, total := make([]*big.Int, len(lines)), big.NewInt(1)
	for i, l := range lines {
		stake, _ := column.parseCell(l) // 0 if the cell is not a number
		stakes[i] = big.NewInt(int64(stake))
		total.Add(total, stakes[i])
	}
	shares := make([]int64, len(lines))
	for i, stake := range stakes {
		shares[i] = stake.Div(stake.Mul(stake, big.NewInt(1000)), total).Int64()
	}
	return shares
}
