package graded

import (
	"slices"

	"thuky/meeting/tally"
)

// Totals returns the totals of the papers added so far, in the form that
// [VerdictFromTotals] accepts.
func (c *Count) Totals() tally.Totals {
	t := c.plain.Totals()
	for _, counts := range c.counts {
		t.Figures = append(t.Figures, slices.Clone(counts))
	}
	return t
}
