package agendatext

import (
	"slices"
	"strings"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// A mark is a way in which rows can stand out from the text around them.
type mark int

const (
	unmarked mark = iota
	numbered
	timed
	tabular
	headed
	bulleted
	emphasised
)

// A series is a group of rows that are marked alike, such as a numbered list,
// the rows of a table, or the headings of one depth.
type series struct {
	mark mark
	rows []int // indexes, in increasing order
}

func (s *series) first() int { return s.rows[0] }

func (s *series) last() int { return s.rows[len(s.rows)-1] }

// weight returns the length of the series. A heading counts as half a row,
// because letterheads and appendices have headings too.
func (s *series) weight() int {
	if s.mark == headed {
		return len(s.rows) / 2
	}
	return len(s.rows)
}

// isSpread reports whether other rows lie between those of the series. The
// lines of a letterhead are alike too, but they are adjacent.
func (s *series) isSpread() bool { return s.last()-s.first() >= len(s.rows) }

// findSeries returns the series in rows, in the order of their first rows. A
// row can be in several.
func findSeries(rows []*row) (all []*series) {
	type key struct {
		mark  mark
		value int
		row   *row
	}

	found := map[key]*series{}
	var table *row // the first row of the current table
	for i, r := range rows {
		add := func(k key) {
			if found[k] == nil {
				found[k] = &series{mark: k.mark}
				all = append(all, found[k])
			}
			found[k].rows = append(found[k].rows, i)
		}

		table = r.tableStart(table)
		if r.isLabelled() {
			add(key{mark: numbered, row: r.firstInSequence()})
		}
		if r.hasStartOrDuration() && !r.isMeetingTime(rows[i+1:]) {
			add(key{mark: timed})
		}
		switch {
		case r.isInTable && !r.isHeader() && !r.isStrayCell():
			add(key{mark: tabular, row: table})
		case r.isLabelled() || r.isInTable:
		case r.depth > 0:
			add(key{mark: headed, value: r.depth})
		case r.bullet != 0:
			add(key{mark: bulleted, value: int(r.bullet)})
		case r.isEmphasised():
			add(key{mark: emphasised})
		}
	}
	return all
}

// tableStart returns the first row of the table that r belongs to, or nil. The
// argument is the result for the row above.
func (r *row) tableStart(above *row) *row {
	switch {
	case r.isInCell:
		return above
	case !r.isInTable:
		return nil
	case r.header != nil:
		return r.header
	case above != nil && (!r.isTableRow || len(above.cells) == len(r.cells)):
		return above
	}
	return r
}

// isStrayCell reports whether the row is a lone piece of text that a worksheet
// or a table happens to hold, such as a note below the items.
func (r *row) isStrayCell() bool {
	if r.isLabelled() || r.hasStartOrDuration() || r.lead != "" || r.text != nil {
		return r.title == "" && r.lead != "" && !r.isLabelled()
	}
	isInOtherColumn := slices.Contains(r.columns, titleColumn) && r.column(max(0, r.titleCell())) != titleColumn
	return r.followsGap || isInOtherColumn || looksLikeParagraph(r.title)
}

// isMeetingTime reports whether the row gives the start of the whole meeting.
// The first timed row below then starts at the same time.
func (r *row) isMeetingTime(below []*row) bool {
	if !r.hasStart || r.isLabelled() || r.header != nil {
		return false
	}
	next := slices.IndexFunc(below, (*row).hasStartOrDuration)
	return next > 0 && below[next].hasStart && (below[next].start-r.start)%halfDay == 0
}

// documentTitle matches a title that name.Search has normalised. Its group is
// set if the title says nothing else.
var documentTitle = lazy.Regexp(`^(agenda(?: items)?|chuong trinh|nghi trinh|order of business)$|` +
	`^(?:agenda|chuong trinh|nghi trinh)\b|\bagenda$`)

// indexAfterTitle returns the index of the row after a title such as "Agenda",
// or 0 if there is none. A longer title must be the first row of its style,
// because "Approval of the agenda" is an item.
func indexAfterTitle(rows []*row) (start int) {
	seen, titles := map[style]bool{}, map[string]bool{}
	unfinished := 0 // numbered lists that continue below the row
	lastNumbered := -1
	for i, r := range rows {
		if r.isLabelled() || r.hasStartOrDuration() {
			lastNumbered = i
		}
	}

	for i, r := range rows {
		title := strings.Trim(name.Search(r.title), " .:")
		match := documentTitle().FindStringSubmatch(title)
		isItem := r.isLabelled() || r.bullet != 0 || r.hasLength || r.header != nil
		if match != nil && !isItem && !titles[title] && unfinished == 0 {
			isNearTop := len(rows)-1-i > i-start || lastNumbered > i
			standsOut := r.style() != style{} && i+1 < len(rows)
			isAlone := match[1] != ""
			isUnique := isAlone || !seen[r.style()]
			if (isAlone && standsOut) || (isNearTop && isUnique) {
				start, titles[title] = i+1, true
			}
		}

		seen[r.style()] = true
		if r.next != nil {
			unfinished++
		}
		if r.previous != nil {
			unfinished--
		}
	}
	return start
}

// A style is the appearance that the rows on one level of an outline share.
type style struct {
	mark  mark
	label string
	value int // the depth of a heading, or the bullet
}

// style returns the row's most telling mark.
func (r *row) style() style {
	switch {
	case r.isLabelled() && r.bullet == 0:
		return style{mark: numbered, label: r.label.style, value: r.depth}
	case r.depth > 0:
		return style{mark: headed, value: r.depth}
	case r.bullet != 0:
		return style{mark: bulleted, value: int(r.bullet)}
	case r.isTimed() || r.isTimedFromAbove:
		return style{mark: timed}
	case r.isEmphasised() && r.lead == "":
		return style{mark: emphasised}
	case r.isInTable:
		return style{mark: tabular}
	}
	return style{}
}
