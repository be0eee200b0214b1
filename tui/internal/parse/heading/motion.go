package heading

import (
	"strings"

	"thuky/meeting/name"
)

// proposingWords lead up to the words of a motion.
const proposingWords wordSet = "propose proposes proposed proposal recommend recommends recommended " +
	"recommendation motion resolve resolved resolution vote"

// MotionIn returns the motion that a heading or a line of the agenda proposes, or "" if there is none.
// For "It is proposed that fees rise", it returns "That fees rise".
func MotionIn(line string) string {
	line = strings.TrimLeft(line, "-–•* ")
	for _, lead := range []string{"Biểu quyết", ", biểu quyết", " và biểu quyết"} {
		if _, words, found := strings.Cut(line, lead); found {
			return name.Capitalise(strings.TrimPrefix(strings.TrimLeft(words, ": "), "về việc "))
		}
	}
	if strings.HasPrefix(line, "Đề nghị ") || strings.HasPrefix(line, "That ") {
		return line
	}

	lead, words, _ := strings.Cut(line, ": ")
	if words != "" && (statement{words: []string{lead}}).has(proposingWords) {
		return name.Capitalise(words)
	}
	lead, words, _ = strings.Cut(line, " that ")
	if words != "" && (statement{words: []string{lead}}).has(proposingWords) {
		return "That " + words
	}

	// "Proposal to raise fees", but not "Vote of thanks to the Chair" or "Recommendation to Council".
	lead, words, _ = strings.Cut(line, " to ")
	lastWord := name.Search(lead[strings.LastIndex(lead, " ")+1:])
	if words != "" && proposingWords.has(lastWord) && !name.IsCapitalised(words) {
		return "To " + words
	}
	return ""
}
