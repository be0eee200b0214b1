package name

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// toneReplacer moves a tone mark from the first to the second vowel of oa, oe
// and uy. This converts the old spelling (hòa, khỏe, ủy) to the new one (hoà,
// khoẻ, uỷ); the two differ in nothing else.
//
// No two Vietnamese words differ only in the position of the tone, so distinct
// words stay distinct. The initials qu and gi need no special case: "qúy" is
// only a misspelling of "quý", and the i of gi is never a vowel before these
// pairs.
var toneReplacer = strings.NewReplacer(
	"òa", "oà", "óa", "oá", "ỏa", "oả", "õa", "oã", "ọa", "oạ",
	"òe", "oè", "óe", "oé", "ỏe", "oẻ", "õe", "oẽ", "ọe", "oẹ",
	"ùy", "uỳ", "úy", "uý", "ủy", "uỷ", "ũy", "uỹ", "ụy", "uỵ",
)

// Fold returns the canonical form of s for comparing names. It applies [Clean],
// which also unifies lookalike letters (Đ, Ð and Ɖ), converts to lower case and
// NFC, writes every dash as "-" without surrounding spaces, and unifies old and
// new tone placement. The result is not meant for display. Fold is idempotent.
func Fold(s string) string { return foldNormalized(Clean(s)) }

// Recorded returns the form in which names in a meeting record are compared. It
// folds case, dashes and tone placement as [Fold] does, but keeps lookalike
// letters such as Đ and Ð distinct, so that an existing record with two names
// that differ only in this way remains valid. Names that have passed through
// [Clean] contain only Đ.
func Recorded(s string) string { return foldNormalized(Normalize(s)) }

// foldNormalized folds the case, dashes and tone placement of s, which must
// already be normalised. It also removes joiners.
func foldNormalized(s string) string {
	s = strings.Map(foldRune, s)
	if !isSimpleText(s) {
		s = norm.NFC.String(withoutJoiners(s))
	}
	if strings.Contains(s, "-") {
		s = strings.ReplaceAll(strings.ReplaceAll(s, " -", "-"), "- ", "-")
	}
	// The replacer is slow and few names need it, so look for a non-ASCII letter
	// followed by a, e or y first.
	for i := 1; i < len(s); i++ {
		if s[i-1] >= utf8.RuneSelf && (s[i] == 'a' || s[i] == 'e' || s[i] == 'y') {
			return toneReplacer.Replace(s)
		}
	}
	return s
}

// foldRune returns r in lower case, or "-" if r is a dash.
func foldRune(r rune) rune {
	switch {
	case r >= 'Ạ' && r <= 'ỹ': // each capital with a tone mark precedes its small letter
		return r | 1
	case r >= 'ß' && r <= 'ÿ': // already small
		return r
	case isDash(r):
		return '-'
	}
	return unicode.ToLower(r)
}

// Equal reports whether a and b are the same name after [Fold].
func Equal(a, b string) bool { return a == b || Fold(a) == Fold(b) }

// isDash reports whether r is commonly used as a dash: a Unicode dash, the
// minus sign or the hyphen bullet.
func isDash(r rune) bool {
	const firstNonLatinDash = '\u058a'
	if r < firstNonLatinDash {
		return r == '-'
	}
	return unicode.Is(unicode.Pd, r) || r == '\u2212' || r == '\u2043'
}
