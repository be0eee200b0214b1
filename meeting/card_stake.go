package meeting

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/tally"
)

// Stake is the amount that gives a member their votes, such as 68.35 m² or 30,000
// shares. It is held in millionths, so that sums are exact, and is stored as a
// decimal string.
type Stake int64

// The scale and the limit of a Stake.
const (
	stakeDecimals       = 6
	WholeStake    Stake = 1_000_000                      // one share, square metre or per cent
	MaxStake      Stake = 1_000_000_000_000 * WholeStake // also the limit of all stakes together
)

// String formats s with a decimal point and without grouping, as in "3950.7".
func (s Stake) String() string { return formatDecimal(int64(s), stakeDecimals, "", ".") }

// Format formats s as it is written in the language l: "3.950,7" or "3,950.7".
func (s Stake) Format(l lang.Lang) string {
	return formatDecimalForLanguage(l, int64(s), stakeDecimals)
}

// FormatForInput formats s for a form field in the language l, so that
// [Measure.ParseStake] can always read it back. It does not group digits. It
// writes 1.125 as "1.1250", because three decimals could be mistaken for
// thousands.
func (s Stake) FormatForInput(l lang.Lang) string {
	_, point := l.NumberMarks()
	if s.decimals() == 3 {
		return formatDecimal(int64(s), stakeDecimals, "", point) + "0"
	}
	return formatDecimal(int64(s), stakeDecimals, "", point)
}

// FormatWithUnit returns the amount s followed by the unit m, such as "68.35
// m²".
func (m Measure) FormatWithUnit(s Stake) (t lang.Text) {
	format := cmp.Or(amountFormats[m], amountFormats[StatedVotes])
	for l := range t {
		t[l] = format.In(lang.Lang(l), s.Format(lang.Lang(l)))
	}
	return t
}

var amountFormats = map[Measure]lang.Text{
	Shares:      {"%s cổ phần", "%s share(s)"},
	FloorArea:   lang.Same("%s m²"),
	Percentage:  lang.Same("%s%%"),
	StatedVotes: {"%s phiếu", "%s vote(s)"},
}

// MarshalText encodes s as a decimal number without grouping, such as "3950.7".
func (s Stake) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText decodes a decimal number such as "3950.7".
func (s *Stake) UnmarshalText(text []byte) (err error) {
	*s, err = parseStakeWithDecimalMark(string(text), ".")
	return err
}

// decimals returns the number of decimal digits that s needs.
func (s Stake) decimals() int {
	_, fraction, _ := strings.Cut(s.String(), ".")
	return len(fraction)
}

func formatDecimalForLanguage(l lang.Lang, n int64, decimals int) string {
	group, point := l.NumberMarks()
	return formatDecimal(n, decimals, group, point)
}

// formatDecimal formats n ÷ 10^decimals, omitting zeros at the end of the
// fraction. For example, formatDecimal(123450, 2, ",", ".") returns "1,234.5".
func formatDecimal(n int64, decimals int, groupSeparator, decimalMark string) string {
	digits, negative := strings.CutPrefix(strconv.FormatInt(n, 10), "-")
	digits = strings.Repeat("0", max(0, decimals+1-len(digits))) + digits
	text, fraction := digits[:len(digits)-decimals], strings.TrimRight(digits[len(digits)-decimals:], "0")
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + groupSeparator + text[i:]
	}
	if fraction != "" {
		text += decimalMark + fraction
	}
	if negative {
		return "-" + text
	}
	return text
}

// FormatPercentage formats part as a percentage of whole in the language l, rounded
// to two decimals: "56,67%" or "80%". It never rounds down to 0% or up to 100%.
// It returns "" if whole is not positive. For a share that has a threshold, use
// [tally.ShareOf].
func FormatPercentage(l lang.Lang, part, whole Votes) string {
	return tally.ShareOf(part, whole).Format(l)
}

var (
	stakeSuffixPattern = lazy.Regexp(
		`(?i)\s*(%|m2|m²|mét vuông|sq\.? ?(m|ft)|cp|cổ phần|cổ phiếu|phiếu|shares?|votes?)$`)
	groupedPattern = lazy.Regexp(`^[1-9]\d{0,2}([., ]\d{3})+$`)
	digitsPattern  = lazy.Regexp(`^\d+$`)
)

// ParseStake parses a member's shares, floor area or percentage as a person or
// a spreadsheet writes it: "1,000,000", "68,35 m²" or "2.5%". It returns
// ErrStake for other text.
//
// Either a comma or a point may be the decimal mark. A number such as "1.250"
// is ambiguous. It means 1250 for shares and 1.25 for a percentage, and is
// otherwise read as is usual in the language l.
func (m Measure) ParseStake(l lang.Lang, typed string) (Stake, error) {
	text := stakeSuffixPattern().ReplaceAllString(strings.Join(strings.Fields(typed), " "), "")
	group, point := l.NumberMarks()
	if last := strings.LastIndexAny(text, ".,"); last >= 0 {
		mark := text[last : last+1]
		mayGroup := groupedPattern().MatchString(text) && !strings.ContainsAny(strings.ReplaceAll(text, mark, ""),
			"., ")
		groupsAlone := m == Shares || (mark == group && m != Percentage)
		point = mark
		if mayGroup && (groupsAlone || strings.Count(text, mark) > 1) {
			point = strings.Trim(".,", mark)
		}
	}
	s, err := parseStakeWithDecimalMark(text, point)
	if err != nil {
		return 0, refuse(ErrStake, typed)
	}
	return s, nil
}

// parseStakeWithDecimalMark parses a number from 0 to MaxStake that has the
// given decimal mark. The digits before that mark may be in groups of three.
func parseStakeWithDecimalMark(text, decimalMark string) (Stake, error) {
	whole, fraction, hasPoint := strings.Cut(text, decimalMark)
	if groupedPattern().MatchString(whole) {
		whole = strings.NewReplacer(".", "", ",", "", " ", "").Replace(whole)
	}
	wellFormed := digitsPattern().MatchString(whole) && (!hasPoint || digitsPattern().MatchString(fraction))
	fraction = strings.TrimRight(fraction, "0")
	n, err := strconv.ParseInt(whole+(fraction + strings.Repeat("0", stakeDecimals))[:stakeDecimals], 10, 64)
	inRange := err == nil && len(fraction) <= stakeDecimals && Stake(n) <= MaxStake
	if !wellFormed || !inRange {
		return 0, fmt.Errorf("%w: %q", ErrStake, text)
	}
	return Stake(n), nil
}

// ErrStake is returned for a text that is not a number of shares, votes or the
// like.
var ErrStake = newUserError("not a stake", lang.Text{
	"Không đọc được số “%v”. Hãy gõ một số như 30.000 hoặc 68,35, tối đa sáu chữ số thập phân.",
	"Cannot read the number “%v”. Type one such as 30,000 or 68.35, with up to six decimals.",
})
