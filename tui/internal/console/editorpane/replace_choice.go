package editorpane

import (
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/text"
)

// A change is one row of the preview of Replace all. Equal texts in a group share their row.
type change struct {
	group lang.Text
	was   string
}

// An offer is a change with all that its tick replaces. The first effect is its own.
type offer struct {
	change
	effects []effect
	notes   []string // the notes on corrected words that the minutes would gain
}

// An effect is a text before and after a replacement.
type effect struct{ was, now string }

// A replacement is one use of Replace all.
type replacement struct {
	query  editor.Query
	with   string
	isTerm bool // it concerns the program's own words too
}

// A chooser makes the ticked changes of a replacement in the texts that it is given, and lists all
// changes that it meets. So the preview and the write come from the same code.
type chooser struct {
	replacement
	find     func(line string) [][]int
	isTicked func(change) bool
	offers   []offer
	offerAt  map[change]int // indexes of offers
	names    name.Index[source]
	motions  []source
	causes   []cause
	replaced int // the number of ticked matches so far
}

// A cause is a ticked change, with the new form of a text that it helps to change.
type cause struct {
	change
	now string
}

// A source is a name, or a line of a motion. Its copies in later texts follow its tick.
type source struct {
	change
	words string
	find  func(line string) [][]int
}

// rewrite returns s, a text in the given group, with its ticked matches replaced.
func (ch *chooser) rewrite(group lang.Text, s string) string {
	matches, own := ch.find(s), change{group, s}
	if len(matches) == 0 {
		return s
	}

	var ticked [][]int
	var owners []change
	byOwner, copies := map[change][][]int{}, ch.copiesIn(own)
	for _, at := range matches {
		owner := ownerOf(own, at, copies)
		if byOwner[owner] == nil {
			owners = append(owners, owner)
		}
		byOwner[owner] = append(byOwner[owner], at)
		if ch.isTicked(owner) {
			ticked = append(ticked, at)
		}
	}

	now := ch.query.ReplaceAt(s, ticked, ch.with)
	recorded := name.NormalizeText(now)
	mayBeVotedOn := group != text.ReplaceOwnText && group != text.ReplaceTerms // only such words get a note
	for _, owner := range owners {
		ch.offer(owner, effect{s, ch.query.ReplaceAt(s, byOwner[owner], ch.with)})
		if mayBeVotedOn && ch.isTicked(owner) {
			ch.causes = append(ch.causes, cause{owner, recorded})
		}
	}
	ch.replaced += len(ticked)
	return now
}

// rewriteField is like rewrite for a field of the record, which has no spare spaces and must not
// become empty.
func (ch *chooser) rewriteField(group lang.Text, s string) string {
	if strings.TrimSpace(ch.query.ReplaceAt(s, ch.find(s), ch.with)) == "" {
		return s
	}
	if now := ch.rewrite(group, s); now != s {
		return name.NormalizeText(now)
	}
	return s
}

// rewriteSource is like rewriteField for a name or a motion, which later texts may copy.
func (ch *chooser) rewriteSource(group lang.Text, s string) string {
	now, own := ch.rewriteField(group, s), change{group, s}
	if _, isOffered := ch.offerAt[own]; !isOffered {
		return now
	}

	for line := range strings.Lines(s) {
		words := strings.Trim(line, ".;- \n")
		copied := source{own, words, editor.Query{Text: words, WholeWords: true}.Finder()}
		if group == text.ReplaceNames {
			ch.names.Add(words, copied)
		} else {
			ch.motions = append(ch.motions, copied)
		}
	}
	return now
}

// A sourceCopy is a place where a text repeats a source.
type sourceCopy struct {
	source
	start, end int // in bytes
}

// copiesIn returns the places where the text of own repeats a source of another group, names first.
func (ch *chooser) copiesIn(own change) (copies []sourceCopy) {
	for _, s := range append(ch.names.In(own.was), ch.motions...) {
		if s.group == own.group {
			continue
		}
		for _, at := range s.find(own.was) {
			if s.group != text.ReplaceNames || own.was[at[0]:at[1]] == s.words { // a name keeps its capitals
				copies = append(copies, sourceCopy{s, at[0], at[1]})
			}
		}
	}
	return copies
}

// ownerOf returns the change whose tick decides the match at in the text of own, which has the given
// copies. That is the longest name around the match, or else a motion, or else own.
func ownerOf(own change, at []int, copies []sourceCopy) change {
	owner := source{change: own}
	for _, c := range copies {
		if at[0] < c.start || c.end < at[1] {
			continue
		}
		if owner.words == "" || (c.group == owner.group && len(c.words) > len(owner.words)) {
			owner = c.source
		}
	}
	return owner.change
}

// offer adds e to the effects of c, unless it changes nothing.
func (ch *chooser) offer(c change, e effect) {
	switch at, isOffered := ch.offerAt[c]; {
	case e.was == e.now:
	case !isOffered:
		ch.offerAt[c] = len(ch.offers)
		ch.offers = append(ch.offers, offer{change: c, effects: []effect{e}})
	case !slices.Contains(ch.offers[at].effects, e):
		ch.offers[at].effects = append(ch.offers[at].effects, e)
	}
}
