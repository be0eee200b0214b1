package review

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/paper"
)

// An Obstacle is the reason why a change is only shown.
type Obstacle int

// The obstacles.
const (
	NoObstacle Obstacle = iota
	Remark              // it is a comment
	Generated           // the text comes from the record, not from the secretary
	Rearranged          // a passage was moved
	Layout              // it changes a table's shape, or has formatting or a join that the minutes cannot take
	Conflict            // the same words or place have changed since the file was sent
)

// An Outcome describes the effect of accepting a change on the present minutes.
type Outcome struct {
	IsDone   bool // the minutes already have the change
	Obstacle Obstacle
	Caution  Caution

	Edits   []Edit   // empty if the change is done or has an obstacle
	Result  []string // the lines that Edits writes
	Present []string // for a conflict, the lines that are there now
	Place   Place
}

// IsPlain reports whether the change may be accepted together with others.
func (o Outcome) IsPlain() bool { return len(o.Edits) > 0 && o.Caution == NoCaution }

// A Place is a position in the present minutes.
type Place struct {
	Section meeting.SectionID
	Key     meeting.EntryKey
	Line    int // the index among the entry's lines; -1 for the whole entry
}

// An Edit replaces one line of the minutes, or inserts lines below it.
type Edit struct {
	Place
	Old         string   // the line as it must still be; empty for a whole entry
	New         []string // empty to delete the line
	Inserts     bool     // New goes below the line, which stays
	ReadsLabels bool     // a new line with a label becomes an action or a decision
}

// Resolve returns the outcome of each of r.Changes. sections holds the present
// minutes. The edits of different outcomes never replace the same line.
func (r *Review) Resolve(sections []paper.Section) []Outcome {
	x := newResolver(r.lines, linesOf(sections))
	outcomes := make([]Outcome, len(r.Changes))
	for i, c := range r.Changes {
		switch {
		case c.obstacle != NoObstacle:
			outcomes[i].Obstacle = c.obstacle
		case c.Kind == Inserted:
			outcomes[i] = x.resolveInsertion(c)
		default:
			outcomes[i] = x.resolveReplacement(c)
		}
		outcomes[i].Place = x.placeOf(c.old)
	}
	for i := range outcomes {
		if len(outcomes[i].Edits) > 0 {
			outcomes[i].setCaution(r.caution(i, outcomes))
		}
	}
	return outcomes
}

// A resolver relates the lines that were sent to the present ones.
type resolver struct {
	sent, now []line
	blocks    []block
	blockOf   []int          // by index in sent
	inSent    map[string]int // how often each line was there, as it is shown
	inNow     map[string]int
}

func newResolver(sent, now []line) *resolver {
	x := &resolver{sent: sent, now: now, inSent: countLines(sent), inNow: countLines(now)}
	x.blocks, _ = align(mapSlice(sent, line.passage), mapSlice(now, line.passage))
	for n, k := range x.blocks {
		x.blockOf = append(x.blockOf, slices.Repeat([]int{n}, k.a.len())...)
	}
	return x
}

func countLines(lines []line) map[string]int {
	counts := make(map[string]int, len(lines))
	for _, l := range lines {
		counts[l.shown()]++
	}
	return counts
}

func (l line) place() Place { return Place{l.section, l.entry.Key, l.index} }

// placeOf returns the present place of the sent lines in old, or of the line above
// if old is empty.
func (x *resolver) placeOf(old span) Place {
	if len(x.sent) == 0 || len(x.now) == 0 {
		return Place{Section: meeting.HeadSection}
	}
	i := max(0, min(old.from, old.to-1))
	k := x.blocks[x.blockOf[i]]
	return x.now[max(0, min(k.b.from+i-k.a.from, k.b.to-1))].place()
}

// isUnchanged reports whether there is a block at index n, and it is unchanged.
func (x *resolver) isUnchanged(n int) bool {
	return n >= 0 && n < len(x.blocks) && x.blocks[n].relation == same
}

// changedLines returns the present lines of a section that are in the blocks from
// first to last, or in the changed blocks on either side. last may be first-1.
func (x *resolver) changedLines(first, last int, section meeting.SectionID) (lines []string) {
	for first > 0 && !x.isUnchanged(first-1) {
		first--
	}
	for last+1 < len(x.blocks) && !x.isUnchanged(last+1) {
		last++
	}
	for _, k := range x.blocks[first : last+1] {
		lines = append(lines, x.linesIn(k.b, section)...)
	}
	return lines
}

// linesIn returns the present lines in s that belong to section.
func (x *resolver) linesIn(s span, section meeting.SectionID) (lines []string) {
	for _, l := range x.now[s.from:s.to] {
		if l.section == section {
			lines = append(lines, l.shown())
		}
	}
	return lines
}

// containsRun reports whether run, which is not empty, occurs in lines.
func containsRun(lines, run []string) bool {
	for i := 0; i+len(run) <= len(lines); i++ {
		if slices.Equal(lines[i:i+len(run)], run) {
			return true
		}
	}
	return false
}

// isAmbiguous reports whether the sent line at index i might be confused with an
// identical line, because some of them have come or gone and so has a neighbour.
func (x *resolver) isAmbiguous(i int) bool {
	text, n := x.sent[i].shown(), x.blockOf[i]
	repeats := x.inSent[text] > 1 || x.inNow[text] > 1
	return repeats && x.inSent[text] != x.inNow[text] && (!x.isUnchanged(n-1) || !x.isUnchanged(n+1))
}

// resolveInsertion returns the outcome of c, which inserts lines.
func (x *resolver) resolveInsertion(c Change) Outcome {
	i := c.old.from - 1
	n, section := x.blockOf[i], x.sent[i].section
	k := x.blocks[n]
	if containsRun(x.changedLines(n+1, n, section), c.sources) {
		return Outcome{IsDone: true}
	}
	var rivals []string
	if n+1 < len(x.blocks) && x.blocks[n+1].relation == unpaired {
		next := x.blocks[n+1]
		if next.b.len() > next.a.len() { // otherwise the following lines were only rewritten
			rivals = x.linesIn(next.b, section)
		}
	}
	if k.relation == unpaired || k.a.to != c.old.from || len(rivals) > 0 || x.isAmbiguous(i) {
		return Outcome{Obstacle: Conflict, Present: append(x.linesIn(k.b, section), rivals...)}
	}
	above := x.now[k.b.to-1]
	if !above.acceptsTextBelow() || above.isRow != x.sent[i].isRow {
		return Outcome{Obstacle: Conflict, Present: x.linesIn(k.b, section)}
	}
	e := Edit{Place: above.place(), Old: above.source, New: c.sources, Inserts: true}
	switch {
	case !above.isText():
		e.Line, e.Old = -1, ""
	case above.isHeader():
		e.Line++
		e.Old = above.entry.Lines[e.Line]
	}
	return Outcome{Edits: []Edit{e}, Result: c.sources}
}

// resolveReplacement returns the outcome of c, which replaces or deletes lines.
func (x *resolver) resolveReplacement(c Change) Outcome {
	first, last := x.blockOf[c.old.from], x.blockOf[c.old.to-1]
	old, k := x.sent[c.old.from], x.blocks[first]
	present := span{k.b.from, x.blocks[last].b.to}
	conflict := Outcome{Obstacle: Conflict, Present: x.linesIn(present, old.section)}
	isIntact := !slices.ContainsFunc(x.blocks[first:last+1], func(k block) bool { return k.relation != same })
	isEditedLine := k.relation == edited && k.a == c.old && k.a.len() == 1 && k.b.len() == 1
	switch {
	case isIntact && slices.ContainsFunc(indexesIn(c.old), x.isAmbiguous):
		return conflict
	case isIntact:
		return x.replace(c.old, present, c.sources)
	case c.Kind == Deleted && len(conflict.Present) == 0 && x.inNow[old.source] < x.inSent[old.source]:
		return Outcome{IsDone: true}
	case c.Kind != Deleted && containsRun(x.changedLines(first, last, old.section), c.sources):
		return Outcome{IsDone: true}
	case !isEditedLine || len(c.sources) != 1:
		return conflict
	}
	mine := x.now[present.from].source
	merged, ok := mergeWords(old.source, mine, c.sources[0])
	switch {
	case !ok:
		return conflict
	case merged == mine:
		return Outcome{IsDone: true}
	}
	return x.replace(c.old, present, []string{merged})
}

// replace returns the outcome that replaces the present lines in s with sources.
// They correspond to the sent lines in old.
func (x *resolver) replace(old, s span, sources []string) Outcome {
	o := Outcome{Result: sources}
	for n, l := range x.now[s.from:s.to] {
		was := x.sent[old.from+n]
		if !l.isOwn() || l.isFact() != was.isFact() || l.entry.Kind != was.entry.Kind {
			return Outcome{Obstacle: Conflict, Present: x.linesIn(s, was.section)}
		}
		o.Edits = append(o.Edits, Edit{Place: l.place(), Old: l.source})
	}
	o.Edits[0].New = sources
	return o
}
