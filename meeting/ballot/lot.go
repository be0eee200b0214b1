package ballot

import (
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/tally"
)

// LotDrawer is a [Type] whose count can stop at a tie that only a lot can break.
// The lot is drawn by hand, and the count continues once it is in [Vote.Lots]. The
// result cannot be declared before then.
type LotDrawer interface {
	Type

	// Draws returns the lots that the count v has used, in order, and the draw
	// that it waits for. The latter is nil if the count is complete.
	Draws(v tally.Verdict) (used []Lot, pending *Draw)
	// Effect returns a sentence that says what happens to the line that is drawn.
	Effect(d Draw) lang.Text
	// Outcome returns the format of a sentence that says what happened to the line
	// that was drawn. Its argument is the name of that line.
	Outcome(d Draw) lang.Text
}

// Draw describes a tie between candidates that must be broken by drawing a lot
// before the count can continue.
type Draw struct {
	Purpose string   `json:"purpose"` // has a meaning only to the type, such as "exclusion"
	Among   []string `json:"among"`   // the tied names
}

// Equal reports whether d and other describe the same tie.
func (d Draw) Equal(other Draw) bool {
	return d.Purpose == other.Purpose && slices.Equal(d.Among, other.Among)
}

// Lot records which candidate was drawn to break a tie; see [Draw].
type Lot struct {
	Draw
	Drawn string `json:"drawn"` // one of Among
}
