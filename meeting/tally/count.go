package tally

import (
	"fmt"
	"maps"

	"golang.org/x/text/unicode/norm"

	"thuky/meeting/name"
)

// Count accumulates the ballot papers of a secret ballot. It stores running
// totals and serial numbers, not the papers themselves. It is not safe for
// concurrent use.
type Count struct {
	setup   voteSetup
	serials serialLog
	papers  Totals               // totals of papers; Names is unset
	votes   WeightTotals         // the votes of those papers; unused unless the rule is weighted
	marks   [][BothBoxes + 1]int // marks[i][m] counts the valid votes with mark m for name i
}

// voteSetup contains the parameters of a vote that are fixed before counting
// starts.
type voteSetup struct {
	title string
	rule  Rule
	heads Heads
	names []string // NFC, in ballot order
}

// newVoteSetup validates its arguments and returns a setup with copies of them.
// An error wraps ErrRule or ErrNames.
func newVoteSetup(title string, r Rule, h Heads, names []string) (voteSetup, error) {
	if err := r.Check(); err != nil {
		return voteSetup{}, err
	}
	if err := h.Check(r); err != nil {
		return voteSetup{}, err
	}
	if len(names) == 0 {
		return voteSetup{}, fmt.Errorf("%w: there is none", ErrNames)
	}
	b := voteSetup{title: title, rule: r, heads: h.clone(), names: make([]string, len(names))}
	indexByName := make(map[string]int, len(names))
	for i, s := range names {
		folded := name.Recorded(s)
		if folded == "" {
			return voteSetup{}, fmt.Errorf("%w: name %d is empty", ErrNames, i+1)
		}
		if first, duplicate := indexByName[folded]; duplicate {
			return voteSetup{}, &SameNameError{First: first, Second: i, A: names[first], B: s}
		}
		indexByName[folded], b.names[i] = i, norm.NFC.String(s)
	}
	return b, nil
}

// New starts the count of a secret ballot. The names are the candidates or
// motions on the ballot paper.
//
// It returns a *RuleError if r fails [Rule.Check] or h fails [Heads.Check]. It
// returns an error that wraps ErrNames if there are no names, a name is empty,
// or two names are equal apart from differences such as case (a
// *SameNameError).
func New(title string, r Rule, h Heads, names []string) (*Count, error) {
	b, err := newVoteSetup(title, r, h, names)
	if err != nil {
		return nil, err
	}
	return &Count{
		setup:  b,
		papers: Totals{Reasons: map[string]int{}},
		marks:  make([][BothBoxes + 1]int, len(names)),
	}, nil
}

// Add counts the ballot paper p and returns the reason why it is invalid, or ""
// if it is valid. A duplicate serial number is not an error; it is reported in
// Verdict.Problems. If p is malformed, Add does not count it and returns an
// error that wraps ErrPaper. Add does not retain p.Marks or p.Amounts.
func (c *Count) Add(p Paper) (reason string, err error) {
	if err := c.checkPaper(p); err != nil {
		return "", err
	}
	c.serials.add(p.Serial)
	c.papers.Returned++
	reason, blank := c.setup.rule.Judge(p)
	if c.setup.rule.Weighted {
		c.votes.add(p.Votes, reason, blank)
	}
	if reason != "" {
		c.papers.Invalid++
		c.papers.Reasons[reason]++
		return reason, nil
	}
	c.papers.Valid++
	if blank {
		c.papers.Blank++
	}
	c.addChoices(p)
	return "", nil
}

// checkPaper returns an error that wraps ErrPaper if p is malformed.
func (c *Count) checkPaper(p Paper) error {
	if p.Serial == "" {
		return fmt.Errorf("%w: it has no serial", ErrPaper)
	}
	if err := c.checkPaperWeight(p); err != nil {
		return err
	}
	switch {
	case c.setup.rule.Paper == Cumulative:
		return checkCumulativePaper(p, len(c.marks))
	case len(p.Amounts) > 0:
		return fmt.Errorf("%w: paper %s has amounts, but the vote is not cumulative", ErrPaper, p.Serial)
	case len(p.Marks) != len(c.marks):
		return fmt.Errorf("%w: paper %s has %d marks for %d names", ErrPaper, p.Serial, len(p.Marks), len(c.marks))
	}
	for _, m := range p.Marks {
		if m > BothBoxes {
			return fmt.Errorf("%w: paper %s: %v", ErrPaper, p.Serial, m)
		}
	}
	return nil
}

// addChoices adds the marks or amounts of the valid ballot paper p to the totals
// of the names.
func (c *Count) addChoices(p Paper) {
	if c.setup.rule.Paper == Cumulative {
		for i, amount := range p.Amounts {
			c.marks[i][Agree] += int(amount)
		}
		return
	}
	votes := int(c.setup.rule.votesCarriedBy(p))
	for i, m := range p.Marks {
		c.marks[i][m&BothBoxes] += votes // the mask avoids a bounds check; checkPaper validated m
	}
}

// Totals returns the totals of the ballot papers added so far, in the form in
// which tellers would report them.
func (c *Count) Totals() Totals {
	t := c.papers
	t.Reasons = maps.Clone(t.Reasons)
	if c.setup.rule.Weighted {
		t.Votes = new(c.votes.clone())
	}
	t.Names = make([]Votes, len(c.marks))
	for i, n := range c.marks {
		t.Names[i] = Votes{Agree: n[Agree], Disagree: n[Disagree], None: n[None] + n[BothBoxes]}
	}
	return t
}

// Verdict returns the result for the ballot papers added so far. Each call
// checks all serial numbers for duplicates, so its cost grows with the number
// of papers.
func (c *Count) Verdict() Verdict {
	var duplicates []string
	for serial := range c.serials.duplicates() {
		duplicates = append(duplicates, "paper "+serial+" twice")
	}
	return c.setup.computeVerdict(c.Totals(), duplicates)
}
