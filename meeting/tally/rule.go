package tally

import (
	"math"
	"math/bits"
	"slices"
)

// Base selects the total from which a majority is calculated, such as all
// members or the valid ballot papers.
type Base string

// The totals from which a majority can be calculated. The first four are known
// before the count (see Heads); the others come from the count itself.
const (
	Members  Base = "members"  // all members of the organisation
	Present  Base = "present"  // members present
	Voters   Base = "voters"   // members present plus those voting in writing
	Issued   Base = "issued"   // ballot papers issued
	Returned Base = "returned" // ballot papers returned
	Valid    Base = "valid"    // valid ballot papers
	Marked   Base = "marked"   // non-blank papers, including invalid ones, as in US elections
	Cast     Base = "cast"     // votes for and against the name
)

// Bases returns every total from which a majority can be calculated.
func Bases() []Base { return []Base{Members, Present, Voters, Issued, Returned, Valid, Marked, Cast} }

// Blank specifies how a ballot paper without any mark is treated.
type Blank string

// The treatments of a blank ballot paper.
const (
	BlankValid   Blank = "valid"   // the paper is valid and supports nobody
	BlankInvalid Blank = "invalid" // the paper is invalid
)

// Both specifies what happens if a voter marks both "for" and "against" for one
// candidate or motion.
type Both string

// The effects of marking both "for" and "against" on a ballot paper.
const (
	BothPaper Both = "paper" // the whole ballot paper is invalid
	BothName  Both = "name"  // the name counts as unmarked
)

// Rule specifies how a vote is decided. Rules are data because each sector and
// organisation has its own.
type Rule struct {
	Base      Base     `json:"base"`
	Threshold Fraction `json:"threshold"`
	Strict    bool     `json:"strict"` // the threshold must be exceeded, not just reached
	Quota     int      `json:"quota"`  // number of seats; 0 elects every name that passes
	Marks     int      `json:"marks"`  // maximum Agree marks per paper; 0 means no limit
	Blank     Blank    `json:"blank"`
	Both      Both     `json:"both"`

	// Strike means that the ballot paper has no boxes. Leaving a name is a vote
	// for it, and striking it out is a vote against.
	Strike bool `json:"strike,omitempty"`

	// Paper names the type of ballot paper, and Options holds the settings of
	// that type. Both are empty for votes for and against; see package ballot.
	Paper   PaperType `json:"paper,omitempty"`
	Options Object    `json:"options,omitempty"`

	// Weighted means that the majority counts votes, such as shares, instead of
	// people or ballot papers. A paper of n votes then counts as n papers. The
	// figures of each name, in [Votes] and [NameResult], are in votes. The numbers
	// of people and papers in [Heads], [Totals] and [Verdict] keep their meaning,
	// and each of those types has their votes in a field named Votes.
	Weighted bool `json:"weighted,omitempty"`
}

// PaperType is the stored name of a type of ballot paper, such as "graded".
type PaperType string

// Default returns the default voting rule, which requires more than half of the
// given total, such as the members present. Seats and marks are unlimited, and
// blank ballot papers are valid. Marking both "for" and "against" makes a paper
// invalid.
func Default(base Base) Rule {
	return Rule{Base: base, Threshold: Fraction{1, 2}, Strict: true, Blank: BlankValid, Both: BothPaper}
}

// WithQuota returns a copy of the rule with the given number of seats as its
// Quota. If voters could mark as many names as there were seats, that limit
// (Marks) changes too.
func (r Rule) WithQuota(seats int) Rule {
	if r.Marks == r.Quota {
		r.Marks = seats
	}
	r.Quota = seats
	return r
}

// Check returns a *RuleError for the first invalid field of r, or nil if r is
// valid.
func (r Rule) Check() error {
	switch {
	case r.Base == "":
		return &RuleError{"base", "must be given"}
	case !slices.Contains(Bases(), r.Base):
		return &RuleError{"base", "must be members, present, voters, issued, returned, valid, marked or cast"}
	}
	switch {
	case !r.Threshold.isValid():
		return &RuleError{"threshold", `must be "digits/digits", above 0 and at most 1, or "0/1"`}
	case r.Strict && r.Threshold.Num == r.Threshold.Den:
		return &RuleError{"threshold", "cannot be met: nobody has more than all; set strict to false"}
	case r.Quota < 0:
		return &RuleError{"quota", "must not be negative"}
	case r.Marks < 0:
		return &RuleError{"marks", "must not be negative"}
	case r.Blank != BlankValid && r.Blank != BlankInvalid:
		return &RuleError{"blank", "must be valid or invalid"}
	case r.Both != BothPaper && r.Both != BothName:
		return &RuleError{"both", "must be paper or name"}
	case r.Paper == "" && r.Options != "":
		return &RuleError{"options", "need a type of ballot paper"}
	case r.Paper != "" && r.Strike:
		return &RuleError{"strike", "cannot be combined with another type of ballot paper"}
	case r.Paper == Cumulative && (r.Quota < 1 || r.Quota > maxCumulativeSeats):
		return &RuleError{"quota", "must be from 1 to 1000 for cumulative voting"}
	}
	return nil
}

// Needed returns the number of votes in favour needed to pass, out of the given
// total. The result is at least 1, and is exact for every int. If the rule is
// invalid (see [Rule.Check]), the result may be math.MaxInt, which no vote can
// reach.
func (r Rule) Needed(base int) int {
	num, den := uint64(max(r.Threshold.Num, 0)), uint64(max(r.Threshold.Den, 0))
	hi, lo := bits.Mul64(num, uint64(max(base, 0)))
	if hi >= den { // the quotient would overflow, or den is 0
		return math.MaxInt
	}
	n, remainder := bits.Div64(hi, lo, den)
	if r.Strict || remainder > 0 {
		n++
	}
	return int(min(max(n, 1), math.MaxInt))
}
