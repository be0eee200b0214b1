package who

import (
	"slices"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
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
		if part := list[m.Start:m.End]; part == "All" || part == "Co" { // not Allen, nor Collins in "Reed & Co"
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

// HasOnlyNames reports whether each word of line starts a word of some entry, or line is one name with a
// typo. Unlike [Directory.Split], it needs no separators, and does not read a word as several initials.
func (d *Directory) HasOnlyNames(line string) bool {
	q := query{words: split(line)}
	if q.words == nil {
		return false
	}
	if q.isScatteredIn(&spelling{words: split(strings.Join(d.list.Names(), " "))}) {
		return true
	}

	d.build()
	hasTypedAccents := name.Marked(line) // "trắng" is a word, and no typo for Trang
	return slices.ContainsFunc(d.similarHits(q.words), func(h hit) bool {
		return h.initials == 0 && hasTypedAccents(h.entry.Name)
	})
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
	hits = longestHits(hits)
	if len(hits) == 0 {
		return Match{}
	}
	return bestMatch(line, words[:hits[0].length()], hits)
}

// longestHits removes all but the longest hits. A name that was typed earlier, such as "Cllr Quill", does not
// hide a listed one.
func longestHits(hits []hit) []hit {
	if slices.ContainsFunc(hits, func(h hit) bool { return !h.entry.IsOutsider && h.length() > 1 }) {
		hits = slices.DeleteFunc(hits, func(h hit) bool { return h.entry.IsOutsider })
	}

	length := 0
	for _, h := range hits {
		length = max(length, h.length())
	}
	return slices.DeleteFunc(hits, func(h hit) bool { return h.length() < length })
}

// Mentions returns the names in line, in order. It leaves out a part of a person's name that may be an
// ordinary word or belong to somebody else, as "Birch" does in "Tom Birch".
func (d *Directory) Mentions(line string) (mentions []Match) {
	words := d.terms.split(line)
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
