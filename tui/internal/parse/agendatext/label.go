package agendatext

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/meeting/name"
)

// A label is the number or letter at the start of a text.
type label struct {
	text      string // as written, such as "2.", "b)", "24/101" or "Item 3:"
	rest      string // the text after it
	style     string // the form that the labels of one list share, such as "#", "a)" or "item #"
	numbers   []int  // such as 3 and 1 for "3.1"; a letter counts by its place
	hasWords  bool   // a word such as "Item" precedes the number
	isCertain bool   // it is a label even if no other label continues it
}

// labelShape matches a text that starts with a number, perhaps after one or two
// words. Its groups are the label, the words, and the rest. Most such numbers
// are labels only if they are part of a sequence.
var labelShape = lazy.Regexp(`^((?:((?:\pL+\.? ){0,2})#?(?:\p{Lu}{1,4}[/.-]?)?\d{1,4}(?:[./-]\d{1,4})*` +
	`(?:/\p{Lu}{1,4})?(?:[a-z]\b|\([a-z]\))?|(?:\pL+ ){1,2}(?:[IVX]+|[A-Z])\b|\(?[a-z]\))[.):]?)(.*)$`)

const alphabet = "abcdefghijklmnopqrstuvwxyz"

// cutBullet splits s into its bullet and its text. Any symbol is a bullet. It
// returns 0 and s if there is none.
func cutBullet(s string) (bullet rune, rest string) {
	first, size := utf8.DecodeRuneInString(s)
	rest = strings.TrimSpace(s[size:])
	isSymbol := unicode.In(first, unicode.So, unicode.Co) || strings.ContainsRune("•·‣⁃→⇒", first)
	isDash := strings.ContainsRune("-+*–—", first) && (startsWith(rest, unicode.IsLetter) || len(rest) < len(s)-size)
	if rest == "" || (!isSymbol && !isDash) {
		return 0, s
	}
	return first, rest
}

// findLabel returns what may be a label at the start of s, or the zero label.
func findLabel(s string) label {
	if time := leadingTime().FindStringSubmatch(s + " "); time != nil {
		isCapital := startsWith(strings.TrimLeft(s, "0123456789 "), unicode.IsUpper) // as in "3 Minutes of May"
		if !isCapital || !wholeLength().MatchString(time[1]) {
			return label{}
		}
	}

	marker, rest := markup.CutMarker(s + " ")
	if marker == "" || marker.IsBullet() {
		return findIrregularLabel(s)
	}

	l := newLabel(string(marker), strings.TrimSpace(rest))
	isQuantity := len(l.numbers) > 1 && !hasSuffixIn(l.text, ".") && startsWith(l.rest, unicode.IsLower) // "2.5 acres"
	isInitial := l.style == "A" && hasSuffixIn(l.text, ".")                                              // "J. Reed"
	l.isCertain = !isQuantity && !isInitial
	return l
}

// findIrregularLabel is like findLabel, for a label that is no list marker, as in "Item 3: Budget" or
// "3.Budget".
func findIrregularLabel(s string) label {
	match := labelShape().FindStringSubmatch(s)
	if match == nil || utf8.RuneCountInString(match[1]) > meeting.MaxLabel {
		return label{}
	}

	l := newLabel(match[1], strings.TrimLeft(match[3], " -–—:"))
	isPunctuated, isJoined := hasSuffixIn(l.text, ".):"), l.rest != "" && l.rest == match[3]
	isSetOff := isPunctuated || len(match[3])-len(l.rest) > 1
	switch {
	case isJoined && (!isPunctuated || startsWith(l.rest, unicode.IsDigit)): // "3rd quarter"
		return label{}
	case !isSetOff && startsWith(l.rest, unicode.IsLower): // "3 new members"
		return label{}
	case strings.Contains(l.text, "/") && whenLabel().MatchString(name.Search(match[2])): // "Ngày 12/5" heads a day
		return label{}
	}

	l.isCertain = isJoined && !l.hasWords && hasSuffixIn(l.text, ".)") && startsWith(l.rest, unicode.IsLetter)
	return l
}

// newLabel returns a label with the style and numbers of text.
func newLabel(text, rest string) label {
	l := label{text: text, rest: rest, hasWords: strings.Contains(text, " ")}
	shape := strings.TrimRight(text, ".:/")
	for _, number := range digits().FindAllString(shape, -1) {
		l.numbers = append(l.numbers, toInt(number))
	}
	core := strings.TrimRight(shape, ")")
	end := strings.LastIndexFunc(core, func(r rune) bool { return !unicode.IsLetter(r) }) + 1
	letters, style := core[end:], "a"
	if len(l.numbers) > 0 && (letters == "" || startsWith(letters, unicode.IsUpper)) {
		l.style = strings.ToLower(digits().ReplaceAllString(shape, "#"))
		return l
	}
	lower := strings.ToLower(letters)
	number := 1 + strings.Index(alphabet, strings.ReplaceAll(lower, "đ", "e"))
	if value := markup.RomanValue(strings.ToUpper(letters)); value > 0 && len(l.numbers) == 0 {
		number, style = value, "i"
	}
	if lower != letters {
		style = strings.ToUpper(style)
	}
	l.numbers = append(l.numbers, number)
	l.style = strings.ToLower(digits().ReplaceAllString(core[:end], "#")) + style + shape[len(core):]
	return l
}

// asLetter returns the Roman numeral i, v or x read as a letter. It returns any
// other label unchanged.
func (l label) asLetter() label {
	letter := strings.ToLower(strings.Trim(l.text, "()./"))
	if len(letter) == 1 && strings.Contains("ivx", letter) {
		l.style = strings.NewReplacer("i", "a", "I", "A").Replace(l.style)
		l.numbers = []int{1 + strings.Index(alphabet, letter)}
	}
	return l
}

// isFirst reports whether the label starts a list, as "1.", "a)" and "3.1" do.
func (l label) isFirst() bool { return len(l.numbers) > 0 && l.numbers[len(l.numbers)-1] <= 1 }

// isBare reports whether the label is only digits, as a quantity also is.
func (l label) isBare() bool { return bareNumber().MatchString(l.text) }

// follows reports whether l is the label after earlier. One of its numbers must
// be the next, and the later ones must be unchanged or start again.
func (l label) follows(earlier label) bool {
	if l.style != earlier.style {
		return false
	}
	for i, n := range l.numbers {
		if n == earlier.numbers[i] {
			continue
		}
		restarts := !slices.ContainsFunc(l.numbers[i+1:], func(later int) bool { return later > 1 })
		return n == earlier.numbers[i]+1 && (restarts || slices.Equal(l.numbers[i+1:], earlier.numbers[i+1:]))
	}
	return false
}

// isBelow reports whether l extends the numbers of parent, as "3.1" extends "3.".
func (l label) isBelow(parent label) bool {
	n := len(parent.numbers)
	return n > 0 && len(l.numbers) > n && slices.Equal(l.numbers[:n], parent.numbers) &&
		strings.Contains(parent.style, "#")
}

// isLettered reports whether the label counts with a single letter.
func (l label) isLettered() bool { return strings.EqualFold(strings.Trim(l.style, "()"), "a") }
