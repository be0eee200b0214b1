package agendaimport

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/slice"
)

// assignItemIDsAndTypes sets the ID and type of each item of an edited agenda.
// An item whose name repeats or rewords that of a known item takes over its ID.
// Any other item gets a new ID.
//
// outline[i] holds the nesting level, label and name of items[i], and may be
// modified.
func assignItemIDsAndTypes(
	items []meeting.NewItem, outline []meeting.AgendaLine, known []*meeting.Item, newID func() meeting.ID,
) {
	matches := matchToExistingItems(slice.Map(items, func(it meeting.NewItem) string { return it.Name }), known)
	for i, old := range matches {
		outline[i] = withOldLabel(outline[i], old)
		items[i].Name = outline[i].Name
		items[i].ID, items[i].Type = itemIDAndType(items[i].Name, old, newID)
	}
}

// withOldLabel returns line with the label of its original item, if plain text
// could not express it. For example, the label "Part A" would otherwise become
// part of the name. old is nil if the line is new.
func withOldLabel(line meeting.AgendaLine, old *meeting.Item) meeting.AgendaLine {
	if old == nil || line.Label != "" {
		return line
	}
	if rest, hasLabel := strings.CutPrefix(line.Name, old.Label+" "); hasLabel {
		line.Label, line.Name = old.Label, rest
	}
	return line
}

// hasLostLevel reports whether line is on another level than its original item
// only because plain text cannot express that level. oldAgenda is the whole
// agenda before the edit.
func hasLostLevel(line meeting.AgendaLine, old *meeting.Item, oldAgenda []*meeting.Item) bool {
	if line.Level == old.Level || withOldLabel(line, old).Label != old.Label {
		return false
	}
	asWritten := meeting.ParseAgenda(slice.Map(oldAgenda, func(it *meeting.Item) string {
		return it.AgendaLine().String()
	}))
	return line.Level == asWritten[slices.Index(oldAgenda, old)].Level
}

// itemIDAndType returns the ID and type (such as opening or voting) for an
// agenda item named itemName. old is the item before it was edited, or nil for
// a new item. An existing item keeps its ID, and any type that the user chose
// by hand. Otherwise, the type is guessed from itemName.
func itemIDAndType(itemName string, old *meeting.Item, newID func() meeting.ID) (meeting.ID, meeting.ItemType) {
	switch {
	case old == nil:
		return newID(), meeting.TypeOfNewItem(itemName)
	case old.Type == meeting.TypeOfNewItem(old.Name): // the type was guessed from the name, so guess again
		return old.ID, meeting.TypeOfNewItem(itemName)
	}
	return old.ID, old.Type
}

// matchToExistingItems returns, for each name in an edited agenda, the existing
// item that it corresponds to, or nil if it is new. Equal names match first,
// then the most similar of the remaining names.
func matchToExistingItems(edited []string, known []*meeting.Item) []*meeting.Item {
	matches, unmatched := make([]*meeting.Item, len(edited)), slices.Clone(known)
	for i, itemName := range edited {
		if at := slices.IndexFunc(unmatched, func(it *meeting.Item) bool { return it.Name == itemName }); at >= 0 {
			matches[i] = unmatched[at]
			unmatched = slices.Delete(unmatched, at, at+1)
		}
	}
	words := slice.Map(edited, func(itemName string) []string { return strings.Fields(name.Search(itemName)) })
	for _, old := range unmatched {
		oldWords := strings.Fields(name.Search(old.Name))
		best, bestShared := -1, 0
		for i := range edited {
			if shared := name.SharedIfReworded(oldWords, words[i]); matches[i] == nil && shared > bestShared {
				best, bestShared = i, shared
			}
		}
		if best >= 0 {
			matches[best] = old
		}
	}
	return matches
}
