package who

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// A cover describes how the first typed words match the words of a spelling, in order.
type cover struct {
	typed    int // the number of typed words
	from, to int // the range of listed words

	skipped  int // listed words in that range that no typed word matches, apart from small ones
	cut      int // typed words that are only the start of a word
	initials int // typed words that are one or more initials

	startsWhole, endsWhole bool // the first or the last typed word is a whole word
}

// isContiguous reports whether c matches consecutive listed words, each in full or by its initial.
func (c cover) isContiguous() bool { return c.skipped == 0 && c.cut == 0 }

// spans reports whether c matches every word of s, in full or by its initial.
func (c cover) spans(s *spelling) bool {
	return c.from == 0 && c.to == len(s.words) && c.isContiguous()
}

// A step describes how the next typed words match the next listed words. The zero value means that
// they do not match.
type step struct {
	typed, listed int // numbers of words
	isInitials    bool
	isCut         bool
}

// A query holds the words of a name, without any title.
type query struct {
	words []word
	title title
	// lastOfTitle is the last word of the title, if there is one.
	lastOfTitle word
	isJunior    bool

	// inProse is true if other words may follow the name. No word is then cut short, and initials must
	// look like them.
	inProse bool
	// hasAccents is true if the line has accents, so that a word without any is meant to have none.
	hasAccents bool
}

// covers calls yield for each way in which the first words of q match words of s.
func (q *query) covers(s *spelling, yield func(cover)) {
	for from := range s.words {
		first := q.stepAt(s, 0, from)
		if first.typed == 0 {
			continue
		}

		c := cover{from: from, to: from, startsWhole: !first.isInitials && !first.isCut}.after(first, s, from)
		for ok := true; ok; c, ok = q.extend(s, c) {
			yield(c)
		}
	}
}

// after returns c extended by next, which starts at the listed word with the index at.
func (c cover) after(next step, s *spelling, at int) cover {
	for _, w := range s.words[c.to:at] {
		if !w.isSmall {
			c.skipped++
		}
	}
	if next.isInitials {
		c.initials++
	}
	if next.isCut {
		c.cut++
	}
	c.typed, c.to, c.endsWhole = c.typed+next.typed, at+next.listed, !next.isInitials && !next.isCut
	return c
}

// extend returns c extended by the next typed word, and reports whether that word matches a later
// word of s. It prefers a whole word or initials to the start of an earlier word.
func (q *query) extend(s *spelling, c cover) (cover, bool) {
	if c.typed == len(q.words) {
		return c, false
	}

	firstCut := -1
	for at := c.to; at < len(s.words); at++ {
		isDivided := s.words[at].isAfterMark() || s.words[at-1].isSmall
		if q.words[c.typed].isApart() && !isDivided { // "Hà, Bảo" is not Phạm Hà Bảo
			continue
		}
		switch next := q.stepAt(s, c.typed, at); {
		case next.isCut && firstCut < 0:
			firstCut = at
		case next.typed > 0 && !next.isCut:
			return c.after(next, s, at), true
		}
	}

	switch {
	case firstCut >= 0:
		return c.after(step{typed: 1, listed: 1, isCut: true}, s, firstCut), true
	case !s.isPerson && q.words[c.typed].isConjunction() && c.typed+1 < len(q.words):
		c.typed++ // "Kế hoạch và Tài chính" for "Kế hoạch - Tài chính"
		return q.extend(s, c)
	}
	return c, false
}

// stepAt returns the step that matches q.words[i] to s.words[at], or the zero step if they do not
// match.
func (q *query) stepAt(s *spelling, i, at int) step {
	typed, listed := q.words[i], s.words[at]
	if typed.key[0] != listed.key[0] {
		return step{}
	}
	if typed.is(listed.term) {
		return step{typed: 1, listed: 1}
	}

	if q.mayBeInitials(typed, s) {
		if n := lengthOfInitials(typed.term, s.words[at:]); n > 1 {
			return step{typed: 1, listed: n, isInitials: true}
		}
	}
	if listed.isCapitals && !s.isPerson { // the list has "UBND", and the line "Ủy ban nhân dân"
		if n := lengthOfInitials(listed.term, q.words[i:]); n > 1 {
			return step{typed: n, listed: 1}
		}
	}

	switch {
	case !typed.starts(listed.term):
		return step{}
	case typed.isLetter():
		return step{typed: 1, listed: 1, isInitials: true}
	case q.inProse:
		return step{}
	}
	return step{typed: 1, listed: 1, isCut: true}
}

// mayBeInitials reports whether typed may abbreviate several words of s. A short word with a
// vowel, such as "ha", is more often an ordinary word.
func (q *query) mayBeInitials(typed word, s *spelling) bool {
	const longEnough = 4 // "tand"
	switch {
	case typed.isCapitals, !typed.hasVowel():
		return true
	case q.inProse, s.isPerson, typed.hasAccents():
		return false
	}
	return len(typed.key) >= longEnough || (len(q.words) > 1 && !typed.hasCapital()) // "ca tinh"
}

// lengthOfInitials returns the number of leading words that short abbreviates, or 0 if it
// abbreviates none.
func lengthOfInitials(short *term, words []word) int {
	first, size := utf8.DecodeRuneInString(short.key)
	second, _ := utf8.DecodeRuneInString(short.key[size:])
	mayHaveSyllable := short.isCapitals || !short.hasVowel() || first == second // "TTra", "ttra"
	return spellOut(strings.ReplaceAll(short.folded, "đ", "Đ"), words, mayHaveSyllable)
}

// spellOut returns the number of leading words whose initials spell letters, or 0 if they do not.
// A small word may be left out. If mayHaveSyllable is true, letters may include more of the last
// word than its initial. A capital Đ in letters matches only đ.
func spellOut(letters string, words []word, mayHaveSyllable bool) int {
	if len(words) == 0 {
		return 0
	}
	w := words[0]

	rest, isInitial := strings.CutPrefix(letters, "Đ")
	isInitial = isInitial && strings.HasPrefix(w.folded, "đ")
	switch first, size := utf8.DecodeRuneInString(letters); {
	case w.isCapitals && strings.HasPrefix(letters, w.key): // "VPUBND"
		rest, isInitial = letters[len(w.key):], true
	case first != 'Đ':
		rest = letters[size:]
		isInitial = strings.HasPrefix(w.key, letters[:size]) || strings.HasPrefix(w.folded, letters[:size])
	}

	if isInitial && rest == "" {
		return 1
	}
	if isInitial {
		if n := spellOut(rest, words[1:], mayHaveSyllable); n > 0 {
			return n + 1
		}
	}
	if mayHaveSyllable && (strings.HasPrefix(w.key, letters) || strings.HasPrefix(w.folded, letters)) {
		return 1
	}
	if w.isSmall {
		if n := spellOut(letters, words[1:], mayHaveSyllable); n > 0 {
			return n + 1
		}
	}
	return 0
}

// isScatteredIn reports whether each word of q starts a word of s, in any order.
func (q *query) isScatteredIn(s *spelling) bool {
	return !slices.ContainsFunc(q.words, func(typed word) bool {
		return !slices.ContainsFunc(s.words, func(listed word) bool { return typed.starts(listed.term) })
	})
}

// letters returns the initial letters that the words of a spelling must include for q to match it.
func (q *query) letters() (set letterSet) {
	if q.inProse {
		return letterOf(q.words[0].key)
	}
	for _, w := range q.words {
		if !w.isConjunction() {
			set |= letterOf(w.key)
		}
	}
	return set
}
