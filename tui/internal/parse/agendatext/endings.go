package agendatext

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/lazy"
)

// An Ending is the end of an item's title, in brackets or after a dash. It may name the presenter.
type Ending struct {
	Item     Item
	Title    string // the rest of the title
	Words    string
	IsLikely bool // the item has no presenter, and Words could start a name
}

var (
	closingBrackets = lazy.Regexp(`^(.*?\pL.*?)[ ,.:–—-]*(?:\(((?:[^()]|\([^()]*\))+)\)|\[([^\[\]]+)\])$`)
	spacedDash      = lazy.Regexp(` -+ | – | ?— ?`)
)

// Endings returns the endings that have the same shape as that of the item on the given line. If
// that line has both shapes or neither, it returns those that name more presenters.
func (a Agenda) Endings(line int) []Ending {
	var bracketed, dashed []Ending
	for _, it := range a.Items {
		if match := closingBrackets().FindStringSubmatch(it.Name); match != nil {
			words := strings.TrimSpace(match[2] + match[3])
			isLikely := it.Lead == "" && startsWith(words, unicode.IsLetter)
			bracketed = append(bracketed, Ending{it, match[1], words, isLikely})
		}
		if title, words := cutAtDash(it.Name); title != "" && words != "" {
			dashed = append(dashed, Ending{it, title, words, it.Lead == "" && startsWith(words, unicode.IsUpper)})
		}
	}

	isOnLine := func(e Ending) bool { return e.Item.Line == line }
	prefersDash := slices.ContainsFunc(dashed, isOnLine)
	if prefersDash == slices.ContainsFunc(bracketed, isOnLine) {
		prefersDash = bracketed == nil || (dashed != nil && CountLikely(dashed) >= CountLikely(bracketed))
	}
	if prefersDash {
		return dashed
	}
	return bracketed
}

// CountLikely returns the number of endings that are likely to name a presenter.
func CountLikely(endings []Ending) (n int) {
	for _, e := range endings {
		if e.IsLikely {
			n++
		}
	}
	return n
}

// cutAtDash splits title at the first dash that a capital follows, or else at the last. A dash
// within brackets does not count. Both results are empty if there is none.
func cutAtDash(title string) (before, after string) {
	for _, at := range spacedDash().FindAllStringIndex(title, -1) {
		if strings.Count(title[:at[0]], "(") > strings.Count(title[:at[0]], ")") {
			continue
		}
		before, after = title[:at[0]], title[at[1]:]
		if startsWith(after, unicode.IsUpper) {
			break
		}
	}
	return before, after
}

// MoveToLead takes e from its item's title, and adds it to the item's presenters.
func (d *Draft) MoveToLead(e Ending) {
	moved := e.Item
	moved.addLead(e.Words)
	d.SetWords(e.Item, e.Title, moved.Lead)
}
