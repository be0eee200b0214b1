package agendatext

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// A Head holds the first lines of an agenda, above its items. A tab separates the cells of a line.
//
// Its methods guess the meeting's details, the likeliest first. Unlike [Details], a guess is often
// wrong. A form may offer it, but must never be filled with it.
type Head []string

// A Guess is a value that a [Head] may give for a detail of the meeting.
type Guess[T comparable] struct {
	Value T
	Lines []int // the indexes of the lines that give it, in the Head and in [Draft.Lines]

	weight int // a likelier guess has more
}

// The limits of guessing.
const (
	mostHeadLines = 60
	mostHeadBytes = 1000 // in a line or a passage
	mostGuesses   = 3    // for one detail
)

// head returns the head of the agenda, whose first lines up to the index first are above its items.
func (d *Draft) head(lines []Line, first int) (h Head) {
	for i, r := range d.rows[:min(d.endOfHead(first), mostHeadLines)] {
		cells := strings.Join(filledParts(r), "\t")
		if lines[i].Role == AsColumns {
			cells = ""
		}
		h = append(h, strings.ToValidUTF8(cells[:min(len(cells), mostHeadBytes)], ""))
	}
	return h
}

// endOfHead returns the index of the row after the head. That is first, the index of the first item, unless
// a numbered list starts later and no usual business precedes it. A line such as "6 pm Regular meeting"
// or "1) Purpose: to elect a board" is easily taken for an item.
func (d *Draft) endOfHead(first int) int {
	for i, r := range d.rows[first:] {
		caption, _ := cutCaption(r.source)
		switch {
		case r.isLabelled() && r.previous == nil && caption == "":
			return first + i
		case r.isTakenAsItem() && caption == "" && meeting.ItemTypeOf(r.title) != meeting.Other:
			return first
		}
	}
	return first
}

// likeliest returns the first few distinct guesses, by their weights and then in their order.
func likeliest[T comparable](guesses []Guess[T]) (best []Guess[T]) {
	slices.SortStableFunc(guesses, func(a, b Guess[T]) int { return cmp.Compare(b.weight, a.weight) })
	for _, g := range guesses {
		isRepeated := slices.ContainsFunc(best, func(other Guess[T]) bool { return other.Value == g.Value })
		if !isRepeated && len(best) < mostGuesses {
			best = append(best, g)
		}
	}
	return best
}

// likeliestNames is like [likeliest], but also leaves out a name that only repeats a part of a likelier one.
// A guess with the weight lastResort counts only if it is the likeliest.
func likeliestNames(guesses []Guess[string], lastResort int) []Guess[string] {
	slices.SortStableFunc(guesses, func(a, b Guess[string]) int { return cmp.Compare(b.weight, a.weight) })

	var distinct []Guess[string]
	for _, g := range guesses {
		words := strings.TrimPrefix(name.Search(g.Value), "the ")
		isPart := func(other Guess[string]) bool { return strings.Contains(name.Search(other.Value), words) }
		isWanted := distinct == nil || (g.weight != lastResort && len(distinct) < mostGuesses)
		if words != "" && isWanted && !slices.ContainsFunc(distinct, isPart) {
			distinct = append(distinct, g)
		}
	}
	return distinct
}

// A passage is a cell of a head, or several lines over which one sentence or name runs.
type passage struct {
	text  string
	lines []int // indexes into the Head
}

// guess returns value as a guess from p.
func (p passage) guess(value string, weight int) Guess[string] {
	return Guess[string]{Value: value, Lines: p.lines, weight: weight}
}

// joinedTo returns p with the passage that continues it.
func (p passage) joinedTo(next passage) passage {
	return passage{p.text + " " + next.text, slices.Concat(p.lines, next.lines)}
}

// matches reports whether pattern matches the text of p, as converted by [search].
func (p passage) matches(pattern func() *regexp.Regexp) bool {
	return pattern().MatchString(search(p.text))
}

// styleMarks matches the marks of Markdown headings, emphasis and links.
var styleMarks = lazy.Regexp(`^[#>]+|\*+|__+|\]\(http[^)]*\)|[\[\]]`)

// cells returns each cell of h that has words, without its bullet, number and styles.
func (h Head) cells() (cells []passage) {
	for i, line := range h {
		for cell := range strings.SplitSeq(line, "\t") {
			_, cell = cutBullet(name.Normalize(styleMarks().ReplaceAllString(cell, "")))
			cell = sectionNumber().ReplaceAllString(cell, "")
			if name.Search(cell) != "" {
				cells = append(cells, passage{cell, []int{i}})
			}
		}
	}
	return cells
}

var (
	sectionNumber = lazy.Regexp(`^(?:\d|[IVX]{1,3})[.)] `)
	// openEnd matches the end of a line that cannot end a name or a sentence.
	openEnd = lazy.Regexp(`(?i)(?:^| )(?:&|and|of|the|at|in|on|và|tại|của)$`)
	// freshStart matches the start of a sentence, or a label.
	freshStart = lazy.Regexp(`^(?:(?:We|The|You|Please|This|All|Any|If|Members|AGENDA|Agenda)\b|[\pL /]{2,30}:)`)
	// linkWords may be in lower case within an English name.
	linkWords = []string{"of", "the", "and", "for", "upon", "&"}
)

// passages returns the cells of h, with those joined that a wrapped sentence or name runs over.
func (h Head) passages() (passages []passage) {
	for _, cell := range h.cells() {
		last := len(passages) - 1
		if last >= 0 && passages[last].runsOnInto(cell) {
			passages[last] = passages[last].joinedTo(cell)
		} else {
			passages = append(passages, cell)
		}
	}
	return passages
}

// runsOnInto reports whether next, the line below p, continues it.
func (p passage) runsOnInto(next passage) bool {
	switch {
	case len(p.text) > mostHeadBytes, slices.Contains(p.lines, next.lines[0]):
		return false
	case openEnd().MatchString(p.text): // "Harbours, Fisheries &"
		return true
	case freshStart().MatchString(next.text), strings.HasSuffix(p.text, ":"):
		return false
	case startsWith(next.text, unicode.IsLower):
		return true
	case capitalsOnly(next.text) && !capitalsOnly(p.text): // a heading
		return false
	}
	return p.isProse() && !strings.ContainsAny(p.text[len(p.text)-1:], ".!?)")
}

// capitalsOnly reports whether s has a capital and no letter in lower case.
func capitalsOnly(s string) bool { return s == strings.ToUpper(s) && s != strings.ToLower(s) }

// isProse reports whether p is an English sentence, and not a heading.
func (p passage) isProse() bool {
	const mostInHeading = 2 // words in lower case, as in "Agenda for the 14th ordinary meeting"

	plain := 0
	for word := range strings.FieldsSeq(p.text) {
		if startsWith(word, unicode.IsLower) && !slices.Contains(linkWords, word) {
			plain++
		}
	}
	return !isVietnamese(p.text) && (plain > mostInHeading || p.matches(summonsVerb))
}

// summonsVerb matches the words that call a meeting, as converted by name.Search.
var summonsVerb = lazy.Regexp(`\b(?:be held|being held|will hold|t(?:ake|akes|aking|ook) place|will meet|` +
	`will convene|hereby|summoned|invited to|to chuc|dien ra|khai mac|kinh moi)\b`)

// labelledValues returns the value of each cell whose label matches, as converted by name.Search. A
// label alone has its value in the next cell, unless that has a label too.
func labelledValues(cells []passage, label func() *regexp.Regexp) (values []passage) {
	for i, cell := range cells {
		caption, value, _ := strings.Cut(cell.text, ":")
		value = strings.TrimSpace(value)
		switch {
		case !label().MatchString(name.Search(caption)):
		case value != "":
			values = append(values, passage{value, cell.lines})
		case i+1 < len(cells) && !isCaptioned(cells[i+1].text):
			values = append(values, passage{cells[i+1].text, slices.Concat(cell.lines, cells[i+1].lines)})
		}
	}
	return values
}

// isCaptioned reports whether line starts with a label, or only names the document.
func isCaptioned(line string) bool {
	caption, _, hasColon := strings.Cut(line, ":")
	return (hasColon && !strings.ContainsFunc(caption, unicode.IsDigit)) || documentName().MatchString(line)
}

// before returns s up to the first match of end, without the punctuation there.
func before(s string, end func() *regexp.Regexp) string {
	return strings.TrimRight(end().Split(s, 2)[0], " ,;:.-–—")
}
