package review

import (
	"slices"

	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/tui/internal/label"
)

// A Caution is the reason why a change must be accepted on its own.
type Caution int

// The cautions.
const (
	NoCaution Caution = iota
	Fact              // it changes an action, a decision or a detail of the meeting
	Recorded          // it changes the secretary's wording of a generated passage
	Figures           // it changes digits
	Numbering         // it adds or removes a numbered item, and the other numbers stay
	Entangled         // it may be half of a split or join whose other half has an obstacle
	Guessed           // the version that was sent is not known for certain
)

// caution returns the caution for the change at index i, which has edits.
func (r *Review) caution(i int, outcomes []Outcome) Caution {
	c := r.Changes[i]
	old := r.lines[c.old.from:c.old.to]
	sources := append(mapSlice(old, line.shown), c.sources...)
	isReworded := func(l line) bool { return l.entry.Kind != paper.TextEntry }
	switch {
	case slices.ContainsFunc(old, line.isFact), slices.ContainsFunc(sources, hasFactLabel), r.extendsFacts(c):
		return Fact
	case slices.ContainsFunc(old, isReworded):
		return Recorded
	case !slices.Equal(figures(c.Before), figures(c.After)):
		return Figures
	case len(old) != len(c.sources) && slices.ContainsFunc(sources, isNumbered):
		return Numbering
	case c.Kind != Reworded && r.touchesObstacle(i, outcomes):
		return Entangled
	case r.guessed:
		return Guessed
	}
	return NoCaution
}

func (o *Outcome) setCaution(c Caution) {
	o.Caution = c
	for i := range o.Edits {
		o.Edits[i].ReadsLabels = c == Fact
	}
}

func hasFactLabel(source string) bool { return label.Read(source).Kind.IsFact() }

func isNumbered(source string) bool {
	marker, _ := markup.CutMarker(source)
	return marker != "" && !marker.IsBullet()
}

// extendsFacts reports whether c adds an item to a list of actions or decisions.
func (r *Review) extendsFacts(c Change) bool {
	if c.Kind != Inserted || !label.IsListItem(c.sources[0]) {
		return false
	}
	above := r.lines[c.old.from-1]
	return above.isFact() || hasFactLabel(above.source)
}

// touchesObstacle reports whether the change at index i is directly beside a
// rewording that cannot be applied.
func (r *Review) touchesObstacle(i int, outcomes []Outcome) bool {
	old := r.Changes[i].old
	for j, other := range r.Changes {
		touches := other.old.from <= old.to && old.from <= other.old.to
		if touches && other.Kind == Reworded && outcomes[j].Obstacle != NoObstacle {
			return true
		}
	}
	return false
}
