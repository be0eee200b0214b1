package meeting

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/lang"
	"thuky/meeting/lazy"
)

// Measure is what determines a member's number of votes, such as shares or
// floor area. Each whole unit gives one vote.
type Measure string

// The measures by which votes can be weighted.
const (
	OneVoteEach Measure = ""        // votes are not weighted
	Shares      Measure = "shares"  // cổ phần
	FloorArea   Measure = "area"    // square metres
	Percentage  Measure = "percent" // a share of the common property
	StatedVotes Measure = "votes"   // such as the votes of a branch; one if no number is given
)

// VoteWeightUnits returns the ways to measure a member's voting power, such as
// by shares or by floor area. The first is the default: one vote each.
func VoteWeightUnits() []Measure {
	return []Measure{OneVoteEach, Shares, FloorArea, Percentage, StatedVotes}
}

// Rounding says how a fractional amount, such as 68.35 m² of floor area, is
// rounded to give a member's votes.
type Rounding string

// The ways of rounding a stake to votes.
const (
	Unrounded    Rounding = ""        // a fraction gives a fraction of a vote
	RoundDown    Rounding = "down"    // a fraction gives no vote
	RoundNearest Rounding = "nearest" // a half or more gives a whole vote
)

// Roundings returns every way of rounding, the default first.
func Roundings() []Rounding { return []Rounding{Unrounded, RoundDown, RoundNearest} }

// Weighting says how members' shares, floor areas or similar amounts are
// converted to votes. With the zero value, each member has one vote.
type Weighting struct {
	Measure  Measure  `json:"measure,omitempty"`
	Rounding Rounding `json:"rounding,omitempty"`

	// Decimals is the scale of every number of Votes in the meeting: with 2, the
	// value 6835 is 68.35 votes. It is derived from the stakes, and is 0 unless they
	// have fractions that are not rounded.
	Decimals int `json:"decimals,omitempty"`

	// Total is the known sum of all stakes, or 0 if nobody gave it. Any part of it
	// that the list lacks belongs to absent members.
	Total Stake `json:"total,omitempty"`

	QuorumInVotes bool `json:"quorum_in_votes,omitempty"` // the quorum's share is of the votes, not of the members
}

// IsWeighted reports whether members may have different numbers of votes.
func (m *Meeting) IsWeighted() bool { return m.Weighting.Measure != OneVoteEach }

// stakeSteps maps Weighting.Decimals to the Stake that equals Votes(1). For
// example, with two decimals this is a hundredth of a share.
var stakeSteps = [stakeDecimals + 1]Stake{1_000_000, 100_000, 10_000, 1000, 100, 10, 1}

// VotesFor returns the number of votes that a member gets for s, an amount of
// shares, floor area or the like.
func (w Weighting) VotesFor(s Stake) Votes {
	if w.Rounding == RoundNearest {
		s += WholeStake / 2
	}
	if w.Decimals == 0 {
		return Votes(s / WholeStake) // a constant divisor is much faster
	}
	return Votes(s / stakeSteps[w.Decimals])
}

// RoundingSentence returns a sentence that says how members' floor areas or
// similar amounts are rounded to votes. It is empty if they are not rounded.
func (w Weighting) RoundingSentence() lang.Text {
	switch {
	case w.Rounding == RoundDown && w.Measure == FloorArea:
		return lang.Text{
			"Mỗi m² tính một phiếu; phần lẻ của từng căn hộ được làm tròn xuống.",
			"Each m² gives one vote, and each property's area is rounded down.",
		}
	case w.Rounding == RoundDown:
		return lang.Text{"Số phiếu có phần lẻ được làm tròn xuống.", "Fractions of a vote are rounded down."}
	case w.Rounding == RoundNearest:
		return lang.Text{
			"Số phiếu được làm tròn đến số nguyên gần nhất.", "Votes are rounded to the nearest whole number.",
		}
	}
	return lang.Text{}
}

// FormatVotes formats v as it is written in the language l: "1.028" or "1,040.4".
func (w Weighting) FormatVotes(l lang.Lang, v Votes) string {
	return formatDecimalForLanguage(l, int64(v), w.Decimals)
}

// ParseVotes parses a number of votes as a person types it in the language l,
// such as "1,040.4". It returns ErrStake for other text, and ErrVoteFraction if
// the number has more decimals than any member's votes.
func (w Weighting) ParseVotes(l lang.Lang, typed string) (Votes, error) {
	measure := w.Measure
	if w.Decimals == 0 {
		measure = Shares // whole numbers, so "1.028" and "1,028" are the same
	}
	s, err := measure.ParseStake(l, typed)
	if err := firstError(err, refuseIf(s.decimals() > w.Decimals, ErrVoteFraction, typed)); err != nil {
		return 0, err
	}
	return Votes(s / stakeSteps[w.Decimals]), nil
}

// formatVotesInAllLanguages formats the number of votes v in every language,
// for use in an error message.
func (w Weighting) formatVotesInAllLanguages(v Votes) (t lang.Text) {
	for l := range t {
		t[l] = w.FormatVotes(lang.Lang(l), v)
	}
	return t
}

// VotesOf returns how many votes the member u owns, including any given to a
// proxy. It returns 0 if u has no right to vote, or if votes depend on shares
// or the like and none were entered for u.
func (m *Meeting) VotesOf(u *Unit) Votes {
	if !m.HasVote(u) {
		return 0
	}
	return m.Weighting.votesForMemberStake(u.Stake)
}

// votesForMemberStake returns the number of votes of a member who owns s, an
// amount such as shares or floor area. An amount of 0 means that none was
// entered.
func (w *Weighting) votesForMemberStake(s Stake) Votes {
	switch {
	case w.Measure == OneVoteEach:
		return 1
	case w.Measure == StatedVotes && s == 0:
		return w.VotesFor(WholeStake)
	}
	return w.VotesFor(s)
}

// errNobodyHoldsVotes rejects a weighted vote in which every card is worth nothing.
var errNobodyHoldsVotes = newUserError("nobody present holds a vote", lang.Text{
	"Chưa ai có mặt được ghi số phiếu. Hãy ghi số phiếu ở màn hình Điểm danh, hoặc tính mỗi người một phiếu.",
	"Nobody who is present holds any votes. Enter their figures on the People screen, or give everyone one vote.",
})

// checkVotesAreHeld returns an error if a vote that is weighted would begin although none of
// its voters holds a vote. A head count may include votes that no card shows.
func (m *Meeting) checkVotesAreHeld(isWeighted bool) error {
	if !isWeighted || !m.IsWeighted() || len(m.HeadCounts) > 0 {
		return nil
	}
	cards := m.Cards()
	hasVotes := slices.ContainsFunc(cards, func(c Card) bool { return c.Votes > 0 })
	return refuseIf(len(cards) > 0 && !hasVotes, errNobodyHoldsVotes)
}

// NeedsStakes reports whether a member of m needs a stake in order to have any votes. With [StatedVotes], a
// member without a stake has one vote.
func (m *Meeting) NeedsStakes() bool { return m.IsWeighted() && m.Weighting.Measure != StatedVotes }

// SumStakesOfListedMembers adds up what the members on the list own, such as
// shares or floor area. missing is the number of voting members whose amount is
// needed but was not entered.
func (m *Meeting) SumStakesOfListedMembers() (sum Stake, missing People) {
	for _, u := range m.Units {
		sum += u.Stake
		switch {
		case u.Stake > 0 || !m.IsWeighted() || !m.HasVote(u):
		case m.NeedsStakes():
			missing++
		default:
			sum += WholeStake
		}
	}
	return sum, missing
}

// votesOfUnlistedMembers returns the votes of members who are not on the member
// list: the total that was entered for the organisation, less the votes of
// those listed.
func (m *Meeting) votesOfUnlistedMembers() Votes {
	if m.Weighting.Total == 0 {
		return 0
	}
	listed, _ := m.SumStakesOfListedMembers()
	return m.Weighting.VotesFor(max(0, m.Weighting.Total-listed))
}

// MemberStake is one member's shares, floor area or similar amount. A zero
// Stake removes the amount entered earlier.
type MemberStake struct {
	Unit  ID    `json:"unit"`
	Stake Stake `json:"stake"`
}

// VotesWeighted is the event payload that sets what determines each member's
// number of votes, such as shares. Stakes lists the members whose number of
// shares, or similar amount, changes. Other members keep their amounts.
//
// The caller need not set Weighting.Decimals. It is calculated from the
// amounts, and then stored in the event.
type VotesWeighted struct {
	Weighting
	Stakes []MemberStake `json:"stakes,omitempty"`
	With   bool          `json:"with,omitempty"` // undone with the previous event, which added the members
}

var _ = registerEvent[VotesWeighted]()

// Kind returns the name and version of the event in the record.
func (VotesWeighted) Kind() string { return "votes-weighted/1" }

func (b VotesWeighted) isUndoneWithPreviousEvent() bool { return b.With }

// resultingStakeByMember returns the shares, floor area or similar amount that
// each member will own once b is applied.
func (b VotesWeighted) resultingStakeByMember(m *Meeting) map[ID]Stake {
	stakes := make(map[ID]Stake, len(m.Units))
	for _, u := range m.Units {
		stakes[u.ID] = u.Stake
	}
	for _, s := range b.Stakes {
		stakes[s.Unit] = s.Stake
	}
	return stakes
}

func (b VotesWeighted) withDerivedFields(m *Meeting) Body {
	b.Decimals = 0
	if b.Measure == OneVoteEach {
		b.Weighting = Weighting{}
	}
	if b.Measure == OneVoteEach || b.Rounding != Unrounded {
		return b
	}
	if slices.ContainsFunc(m.Rounds, (*Round).countDependsOnVoteWeights) {
		b.Decimals = m.Weighting.Decimals
	}
	for _, s := range b.resultingStakeByMember(m) {
		b.Decimals = max(b.Decimals, s.decimals())
	}
	for _, h := range m.Holdings {
		b.Decimals = max(b.Decimals, h.Part.decimals())
	}
	return b
}

// countDependsOnVoteWeights reports whether changing members' voting weights,
// such as their shares, would invalidate the vote r. This applies only to a
// weighted vote that is open or declared. It becomes true once votes are
// counted or ballot papers are issued.
func (r *Round) countDependsOnVoteWeights() bool {
	hasFigures := (r.Counted() && !r.Uncounted()) || r.Issued != nil
	return r.Rule.Weighted && hasFigures && (r.State == Open || r.State == Declared)
}

func (b VotesWeighted) check(m *Meeting, _ time.Time) error {
	if err := b.checkCanApplyOnLoad(m); err != nil {
		return err
	}
	was := m.Weighting
	changesAll := b.Measure != was.Measure || b.Rounding != was.Rounding || b.Decimals != was.Decimals
	changed := filter(b.Stakes, func(s MemberStake) bool { return m.Unit(s.Unit).Stake != s.Stake })
	for _, r := range filter(m.Rounds, (*Round).countDependsOnVoteWeights) {
		voters := r.ballotPaperHolders(m)
		if changesAll || slices.ContainsFunc(changed, func(s MemberStake) bool { return voters[s.Unit] }) {
			return refuse(ErrVotesInUse, r.Subject)
		}
	}
	return firstError(refuseIf(b.Weighting == was && len(changed) == 0, ErrNoChange), b.checkProxiesStayValid(m))
}

// checkProxiesStayValid returns an error if an existing proxy or vote by post
// would be invalid once b changes the members' numbers of votes. For example, a
// proxy might then cover more shares than the absent member owns.
func (b VotesWeighted) checkProxiesStayValid(m *Meeting) error {
	stakes, given := b.resultingStakeByMember(m), map[ID]Stake{}
	for _, h := range filter(m.Holdings, m.IsProxyOrPostalVoteUsable) {
		u := m.findListedMember(h.Principal)
		if u == nil && b.Measure != OneVoteEach {
			return refuse(ErrPrincipalNeeded)
		}
		if h.Part > 0 {
			given[u.ID] += h.Part
			if b.Measure == OneVoteEach || given[u.ID] > stakes[u.ID] {
				return refuse(ErrHasHolding, u.Name)
			}
		}
	}
	return nil
}

func (b VotesWeighted) checkCanApplyOnLoad(m *Meeting) error {
	for _, s := range b.Stakes {
		if err := errorOf(m.requireMember(s.Unit)); err != nil {
			return err
		}
	}
	var sum Stake
	for _, s := range b.resultingStakeByMember(m) {
		if s < 0 || s > MaxStake-sum {
			return refuse(ErrStakesTooLarge)
		}
		sum += s
	}
	return firstError(
		checkOneOf(b.Measure, VoteWeightUnits()...),
		checkOneOf(b.Rounding, Roundings()...),
		refuseIf(b.Decimals < 0 || b.Decimals > stakeDecimals, ErrRange, b.Decimals),
		refuseIf(b.Decimals > 0 && b.Rounding != Unrounded, ErrRange, b.Decimals),
		refuseIf(b.Total < 0 || b.Total > MaxStake, ErrStakesTooLarge),
	)
}

func (b VotesWeighted) apply(m *Meeting, _ Event) {
	m.Weighting = b.Weighting
	for _, s := range b.Stakes {
		m.Unit(s.Unit).Stake = s.Stake
	}
	for _, h := range m.Holdings {
		h.Votes = m.countVotesInProxyOrPostalVote(h.Holding)
	}
	m.updateVoters()
}

// eventsToCopyVoteWeights returns the event payloads that copy the members'
// shares or similar amounts to the next meeting, with the rule that converts
// them to votes.
func (b nextMeetingBuilder) eventsToCopyVoteWeights(setup Setup) (bodies []Body) {
	const maxPerEvent = 20_000 // keeps each event well below MaxEventSize
	if !b.last.IsWeighted() {
		return nil
	}
	var stakes []MemberStake
	for i, u := range setup.Units {
		if stake := b.last.Units[i].Stake; stake > 0 {
			stakes = append(stakes, MemberStake{u.ID, stake})
		}
	}
	bodies = []Body{VotesWeighted{Weighting: b.last.Weighting}}
	for part := range slices.Chunk(stakes, maxPerEvent) {
		bodies = append(bodies, VotesWeighted{Weighting: b.last.Weighting, Stakes: part, With: true})
	}
	return bodies
}

// These errors reject an event that does not fit the members' numbers of votes.
var (
	ErrVotesInUse = newUserError("a count rests on the members' votes", lang.Text{
		"Số phiếu này đã dùng để biểu quyết “%v”. Hãy hủy lần biểu quyết đó trước.",
		"These votes have been counted on “%v”. Abandon or void that vote first.",
	})
	ErrVoteFraction = newUserError("too many decimals in a number of votes", lang.Text{
		"Số “%v” lẻ hơn số phiếu trong danh sách. Hãy bớt chữ số thập phân.",
		"“%v” has more decimals than the votes on the list. Use fewer.",
	})
	ErrStakesTooLarge = newUserError("the stakes are out of range", lang.Text{
		"Tổng số phiếu phải từ 0 đến một nghìn tỷ. Hãy kiểm tra lại các số.",
		"The votes must add up to between 0 and a million million. Check the numbers.",
	})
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
