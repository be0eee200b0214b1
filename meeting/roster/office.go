package roster

import "strings"

// IsOnlyOffice reports whether text consists of known words for a position, as "giáo viên" does. Unlike
// [IsOffice], it returns false for "giáo viên xin rút".
func IsOnlyOffice(text string) bool {
	words := splitIntoWords(text)
	for n := len(words); n > 0; n-- {
		term := strings.Join(words[:n], " ")
		if officeStart.includes(term) || officeWord.includes(term) {
			rest := strings.Join(words[n:], " ")
			return rest == "" || organisationStart.includes(rest) || IsOnlyOffice(rest) // "trưởng ban"
		}
	}
	return false
}
