package vote

import (
	"slices"

	"thuky/meeting/ballot"
	"thuky/meeting/tally"
	"thuky/tui/internal/screen/ui"
)

// IsPaperFull reports whether the ballot paper that is being marked is valid, and can take no further vote.
// It returns false for a combined, cumulative or strike-out ballot paper, whose marks do not show that.
func (v *Screen) IsPaperFull(c *ui.Context) bool {
	r := v.shownRound(c)
	paperType, keys, p := r.BallotType(), paperKeys(c, r), v.currentPaper(c, r).ForCounting()
	if r.Sheet != "" || keys.Amounts || impliesMarks(paperType) {
		return false
	}

	for line, mark := range p.Marks {
		isUntyped := mark == tally.None || mark == keys.Untyped
		if isUntyped && canMark(paperType, keys, p, line) {
			return false
		}
	}
	return paperType.InvalidReason(p) == ""
}

// impliesMarks reports whether an unmarked line is a vote, as it is if names are struck out.
func impliesMarks(paperType ballot.Type) bool {
	return !hasNoMark(paperType.FillImpliedMarks(tally.Paper{Marks: tally.Marks{tally.None}}))
}

// canMark reports whether p would be valid with a further mark on the given line.
func canMark(paperType ballot.Type, keys ballot.Entry, p tally.Paper, line int) bool {
	if keys.ByNumber == nil { // every line takes a key, such as a grade
		return true
	}

	p.Marks = slices.Clone(p.Marks)
	keys.ByNumber(p.Marks, line)
	return paperType.InvalidReason(p) == ""
}
