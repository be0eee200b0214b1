package layout

import (
	"strings"

	"thuky/meeting/paper/document"
)

// DecisionGap is the height, in points, of the empty line that parts the boxes of two decisions.
// The spaces above and below it make up the rest of the gap.
const DecisionGap = 1

// GapsBetweenDecisions reports, for each block, whether it starts a decision directly below
// another, so that a gap must part their boxes. It infers that from the text, because the stored
// text of signed minutes does not say where a decision starts.
func (t *Typography) GapsBetweenDecisions(blocks []document.Block) []bool {
	gaps := make([]bool, len(blocks))
	var opening document.Block // the first block of the current box, or nil outside a box
	for i, b := range blocks {
		switch {
		case t.StyleOf(b) != StyleDecision:
			opening = nil
		case opening == nil:
			opening = b
		case startsAnotherDecision(b, opening):
			gaps[i], opening = true, b
		}
	}
	return gaps
}

// startsAnotherDecision reports whether b ends the box whose first block is opening.
func startsAnotherDecision(b, opening document.Block) bool {
	p, _ := b.(document.Paragraph)
	firstWord, _, _ := strings.Cut(PlainText(p.Runs), " ")

	switch {
	case firstWord == "", p.Quote: // a clause, such as "(a) to sell the van"
		return false
	case hasBoldLabel(p): // "RESOLVED: That the van be sold."
		return true
	case strings.HasSuffix(firstWord, ":"): // "For: Ann Ash and Bob Birch."
		return false
	}

	// "Carried." belongs to "MOTION: …" or "It was resolved:", but "Ann Ash was elected." is complete.
	first, _ := opening.(document.Paragraph)
	return !hasBoldLabel(first) && !strings.HasSuffix(PlainText(first.Runs), ":")
}

func hasBoldLabel(p document.Paragraph) bool { return len(p.Runs) > 0 && p.Runs[0].Bold }
