package name

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
	"golang.org/x/text/unicode/rangetable"

	"thuky/meeting/lazy"
)

// escapePattern matches terminal control sequences (ECMA-48, sections 5.3 to
// 5.6): CSI sequences, the control strings OSC, DCS, SOS, PM and APC up to
// their terminator, and any other ESC sequence. For an unterminated control
// string it matches only the introducer, so the text that follows is preserved.
var escapePattern = lazy.Regexp("(?:\x1b\\[|\u009b)[0-?]*[ -/]*[@-~]" +
	"|(?:\x1b[]PX^_]|[\u0090\u0098\u009d-\u009f])[^\x07\x1b\u009c]*(?:\x07|\x1b\\\\|\u009c)" +
	"|\x1b[ -/]*[0-~]")

// lineBreaks converts every type of line ending to "\n".
var lineBreaks = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u0085", "\n", "\u2028", "\n", "\u2029", "\n")

// Clean returns s as one safe line of text (see [Normalize]), with wrongly
// encoded Vietnamese letters repaired (see [RepairVietnamese]). Use it only for
// Vietnamese text and for comparisons, because it misspells names such as
// Guðrún. Clean is idempotent.
func Clean(s string) string {
	if isSimpleText(s) && !hasExtraSpaces(s) {
		return s
	}
	return cleanSlow(s)
}

// RepairVietnamese replaces letters that wrong fonts and code pages leave in
// Vietnamese text, such as Ð for Đ. The result is in NFC. White space is kept,
// except for a space between a letter and its tone mark.
func RepairVietnamese(s string) string {
	if isSimpleText(s) {
		return s
	}
	return norm.NFC.String(lookalikeReplacer.Replace(norm.NFC.String(s)))
}

// lookalikeReplacer replaces lookalike letters found in real files with the
// Vietnamese ones: Icelandic Ð and Ewe Ɖ with Đ, the Ƣ of old fonts with Ư
// ("trƣờng"), and the Pinyin ǎ of scanned documents with ă. It also removes a
// space between a letter and its tone mark, which occurs in text copied from
// PDFs.
var lookalikeReplacer = strings.NewReplacer(
	"Ð", "Đ", "ð", "đ", "Ɖ", "Đ", "ɖ", "đ", "Ƣ", "Ư", "ƣ", "ư", "Ǎ", "Ă", "ǎ", "ă",
	" \u0300", "\u0300", " \u0301", "\u0301", " \u0303", "\u0303", " \u0309", "\u0309", " \u0323", "\u0323",
)

// cleanSlow implements Clean without the fast path for simple text.
func cleanSlow(s string) string {
	s = Normalize(s)
	if repaired := lookalikeReplacer.Replace(s); repaired != s {
		return Normalize(repaired)
	}
	return s
}

// Normalize returns s as one line that is safe to store, compare and draw,
// with its spelling unchanged. The result is valid UTF-8 in NFC: an invalid
// byte becomes U+FFFD. Escape sequences and control, format and other
// invisible characters are removed, except for a zero-width joiner or non-joiner
// that is part of the spelling, as in Persian, Indic scripts and emoji. Each run
// of white space becomes one space, and there is none at either end.
func Normalize(s string) string {
	if isSimpleText(s) && !hasExtraSpaces(s) {
		return s
	}

	// Convert to NFC first, so that the extent of an escape sequence does not
	// depend on the Unicode form. Convert again at the end, because a removed
	// character may have separated a letter from its combining mark.
	s = norm.NFC.String(s)
	if strings.ContainsFunc(s, unicode.IsControl) {
		s = escapePattern().ReplaceAllLiteralString(s, "")
	}

	var b strings.Builder
	b.Grow(len(s))
	pendingSpace := false // written only if a visible character follows
	var base rune         // the last character other than a mark; 0 after a space or a joiner
	for _, r := range s {
		switch {
		case unicode.IsSpace(r):
			pendingSpace, base = b.Len() > 0, 0
		case IsZeroWidthJoinControl(r) && AllowsZeroWidthJoinerAfter(base):
			b.WriteRune(r)
			base = 0
		case isInvisible(r):
		default:
			if pendingSpace {
				b.WriteByte(' ')
				pendingSpace = false
			}
			b.WriteRune(r)
			if !unicode.IsMark(r) {
				base = r
			}
		}
	}
	return norm.NFC.String(b.String())
}

// NormalizeText applies [Normalize], which makes text safe to store and draw,
// to each line of s. It keeps line breaks as "\n", except at the ends.
func NormalizeText(s string) string {
	lines := strings.Split(lineBreaks.Replace(s), "\n")
	for i, line := range lines {
		lines[i] = Normalize(line)
	}
	return strings.Trim(strings.Join(lines, "\n"), "\n")
}

// Recordable reports whether s may be stored in a meeting record. That is the
// case if [NormalizeText] leaves it unchanged, or would have under an earlier Unicode.
func Recordable(s string) bool {
	if isSimpleText(s) && !hasExtraSpaces(s) {
		return true
	}
	if s == NormalizeText(s) {
		return true
	}

	masked := strings.Map(maskIfNew, s)
	return utf8.ValidString(s) && masked == NormalizeText(masked)
}

// maskIfNew returns a neutral character in place of r, if r is visible and is newer than the
// Unicode of the first records. A text that has such a character was stored without being
// composed or reordered, as Unicode would now require.
func maskIfNew(r rune) rune {
	if unicode.Is(rangetable.Assigned("15.0.0"), r) || isInvisible(r) {
		return r
	}
	return unicode.ReplacementChar
}

// isInvisible reports whether r has no glyph of its own. This covers C0 and C1
// controls, the soft hyphen, bidi overrides, zero-width characters, fillers and
// variation selectors.
func isInvisible(r rune) bool {
	if r > unicode.MaxLatin1 {
		return unicode.In(r, unicode.Cf, unicode.Other_Default_Ignorable_Code_Point, unicode.Variation_Selector)
	}
	return r == '\u00ad' || unicode.IsControl(r)
}
