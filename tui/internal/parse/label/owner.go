package label

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// honorifics are the words that can precede an owner's name, as name.Fold
// returns them. "Giao" and "giao cho" mean "assigned to".
var honorifics = []string{
	"mr", "mrs", "ms", "miss", "mx", "dr", "prof", "rev", "cllr", "councillor",
	"ông", "bà", "anh", "chị", "em", "cô", "chú", "bác", "thầy", "đồng chí", "đ / c", "giao cho", "giao",
}

// conjunctions join the names of several owners.
var conjunctions = []string{",", "&", "/", "+", "and", "và"}

// A token is a word or a punctuation mark.
type token struct{ typed, folded string }

// tokenize splits s into words and punctuation marks. It drops full stops.
func tokenize(s string) (tokens []token) {
	var spaced strings.Builder
	for _, r := range s {
		switch {
		case r == '.':
			spaced.WriteByte(' ')
		case strings.ContainsRune(",&/+:;()[]", r):
			spaced.WriteString(" " + string(r) + " ")
		default:
			spaced.WriteRune(r)
		}
	}
	for word := range strings.FieldsSeq(spaced.String()) {
		tokens = append(tokens, token{word, name.Fold(word)})
	}
	return tokens
}

// startsWith reports whether tokens start with the folded words, of which there
// must be at least one.
func startsWith(tokens []token, words []string) bool {
	matches := func(t token, word string) bool { return t.folded == word }
	return len(words) > 0 && len(words) <= len(tokens) && slices.EqualFunc(tokens[:len(words)], words, matches)
}

// A candidate is someone who can own an action.
type candidate struct {
	name     string
	words    []string // the folded words of the name, without any qualifier
	isPerson bool     // an organisation has no given name or initials
}

// A directory holds everyone who can own an action in a meeting.
type directory struct {
	candidates    []candidate
	givenNameLast bool
}

func newDirectory(m *meeting.Meeting) directory {
	d, seen := directory{givenNameLast: m.Info.Locale.Lang() == lang.Vietnamese}, map[string]bool{"": true}
	add := func(fullName string, isPerson bool) {
		if seen[fullName] {
			return
		}
		seen[fullName] = true
		c := candidate{name: fullName, isPerson: isPerson}
		for _, t := range tokenize(name.Bare(fullName)) {
			c.words = append(c.words, t.folded)
		}
		d.candidates = append(d.candidates, c)
	}
	for _, u := range m.Units {
		add(u.Name, m.Info.Form.Persons)
		add(u.Attendee().Name, true)
	}
	for _, o := range m.Officers {
		add(o.Person.Name, true)
	}
	for _, g := range m.Guests {
		add(g.Person.Name, true)
	}
	return d
}

// Owners returns the full names of the people of m who own the action with the
// given words: those who are named first, or else in final brackets. A unique
// given name or initials are enough, after any honorific. A name that fits
// several people names nobody.
func Owners(m *meeting.Meeting, words string) []string {
	d, tokens := newDirectory(m), tokenize(words)
	if owners, _ := d.cutNames(tokens); len(owners) > 0 {
		return owners
	}
	last := len(tokens) - 1
	if last < 0 || (tokens[last].typed != ")" && tokens[last].typed != "]") {
		return nil
	}
	for i, t := range slices.Backward(tokens) {
		if t.typed != "(" && t.typed != "[" {
			continue
		}
		if owners, rest := d.cutNames(tokens[i+1 : last]); len(rest) == 0 || rest[0].typed == "," {
			return owners
		}
		break
	}
	return nil
}

// cutNames returns the people whom tokens start by naming, and the tokens after
// the last name.
func (d directory) cutNames(tokens []token) (names []string, rest []token) {
	for rest = tokens; ; {
		found, length := d.match(tokens, false)
		if length == 0 {
			return names, rest
		}
		if len(found) == 1 && !slices.Contains(names, found[0]) {
			names = append(names, found[0])
		}
		rest, tokens = tokens[length:], tokens[length:]
		for len(tokens) > 0 && slices.Contains(conjunctions, tokens[0].folded) {
			tokens = tokens[1:]
		}
		if len(tokens) == len(rest) {
			return names, rest
		}
	}
}

// match returns everyone whom the longest name at the start of tokens fits, and
// the number of tokens in that name, including any honorific.
func (d directory) match(tokens []token, afterHonorific bool) (found []string, length int) {
	for _, honorific := range honorifics {
		words := strings.Fields(honorific)
		if !startsWith(tokens, words) {
			continue
		}
		if named, n := d.match(tokens[len(words):], true); n > 0 {
			return named, len(words) + n
		}
		break
	}
	for _, c := range d.candidates {
		switch n := d.nameLength(c, tokens, afterHonorific); {
		case n > length:
			found, length = []string{c.name}, n
		case n == length && n > 0:
			found = append(found, c.name)
		}
	}
	return found, length
}

// nameLength returns how many tokens at the start of tokens name c, or 0.
func (d directory) nameLength(c candidate, tokens []token, afterHonorific bool) int {
	if startsWith(tokens, c.words) {
		return len(c.words)
	}
	if !c.isPerson || len(tokens) == 0 || len(c.words) < 2 {
		return 0
	}
	if tokens[0].typed == c.initials() {
		return 1
	}
	for n := len(c.words) - 1; n > 0; n-- {
		first := !d.givenNameLast && startsWith(tokens, c.words[:n])
		last := (d.givenNameLast || afterHonorific) && startsWith(tokens, c.words[len(c.words)-n:])
		// A capital after part of a name shows that someone else is meant.
		if (first || last) && (n == len(tokens) || !isCapitalised(tokens[n].typed)) {
			return n
		}
	}
	return 0
}

func (c candidate) initials() string {
	var initials []rune
	for _, word := range c.words {
		first, _ := utf8.DecodeRuneInString(word)
		initials = append(initials, unicode.ToUpper(first))
	}
	return string(initials)
}

func isCapitalised(word string) bool {
	first, _ := utf8.DecodeRuneInString(word)
	return unicode.IsUpper(first)
}
