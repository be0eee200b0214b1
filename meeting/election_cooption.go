package meeting

import (
	"slices"
	"strings"

	"thuky/meeting/name"
)

// This file recognises an English co-option, in which a body chooses further members of its own.

// IsCoOption reports whether the English name of an election calls it a co-option. The election of a
// "Co-option Panel" is none.
func IsCoOption(election string) bool {
	words := strings.Fields(strings.ReplaceAll(" "+name.Search(election), " co opt", " coopt"))
	at := slices.IndexFunc(words, func(word string) bool { return strings.HasPrefix(word, "coopt") })
	if at < 0 || at == len(words)-1 {
		return at >= 0
	}
	return !slices.Contains([]string{"panel", "committee", "officer", "working"}, words[at+1])
}

// coOptionTopics holds the words that make a co-option only the subject of an item, if they end its heading.
var coOptionTopics = strings.Fields("policy procedure procedures process protocol guidance rules update report")

// coOptionInHeading returns the word "Co-option", as a heading such as "Co-option of two councillors" spells it.
// It returns "" if the heading only mentions one, as "Applications for co-option" and "Co-option of members
// policy" do.
func coOptionInHeading(heading string) string {
	words := strings.Fields(heading)
	at := slices.IndexFunc(words, IsCoOption)
	if at < 0 || at == len(words)-1 || !strings.EqualFold(words[at+1], "of") {
		return ""
	}

	// A longer heading, such as "Co-option of a member under the co-option policy", holds one.
	const longestTopic = 3 // words, as in "a councillor - update"
	rest := strings.Fields(name.Search(strings.Join(words[at+2:], " ")))
	if n := len(rest); n > 0 && n <= longestTopic && slices.Contains(coOptionTopics, rest[n-1]) {
		return ""
	}

	// "To consider the co-option of…" and "Casual vacancy: co-option of…" hold one too.
	lead := strings.TrimSuffix(strings.ToLower(strings.Join(words[:at], " ")), "the")
	endsWith := func(end string) bool { return strings.HasSuffix(strings.TrimSpace(lead), end) }
	if lead != "" && !slices.ContainsFunc([]string{"consider", ":", "-", "–"}, endsWith) {
		return ""
	}
	return name.Capitalise(words[at])
}
