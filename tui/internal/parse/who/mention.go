package who

import (
	"slices"
	"strings"
	"sync"

	"thuky/meeting/lazy"
)

// separator matches the punctuation or conjunction between the names of a list.
var separator = lazy.Regexp(`(?i)\s*[,;+/]\s*(?:(?:và|and)\s+)?|\s+(?:và|va|and|&)\s+`)

// Split returns a match for each name in list, such as "Ann, Bo and Cy". A name may itself have a
// separator. A part that names nobody has only its Start and End, and may be empty.
func (d *Directory) Split(list string) (parts []Match) {
	const longestRun = 4 // parts
	isInName := func(gap []int) bool {
		before := list[:gap[0]]
		isInBrackets := strings.Count(before, "(") > strings.Count(before, ")")
		return isInBrackets || (list[gap[0]:gap[1]] == "/" && !endsInName(before))
	}
	gaps := append(slices.DeleteFunc(separator().FindAllStringIndex(list, -1), isInName), []int{len(list), len(list)})
	for start := 0; len(gaps) > 0; {
		last := min(longestRun, len(gaps)) - 1
		m := d.Find(list[start:gaps[last][0]])
		for ; last > 0 && !isOneName(m); m = d.Find(list[start:gaps[last][0]]) {
			last--
		}

		m.Start, m.End = start, gaps[last][0]
		if list[m.Start:m.End] == "All" { // everybody, and not Allen
			m = Match{Start: m.Start, End: m.End}
		}
		parts, start, gaps = append(parts, m), gaps[last][1], gaps[last+1:]
	}
	return parts
}

// endsInName reports whether a slash after text may start another name, as in "Eric/Dora". It does not in
// "đ/c Hà" or "Tổ 1/2".
func endsInName(text string) bool {
	words := split(text)
	return words != nil && words[len(words)-1].hasCapital() && !words[len(words)-1].isLetter()
}

// isOneName reports whether m, whose words have a separator, is surely not a list.
func isOneName(m Match) bool {
	return m.Only(Sure) != nil || (m.Only(Partial) != nil && separator().MatchString(m.Entries[0].Name))
}

// Leading returns the match for the longest name that starts line. The start of a word does not count, nor
// does the start of a longer name, as "Dev" is in "Dev Patel" and "TAND" in "TAND khu vực 3".
func (d *Directory) Leading(line string) Match {
	words := split(line)
	if words == nil {
		return Match{}
	}
	return d.leading(line, words, slices.ContainsFunc(words, word.hasAccents))
}

func (d *Directory) leading(line string, words []word, hasAccents bool) Match {
	hits := identifying(d.hits(words[:min(len(words), mostWords)], query{inProse: true, hasAccents: hasAccents}))

	// A name that was typed earlier, such as "Cllr Quill", does not hide a listed one.
	if slices.ContainsFunc(hits, func(h hit) bool { return !h.entry.IsOutsider && h.length() > 1 }) {
		hits = slices.DeleteFunc(hits, func(h hit) bool { return h.entry.IsOutsider })
	}

	length := 0
	for _, h := range hits {
		length = max(length, h.length())
	}
	return bestMatch(line, words[:length], slices.DeleteFunc(hits, func(h hit) bool { return h.length() < length }))
}

// placeWords returns the words with which the name of a branch goes on.
var placeWords = sync.OnceValue(func() phrases {
	return newPhrases("khu vực, huyện, xã, phường, quận, thành phố, tp, thị xã, thị trấn, tỉnh, số, cơ sở, " +
		"chi nhánh, phân hiệu, cấp")
})

// fitInProse returns the fit of h, which has been judged as if no other words followed it.
func (d *Directory) fitInProse(q *query, h hit) Fit {
	typed, rest := q.words[:h.typed], q.words[h.typed:]
	isWhole := h.rank == inFull && h.initials == 0
	switch {
	case h.fit <= Similar, h.entry.IsOutsider && !isWhole:
		return None
	case len(rest) > 0 && (rest[0].key == "jr" || rest[0].key == "sr"):
		return None
	case isWhole:
		return h.fit
	case len(rest) > 0 && continuesName(rest, h.isPerson):
		return None
	case h.way == ByInitials:
		return sureIf(h.isPerson && typed[0].isCapitals && h.from == 0)
	case h.fit == Partial:
		return None
	case h.isPerson && (h.skipped > 0 || h.initials > 0): // not "A hall" for Ann Hall
		return min(h.fit, sureIf(typed[len(typed)-1].hasCapital()))
	case h.isPerson, h.by == ByOffice:
		return h.fit
	}
	return fitOfOrganisationInProse(typed, h)
}

// fitOfOrganisationInProse returns the fit of a part of the name of an organisation. "Tổ chức hội nghị" starts
// with a verb, and not with Vụ Tổ chức cán bộ.
func fitOfOrganisationInProse(typed []word, h hit) Fit {
	const clearLength = 3 // "Sở Giáo dục"
	switch {
	case typed[len(typed)-1].isSmall, typed[len(typed)-1].isLetter():
		return None
	case h.from == 0 && (h.initials > 0 || len(typed) >= clearLength):
		return Sure
	case len(typed) > 1 || typed[0].isCapitals:
		return Likely
	}
	return None
}

func sureIf(isTrue bool) Fit {
	if isTrue {
		return Sure
	}
	return None
}

// continuesName reports whether rest, which follows a part of a name, makes it another name.
func continuesName(rest []word, isPerson bool) bool {
	next := rest[0]
	switch {
	case next.isAfterMark() && next.gap != "-":
		return false
	case next.hasCapital(), next.gap == "-":
		return true
	}
	return !isPerson && (placeWords().lengthAtStart(rest) > 0 || strings.Trim(next.key, "0123456789") == "")
}

// Mentions returns the names in line, in order. It leaves out a part of a person's name that may be an
// ordinary word or belong to somebody else, as "Birch" does in "Tom Birch".
func (d *Directory) Mentions(line string) (mentions []Match) {
	words := split(line)
	hasAccents := slices.ContainsFunc(words, word.hasAccents)
	for at := 0; at < len(words); at++ {
		m := d.leading(line, words[at:], hasAccents)
		if m.Fit == None {
			continue
		}

		end := at + 1
		for end < len(words) && words[end].start < m.End {
			end++
		}
		if d.standsOut(m, words, at, end) {
			mentions, at = append(mentions, m), end-1
		}
	}
	return mentions
}

// standsOut reports whether m, the match for words[at:end], is not just a part of other words.
func (d *Directory) standsOut(m Match, words []word, at, end int) bool {
	isDividedAt := func(i int) bool {
		if i == 0 || i == len(words) {
			return true
		}
		return words[i].isAfterMark() || words[i].isConjunction() || words[i-1].isConjunction()
	}
	isOneWord := end-at == 1

	switch {
	case isDividedAt(at) && isDividedAt(end), m.HasTitle, m.IsWhole && (!isOneWord || words[at].isCapitals):
		return true
	case m.Entries[0].IsOrganisation:
		return words[at].hasCapital() || !slices.ContainsFunc(words, word.hasCapital)
	case d.isVietnamese && isOneWord && at == 0: // "Bảo hiểm xã hội"
		return false
	}
	return words[at].hasCapital() && (isDividedAt(at) || !words[at-1].hasCapital())
}

// Cut divides line into the longest run of whole words that names somebody, and the other words. Both are
// empty if line names nobody. It suits a search such as "gus arrives", which has no capitals to go by.
func (d *Directory) Cut(line string) (named, rest string) {
	const longest = 8 // words
	words := strings.Fields(line)
	if len(words) > longest {
		return "", ""
	}

	for from := range words {
		for to := from + 1; to <= len(words); to++ {
			run := strings.Join(words[from:to], " ")
			if len(run) <= len(named) {
				continue
			}
			if m := d.Find(run); m.Fit >= Possible && (m.isRunOfWords || m.Fit == Sure) && m.By != ByOffice {
				named, rest = run, strings.Join(slices.Concat(words[:from], words[to:]), " ")
			}
		}
	}
	return named, rest
}
