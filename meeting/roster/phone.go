package roster

import (
	"strings"

	"thuky/meeting/lazy"
)

// northAmericanPhone is the pattern of a number such as "(202) 555-0143".
const northAmericanPhone = `^(?:1-)?(?:\(\d{3}\) ?|\d{3}-)\d{3}-\d{4}$`

var (
	northAmericanPattern    = lazy.Regexp(northAmericanPhone)
	phoneExtensionPattern   = lazy.Regexp(`(?i)\s*\(?(máy lẻ|may le|ml|ext\.?|số lẻ|nội bộ|x)\.?\s*:?\s*\d{1,6}\)?$`)
	phonePunctuationRemover = strings.NewReplacer(" ", "", "+", "", "(", "", ")", "", ".", "", "-", "", "–", "")
	fullPhonePattern        = lazy.Regexp(`^\(?[0+](?:[ .()-]*\d){8,14}$`)
	missingZeroPattern      = lazy.Regexp(`^\(?(?:[1-9](?:[ .()-]*\d){8}|2(?:[ .()-]*\d){9})$`)
)

// Telephone parses a telephone number with an optional extension, or several
// numbers separated by "/", "," or ";", and reports whether text is valid. Each
// number must have 3 to 15 digits (ITU-T E.164). A placeholder such as a dash
// or "không có" (none) is valid and yields "".
//
// The number is returned as typed, except that Telephone restores the leading
// zero that spreadsheets drop from Vietnamese numbers. It does so for nine
// digits, and for ten that begin with 2 (a landline).
func Telephone(text string) (string, bool) {
	if isEmptyOrPlaceholder(text) {
		return "", true
	}
	if whole, ok := strings.CutSuffix(text, ".0"); ok && len(whole) > 8 && strings.Trim(whole, "0123456789") == "" {
		text = whole // exported from a floating-point column
	}
	numbers := text
	if hasLetter(text) && hasDigit(text) {
		numbers = phoneExtensionPattern().ReplaceAllString(text, "")
	}
	if strings.Trim(numbers, " 0123456789+().-–/,;") != "" {
		return text, false
	}
	isSeparator := func(r rune) bool { return strings.ContainsRune("/,;", r) }
	for _, part := range strings.FieldsFunc(strings.ReplaceAll(numbers, " - ", "/"), isSeparator) {
		if n := len(phonePunctuationRemover.Replace(part)); n < 3 || n > 15 {
			return text, false
		}
	}
	if missingZeroPattern().MatchString(numbers) && !northAmericanPattern().MatchString(numbers) {
		first := strings.IndexAny(text, "123456789")
		return text[:first] + "0" + text[first:], true
	}
	return text, true
}

// IsTelephone reports whether cell is recognisable as a full telephone number
// without the help of a heading. A date has too few digits to match.
func IsTelephone(cell string) bool {
	return fullPhonePattern().MatchString(cell) || northAmericanPattern().MatchString(cell)
}
