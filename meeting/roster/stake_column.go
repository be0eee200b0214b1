package roster

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// This file chooses the column that gives each member's number of votes.

// A stakeRank rates how well a column suits as the source of the votes.
type stakeRank int

// The ranks of a column, from worst to best.
const (
	unsuitable stakeRank = iota
	hasNumbers
	hasVotingNumbers // "Voting shares" is better than "Shares"
	inMeetingsUnit
	votingInMeetingsUnit
	namedByUser
	pickedByUser
)

// These patterns match a heading, as converted by name.Search.
var (
	votingPattern    = lazy.Regexp(`\b(?:voting|bieu quyet)\b`)
	nonVotingPattern = lazy.Regexp(`\b(?:non ?voting|(?:not|without)(?: \w+){0,3} vot\w+|no vot(?:e|ing)|` +
		`(?:with|carrying|shares?|stock) no votes|khong(?: \w+){0,2} bieu quyet|uu dai (?:co tuc|hoan lai))\b`)
)

// amountPattern matches a number that is not a code with a leading zero.
var amountPattern = lazy.Regexp(`^(?:0(?:[.,]\d+)?|[1-9][\d., ]*)%?$`)

// chooseVotingWeightColumn picks the first column with the best [stakeRank] as the
// source of the votes, and ignores the other columns of stakes.
//
// Those that fit equally well, or that would divide the votes differently, get the skip
// reason RivalStakes. If no column fits, the unsuitable ones get their reasons.
func (w weightingHints) chooseVotingWeightColumn(columns []Column, sample []Line) {
	at, best := -1, unsuitable
	ranks, reasons := make([]stakeRank, len(columns)), make([]Aside, len(columns))
	for i := range columns {
		c := &columns[i]
		if c.Field != Stake {
			continue
		}
		c.Field, c.measure = Ignored, c.votingWeightUnit(sample)
		c.recognised = c.explicit || c.cells.content != phoneNumber // "DT" for "ĐT"; see inferFieldsFromCells
		ranks[i], reasons[i] = w.rankStakeColumn(*c)
		if ranks[i] > best {
			at, best = i, ranks[i]
		}
	}

	mayIncludeNonVoting := best == hasNumbers || best == inMeetingsUnit
	for i, rank := range ranks {
		switch {
		case i == at:
			columns[i].Field = Stake
		case reasons[i] != "" && at < 0, reasons[i] == nonVoting && mayIncludeNonVoting:
			columns[i].skip(reasons[i])
		case rank == unsuitable, best >= namedByUser && rank < best:
		case rank == best, !areProportional(columns[at], columns[i], sample):
			columns[i].skip(RivalStakes)
		}
	}

	if at < 0 && w.measure != meeting.OneVoteEach && !w.hasStakes {
		proposeUnnamedStakes(columns, sample)
	}
}

// rankStakeColumn rates a column whose heading denotes stakes. If it is unsuitable but
// has numbers, the second result says why.
func (w weightingHints) rankStakeColumn(c Column) (stakeRank, Aside) {
	heading := name.Search(c.Title)
	saysVoting, saysNonVoting := votingPattern().MatchString(heading), nonVotingPattern().MatchString(heading)
	// The user's meaning for "Shares" also reaches "Shares (non-voting)".
	isNamedByChance := saysNonVoting && !nonVotingPattern().MatchString(name.Search(stripHeading(c.Title)))
	switch {
	case c.isPicked:
		return pickedByUser, ""
	case c.explicit && !isNamedByChance:
		return namedByUser, ""
	case c.cells.lacksDigits, c.cells.mayHoldNamesOrNameParts(), c.cells.content == phoneNumber:
		return unsuitable, "" // such as the class of the shares
	case saysNonVoting:
		return unsuitable, nonVoting
	case w.conflictsWithUnitOfMeasure(c.measure), c.headingRulesOutVoteWeight():
		return unsuitable, OtherMeasure
	case c.measure == w.measure && saysVoting:
		return votingInMeetingsUnit, ""
	case c.measure == w.measure:
		return inMeetingsUnit, ""
	case saysVoting:
		return hasVotingNumbers, ""
	}
	return hasNumbers, ""
}

// proposeUnnamedStakes marks the columns of amounts as possible stakes, in a list that has no
// heading for them. If a total follows several of them, it proposes that total.
func proposeUnnamedStakes(columns []Column, sample []Line) {
	var amounts []*Column
	endsWithTotal := false
	hasScores := slices.ContainsFunc(columns, func(c Column) bool { return c.Field == Score })
	for i, c := range columns {
		isTotal := c.Field == Sum && !hasScores
		isOpen := c.isStillUnidentified() || isTotal || name.Search(c.Title) == "so luong"
		if isOpen && !c.explicit && c.holdsAmounts(sample) {
			amounts, endsWithTotal = append(amounts, &columns[i]), isTotal
		}
	}
	hasNonVoting := slices.ContainsFunc(columns, func(c Column) bool {
		return nonVotingPattern().MatchString(name.Search(c.Title))
	})
	for i, c := range amounts {
		c.Criterion = ""
		switch {
		case nonVotingPattern().MatchString(name.Search(c.Title)):
			c.skip(nonVoting)
		case !endsWithTotal || len(amounts) <= 2 || hasNonVoting:
			c.skip(PossibleStakes)
		case i < len(amounts)-1:
			c.skip(RivalStakes)
		default:
			c.Field = Stake
		}
	}
}

// holdsAmounts reports whether most cells of c are numbers, and do not just count the rows.
func (c Column) holdsAmounts(sample []Line) bool {
	amounts := 0
	for _, l := range sample {
		if amountPattern().MatchString(l.cell(c.At)) {
			amounts++
		}
	}
	return 2*amounts > c.cells.filled && !c.cells.counting && !c.headingRulesOutVoteWeight()
}
