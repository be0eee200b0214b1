package agendatext

import (
	"slices"
	"strings"
	"unicode"
)

// A candidate is a row with something that may be a label.
type candidate struct {
	*row

	cell int    // the index of the cell that holds the label
	time string // the text before the label in that cell
}

// readLabels moves the bullets and labels of rows out of their cells, and links
// the rows whose labels form a sequence.
func readLabels(rows []*row) {
	var candidates []candidate
	for _, r := range rows {
		c := r.findCandidate()
		if r.isLabelled() {
			candidates = append(candidates, c)
		}
	}
	link(rows, exactDistance)
	accepted := acceptLabels(candidates)
	for i, c := range candidates {
		if accepted[i] {
			c.removeLabelFromCell()
		} else {
			c.label = label{}
		}
	}
	link(rows, looseDistance)
}

// findCandidate removes the row's bullet, and sets r.label to any text that may be
// the item's number. Only times can come before that text, unless it has a column
// of its own.
func (r *row) findCandidate() candidate {
	isFirst, start := true, slices.Index(r.columns, numberColumn)
	if start < 0 || isBlank(r.cell(start)) {
		start = 0
	}

	for i, cell := range r.cells {
		if i < start || !r.mayHoldLabelIn(i) {
			continue
		}

		if isFirst {
			r.bullet, cell = cutBullet(cell)
			r.cells[i] = cell
		}
		time := ""
		if findLabel(cell).text == "" {
			time = leadingTime().FindString(cell)
		}

		l, kind := findLabel(cell[len(time):]), r.column(i)
		isOwnCell := l.text != "" && l.rest == "" && len(r.cells) > 1
		switch {
		case isOwnCell && r.isCertainlyNumberCell(i, l):
			l.isCertain = true
		case isOwnCell && r.mayBeMinutesCell(i, l), wholeTime().MatchString(cell):
			isFirst = false
			continue
		case l.rest == "" && (!isOwnCell || (l.hasWords && kind == titleColumn)): // "Phase 2" is the title
			return candidate{}
		}
		r.label = l
		return candidate{r, i, time}
	}
	return candidate{}
}

// mayHoldLabelIn reports whether the cell with index i is filled, and not known to be a time or a lead.
func (r *row) mayHoldLabelIn(i int) bool {
	switch r.column(i) {
	case timeColumn, lengthColumn, leadColumn:
		return false
	}

	isTime := r.hasMistypedTime && mistypedTime().MatchString(r.cells[i])
	return !isTime && !isBlank(r.cells[i])
}

// isCertainlyNumberCell reports whether l, which fills the cell with index i, is the item's number.
// Either the heading says so, or another cell has the time, as in "3 | Budget | 15 min".
func (r *row) isCertainlyNumberCell(i int, l label) bool {
	return r.column(i) == numberColumn || (l.isBare() && slices.ContainsFunc(r.cells[i+1:], wholeTime().MatchString))
}

// mayBeMinutesCell reports whether l, which fills the cell with index i, may be a duration before the
// item's number, as in "15 | 3. Budget".
func (r *row) mayBeMinutesCell(i int, l label) bool {
	return l.isBare() && i+1 < len(r.cells) && hasOtherLabel(r.cells[i+1], l)
}

// hasOtherLabel reports whether s starts with a label that does not repeat l.
func hasOtherLabel(s string, l label) bool {
	other := findLabel(s)
	return (other.isCertain || (other.isLettered() && other.isFirst())) && !other.isRepeatOf(l)
}

// isRepeatOf reports whether l gives the same number as the label before it.
func (l label) isRepeatOf(before label) bool {
	isSetOff := l.isCertain || hasSuffixIn(l.text, ".):")
	return isSetOff && l.rest != "" && slices.Equal(l.numbers, before.numbers) &&
		strings.Contains(l.style, "#") == strings.Contains(before.style, "#")
}

// acceptLabels reports for each candidate whether it really has a label.
func acceptLabels(candidates []candidate) []bool {
	const widestGap = 3
	accepted := make([]bool, len(candidates))
	latest := map[string]label{} // the latest accepted label of each style
	for i, c := range candidates {
		l := c.label
		accepted[i] = l.isCertain || c.isInSequence()
		for _, earlier := range latest {
			accepted[i] = accepted[i] || (l.isBelow(earlier) && l.isFirst())
		}
		if earlier, ok := latest[l.style]; ok && startsWith(l.rest, unicode.IsUpper) {
			last := len(l.numbers) - 1
			gap := l.numbers[last] - earlier.numbers[last]
			isNear := slices.Equal(l.numbers[:last], earlier.numbers[:last]) && gap >= 0 && gap <= widestGap
			accepted[i] = accepted[i] || (isNear && l.isBare() == earlier.isBare())
		}
		if l.style == "A" && l.isFirst() && i+1 < len(candidates) { // an initial seldom precedes a label
			accepted[i] = accepted[i] || candidates[i+1].label.isCertain
		}
		if accepted[i] {
			latest[l.style] = l
		}
	}
	return accepted
}

// isInSequence reports whether the labels around the row's are enough to show
// that it has one. A bare number needs more, because it may be a date or a
// quantity.
func (r *row) isInSequence() bool {
	switch {
	case r.previous == nil && r.next == nil:
		return false
	case !r.label.isBare(), r.previous != nil && r.next != nil:
		return true
	case r.previous == nil:
		return r.label.isFirst() || r.next.next != nil
	}
	isAlike := r.previous.label.isBare() || len(r.cells) > 1
	return isAlike && (r.previous.label.isFirst() || r.previous.previous != nil)
}

// removeLabelFromCell leaves the label only in c.label. It drops a typed number
// that repeats an automatic one.
func (c candidate) removeLabelFromCell() {
	if c.label.isBare() && c.label.rest == "" {
		c.label.text += "."
	}
	c.cells[c.cell] = c.label.rest
	for i := c.cell; i < len(c.cells); i++ {
		if repeat := findLabel(c.cells[i]); repeat.isRepeatOf(c.label) {
			c.cells[i] = repeat.rest
			break
		}
	}
	c.cells[c.cell] = c.time + c.cells[c.cell]
}

// link joins each labelled row to the earlier row that it continues best.
// distance measures how well a label continues another: 0 is best, and a negative
// result means not at all.
//
// A list ends when one around it continues. It can be resumed, but only with
// the very next number, as when numbers run on through lettered sections.
func link(rows []*row, distance func(earlier, later label) int) {
	const farthest = 200 // lists to look back over
	var tails []*row     // the last row of each list
	ended := map[*row]bool{}
	for i, r := range rows {
		r.previous, r.next = nil, nil
		if !r.isLabelled() {
			continue
		}

		tails = tails[max(0, len(tails)-farthest):]
		startsRomanList := i+1 < len(rows) && rows[i+1].isLabelled() && rows[i+1].label.follows(r.label)
		followsLetter := func(e *row) bool { return !ended[e] && r.label.asLetter().follows(e.label) }
		if !startsRomanList && slices.ContainsFunc(tails, followsLetter) {
			r.label = r.label.asLetter()
		}

		best, bestCost := -1, []int(nil)
		for at, e := range slices.Backward(tails) {
			cost := []int{distance(e.label, r.label), 0, abs(e.depth - r.depth), abs(e.indent - r.indent)}
			if ended[e] {
				cost[1] = 1
			}
			canContinue := cost[0] == 0 || (cost[0] > 0 && !ended[e])
			if canContinue && (best < 0 || slices.Compare(cost, bestCost) < 0) {
				best, bestCost = at, cost
			}
		}

		if best >= 0 {
			r.previous, tails[best].next = tails[best], r
			for _, inner := range tails[best+1:] {
				ended[inner] = ended[inner] || !ended[r.previous]
			}
			tails = slices.Delete(tails, best, best+1)
		}
		tails = append(tails, r)
	}
}

func exactDistance(earlier, later label) int {
	if later.follows(earlier) {
		return 0
	}
	return -1
}

// looseDistance is like exactDistance, but also allows for a slip in the style,
// as in "3." and "IV.", and for numbers that are missing or repeated.
func looseDistance(earlier, later label) int {
	isSingle := len(earlier.numbers) == 1 && len(later.numbers) == 1 && !earlier.isLettered() && !later.isLettered()
	switch {
	case later.follows(earlier):
		return 0
	case later.isFirst():
		return -1
	case isSingle && later.numbers[0] == earlier.numbers[0]+1:
		return 1
	case later.style == earlier.style && slices.Compare(later.numbers, earlier.numbers) >= 0:
		return 2
	}
	return -1
}

// breaksSequence reports whether numbers are missing or repeated before the
// row's label. Letters may skip one, because alphabets differ.
func (r *row) breaksSequence() bool {
	if r.previous == nil {
		return false
	}
	if r.label.isLettered() {
		return r.label.numbers[0]-r.previous.label.numbers[0] > 2
	}
	return looseDistance(r.previous.label, r.label) > 1
}

// firstInSequence returns the row that starts the row's sequence of labels.
func (r *row) firstInSequence() *row {
	for r.previous != nil {
		r = r.previous
	}
	return r
}

func abs(n int) int { return max(n, -n) }
