package tally

// Weight is a number of votes, as opposed to a number of people or ballot papers.
type Weight int64

// Papers is a number of ballot papers, whatever votes they carry.
type Papers int

// Paper is one returned ballot paper.
type Paper struct {
	Serial  string `json:"serial"`            // serial number, compared as text; must not be empty
	Invalid string `json:"invalid,omitempty"` // the tellers' reason for rejecting the paper, if any
	Marks   Marks  `json:"marks"`             // one mark per name, in ballot order

	// Votes is the number of votes that the paper carries, such as its holder's
	// shares. It must be 0 unless the rule is weighted. Under a weighted rule it
	// may be 0 only if the tellers rejected the paper.
	Votes Weight `json:"votes,omitempty"`

	// Amounts replaces Marks on a [Cumulative] paper. It lists the votes given to
	// each name, and may be empty if none were given.
	Amounts []Weight `json:"amounts,omitempty"`
}

// Reasons for which a Rule makes a ballot paper invalid. They apply only if the
// tellers gave no reason in Paper.Invalid.
const (
	ReasonBoth       = "both"        // both boxes are marked for a name, under BothPaper
	ReasonOverMarked = "over-marked" // more names are marked Agree than Rule.Marks allows
	ReasonBlank      = "blank"       // nothing is marked, under BlankInvalid
	ReasonOverLeft   = "over-left"   // more names are left unstruck than Rule.Marks allows
	ReasonAllStruck  = "all-struck"  // there are several names and all are struck out
)

// Judge returns the first reason why the ballot paper p is invalid under the
// rule, or "" if it is valid. It also reports whether the paper is blank. A
// paper with both "for" and "against" marked for a candidate is not blank, even
// if the rule ignores those marks. Judge does not check that p has the right
// number of marks.
func (r Rule) Judge(p Paper) (reason string, blank bool) {
	if r.Paper == Cumulative {
		return r.cumulativeInvalidReason(p)
	}
	var marked [BothBoxes + 1]int
	for _, m := range p.Marks {
		marked[m&BothBoxes]++ // the mask keeps an invalid Mark in range
	}
	blank = marked[None] == len(p.Marks)
	switch {
	case p.Invalid != "":
		return p.Invalid, blank
	case r.Both == BothPaper && marked[BothBoxes] > 0:
		return ReasonBoth, blank
	case r.Marks > 0 && marked[Agree] > r.Marks && r.Strike:
		return ReasonOverLeft, blank
	case r.Marks > 0 && marked[Agree] > r.Marks:
		return ReasonOverMarked, blank
	case r.Blank == BlankInvalid && blank:
		return ReasonBlank, blank
	case r.Strike && len(p.Marks) > 1 && marked[Disagree] == len(p.Marks):
		return ReasonAllStruck, blank
	}
	return "", blank
}
