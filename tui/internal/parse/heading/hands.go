package heading

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// This file reads whether a heading calls for a show of hands.

// handsNames are the names of that method. Each precedes any that is its start.
var handsNames = []string{"biểu quyết giơ tay", "giơ tay biểu quyết", "giơ tay", "show of hands"}

var bracketPattern = lazy.Regexp(`\([^()]*\)|\[[^][]*]`)

// MentionsHands reports whether title has the name of a show of hands, in any sense.
func MentionsHands(title string) bool { return name.HasPhrase(name.Search, title, handsNames...) }

// CallsForHands reports whether title plainly says that its vote is by show of hands. That method must be a whole
// bracket or the opening words, and the rest must be one piece of business. It returns false for
// "Bình xét Cờ thi đua (không giơ tay)", and for "Election of Chair (show of hands) and Treasurer".
func CallsForHands(title string) bool {
	if !MentionsHands(title) || name.HasPhrase(name.Search, title, "phiếu", "kín", "ballot") {
		return false
	}

	business := bracketPattern().ReplaceAllStringFunc(title, func(bracket string) string {
		if MentionsHands(bracket) && withoutOpeningHands(bracket) != "" {
			return bracket
		}
		return ""
	})
	if strings.IndexAny(business, "([") != 0 {
		business = withoutOpeningHands(business)
	}
	return !MentionsHands(business) && meeting.IsSingleBusiness(business)
}

// withoutOpeningHands returns s without the name of a show of hands at its start, which may follow one of
// the leadWords. It returns s unchanged if there is none.
func withoutOpeningHands(s string) string {
	words := strings.Fields(s)
	for _, method := range handsNames {
		start, end := findWords(words, method)
		if start == 0 || (start == 1 && leadWords.has(name.Search(words[0]))) {
			return strings.TrimLeft(strings.Join(words[end:], " "), "-–—: ")
		}
	}
	return s
}
