package agendaimport

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/slice"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
)

// An itemLine is one agenda item as a line of a legacy draft:
// "duration in minutes | name | presenter".
type itemLine struct {
	minutes int
	entry   string // the item's name after any indentation and label, as meeting.ParseAgenda reads it
	who     string
	timed   bool // the line gave the minutes
}

func (l itemLine) String() string {
	return strings.TrimSpace(strconv.Itoa(l.minutes) + " | " + l.entry + " | " + l.who)
}

// isMalformed reports whether the agenda line l is invalid. The full format is
// "minutes | name | presenter". A line is invalid if the name is missing, or if
// it has all three columns but does not start with a duration.
func (l itemLine) isMalformed() bool {
	hasThirdColumn := ui.ColumnSeparator().MatchString(l.who)
	badDuration := hasThirdColumn && !l.timed
	return l.entry == "" || badDuration
}

// toItemLine converts an agenda item to the parts of its one-line text form:
// "minutes | name | presenter".
func toItemLine(it *meeting.Item) itemLine {
	return itemLine{minutes: it.Minutes, entry: it.AgendaLine().String(), who: it.Who, timed: true}
}

// parseItemLine parses one line of an agenda draft in the old format, such as
// "10 | Budget | Ann". The parts are the duration in minutes, which is
// optional, the item's name and its presenter. A bullet or a number such as
// "2." may come before the line or before the name.
func parseItemLine(line string) itemLine {
	rest := strings.TrimLeftFunc(line, unicode.IsSpace)
	l := itemLine{entry: line[:len(line)-len(rest)]}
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

// ParseLegacyDraft parses an agenda that was autosaved by an earlier version of
// the new-meeting wizard. Each of agendaLines is one item. If a line repeats or
// rewords an item in knownItems, it keeps that item's ID and type. The old wizard
// did not number or nest items, so a label such as "2." stays in the item's
// name.
func ParseLegacyDraft(
	agendaLines []string, knownItems []*meeting.Item, newID func() meeting.ID,
) ([]meeting.NewItem, error) {
	lines, repeated := make([]itemLine, len(agendaLines)), make([]*meeting.Item, len(agendaLines))
	for i, s := range agendaLines {
		lines[i] = parseItemLine(s)
		// An unchanged line is not split, because its name may contain a bar or
		// start like a label.
		hasSameLine := func(it *meeting.Item) bool { return toItemLine(it).String() == s }
		if at := slices.IndexFunc(knownItems, hasSameLine); at >= 0 {
			lines[i], repeated[i] = toItemLine(knownItems[at]), knownItems[at]
		}
		if lines[i].isMalformed() {
			return nil, &meeting.Refusal{Why: text.ErrItemLine, Details: []any{i + 1, s}}
		}
	}
	items := make([]meeting.NewItem, len(lines))
	outline := meeting.ParseAgenda(slice.Map(lines, func(l itemLine) string { return l.entry }))
	for i, l := range lines {
		if it := repeated[i]; it != nil {
			outline[i].Label, outline[i].Name = it.Label, it.Name
		}
		items[i] = meeting.NewItem{Name: outline[i].Name, Who: l.who, Minutes: l.minutes}
	}
	assignItemIDsAndTypes(items, outline, knownItems, newID)
	for i, line := range outline {
		items[i].Name = strings.TrimSpace(line.Label + " " + line.Name)
	}
	return items, nil
}
