package roster

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// A list gives stakes, such as shares or floor areas, only if the meeting's votes
// are weighted or the user says which column has them. In any other list, a column
// headed "Shares" does not change anybody's vote.

// stakeHeadings recognises the heading of a column of stakes, as converted by
// name.Search. The first match decides.
var stakeHeadings = []struct {
	measure meeting.Measure
	pattern func() *regexp.Regexp
}{
	{
		meeting.Percentage,
		lazy.Regexp(`^(?:t[yi] le|phan tram|percent|(?:ownership|undivided|common) interest)|percentage`),
	},
	{
		meeting.FloorArea,
		lazy.Regexp(`^(?:(?:tong )?dien tich|dt|m2|sqm|sq m|square met(?:re|er)s|(?:floor |private )?area)\b`),
	},
	{
		meeting.Shares,
		lazy.Regexp(`\b(?:co phan|co phieu|cp|slcp|so luong (?:ck )?so huu|shares|shareholding|holding)\b|^share$`),
	},
	{
		meeting.StatedVotes,
		lazy.Regexp(`\b(?:so phieu|(?:phieu|quyen) bieu quyet|trong so|votes|weight|voting (?:power|rights))\b|` +
			`^(?:(?:unit|lot|voting) )?entitlements?$`),
	},
}

var (
	ownerHeadingPattern = lazy.Regexp(
		`^(?:(?:ho (?:va )?)?ten )?(?:chu so huu|chu ho|chu can ho)|^(?:unit |flat )?(?:owner|leaseholder)s?(?: name)?$`)
	flatHeadingPattern = lazy.Regexp(
		`^(?:(?:so|ma) )?can(?: ho)?(?: so)?$|^(?:flat|apartment|apt|unit|lot)(?: no| number)?$`)

	// otherFactPattern matches a heading that mentions stakes but announces
	// something else, such as their value, their code or those held by proxy.
	otherFactPattern = lazy.Regexp(`^(?:gia|menh gia|don gia|ma|ngay|so so|date|vat)\b|` +
		`\b(?:uy quyen|value|price|code|rate|proxy|holding (?:no|number))\b`)
)

// These patterns match the unit in a heading or a cell, as converted by name.Fold.
var (
	currencyPattern     = lazy.Regexp(`\((?:(?:nghìn|ngàn|triệu) )?(?:đồng|vn[dđ]|đ|[£$€])\)`)
	squareMetresPattern = lazy.Regexp(`\((?:m[2²]|sq ?m)\)`)
	squareFeetPattern   = lazy.Regexp(`(?:sq\.? ?ft|square feet|ft[2²])`)
)

// These patterns match the multiplier in a heading, as converted by name.Fold.
var (
	thousandsPattern = lazy.Regexp(
		`nghìn|ngàn|\b(?:nghin|thousands?|000s)\b|['’(]000\b|[x×(:] ?1[., ]?000(?:$|\)| \pL)`)
	millionsPattern = lazy.Regexp(`triệu|\b(?:trieu|millions?)\b|[x×(:] ?1[., ]?000[., ]?000(?:$|\)| \pL)`)
	// notMultiplierPattern matches a price per share, or parts per thousand.
	notMultiplierPattern = lazy.Regexp(`mệnh giá|menh gia|(?:nghìn|ngàn|triệu|000) ?(?:đồng|vn[dđ])|[(\[]phần |\bper\b`)
)

// multiplierInHeading returns the factor by which a heading such as "Shares
// (thousands)" multiplies its cells, or 1 if it states none.
func multiplierInHeading(title string) meeting.Stake {
	switch folded := name.Fold(title); {
	case notMultiplierPattern().MatchString(folded):
	case millionsPattern().MatchString(folded):
		return 1_000_000
	case thousandsPattern().MatchString(folded):
		return 1000
	}
	return 1
}

// In a list of flats, these words replace those for the fields Office and Unit.
var (
	FlatWords  = lang.Text{"căn hộ", "flat"}
	OwnerWords = lang.Text{"chủ sở hữu", "owner"}
)

// votingWeightUnitInHeading returns the unit of ownership that a column heading
// names, such as shares or floor area. Such a column can decide each member's
// number of votes. It returns OneVoteEach if the heading names no such unit.
func votingWeightUnitInHeading(title string) meeting.Measure {
	switch folded := name.Fold(title); {
	case strings.Contains(title, "%"):
		return meeting.Percentage
	case squareMetresPattern().MatchString(folded):
		return meeting.FloorArea
	case squareFeetPattern().MatchString(folded): // a FloorArea would be printed as m²
		return meeting.StatedVotes
	case strings.HasPrefix(folded, "đt"): // "ĐT" is a telephone, but "DT" is a floor area
		return meeting.OneVoteEach
	}
	key := name.Search(stripHeading(title))
	for _, h := range stakeHeadings {
		if h.pattern().MatchString(key) {
			return h.measure
		}
	}
	return meeting.OneVoteEach
}

// votingWeightUnit guesses the unit, such as shares or floor area, in which the
// column c says how much each member owns. It first checks whether most cells
// in sample are percentages or square feet. Otherwise it goes by the column's
// heading.
func (c Column) votingWeightUnit(sample []Line) meeting.Measure {
	percentages, squareFeet := 0, 0
	for _, l := range sample {
		switch cell := l.cell(c.At); {
		case strings.HasSuffix(cell, "%"):
			percentages++
		case squareFeetPattern().MatchString(name.Fold(cell)):
			squareFeet++
		}
	}
	switch {
	case 2*percentages > c.cells.filled:
		return meeting.Percentage
	case 2*squareFeet > c.cells.filled:
		return meeting.StatedVotes
	}
	return votingWeightUnitInHeading(c.Title)
}

// headingRulesOutVoteWeight reports whether the heading of c rules it out as a
// member's own number of shares or votes. Such a heading names a price, a code,
// a date, proxies, a currency or the like, as in "Value of shares".
func (c Column) headingRulesOutVoteWeight() bool {
	return otherFactPattern().MatchString(name.Search(stripHeading(c.Title))) ||
		currencyPattern().MatchString(name.Fold(c.Title))
}

// parseOwnerOrShareholderHeading returns the meaning of a column heading that
// is specific to lists of owners or shareholders, such as "Flat" or "Shares".
// It returns the zero value for other headings. If every member has one vote, only
// the headings for the members' names count, and only as a last resort.
func (rh importHints) parseOwnerOrShareholderHeading(title string) parsedHeading {
	if rh.weighting.measure == meeting.OneVoteEach && !rh.ownersAreMembers {
		return parsedHeading{}
	}
	switch key := name.Search(stripHeading(title)); {
	case ownerHeadingPattern().MatchString(key):
		return parsedHeading{headingMeaning: meanings["person"], recognised: true}
	case key == "shareholder", key == "shareholder name":
		return parsedHeading{headingMeaning: meanings["member"], recognised: true}
	case rh.weighting.measure == meeting.OneVoteEach:
	case flatHeadingPattern().MatchString(key):
		return parsedHeading{headingMeaning: meanings["group"], recognised: true}
	case votingWeightUnitInHeading(title) != meeting.OneVoteEach:
		return parsedHeading{headingMeaning: meanings["votes"], recognised: true}
	}
	return parsedHeading{}
}

// RereadWithVotingWeights reads the member list again, using the meeting m's
// settings for weighted voting. In weighted voting, a member's votes depend on
// how much they own, such as shares or floor area.
//
// It returns r unchanged if r was already read with those settings. It also
// does so if m has no weighted voting and the list has no column for the amount
// owned.
func (r Roster) RereadWithVotingWeights(m *meeting.Meeting) Roster {
	hints := r.hints
	hints.weighting = weightingHints{
		measure:   m.Weighting.Measure,
		numbers:   m.Info.Locale.Lang(),
		hasStakes: m.IsWeighted() && slices.ContainsFunc(m.Units, func(u *meeting.Unit) bool { return u.Stake > 0 }),
	}
	if !r.mayImportStakes(m) || hints.weighting == r.hints.weighting {
		return r
	}
	return r.reread(hints)
}

// mayImportStakes reports whether m has weighted voting, or r has a column for the amount owned.
func (r Roster) mayImportStakes(m *meeting.Meeting) bool {
	return m.IsWeighted() || r.columnOf(Stake) >= 0
}

// weightingHints holds the facts about a meeting that decide how a list's shares,
// floor areas or similar amounts are read.
type weightingHints struct {
	measure   meeting.Measure // the unit in which the meeting weights its votes
	numbers   lang.Lang       // decides whether "1.250" has decimals, if the list does not show it
	hasStakes bool            // some members already have an amount in that unit
}

// conflictsWithUnitOfMeasure reports whether unit differs from the unit in
// which the meeting already measures voting weights. For example, percentages
// conflict with shares. A plain number of votes never conflicts.
func (w weightingHints) conflictsWithUnitOfMeasure(unit meeting.Measure) bool {
	return w.hasStakes && unit != w.measure && unit != meeting.StatedVotes
}

// VotingWeightUnit returns the unit, such as shares or floor area, of the column
// that decides each member's number of votes. It returns OneVoteEach if the
// imported list has no such column.
func (r Roster) VotingWeightUnit() meeting.Measure {
	i := slices.IndexFunc(r.Columns, func(c Column) bool { return c.Field == Stake })
	if i < 0 {
		return meeting.OneVoteEach
	}
	return cmp.Or(r.Columns[i].measure, r.hints.weighting.measure, meeting.StatedVotes)
}

// labelApartmentNumber adds the column's heading to the number of an owner's
// flat, so that "305" under "Flat" becomes "Flat 305". The label then makes
// sense beside the owner's name. Other cells are returned unchanged.
func (c Column) labelApartmentNumber(cell string) string {
	if !c.headingSuggestsApartments() || strings.Contains(cell, " ") {
		return cell
	}
	key := name.Search(stripHeading(c.Title))
	if strings.Contains(key, "can") {
		return "Căn " + cell
	}
	return name.Capitalise(strings.Fields(key)[0]) + " " + cell
}

// headingSuggestsApartments reports whether the heading of c could name a
// column of flats (apartments), as "Unit" can. This matters only for a list of
// owners with weighted votes. In other lists, "Unit" means an organisation.
func (c Column) headingSuggestsApartments() bool {
	return c.isGroup && flatHeadingPattern().MatchString(name.Search(stripHeading(c.Title)))
}

// appendVotingWeightChange appends a change to changes if the imported row e
// gives the member a new voting weight, such as a different number of shares.
func (e *Entry) appendVotingWeightChange(current *meeting.Unit, changes []Change) []Change {
	if e.Stake == 0 || e.Stake == current.Stake {
		return changes
	}
	change := Change{Field: Stake, To: e.Stake.String()}
	if current.Stake != 0 {
		change.From = current.Stake.String()
	}
	e.changesStake = true
	return append(changes, change)
}

// planWeightedVotingSettings works out the voting settings for importing a
// member list with voting weights, such as shares. m is the meeting before the
// import. It stores the new settings in p.Weighting, and the sum of the
// members' weights in p.ListedStake.
//
// The list's unit, such as shares or floor area, is adopted if m has no weights
// yet or gives each member one vote. The list's stated total is adopted only if
// m has no total.
func (p *Plan) planWeightedVotingSettings(m *meeting.Meeting) {
	p.Weighting = m.Weighting
	if p.Roster.VotingWeightUnit() == meeting.OneVoteEach {
		return
	}
	for _, u := range m.Units {
		p.ListedStake += u.Stake
	}
	if p.ListedStake == 0 || !m.IsWeighted() {
		p.Weighting.Measure = p.Roster.VotingWeightUnit()
	}
	if p.Weighting.Measure == meeting.Percentage && m.Weighting.Measure != meeting.Percentage {
		p.Weighting.Rounding = meeting.Unrounded // most would have no vote
	}
	p.Weighting.Total = cmp.Or(p.Weighting.Total, p.Roster.statedStake)
	for _, s := range p.changedVotingWeights() {
		if u := m.Unit(s.Unit); u != nil {
			p.ListedStake -= u.Stake
		}
		p.ListedStake = min(p.ListedStake+s.Stake, meeting.MaxStake)
	}
}

// changedVotingWeights returns the new voting weight, such as a number of shares, of
// each member for whom the import changes it.
func (p Plan) changedVotingWeights() (stakes []meeting.MemberStake) {
	for _, e := range p.Entries {
		if e.changesStake && e.State != Refused {
			stakes = append(stakes, meeting.MemberStake{Unit: e.member.ID, Stake: e.Stake})
		}
	}
	return stakes
}
