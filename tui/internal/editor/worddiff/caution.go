package worddiff

import (
	"slices"
	"strings"

	"thuky/meeting/markup"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/slice"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/parse/numbering"
)

// A Caution is the reason why a change must be accepted on its own.
type Caution int

// The cautions.
const (
	NoCaution   Caution = iota
	Fact                // it changes an action, a decision or a detail of the meeting
	Recorded            // it changes the secretary's wording of a generated passage
	Figures             // it changes digits
	Numbering           // it adds or removes a numbered item
	Entangled           // it may be half of a split or join whose other half has an obstacle
	Guessed             // the version that was sent is not known for certain
	Overlapping         // an earlier change replaces the same line, which has been joined from two
	Marked              // it is highlighted or coloured, so it may be a remark
)

// caution returns the caution for the change at index i, which has edits.
func (r *Review) caution(i int, outcomes []Outcome) Caution {
	c := r.Changes[i]
	old := r.lines[c.old.from:c.old.to]
	sources := append(slice.Map(old, line.shown), c.sources...)
	isReworded := func(l line) bool { return l.entry.Kind != minutes.TextEntry }
	switch {
	case slices.ContainsFunc(old, line.isFact), slices.ContainsFunc(sources, hasFactLabel), r.changesListOfFacts(c):
		return Fact
	case r.changesClause(c), slices.ContainsFunc(old, line.namesDetail):
		return Fact
	case slices.ContainsFunc(old, isReworded):
		return Recorded
	case !slices.Equal(figures(c.Before), figures(c.After)):
		return Figures
	case outcomes[i].renumbers, len(old) != len(c.sources) && slices.ContainsFunc(sources, isNumbered):
		return Numbering
	case c.Kind != Reworded && r.isHalfOfObstacle(i, outcomes):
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

// hasFactLabel reports whether source would record an action, a decision, a detail or an item.
func hasFactLabel(source string) bool {
	kind := label.Read(source).Kind
	return kind.IsFact() || kind == label.Item || label.Detail(source) != ""
}

func isNumbered(source string) bool { return numbering.Of(source) != "" }

// changesListOfFacts reports whether c adds an item to a list of actions or decisions,
// or splits such a list. Each part of a generated list gets its own introduction.
func (r *Review) changesListOfFacts(c Change) bool {
	if c.Kind != Inserted {
		return false
	}
	above, below := r.lines[c.old.from-1], r.lines[c.old.from:]
	if label.IsListItem(c.sources[0]) {
		return above.isFact() || hasFactLabel(above.source)
	}
	return above.isGeneratedFact() && len(below) > 0 && below[0].isGeneratedFact()
}

// changesClause reports whether c changes or adds a line that continues an action
// or a decision: a line after its colon, or one of the list or quotation below it.
func (r *Review) changesClause(c Change) bool {
	source := append(sourcesOf(r.lines[c.old.from:c.old.to]), c.sources...)[0]
	for _, above := range slices.Backward(r.lines[:c.old.from]) {
		kind := parseLine(source).Kind
		continues := kind != markup.Paragraph || strings.HasSuffix(above.text, ":")
		switch {
		case !continues, kind == markup.Heading, above.entry.Kind == minutes.HeadingEntry:
			return false
		case above.entry.Reports.Text != "", label.Read(above.source).Kind.IsFact():
			return true
		}
		source = above.source
	}
	return false
}

// isHalfOfObstacle reports whether the insertion or deletion at index i is directly
// beside a rewording that cannot be applied, and has words that came from it or went to it.
func (r *Review) isHalfOfObstacle(i int, outcomes []Outcome) bool {
	c := r.Changes[i]
	for j, other := range r.Changes {
		touches := other.old.from <= c.old.to && c.old.from <= other.old.to
		if !touches || other.Kind != Reworded || outcomes[j].Obstacle == NoObstacle {
			continue
		}
		words, passed := bagOf(c.After), bagOf(other.Before).without(bagOf(other.After))
		if c.Kind == Deleted {
			words, passed = bagOf(c.Before), bagOf(other.After).without(bagOf(other.Before))
		}
		if shared := words.countShared(passed); shared > 0 && 100*shared >= minEdited*len(words) {
			return true
		}
	}
	return false
}

// separateOverlaps sets a caution on each plain outcome that replaces the same line as
// an earlier one, so that the two are never applied together.
func separateOverlaps(outcomes []Outcome) {
	replaced := map[Place]bool{}
	isTaken := func(e Edit) bool { return !e.Inserts && replaced[e.Place] }
	for i, o := range outcomes {
		switch {
		case !o.IsPlain():
		case slices.ContainsFunc(o.Edits, isTaken):
			outcomes[i].setCaution(Overlapping)
		default:
			for _, e := range o.Edits {
				replaced[e.Place] = replaced[e.Place] || !e.Inserts
			}
		}
	}
}
