package typeface

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// CleanText returns s in a form that is safe for documents and for XML 1.0. It
// replaces tabs with spaces, symbol-font characters with bullets, Unicode line
// and paragraph separators with '\n', and invalid UTF-8 with U+FFFD. It drops
// all other control characters except '\n', and the code points that XML
// forbids.
func CleanText(s string) string {
	if isCleanText(s) {
		return s
	}
	var b strings.Builder
	b.Grow(len(s))
	for _, r := range s { // invalid bytes decode as U+FFFD
		switch {
		case r == '\n' || r == '\u2028' || r == '\u2029':
			b.WriteByte('\n')
		case r == '\t':
			b.WriteByte(' ')
		case isSymbolFontChar(r):
			b.WriteRune('•')
		case !unicode.IsControl(r) && !forbiddenInXML(r):
			b.WriteRune(r)
		}
	}
	return b.String()
}

// isCleanText reports whether CleanText would return s unchanged.
func isCleanText(s string) bool {
	if !utf8.ValidString(s) {
		return false
	}
	for _, r := range s {
		control := r != '\n' && unicode.IsControl(r)
		separator := r == '\u2028' || r == '\u2029'
		if control || separator || isSymbolFontChar(r) || forbiddenInXML(r) {
			return false
		}
	}
	return true
}

// isSymbolFontChar reports whether r is a private-use code point that Word uses
// for its symbol fonts. No other font has these characters. In pasted text they
// are list bullets.
func isSymbolFontChar(r rune) bool { return r >= '\uf020' && r <= '\uf0ff' }

// forbiddenInXML reports whether XML 1.0 forbids r. It assumes that r is a
// valid code point and not a control character.
func forbiddenInXML(r rune) bool { return r == '\ufffe' || r == '\uffff' }

// OneLine returns CleanText(s) with each line break replaced by a space.
func OneLine(s string) string { return strings.ReplaceAll(CleanText(s), "\n", " ") }
