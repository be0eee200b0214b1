package label

import (
	"slices"
	"strings"

	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/roster"
)

// Council minutes often give the task first, and only its owner after the label. The whole paragraph
// is then the action:
//
//	The gate is to be fixed. Action: Clerk
//	Who has the key? Action: Ann Reed and Dev Shah (if he is back)
//
// These are not of that form:
//
//	The gate is broken. Action: ring the smith    a task follows the label
//	The gate is fixed. Action: None               there is no owner
//	Resolved: to fix the gate. Action: Clerk      another label comes first
//	Action: Clerk                                 no sentence precedes the label

// EndsWithOwner reports whether the plain words of a paragraph give a task, and then only its owner.
func EndsWithOwner(words string) bool { return ownerAtEnd(words) != "" }

// ownerAtEnd returns "Clerk" for "The gate is to be fixed. Action: Clerk". It returns "" if the plain
// words of the paragraph are not of that form.
func ownerAtEnd(words string) string {
	colon := strings.LastIndexByte(words, ':')
	names := strings.Trim(words[colon+1:], " .")
	if colon < 0 || isNone(names) || !hasOnlyNames(names) {
		return ""
	}

	opening, _ := cutLabel(words)
	if opening != Text || markup.Scan(words).Kind == markup.Quotation {
		return ""
	}

	kind, rest := cutLabelAfterSentence(words)
	if kind != Action || strings.Trim(rest, " .") != names {
		return ""
	}
	return names
}

// hasOnlyNames reports whether each word of s outside brackets has a capital, or joins two names.
func hasOnlyNames(s string) bool {
	isOrdinaryWord := func(at int) bool {
		word, _, _ := strings.Cut(s[at:], " ")
		return word[0] != '(' && !name.IsCapitalised(word) && !slices.Contains(conjunctions, word)
	}
	return name.IsCapitalised(s) && !slices.ContainsFunc(wordStarts(s), isOrdinaryWord)
}

// cutLabelAfterSentence returns the type of the first label that follows a sentence of words, and the
// text after that label. It returns Text if there is no such label.
func cutLabelAfterSentence(words string) (Kind, string) {
	for _, at := range wordStarts(words) {
		if !endsWithAny(words[:at], ".?!…") {
			continue
		}
		if kind, rest := cutLabel(words[at:]); kind != Text {
			return kind, rest
		}
	}
	return Text, ""
}

// knownPeopleOrOffices returns the owners in a result of ownerAtEnd, such as "Cllr Reed and Clerk".
// Capitals alone make no owner, as in "Action: Ring Bob".
func (r ownerReader) knownPeopleOrOffices(list string) (owners []string) {
	isOwner := func(part string) bool {
		known := r.cutNames(part)
		return (len(known.names) > 0 && known.rest == "") || roster.IsOffice(part)
	}

	parts := splitList(strings.ReplaceAll(list, "/", ","), true)
	switch {
	case !slices.ContainsFunc(parts, func(part string) bool { return !isOwner(part) }):
		for _, part := range parts {
			owners = append(owners, r.fullNames(part)...)
		}
		return owners
	case isOwner(list): // "Chair of Parks and Gardens"
		return r.fullNames(list)
	}
	return r.cutNames(list).all()
}
