package dialog

import (
	"slices"
	"strings"

	"thuky/meeting/name"
)

// A CommandScope describes the target of a menu option, so that a search can rank it.
type CommandScope struct {
	IsForList  bool // it changes a row of the list in view, or of the agenda
	IsInView   bool // it acts on the selected row or the present screen
	HasChoices bool // its keywords also describe the choices that it offers
	RemovesRow bool // it deletes one row
	IsSweeping bool // it deletes more than a row
	// Subject has the words for which it is the plain command, ahead of rarer ones with the same words.
	Subject string
}

// groupByScope returns the group of the command o for the search typed, given the group for
// its words alone.
func (o Option) groupByScope(group matchGroup, typed string) matchGroup {
	if group == exactMatch || o.Verb != "" {
		return group
	}

	query := name.Search(typed)
	ownWords := " " + name.Search(o.Label+" "+o.Keywords) + " "
	words := slices.DeleteFunc(strings.Fields(typed), isFiller)
	isOwn := func(word string) bool { return strings.Contains(ownWords, " "+name.Search(word)) }
	isForeign := func(word string) bool { return !isOwn(word) }

	// A command of the screen must be named, because its keywords may describe others better.
	isMeant := strings.HasPrefix(ownWords, " "+query+" ") ||
		(o.Scope.IsForList && strings.Contains(ownWords, " "+query+" "))
	isSought := strings.HasPrefix(ownWords, " "+query) || strings.Contains(" "+name.Search(o.Keywords), " "+query)

	if lowered, ok := o.groupOfRemoval(group, query, words, isForeign); ok {
		return lowered
	}

	switch hasEveryWord := group <= secondaryMatch; {
	case o.Scope.IsInView && hasEveryWord && isMeant:
		return inViewMatch
	case isAbout(o.Scope.Subject, strings.Fields(typed)):
		return plainMatch
	case o.Scope.HasChoices && !isMeant && !isSought:
		return max(group, secondaryMatch)
	}
	return group
}

// groupOfRemoval returns a lower group for a command that deletes something, if the search may not ask
// for that. ok is false if group needs no lowering. words has the significant words of query, and
// isForeign reports whether the command lacks one.
func (o Option) groupOfRemoval(
	group matchGroup, query string, words []string, isForeign func(string) bool,
) (_ matchGroup, ok bool) {
	hasEveryWord, asksToRemove := group <= secondaryMatch, slices.ContainsFunc(words, isRemovalWord)
	mayMeanOther := !hasEveryWord || (!o.Scope.IsInView && o.Scope.RemovesRow && slices.ContainsFunc(words, isForeign))

	switch {
	case o.Scope.IsSweeping && !hasEveryWord && slices.ContainsFunc(words, isForeign):
		return noMatch, true // "delete guest" must not offer to delete the meeting
	case o.Scope.RemovesRow && o.Scope.IsForList && mayMeanOther:
		return quotationMatch, true // nor to delete the selected item first
	case o.Scope.RemovesRow && !asksToRemove:
		return max(group, sweepingMatch), true // "guest" alone does not ask to remove one
	case o.Scope.IsSweeping && !o.isNamedBy(query) && (!o.Scope.IsForList || !asksToRemove):
		return max(group, sweepingMatch), true
	}
	return group, false
}

// isAbout reports whether subject has each of the typed words, or its English singular. It
// returns false if there are no words.
func isAbout(subject string, words []string) bool {
	subjectWords := strings.Fields(name.Search(subject))
	isMissing := func(word string) bool {
		key := name.Search(word)
		hasOtherDiacritics := key != strings.ToLower(word) && !name.Marked(word)(subject)
		hasWord := slices.Contains(subjectWords, key) || slices.Contains(subjectWords, strings.TrimSuffix(key, "s"))
		return !hasWord || hasOtherDiacritics
	}
	return len(words) > 0 && !slices.ContainsFunc(words, isMissing)
}

// isRemovalWord reports whether word begins a verb for deleting, in either language.
func isRemovalWord(word string) bool {
	return strings.Contains(" xoa bo remove delete take", " "+name.Search(word))
}
