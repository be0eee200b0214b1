package name

import (
	"strings"
	"unicode/utf8"
)

// isSimpleText reports whether every rune of s satisfies isSimpleRune, as is
// true of nearly all names. Such text is in NFC and has no invisible or
// combining characters, so it can be processed one rune at a time.
func isSimpleText(s string) bool {
	for _, r := range s {
		if isPrintableASCII := r >= ' ' && r <= '~'; !isPrintableASCII && !isSimpleRune(r) {
			return false
		}
	}
	return true
}

// isSimpleRune reports whether r is printable ASCII, a precomposed letter of
// Vietnamese or a Western language, £, €, or a common dash, quotation mark,
// middle dot or ellipsis. It excludes Ð and ð, which Clean replaces.
func isSimpleRune(r rune) bool {
	switch {
	case r < utf8.RuneSelf:
		return r >= ' ' && r != 0x7f
	case r == '·', r == '£', r == '€':
		return true
	case r < 'À', r > '…', r == 'Ð', r == 'ð':
		return false
	case r <= 'ſ': // Latin-1 and Latin Extended-A
		return true
	}
	hasHorn := r == 'Ơ' || r == 'ơ' || r == 'Ư' || r == 'ư'
	hasTone := r >= 'Ạ' && r <= 'ỹ'
	isQuote := r >= '‘' && r <= '”'
	isPunctuation := isQuote || r == '–' || r == '—' || r == '…'
	return hasHorn || hasTone || isPunctuation
}

// hasExtraSpaces reports whether s has leading, trailing or consecutive spaces.
func hasExtraSpaces(s string) bool {
	return strings.HasPrefix(s, " ") || strings.HasSuffix(s, " ") || strings.Contains(s, "  ")
}
