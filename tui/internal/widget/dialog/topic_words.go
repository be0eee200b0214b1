package dialog

import (
	"cmp"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// topicWords returns the words of s, which is in language l, without fillers, diacritics and English endings.
func topicWords(l lang.Lang, s string) []string {
	var words []string
	for word := range strings.FieldsSeq(name.Search(s)) {
		if l == lang.English && word == "t" && len(words) > 0 { // "won't" arrives as "won" and "t"
			words[len(words)-1] = "not"
			continue
		}
		words = append(words, word)
	}

	words = slices.DeleteFunc(words, func(word string) bool { return slices.Contains(topicFillers[l], word) })
	if l == lang.English {
		for i, word := range words {
			words[i] = englishStem(word)
		}
	}
	return words
}

// topicFillers are the words that a search ignores. Each language has its own, because
// "to" and "the" also spell "tổ" and "thể".
var topicFillers = [...][]string{
	lang.Vietnamese: strings.Fields("nao cua nay"),
	lang.English: strings.Fields(`a an the this that of on to for with at and or but what who how
		i me my we us our you your he him his she her it its they them their s
		is are was were be been has have had do does did can could will would should`),
}

// englishStem returns the part of word that its other forms share, such as "elect" for "elections" and "elected".
func englishStem(word string) string {
	const shortest = 3

	word = cmp.Or(usualForms[word], word)
	for _, ending := range []string{"s", "ing", "ed", "ion", "ly", "ment", "al", "e"} {
		stem := strings.TrimSuffix(word, ending)
		// No stem is shorter than its ending, so "comment" and "moment" stay whole. "Note" is not "not".
		if len(stem) >= max(shortest, len(ending)) && stem != "not" {
			word = stem
		}
	}

	last := len(word) - 1
	switch {
	case last < shortest:
		return word
	case word[last] == word[last-1]: // "skipped" and "skip"
		return word[:last]
	case word[last] == 'i': // "proxies" and "proxy"
		return word[:last] + "y"
	}
	return word
}

// usualForms maps the common English words that no ending explains to the form that is searched.
var usualForms = map[string]string{
	"cannot": "not", "cant": "not", "didnt": "not", "doesnt": "not", "dont": "not", "isnt": "not", "wont": "not",

	"chairman": "chair", "chairperson": "chair", "chairwoman": "chair",
	"everybody": "everyone", "people": "person", "somebody": "someone",

	"came": "come", "chose": "choose", "chosen": "choose", "forgot": "forget", "forgotten": "forget",
	"found": "find", "froze": "freeze", "frozen": "freeze", "gave": "give", "given": "give",
	"goes": "go", "going": "go", "gone": "go", "got": "get", "hid": "hide", "hidden": "hide",
	"kept": "keep", "left": "leave", "lost": "lose", "made": "make", "ran": "run", "said": "say",
	"sent": "send", "spelt": "spell", "spoke": "speak", "stood": "stand", "taken": "take", "tied": "tie",
	"took": "take", "used": "use", "using": "use", "went": "go", "withdrawn": "withdraw",
	"withdrew": "withdraw", "written": "write", "wrote": "write",
}
