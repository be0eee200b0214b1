package spelling

import (
	"iter"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// A Range is the half-open range of byte offsets of a word in its line.
type Range struct{ From, To int }

// Ranges is a list of words in one line.
type Ranges []Range

// Contains reports whether the byte at offset is in one of the words.
func (rs Ranges) Contains(offset int) bool {
	return slices.ContainsFunc(rs, func(r Range) bool { return r.From <= offset && offset < r.To })
}

// wordsToCheck yields the lower-case words of line that have several letters.
// It skips addresses, file names and anything that is written together with a
// digit.
func wordsToCheck(line string) iter.Seq[Range] {
	return func(yield func(Range) bool) {
		for chunk := range runs(line, Range{0, len(line)}, isChunkRune) {
			if isCode(line[chunk.From:chunk.To]) {
				continue
			}
			for r := range runs(line, chunk, isWordRune) {
				word := strings.TrimLeftFunc(line[r.From:r.To], isApostrophe)
				r.From = r.To - len(word)
				word = strings.TrimRightFunc(word, isApostrophe)
				r.To = r.From + len(word)
				if isLowerCaseWord(word) && !yield(r) {
					return
				}
			}
		}
	}
}

// runs yields the longest ranges inside a part of line whose runes all belong.
func runs(line string, part Range, belongs func(rune) bool) iter.Seq[Range] {
	return func(yield func(Range) bool) {
		from := part.From
		for i, r := range line[part.From:part.To] {
			if belongs(r) {
				continue
			}
			at := part.From + i
			if from < at && !yield(Range{from, at}) {
				return
			}
			_, size := utf8.DecodeRuneInString(line[at:])
			from = at + size
		}
		if from < part.To {
			yield(Range{from, part.To})
		}
	}
}

// isChunkRune reports whether r is neither a space nor the border of a table cell.
func isChunkRune(r rune) bool { return !unicode.IsSpace(r) && r != '|' }

func isWordRune(r rune) bool   { return unicode.IsLetter(r) || unicode.IsMark(r) || isApostrophe(r) }
func isApostrophe(r rune) bool { return r == '\'' || r == '’' }

// isCode reports whether chunk, which has no spaces, is an address, a file name,
// an abbreviation such as "e.g.", or has a digit.
func isCode(chunk string) bool {
	inner := strings.TrimFunc(chunk, func(r rune) bool { return !unicode.IsLetter(r) })
	return strings.ContainsAny(inner, `.@_\`) || strings.ContainsFunc(chunk, unicode.IsDigit)
}

// isLowerCaseWord reports whether word has several letters, all Latin and in lower
// case.
func isLowerCaseWord(word string) bool {
	return utf8.RuneCountInString(word) > 1 && !strings.ContainsFunc(word, func(r rune) bool {
		return unicode.IsLetter(r) && (!unicode.IsLower(r) || !unicode.Is(unicode.Latin, r))
	})
}

// oneEditAway returns the strings that differ from word by one slip with the given
// letters. The commonest slips come first: swapped letters, then a letter that
// should or should not be doubled, then one that is missing, extra or wrong.
func oneEditAway(word, alphabet string) []string {
	const maxLength = 40 // no word is longer, and the cost grows with the square
	letters := []rune(word)
	if len(letters) > maxLength {
		return nil
	}
	var swapped, doubled, missing, extra, wrong []string
	for i, letter := range letters {
		before, after := string(letters[:i]), string(letters[i+1:])
		if i+1 < len(letters) {
			swapped = append(swapped, before+string([]rune{letters[i+1], letter})+string(letters[i+2:]))
		}
		doubled = append(doubled, before+string([]rune{letter, letter})+after)
		if strings.HasPrefix(after, string(letter)) {
			doubled = append(doubled, before+after)
		}
		extra = append(extra, before+after)
		for _, other := range alphabet {
			missing = append(missing, before+string([]rune{letter, other})+after)
			wrong = append(wrong, before+string(other)+after)
		}
	}
	for _, other := range alphabet {
		wrong = append(wrong, string(other)+word) // the first letter is rarely left out
	}
	return slices.Concat(swapped, doubled, missing, extra, wrong)
}

// splitInTwo returns word with a space at each place that leaves two words of l.
func splitInTwo(l Language, word string) (pairs []string) {
	for i := range word {
		first, second := word[:i], word[i:]
		if isLowerCaseWord(first) && isLowerCaseWord(second) && l.knows(first) && l.knows(second) {
			pairs = append(pairs, first+" "+second)
		}
	}
	return pairs
}
