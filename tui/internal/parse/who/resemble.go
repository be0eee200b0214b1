package who

import (
	"slices"
	"strings"

	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// Resembling returns the listed people whom the new name called may stand for, best first. They are those whom it
// fits at all, as "Mrs Holt" fits Ben Holt, and those who share the parts of it that a nickname or a slip keeps.
// The result leaves out anybody who is listed under that very name.
func (d *Directory) Resembling(called string) (found []*Entry) {
	called, _ = CutPost(called)
	words := split(called)
	if words == nil || len(words) > mostWords {
		return nil
	}

	isSeen := map[*Entry]bool{}
	add := func(e *Entry) {
		if e.IsInMeeting && !e.IsOutsider && !isSeen[e] {
			found = append(found, e)
		}
		isSeen[e] = true
	}

	hits := d.hitsOfAll(words)
	for _, h := range hits {
		isSeen[h.entry] = isSeen[h.entry] || (h.fit == Sure && h.rank <= inFull)
	}
	for _, h := range hits {
		if h.fit >= Related && h.by == ByName {
			add(h.entry)
		}
	}

	if len(words) < 2 {
		return found
	}

	queries := d.queries(words, query{})
	bare := queries[len(queries)-1]
	for _, isExact := range []bool{true, false} {
		for _, s := range d.spellings {
			isName := s.by == ByName && s.isPerson && !s.isLiteral && len(s.words) > 1
			if isName && d.sharesName(bare, s.words, isExact) {
				add(s.entry)
			}
		}
	}
	return found
}

// sharesName reports whether q and the words of listed may name one person. Unless isExact is true, an English
// surname may be misspelt or cut short.
func (d *Directory) sharesName(q query, listed []word, isExact bool) bool {
	if d.isVietnamese {
		return sharesVietnameseName(q, listed)
	}

	last, surname := q.words[len(q.words)-1].key, listed[len(listed)-1].key
	if isExact { // "Liz Turner" or "Elizabeth Turner-Webb" for Elizabeth Turner
		return slices.ContainsFunc(q.words, func(w word) bool { return w.key == surname })
	}

	// "Bob M", "Bob McLeod" or "Robert McCloud" for Robert MacLeod, but not "Sam Ball" for Tom Hall.
	hasGivenName := len(q.words) > 1 && q.words[0].key == listed[0].key
	return last[0] == surname[0] && (hasGivenName || strings.HasPrefix(surname, last) || name.Slipped(surname, last))
}

// sharesVietnameseName reports whether q has the given name of listed, and a further sign of that person. The given
// name alone is too common.
func sharesVietnameseName(q query, listed []word) bool {
	typed, given := q.words, listed[len(listed)-1]
	switch n := len(typed); {
	case q.title.length > 0 && typed[0].folded == given.folded: // "Cô Hà Kế Toán" for Phạm Thu Hà
		return true
	case n < 2, typed[n-1].folded != given.folded:
		return false
	case typed[0].folded == listed[0].folded: // "Phạm Thanh Hà"
		return true
	default: // "Nguyễn Thu Hà", but not for a middle name as common as Thị
		return typed[n-2].folded == listed[len(listed)-2].folded && sexOfMiddleName(typed) == unknownSex
	}
}

// HasFurtherPerson reports whether line names a person after a comma or a similar mark, as "Gus, Flora" and
// "Teller: Gus" do. Such a line is not one new name with its post.
func (d *Directory) HasFurtherPerson(line string) bool {
	const usualLength = 3 // the words of a Vietnamese name; "Hà Nam" is a place
	words := split(line)
	if len(words) > mostWords {
		return false
	}

	isListed := func(h hit) bool { return h.isPerson && h.by == ByName && h.fit == Sure }
	for end, at := len(words), len(words)-1; at > 0; at-- {
		if !words[at].isApart() {
			continue
		}
		part, text := words[at:end], line[words[at].start:words[end-1].end]
		isNewName := d.isVietnamese && len(part) >= usualLength && roster.IsPersonName(text)
		if isNewName || slices.ContainsFunc(d.hitsOfAll(part), isListed) {
			return true
		}
		end = at
	}
	return false
}
