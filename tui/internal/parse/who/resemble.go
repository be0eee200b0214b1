package who

import (
	"strings"

	"thuky/meeting/name"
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

	queries := d.queries(words, query{})
	bare := queries[len(queries)-1].words // without titles
	if len(words) < 2 {
		return found
	}
	for _, isExact := range []bool{true, false} {
		for _, s := range d.spellings {
			if s.by == ByName && s.isPerson && !s.isLiteral && d.sharesName(bare, s.words, isExact) {
				add(s.entry)
			}
		}
	}
	return found
}

// sharesName reports whether typed and listed, the words of two names, may name one person. Unless isExact is
// true, an English surname may be misspelt or cut short.
func (d *Directory) sharesName(typed, listed []word, isExact bool) bool {
	if len(listed) < 2 {
		return false
	}

	last, listedLast := typed[len(typed)-1], listed[len(listed)-1]
	switch {
	case d.isVietnamese: // "Trần Văn Bảo" for Trần Quốc Bảo
		return len(typed) > 1 && typed[0].folded == listed[0].folded && last.folded == listedLast.folded
	case isExact: // "Liz Turner" for Elizabeth Turner
		return last.key == listedLast.key
	}
	// "Bob M" or "Bob McLeod" for Robert MacLeod, but not "Sam Ball" for Tom Hall.
	isMisspelt := last.key[0] == listedLast.key[0] && name.Slipped(listedLast.key, last.key)
	return isMisspelt || strings.HasPrefix(listedLast.key, last.key)
}
