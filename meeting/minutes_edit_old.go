package meeting

import (
	"slices"
	"strings"

	"thuky/meeting/markup"
)

// markSpacer turns the marks of merged cells into ordinary text, by adding a space after their bar.
var markSpacer = strings.NewReplacer(`\|`, `\|`, "|^^", "| ^^", "|<<", "| <<")

// wordingToStore returns the lasting wording of e, which the event ev recorded. Text that
// was typed before cells could merge has no marks, so its cell "|<< 5" still prints "<< 5".
func (e EntryEdit) wordingToStore(ev Event) EntryWording {
	w := e.toStore()
	mayMerge := strings.HasSuffix(ev.Kind, "/"+string(mergedFeature))
	if mayMerge || !e.Key.IsTypedText() || !slices.ContainsFunc(w.Lines, isRowWithMarks) {
		return w
	}

	w.Lines = slices.Clone(w.Lines)
	for i, line := range w.Lines {
		if isRowWithMarks(line) {
			w.Lines[i] = markSpacer.Replace(line)
		}
	}
	return w
}

// isRowWithMarks reports whether line is a table row that seems to have a merged cell.
func isRowWithMarks(line string) bool {
	return markup.IsTableRow(line) && (strings.Contains(line, "|^^") || strings.Contains(line, "|<<"))
}

// hasSpacedMarks reports whether wordingToStore changed the last wording of an entry. A stored
// edit that then adds the same spaces is valid, although it now changes nothing.
func (m *Meeting) hasSpacedMarks(key EntryKey) bool {
	versions := m.WordingHistory(key)
	if len(versions) == 0 {
		return false
	}
	last := versions[len(versions)-1]
	return !slices.Equal(last.wordingToStore(last.Event).Lines, last.Lines)
}
