package editor

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/tui/internal/text"
)

// A Query is a text to find. Its case is ignored.
type Query struct {
	Text       string
	WholeWords bool // a match may not start or end within a word
}

// finder returns a function that lists the byte ranges of q's matches in a line.
func (q Query) finder() func(line string) [][]int {
	pattern := queryPattern(q.Text)
	return func(line string) [][]int {
		return slices.DeleteFunc(pattern.FindAllStringIndex(line, -1), func(at []int) bool {
			return q.Text == "" || (q.WholeWords && (isWithinWord(line, at[0]) || isWithinWord(line, at[1])))
		})
	}
}

// replacementFor returns the text to put in place of matched. If q is in lower case, a
// leading capital is kept, unless the first word of replacement has capitals of its own.
func (q Query) replacementFor(matched, replacement string) string {
	initial, _ := utf8.DecodeRuneInString(matched)
	firstWord, _, _ := strings.Cut(replacement, " ")
	if unicode.IsUpper(initial) && !strings.ContainsFunc(q.Text+firstWord, unicode.IsUpper) {
		return text.Capitalise(replacement)
	}
	return replacement
}

// isWithinWord reports whether the byte offset in line is between two letters or digits.
func isWithinWord(line string, offset int) bool {
	before, _ := utf8.DecodeLastRuneInString(line[:offset])
	after, _ := utf8.DecodeRuneInString(line[offset:])
	return isWordRune(before) && isWordRune(after)
}

func isWordRune(r rune) bool { return unicode.In(r, unicode.L, unicode.M, unicode.N) }

// A match is an occurrence of a query within one row.
type match struct{ from, to position }

// queryPattern returns a regular expression that matches the query literally,
// ignoring case.
func queryPattern(query string) *regexp.Regexp {
	return regexp.MustCompile("(?i)" + regexp.QuoteMeta(query))
}

// findAllMatches returns the occurrences of query in order. An empty query has none.
func (b *Buffer) findAllMatches(query Query) (found []match) {
	find := query.finder()
	for i, r := range b.rows {
		for _, at := range find(r.text) {
			found = append(found, match{position{i, at[0]}, position{i, at[1]}})
		}
	}
	return found
}

// Find selects an occurrence of the query. It returns the index
// of that occurrence and the number of occurrences, which may be 0.
//
// direction is 1 for the next occurrence, -1 for the previous one, and 0 for
// the first from the start of the selection. The search wraps around.
func (b *Buffer) Find(query Query, direction int) (index, count int) {
	found := b.findAllMatches(query)
	start, _ := b.selection()
	if len(found) == 0 {
		b.placeCursor(start)
		return 0, 0
	}
	index, selected := slices.BinarySearchFunc(found, start, func(m match, p position) int { return m.from.compare(p) })
	if direction < 0 || selected {
		index += direction
	}
	index = (index + len(found)) % len(found)
	b.placeCursor(found[index].to)
	b.anchor, b.selecting = found[index].from, true
	return index, len(found)
}

// Replace replaces the selected match of query, and puts the cursor after it. A
// passage that the program generated then counts as reworded by the secretary.
// ok is false if no match is selected, or it cannot be edited, as in the
// passage about an open vote or the mark of a private note.
func (b *Buffer) Replace(query Query, replacement string) (ok bool) {
	from, to := b.selection()
	r := b.cursorRow()
	isFixed := (r.origin == generated && !r.canReword()) || (r.private && from.col < noteMarkEnd(r.text))
	if isFixed || !slices.Contains(b.findAllMatches(query), match{from, to}) {
		return false
	}
	// A reworded line shows its markup, so count occurrences instead of bytes.
	find := query.finder()
	earlier := slices.IndexFunc(find(r.text), func(at []int) bool { return at[0] == from.col })
	replaced := false
	b.editWithUndo(complete, func() {
		b.makeEntryEditableAtRow(from.row)
		line := b.rows[from.row].text
		found := find(line)
		b.placeCursor(b.endOfRow(from.row))
		replaced = earlier < len(found)
		if replaced {
			start, end := found[earlier][0], found[earlier][1]
			replacement = query.replacementFor(line[start:end], replacement)
			b.rows[from.row].text = line[:start] + replacement + line[end:]
			b.placeCursor(position{from.row, start + len(replacement)})
		}
	})
	return replaced
}

// ReplaceIn returns s with every match of q replaced.
func (q Query) ReplaceIn(s, replacement string) string {
	return q.replaceAt(s, q.finder()(s), replacement)
}

// replaceAt returns s with the given matches of q replaced.
func (q Query) replaceAt(s string, matches [][]int, replacement string) string {
	for _, at := range slices.Backward(matches) {
		s = s[:at[0]] + q.replacementFor(s[at[0]:at[1]], replacement) + s[at[1]:]
	}
	return s
}

// ReplaceAll replaces every match of query in one step, and returns their number. It spares
// the stationery, passages that are locked or left out, and the "//" of a private note with any
// list marker before it, because the note would otherwise be recorded.
//
// A generated passage with a match becomes a rewording, unless that match is within the
// replacement, as after its source has changed. rewordedEntries is the number of those passages,
// other than actions and decisions, which are corrected.
func (b *Buffer) ReplaceAll(query Query, replacement string) (count, rewordedEntries int) {
	find, findReplaced := query.finder(), Query{Text: replacement}.finder()
	pending := func(r row, isGenerated bool) [][]int {
		return slices.DeleteFunc(find(r.text), func(at []int) bool {
			covers := func(done []int) bool { return done[0] <= at[0] && at[1] <= done[1] }
			isDone := r.text[at[0]:at[1]] == replacement || (len(replacement) > len(query.Text) &&
				slices.ContainsFunc(findReplaced(r.text), covers))
			return (isGenerated && isDone) || (r.private && at[0] < noteMarkEnd(r.text))
		})
	}
	b.editWithUndo(complete, func() {
		before := slices.Clone(b.rows)
		for i, old := range before {
			isGenerated := old.origin == generated && !old.isFact()
			// The caller replaces in the details. The official masthead must survive a change of "Xã" or "Nam".
			isDetail := old.editsDetails() && old.key != meeting.PlaceDateKey
			isSpared := old.onlyRepeats() || old.whyFixed() != nil || isDetail
			if isSpared || len(pending(old, isGenerated)) == 0 {
				continue
			}
			if b.makeEntryEditableAtRow(i) && isGenerated {
				rewordedEntries++
			}
			matches := pending(b.rows[i], isGenerated)
			b.rows[i].text, count = query.replaceAt(b.rows[i].text, matches, replacement), count+len(matches)
		}
		b.placeCursor(b.endOfRow(b.cursor.row))
	})
	return count, rewordedEntries
}
