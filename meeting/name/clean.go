package name

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"thuky/meeting/lazy"
)

// escapes matches the control sequences a terminal would obey (ECMA-48, sections 5.3 to 5.6): CSI …, the strings
// OSC, DCS, SOS, PM and APC up to their terminator, and any other ESC sequence. A string that is never ended
// loses only its opening, not the text behind it.
var escapes = lazy.Regexp("(?:\x1b\\[|\u009b)[0-?]*[ -/]*[@-~]" +
	"|(?:\x1b[]PX^_]|[\u0090\u0098\u009d-\u009f])[^\x07\x1b\u009c]*(?:\x07|\x1b\\\\|\u009c)" +
	"|\x1b[ -/]*[0-~]")

// lineBreaks gives every way to end a line as "\n".
var lineBreaks = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\u0085", "\n", "\u2028", "\n", "\u2029", "\n")

// Clean returns s normalised as by [Normalize] and repaired as by
// [RepairVietnamese]. Use it only for Vietnamese text and for comparisons: it
// misspells names such as Guðrún. Clean(Clean(s)) = Clean(s).
func Clean(s string) string {
	if settled(s) && !spaced(s) {
		return s
	}
	return clean(s)
}

// RepairVietnamese replaces letters that wrong fonts and code pages leave in
// Vietnamese text, such as Ð for Đ. The result is in NFC. White space is kept,
// except for a space between a letter and its tone mark.
func RepairVietnamese(s string) string {
	if settled(s) {
		return s
	}
	return norm.NFC.String(mended.Replace(norm.NFC.String(s)))
}

// mended gives Vietnamese its own letters for those that look the same in real files: Ð of Icelandic and Ɖ of Ewe for Đ, the Ƣ
// of old fonts for Ư ("trƣờng"), and the ǎ of Pinyin, which scanned papers have, for ă. A tone that a space has parted from its
// letter, as in text out of a PDF, goes back to it.
var mended = strings.NewReplacer("Ð", "Đ", "ð", "đ", "Ɖ", "Đ", "ɖ", "đ", "Ƣ", "Ư", "ƣ", "ư", "Ǎ", "Ă", "ǎ", "ă",
	" \u0300", "\u0300", " \u0301", "\u0301", " \u0303", "\u0303", " \u0309", "\u0309", " \u0323", "\u0323")

// clean is Clean for any text.
func clean(s string) string {
	s = Normalize(s)
	if better := mended.Replace(s); better != s {
		return Normalize(better)
	}
	return s
}

// Normalize returns s as one line that is safe to store, compare and draw,
// with its spelling unchanged. The result is valid UTF-8 in NFC: an invalid
// byte becomes U+FFFD. Escape sequences and control, format and other
// invisible characters are removed. Each run of white space becomes one space,
// and there is none at either end.
func Normalize(s string) string {
	if settled(s) && !spaced(s) {
		return s
	}
	// Normalised before, so that what an escape swallows does not depend on the form; and after, since what is
	// dropped may have stood between a letter and its mark.
	s = norm.NFC.String(s)
	if strings.ContainsFunc(s, unicode.IsControl) {
		s = escapes().ReplaceAllLiteralString(s, "")
	}
	var b strings.Builder
	b.Grow(len(s))
	owed := false // a space is written only when something visible follows it
	for _, r := range s {
		switch {
		case unicode.IsSpace(r):
			owed = b.Len() > 0
		case invisible(r):
		default:
			if owed {
				b.WriteByte(' ')
				owed = false
			}
			b.WriteRune(r)
		}
	}
	return norm.NFC.String(b.String())
}

// CleanText is Clean for notes of several lines: line breaks stay, as "\n", except at the ends.
func CleanText(s string) string { return byLines(s, Clean) }

// NormalizeText is [Normalize] for text of several lines. It keeps line breaks
// as "\n", except at the ends.
func NormalizeText(s string) string { return byLines(s, Normalize) }

// Recordable reports whether an event may contain s, which is the case if
// [NormalizeText] leaves it unchanged.
func Recordable(s string) bool { return settled(s) && !spaced(s) || s == byLines(s, Normalize) }

func byLines(s string, clean func(string) string) string {
	lines := strings.Split(lineBreaks.Replace(s), "\n")
	for i, line := range lines {
		lines[i] = clean(line)
	}
	return strings.Trim(strings.Join(lines, "\n"), "\n")
}

// invisible reports whether r draws nothing of its own: C0 and C1 controls, bidi overrides, zero-width
// characters, fillers and variation selectors.
func invisible(r rune) bool {
	return r > unicode.MaxLatin1 && unicode.In(r, unicode.Cf, unicode.Other_Default_Ignorable_Code_Point,
		unicode.Variation_Selector) ||
		r == '\u00ad' || unicode.IsControl(r)
}
