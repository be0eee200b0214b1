package editor

import (
	"regexp"
	"slices"
)

// A match is an occurrence of a query within one row.
type match struct{ from, to position }

// queryPattern returns a pattern that matches query in any case.
func queryPattern(query string) *regexp.Regexp {
	return regexp.MustCompile("(?i)" + regexp.QuoteMeta(query))
}

// matches returns the occurrences of query in order. An empty query has none.
func (b *Buffer) matches(query string) (found []match) {
	if query == "" {
		return nil
	}
	pattern := queryPattern(query)
	for i, r := range b.rows {
		for _, at := range pattern.FindAllStringIndex(r.text, -1) {
			found = append(found, match{position{i, at[0]}, position{i, at[1]}})
		}
	}
	return found
}

// Find selects an occurrence of query, ignoring case: the first from the start of
// the selection if by is 0, the next if by is 1, and the previous if by is -1.
// The search wraps around. Find returns the index of that occurrence and their
// number, which is 0 if there are none.
func (b *Buffer) Find(query string, by int) (index, count int) {
	found := b.matches(query)
	start, _ := b.selection()
	if len(found) == 0 {
		b.placeCursor(start)
		return 0, 0
	}
	index, selected := slices.BinarySearchFunc(found, start, func(m match, p position) int { return m.from.compare(p) })
	if by < 0 || selected {
		index += by
	}
	index = (index + len(found)) % len(found)
	b.placeCursor(found[index].to)
	b.anchor, b.selecting = found[index].from, true
	return index, len(found)
}

// Replace replaces the occurrence of query that Find has selected, and puts the
// cursor after it. It rewords a generated entry to do so. It reports false if
// nothing was replaced, which is the case in an open vote.
func (b *Buffer) Replace(query, replacement string) bool {
	from, to := b.selection()
	r := b.current()
	if !slices.Contains(b.matches(query), match{from, to}) || (r.origin == generated && !r.canReword()) {
		return false
	}
	// A reworded line shows its markup, so count occurrences instead of bytes.
	pattern := queryPattern(query)
	earlier := len(pattern.FindAllString(r.text[:from.col], -1))
	replaced := false
	b.change(separate, func() {
		b.makeEditable(from.row)
		line := b.rows[from.row].text
		found := pattern.FindAllStringIndex(line, -1)
		b.placeCursor(b.endOf(from.row))
		replaced = earlier < len(found)
		if replaced {
			start, end := found[earlier][0], found[earlier][1]
			b.rows[from.row].text = line[:start] + replacement + line[end:]
			b.placeCursor(position{from.row, start + len(replacement)})
		}
	})
	return replaced
}

// ReplaceAll replaces every occurrence of query, except in open votes. It returns
// their number, and how many generated entries it had to reword.
func (b *Buffer) ReplaceAll(query, replacement string) (count, rewordedEntries int) {
	if len(b.matches(query)) == 0 {
		return 0, 0
	}
	pattern := queryPattern(query)
	b.change(separate, func() {
		for i := range b.rows {
			if pattern.MatchString(b.rows[i].text) && b.makeEditable(i) {
				rewordedEntries++
			}
			if r := &b.rows[i]; r.origin != generated {
				count += len(pattern.FindAllString(r.text, -1))
				r.text = pattern.ReplaceAllLiteralString(r.text, replacement)
			}
		}
		b.placeCursor(b.endOf(b.cursor.row))
	})
	return count, rewordedEntries
}

// makeEditable rewords the entry that has the row at index if it is generated and
// not an open vote. It reports whether it did.
func (b *Buffer) makeEditable(index int) bool {
	e := b.rows[index].entry
	if !e.canReword() {
		return false
	}
	from, _ := b.entryRange(index)
	copy(b.rows[from:], rewordedRows(e))
	return true
}
