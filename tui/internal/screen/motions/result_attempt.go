package motions

import (
	"slices"
	"strconv"
	"strings"
	"sync"

	"thuky/meeting/name"
	"thuky/tui/internal/parse/line"
)

// countWords returns the words that may accompany the figures of a count, in the form of [name.Search].
var countWords = sync.OnceValue(func() []string {
	const informal = "aye nay noes thuan chong trang ko phieu nguoi vote votes to and with va"
	return strings.Fields(strings.Join(slices.Concat(sideLabels[:]...), " ") + " " + informal)
})

// outcomeWords are phrases that give a result. fillerWords may go with them, and add no fact.
var (
	outcomeWords = strings.Split("ok,carried,passed,lost,defeated,agreed,approved,adopted,unanimous,unanimously,"+
		"unopposed,elected,thong qua,nhat tri,nhat chi,tan thanh,dong y,trung cu", ",")
	fillerWords = strings.Fields("the motion it was all not by a majority easily da so tat ca deu duoc khong ko")
)

// minLettersForTypo is the length from which a word may be misspelt. A shorter one is one letter away from many others.
const minLettersForTypo = 6

// isAttemptAtResult reports whether typed is meant as a result and says nothing else, so that another result may
// replace it. "3 for 1 agnst" and "nhất chí" are. "Carried, Ben against" and "subject to a survey" are not.
func isAttemptAtResult(typed string) bool {
	figures := len(figurePattern().FindAllString(typed, -1))
	words := strings.Fields(name.Search(figurePattern().ReplaceAllString(typed, " ")))
	known := slices.Concat(countWords(), fillerWords, strings.Fields(strings.Join(outcomeWords, " ")))
	unknown := slices.DeleteFunc(slices.Clone(words), func(w string) bool {
		isLong := len(w) >= minLettersForTypo
		return slices.ContainsFunc(known, func(k string) bool { return k == w || (isLong && name.Slipped(k, w)) })
	})

	phrase := strings.Join(words, " ")
	switch {
	case line.IsSentence(typed), figures == 1, strings.ContainsAny(typed, "£$€"):
		return false
	case isRising(typed), name.HasPhrase(name.Search, phrase, "not all"), strings.Contains(phrase, "not unanimous"):
		return false
	case figures > 1 && len(unknown) == 1: // "3 for 1 agst", but neither "2 tents for 300" nor "2 to 3 years"
		startsAsCount := words[0] != unknown[0] && words[0] != "to"
		return startsAsCount && len(words) <= figures && typed == strings.ToLower(typed)
	case figures > 1:
		return len(unknown) == 0
	default:
		isStated := func(outcome string) bool {
			return len(unknown) == 0 &&
				name.HasPhrase(name.Search, phrase, outcome)
		}
		return slices.ContainsFunc(outcomeWords, func(outcome string) bool {
			isMisspelt := outcome != "ok" && name.Slipped(outcome, phrase) && len(strings.Fields(outcome)) == len(words)
			return isStated(outcome) || isMisspelt
		})
	}
}

// isRising reports whether typed is two rising figures around a word, such as "10 to 12" or "20 and 25".
func isRising(typed string) bool {
	words := strings.Fields(typed)
	if len(words) != 3 || (words[1] != "to" && words[1] != "and") {
		return false
	}
	from, fromErr := strconv.Atoi(words[0])
	to, toErr := strconv.Atoi(words[2])
	return fromErr == nil && toErr == nil && from < to
}
