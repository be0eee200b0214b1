package name

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// tones moves a tone mark from the first to the second vowel of oa, oe and uy: the old placement (hòa, khỏe, ủy)
// becomes the new one (hoà, khoẻ, uỷ), the only point on which the two schools differ. No two Vietnamese words
// differ by the place of the tone alone, so nothing else becomes equal; qu and gi need no care, since "qúy" is
// only a slip for "quý" and gi never stands before these pairs as a vowel.
var tones = strings.NewReplacer(
	"òa", "oà", "óa", "oá", "ỏa", "oả", "õa", "oã", "ọa", "oạ",
	"òe", "oè", "óe", "oé", "ỏe", "oẻ", "õe", "oẽ", "ọe", "oẹ",
	"ùy", "uỳ", "úy", "uý", "ủy", "uỷ", "ũy", "uỹ", "ụy", "uỵ",
)

// Fold gives the form under which names are compared: cleaned, NFC, lower case, any dash as "-" without spaces
// around it, old and new tone placement alike, and so letters that look alike (Đ, Ð and Ɖ). The result is for comparing,
// not for showing. Fold(Fold(s)) = Fold(s).
func Fold(s string) string { return fold(Clean(s)) }

// Recorded is Fold as records tell names apart: by it Đ and Ð are two letters. A record in which two names differ in that
// alone stays what it is; a new one has no such names, since Clean leaves only Đ.
func Recorded(s string) string { return fold(Normalize(s)) }

func fold(s string) string {
	s = strings.Map(func(r rune) rune {
		if isDash(r) {
			return '-'
		}
		return unicode.ToLower(r)
	}, s)
	if !settled(s) {
		s = norm.NFC.String(s)
	}
	if strings.Contains(s, "-") {
		s = strings.ReplaceAll(strings.ReplaceAll(s, " -", "-"), "- ", "-")
	}
	for i := 1; i < len(s); i++ { // few names have a tone before one of these, and the replacer is slow to find that out
		if s[i-1] >= utf8.RuneSelf && (s[i] == 'a' || s[i] == 'e' || s[i] == 'y') {
			return tones.Replace(s)
		}
	}
	return s
}

// Equal reports whether a and b are the same name: whether their folded forms are.
func Equal(a, b string) bool { return Fold(a) == Fold(b) }

// isDash reports whether people use r as a dash: Unicode's dashes, the minus sign and the hyphen bullet.
func isDash(r rune) bool {
	return r == '-' || r > unicode.MaxASCII && unicode.Is(unicode.Pd, r) || r == '\u2212' || r == '\u2043'
}
