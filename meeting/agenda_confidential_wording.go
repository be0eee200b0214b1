package meeting

import (
	"slices"
	"strings"

	"thuky/meeting/entrykey"
	"thuky/meeting/name"
)

// Some generated passages list agenda items, as the report of a consent vote does. Rewording such a
// passage copies their names into the secretary's own text, where they would stay if the items became
// confidential. This file keeps those copies out of the public view.

// redactRewordedItemLists removes the names of hidden sub-items from the wordings of the public view v.
// A rewording that reveals one is dropped, so that the generated passage is printed instead.
func (s Secrets) redactRewordedItemLists(v *Meeting) {
	wordings := v.history.edits.wordings
	for key, wording := range wordings {
		isRewording := len(wording.Lines) > 0 && !key.IsTypedText() && wording.Fact == Fact{}
		if !isRewording || !s.m.listsAgendaItems(key) {
			continue
		}

		hidden := s.namesHiddenFrom(v)
		switch {
		case !hidden.areRevealedBy(wording.Lines, s.m.linesEverReplacedAt(key)):
			wording.Was = hidden.redact(wording.Was)
			wordings[key] = wording
		case wording.Omit:
			wordings[key] = EntryWording{Omit: true}
		default:
			delete(wordings, key)
		}
	}
}

// listsAgendaItems reports whether the generated passage with the given key lists agenda items, or did
// so when it was reworded. A consent vote may have been undone or corrected since.
func (m *Meeting) listsAgendaItems(key EntryKey) bool {
	isItsConsentVote := func(r *Round) bool {
		return r.covered != nil && (key == DecisionsListingKey || slices.Contains(m.PassagesOn(r), key))
	}
	if key == entrykey.NotReached || slices.ContainsFunc(m.Rounds, isItsConsentVote) {
		return true
	}

	replaced := strings.ToLower(strings.Join(m.linesEverReplacedAt(key), " "))
	hasLabel := func(label string) bool { return strings.Contains(replaced, label+":") }
	return slices.ContainsFunc(coveredItemsLabel[:], hasLabel)
}

// linesEverReplacedAt returns all the generated lines that the secretary has reworded in one passage.
// Its present wording has only the last of them, because keeping her words renews [EntryWording.Was].
func (m *Meeting) linesEverReplacedAt(key EntryKey) (lines []string) {
	for _, version := range m.WordingHistory(key) {
		lines = append(lines, version.Was...)
	}
	return lines
}

// hiddenNames finds the names of confidential sub-items in text.
type hiddenNames struct {
	names  []string  // present and former, longest first
	public []wordRun // the public headings and motions
	groups wordRun   // the headings of the confidential items, which replace the names
}

// namesHiddenFrom returns the names of the sub-items that the public view v lacks.
func (s Secrets) namesHiddenFrom(v *Meeting) (hidden hiddenNames) {
	for _, n := range s.m.everyVersionOfItems() {
		if s.ids[n.ID] && name.Search(n.Name) != "" && !slices.Contains(hidden.names, n.Name) {
			hidden.names = append(hidden.names, n.Name)
		}
	}
	slices.SortStableFunc(hidden.names, func(a, b string) int { return len(b) - len(a) })

	for _, it := range v.Items {
		hidden.public = append(hidden.public, newWordRun(it.Name))
		if s.HasItem(it.ID) {
			hidden.groups += newWordRun(it.Name)
		}
	}
	for _, r := range v.Rounds {
		hidden.public = append(hidden.public, newWordRun(r.Subject))
	}
	return hidden
}

// everyVersionOfItems returns the agenda items as they are now, and as any event has had them.
func (m *Meeting) everyVersionOfItems() (versions []NewItem) {
	for _, it := range m.Items {
		versions = append(versions, it.NewItem)
	}

	for _, step := range m.history.trail {
		switch b := step.Body.(type) {
		case Created:
			versions = append(versions, b.Items...)
		case AgendaPlanned:
			versions = append(versions, b.Items...)
		case InfoChanged:
			versions = append(versions, b.Items...)
		case ItemInserted:
			versions = append(versions, b.NewItem)
		case ItemChanged:
			versions = append(versions, b.NewItem)
		}
	}
	return versions
}

// joiningWords say nothing about a hidden name that has them. "The" is not one, because it is also the
// given name Thế without its accents.
const joiningWords wordRun = " and for of with va "

// areRevealedBy reports whether the reworded lines have a whole hidden name, or keep a word that the
// generated lines had only in one. "The Quillon matter" keeps such a word of "Quillon severance".
func (h hiddenNames) areRevealedBy(reworded, generated []string) bool {
	if h.quotedIn(reworded...) != nil {
		return true
	}

	quoted, kept := h.quotedIn(generated...), newWordRun(reworded...)
	harmless := newWordRun(generated...)
	for _, hidden := range quoted {
		harmless, kept = harmless.without(newWordRun(hidden)), h.withoutPublicUses(kept, hidden)
	}
	harmless += h.groups + joiningWords

	return slices.ContainsFunc(newWordRun(quoted...).words(), func(word wordRun) bool {
		return kept.has(word) && !harmless.has(word)
	})
}

// quotedIn returns the hidden names that occur whole in lines, or nil if none does.
func (h hiddenNames) quotedIn(lines ...string) (quoted []string) {
	text := newWordRun(lines...)
	for _, hidden := range h.names {
		if h.withoutPublicUses(text, hidden).has(newWordRun(hidden)) {
			quoted = append(quoted, hidden)
		}
	}
	return quoted
}

// withoutPublicUses returns text without the public headings and motions that contain a hidden name.
// The public "Hall lease" does not reveal a hidden "Lease".
func (h hiddenNames) withoutPublicUses(text wordRun, hidden string) wordRun {
	sought := newWordRun(hidden)
	for _, public := range h.public {
		if public.has(sought) {
			text = text.without(public)
		}
	}
	return text
}

// redact returns a copy of the generated lines without the hidden names.
func (h hiddenNames) redact(generated []string) (lines []string) {
	for _, line := range generated {
		for _, hidden := range h.quotedIn(line) {
			line = strings.ReplaceAll(line, hidden, withheldText)
		}
		if h.quotedIn(line) != nil { // the line spells it differently, as with an escaped asterisk
			line = withheldText
		}
		lines = append(lines, line)
	}
	return lines
}

// A wordRun is text in the form of [name.Search] between two spaces, so that it matches only whole words.
type wordRun string

func newWordRun(lines ...string) wordRun {
	return wordRun(" " + name.Search(strings.Join(lines, " ")) + " ")
}

func (w wordRun) has(part wordRun) bool { return strings.Contains(string(w), string(part)) }

func (w wordRun) without(part wordRun) wordRun {
	for w.has(part) { // two occurrences in a row share a space
		w = wordRun(strings.ReplaceAll(string(w), string(part), " | "))
	}
	return w
}

func (w wordRun) words() (words []wordRun) {
	for word := range strings.FieldsSeq(string(w)) {
		words = append(words, newWordRun(word))
	}
	return words
}
