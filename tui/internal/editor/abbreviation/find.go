package abbreviation

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/who"
)

// The brackets, emphasis and punctuation that may come before and after a whole word.
const (
	opening = `([{*_`
	closing = `)]}*_.,;:!?…`
)

// A Place is an abbreviation in a line. InFull is Full with any capital that the place needs. Both are empty
// if the abbreviation is unexplained.
type Place struct {
	who.Abbreviation
	Entry
}

// Find returns the places in line that can be written out, in order: those of the entries of l, and the given
// listed names. If two overlap, the longer wins, and an entry wins a tie. No entry counts in a quotation, in a
// line wholly in capitals, or in its own definition.
func (l *List) Find(line string, names []who.Abbreviation) []Place {
	isLeft := func(p Place) bool { return p.IsQuotedIn(line) || p.isDefinedIn(line) }
	var places []Place
	if matches := l.matches(line); matches != nil && !isInCapitals(line) {
		places = slices.DeleteFunc(matches, isLeft)
	}
	for _, a := range names {
		places = append(places, Place{a, Entry{line[a.Start:a.End], a.InFull}})
	}
	if places == nil {
		return nil
	}

	slices.SortStableFunc(places, func(a, b Place) int { return (b.End - b.Start) - (a.End - a.Start) })
	places = withoutOverlaps(line, places)
	slices.SortFunc(places, func(a, b Place) int { return a.Start - b.Start })
	return places
}

// Unexplained returns the places of the words in line that are in capitals or have no vowel, in order. It leaves
// out those that l or the listed names explain, and any quotation or line that [List.Find] would skip.
func (l *List) Unexplained(line string, names []who.Abbreviation) []Place {
	if isInCapitals(line) {
		return nil
	}

	places := slices.Concat(l.Find(line, names), l.matches(line))
	for _, at := range wordStarts(line) {
		word, _, _ := strings.Cut(line[at:], " ")
		word = strings.TrimRight(word, closing)
		if !looksAbbreviated(word) {
			continue
		}
		p := Place{who.Abbreviation{Start: at, End: at + len(word)}, Entry{Short: shortFormOf(word)}}
		if !p.IsQuotedIn(line) {
			places = append(places, p)
		}
	}
	return slices.DeleteFunc(withoutOverlaps(line, places), func(p Place) bool { return p.Full != "" })
}

// matches returns every place in line at which whole words are an abbreviation of l. The places may overlap.
func (l *List) matches(line string) (places []Place) {
	if l == nil || l.longest == 0 {
		return nil
	}

	for _, at := range wordStarts(line) {
		for end := min(len(line), at+l.longest); end > at; end-- {
			if rest := strings.TrimLeft(line[end:], closing); rest != "" && rest[0] != ' ' {
				continue
			}
			e, ok := l.entryFor(line[at:end])
			if !ok {
				continue
			}

			p := Place{who.Abbreviation{Start: at, End: end, InFull: e.Full}, e}
			if e.Short != line[at:end] || l.isBeforeSentence(line[:at]) {
				p.InFull = name.Capitalise(e.Full)
			}
			if end == len(line) && strings.HasSuffix(line, ".") && !strings.HasSuffix(e.Full, ".") {
				p.InFull += "." // the stop of "TP." also ends the sentence
			}
			places = append(places, p)
		}
	}
	return places
}

// entryFor returns the entry for typed. Case and accents must agree, except that "Đv" also counts as "đv".
func (l *List) entryFor(typed string) (_ Entry, ok bool) {
	if l.fullForms[typed] == "" {
		typed = withoutFirstCapital(typed)
	}
	full, ok := l.fullForms[typed]
	return Entry{typed, full}, ok
}

// isBeforeSentence reports whether a sentence or a list item starts after before, the start of a line. The
// full stop of an entry such as "Ô." ends no sentence.
func (l *List) isBeforeSentence(before string) bool {
	before = strings.Trim(withoutMarker(before), ` )]}”"`+opening)
	last, _ := utf8.DecodeLastRuneInString(before)
	_, isEntry := l.entryFor(strings.TrimLeft(before[strings.LastIndex(before, " ")+1:], opening))
	return before == "" || (strings.ContainsRune(".!?", last) && !isEntry)
}

// isDefinedIn reports whether p is in brackets after its own full form, as in "Ủy ban nhân dân (UBND)".
func (p Place) isDefinedIn(line string) bool {
	before, isBracketed := strings.CutSuffix(strings.TrimRight(line[:p.Start], "*_"), "(")
	return isBracketed && strings.HasSuffix(name.Search(strings.TrimRight(before, " *_")), name.Search(p.Full))
}

// withoutOverlaps removes each of the places in line that overlaps an earlier one that stays.
func withoutOverlaps(line string, places []Place) (kept []Place) {
	isTaken := make([]bool, len(line))
	for _, p := range places {
		if slices.Contains(isTaken[p.Start:p.End], true) {
			continue
		}
		for i := p.Start; i < p.End; i++ {
			isTaken[i] = true
		}
		kept = append(kept, p)
	}
	return kept
}

// wordStarts returns the offset of each word of line, after any opening signs. A list's marker is no word.
func wordStarts(line string) (starts []int) {
	rest := withoutMarker(line)
	for {
		rest = strings.TrimLeft(rest, " "+opening)
		if rest == "" {
			return starts
		}
		starts = append(starts, len(line)-len(rest))
		_, rest, _ = strings.Cut(rest, " ")
	}
}

// withoutMarker returns line without its indent and any bullet or number.
func withoutMarker(line string) string {
	line = strings.TrimLeft(line, " ")
	return line[markup.Scan(line).End:]
}

// shortFormOf returns the form under which word is explained: "đv" for "Đv", but "TTr" as it is.
func shortFormOf(word string) string {
	if strings.LastIndexFunc(word, unicode.IsUpper) > 0 {
		return word
	}
	return withoutFirstCapital(word)
}

// withoutFirstCapital returns "đv" for "Đv". It returns words wholly in capitals unchanged.
func withoutFirstCapital(words string) string {
	if name.IsUpper(words) {
		return words
	}
	first, size := utf8.DecodeRuneInString(words)
	return string(unicode.ToLower(first)) + words[size:]
}

func isInCapitals(line string) bool { return name.IsUpper(withoutMarker(line)) }

var romanNumerals = markup.RomanNumerals(39) // "CV" and "DC" are more often abbreviations

// looksAbbreviated reports whether word is in capitals or has no vowel, as "KV4" and "đ/c" do. A single letter,
// a Roman numeral such as "II/2027", a figure such as "63tr" and an address do not count.
func looksAbbreviated(word string) bool {
	const vowels = "aeiouy"
	if strings.ContainsAny(word, vowels) { // most words; the checks below are slow
		return false
	}

	first, size := utf8.DecodeRuneInString(word)
	isOtherSign := func(r rune) bool {
		return !unicode.In(r, unicode.Latin, unicode.Digit) && !strings.ContainsRune("/&.-", r)
	}
	if size == len(word) || !unicode.IsLetter(first) || strings.ContainsFunc(word, isOtherSign) {
		return false
	}

	letters := strings.TrimRightFunc(word, func(r rune) bool { return !unicode.IsLetter(r) })
	if slices.Contains(romanNumerals, strings.ToLower(letters)) {
		return false
	}
	return name.IsUpper(word) || !strings.ContainsAny(name.Search(word), vowels)
}
