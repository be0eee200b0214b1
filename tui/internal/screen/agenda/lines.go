package agenda

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/tui/internal/agendatext"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// An itemLine is one agenda item as a line of text: "duration
// in minutes | name | presenter".
type itemLine struct {
	minutes int
	entry   string // the item's name after any indentation and label, as meeting.ParseAgenda reads it
	who     string
	timed   bool // the line gave the minutes
}

func (l itemLine) String() string {
	return strings.TrimSpace(strconv.Itoa(l.minutes) + " | " + l.entry + " | " + l.who)
}

// isMalformed reports whether the line has no name, or has three columns of which
// the first is not a number of minutes.
func (l itemLine) isMalformed() bool {
	hasThirdColumn := ui.ColumnSeparator().MatchString(l.who)
	badDuration := hasThirdColumn && !l.timed
	return l.entry == "" || badDuration
}

// itemLineOf converts an agenda item to the parts of its one-line text form:
// "minutes | name | presenter".
func itemLineOf(it *meeting.Item) itemLine {
	return itemLine{minutes: it.Minutes, entry: it.AgendaLine().String(), who: it.Who, timed: true}
}

// formatItemLine formats an agenda item as "minutes | name | presenter".
func formatItemLine(it *meeting.Item) string { return itemLineOf(it).String() }

// parseItemLine splits a typed or pasted agenda line into its duration, name and
// presenter. The duration is optional. A label such as "2." or a bullet may
// start the line or the name.
func parseItemLine(line string) itemLine {
	rest := strings.TrimLeftFunc(line, unicode.IsSpace)
	l := itemLine{minutes: agendatext.DefaultMinutes, entry: line[:len(line)-len(rest)]}
	if marker, after := markup.CutPastedMarker(rest); marker != "" {
		l.entry, rest = l.entry+string(marker)+" ", after
	}
	rest = strings.TrimLeft(rest, "| \t")
	cells := append(ui.ColumnSeparator().Split(rest, 2), "")
	minutes, err := ui.ParseInt(strings.TrimSpace(strings.TrimRight(cells[0], "'′ phútmines.")))
	if err == nil && minutes >= 0 && cells[1] != "" {
		l.minutes, l.timed, cells = minutes, true, append(ui.ColumnSeparator().Split(cells[1], 2), "")
	}
	if cells[0] == "" {
		return itemLine{}
	}
	l.entry, l.who = l.entry+cells[0], cells[1]
	return l
}

// parseLevelsAndLabels returns the nesting level, label (such as "2.") and name
// of each agenda line. No line may have an empty name.
func parseLevelsAndLabels(lines []itemLine) []meeting.AgendaLine {
	return meeting.ParseAgenda(ui.Labels(lines, func(l itemLine) string { return l.entry }))
}

// ParseLegacyDraft parses an agenda that an earlier version of thuky saved as a draft,
// with one item per line. It returns the items and, in a second slice, the
// nesting level and label of each. A line that repeats or rewords an existing
// item keeps that item's ID, so the item keeps its text and motions.
func ParseLegacyDraft(
	typed []string, known []*meeting.Item, newID func() meeting.ID,
) ([]meeting.NewItem, []meeting.AgendaLine, error) {
	lines, repeated := make([]itemLine, len(typed)), make([]*meeting.Item, len(typed))
	for i, s := range typed {
		lines[i] = parseItemLine(s)
		// An unchanged line is not split, because its name may contain a bar or
		// start like a label.
		if at := slices.IndexFunc(known, func(it *meeting.Item) bool { return formatItemLine(it) == s }); at >= 0 {
			lines[i], repeated[i] = itemLineOf(known[at]), known[at]
		}
		if lines[i].isMalformed() {
			return nil, nil, &meeting.Refusal{Why: text.ErrItemLine, Details: []any{i + 1, s}}
		}
	}
	items, outline := make([]meeting.NewItem, len(lines)), parseLevelsAndLabels(lines)
	for i, l := range lines {
		if it := repeated[i]; it != nil {
			outline[i].Label, outline[i].Name = it.Label, it.Name
		}
		items[i] = meeting.NewItem{Name: outline[i].Name, Who: l.who, Minutes: l.minutes}
	}
	assignItemIDsAndTypes(items, outline, known, newID)
	return items, outline, nil
}

// assignItemIDsAndTypes sets the ID and type of each item of an edited agenda.
// An item whose name repeats or rewords that of a known item takes over its ID.
// Any other item gets a new ID.
//
// outline[i] holds the nesting level, label and name of items[i], and may be
// modified.
func assignItemIDsAndTypes(
	items []meeting.NewItem, outline []meeting.AgendaLine, known []*meeting.Item, newID func() meeting.ID,
) {
	matches := matchToExistingItems(items, known)
	restoreLabelsAndLevels(outline, matches, known)
	for i, old := range matches {
		items[i].Name = outline[i].Name
		items[i].ID, items[i].Part = itemIDAndType(items[i].Name, old, newID)
	}
}

// restoreLabelsAndLevels gives edited agenda lines the labels and nesting
// levels of their original items, if plain text could not express them. For
// example, the label "Part A" would otherwise become part of the name.
//
// It modifies outline. matches[i] is the original of outline[i], or nil if the
// line is new. known is the whole agenda before the edit.
func restoreLabelsAndLevels(outline []meeting.AgendaLine, matches, known []*meeting.Item) {
	asWritten := meeting.ParseAgenda(ui.Labels(known, func(it *meeting.Item) string { return itemLineOf(it).entry }))
	previousLevel := 0
	for i, old := range matches {
		line := &outline[i]
		if old != nil {
			rest, hasLabel := strings.CutPrefix(line.Name, old.Label+" ")
			if hasLabel && line.Label == "" {
				line.Label, line.Name = old.Label, rest
			}
			if line.Label == old.Label && line.Level == asWritten[slices.Index(known, old)].Level {
				line.Level = old.Level
			}
		}
		line.Level = min(line.Level, previousLevel+1)
		previousLevel = line.Level
	}
}

// itemIDAndType returns the ID and type (such as opening or voting) of an
// edited agenda item. old is the item before the edit. If old is nil, the item
// gets a new ID. The type is guessed from the name, unless the user had chosen
// another.
func itemIDAndType(itemName string, old *meeting.Item, newID func() meeting.ID) (meeting.ID, meeting.Part) {
	switch {
	case old == nil:
		return newID(), meeting.PartOf(itemName)
	case old.Part == meeting.PartOf(old.Name): // the type was guessed from the name, so guess again
		return old.ID, meeting.PartOf(itemName)
	}
	return old.ID, old.Part
}

// matchToExistingItems returns, for each item of an edited agenda, the existing item that
// it corresponds to, or nil if it is new. Equal names match first, then the
// most similar of the remaining names.
func matchToExistingItems(edited []meeting.NewItem, known []*meeting.Item) []*meeting.Item {
	matches, unmatched := make([]*meeting.Item, len(edited)), slices.Clone(known)
	for i, item := range edited {
		if at := slices.IndexFunc(unmatched, func(it *meeting.Item) bool { return it.Name == item.Name }); at >= 0 {
			matches[i] = unmatched[at]
			unmatched = slices.Delete(unmatched, at, at+1)
		}
	}
	words := make([][]string, len(edited))
	for i, item := range edited {
		words[i] = strings.Fields(name.Search(item.Name))
	}
	for _, old := range unmatched {
		oldWords := strings.Fields(name.Search(old.Name))
		best, bestShared := -1, 0
		for i := range edited {
			if shared := countSharedWordsIfReworded(oldWords, words[i]); matches[i] == nil && shared > bestShared {
				best, bestShared = i, shared
			}
		}
		if best >= 0 {
			matches[best] = old
		}
	}
	return matches
}

// countSharedWordsIfReworded returns how many words two agenda item names share,
// if one rewords the other, and otherwise 0. a and b are the names' words.
//
// Every word of the shorter name must be in the longer, apart from typing
// errors. So "Finance report" rewords "Annual finance report", but not "Youth
// report".
func countSharedWordsIfReworded(a, b []string) int {
	if len(b) < len(a) {
		a, b = b, a
	}
	for _, word := range a {
		if !slices.ContainsFunc(b, func(other string) bool { return name.Slipped(other, word) }) {
			return 0
		}
	}
	return len(a)
}
