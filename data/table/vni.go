package table

import (
	"strings"
	"unicode"
)

// VNI Windows writes most accented letters as a base letter followed by a mark
// character. The mark encodes a tone, a circumflex (â, ê, ô) or a breve (ă); the
// last two may include a tone. It may be in either case. A few letters are a
// single character.
var (
	// vniTones lists the marks for á à ả ã ạ.
	vniTones = map[rune]tone{'ù': toneAcute, 'ø': toneGrave, 'û': toneHook, 'õ': toneTilde, 'ï': toneDotBelow}
	// vniCircumflexTones lists the marks for â ấ ầ ẩ ẫ ậ.
	vniCircumflexTones = map[rune]tone{
		'â': toneLevel, 'á': toneAcute, 'à': toneGrave, 'å': toneHook, 'ã': toneTilde, 'ä': toneDotBelow,
	}
	// vniBreveTones lists the marks for ă ắ ằ ẳ ẵ ặ.
	vniBreveTones = map[rune]tone{
		'ê': toneLevel, 'é': toneAcute, 'è': toneGrave, 'ú': toneHook, 'ü': toneTilde, 'ë': toneDotBelow,
	}

	vniSingle = map[rune]rune{
		'ñ': 'đ', 'í': 'í', 'ì': 'ì', 'æ': 'ỉ', 'ó': 'ĩ', 'ò': 'ị', 'ô': 'ơ', 'ö': 'ư', 'î': 'ỵ',
	}
	withCircumflex = map[rune]rune{'a': 'â', 'e': 'ê', 'o': 'ô'}
)

// decodeVNI converts VNI text that was decoded as Windows-1252 to Unicode.
func decodeVNI(western string) string {
	var b strings.Builder
	b.Grow(len(western))
	runes := []rune(western)
	for i := 0; i < len(runes); i++ {
		r := runes[i]
		second := rune(0)
		if i+1 < len(runes) {
			second = unicode.ToLower(runes[i+1])
		}
		letter, marked := decodeVNILetter(unicode.ToLower(r), second)
		if unicode.IsUpper(r) {
			letter = unicode.ToUpper(letter)
		}
		b.WriteRune(letter)
		if marked {
			i++
		}
	}
	return b.String()
}

// decodeVNILetter decodes one lower-case Vietnamese letter from the VNI
// encoding, in which a letter takes one or two characters. It reports whether
// it used the second character, as an accent mark.
func decodeVNILetter(first, second rune) (letter rune, marked bool) {
	letter = first
	if single, ok := vniSingle[first]; ok {
		letter = single
	}
	if vowel, ok := withCircumflex[first]; ok {
		if t, ok := vniCircumflexTones[second]; ok {
			return addTone(vowel, t), true
		}
	}
	if first == 'a' {
		if t, ok := vniBreveTones[second]; ok {
			return addTone('ă', t), true
		}
	}
	if t, ok := vniTones[second]; ok && strings.ContainsRune("aeouyơư", letter) {
		return addTone(letter, t), true
	}
	return letter, false
}
