package agendatext

import (
	"slices"
	"strings"
	"unicode"

	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// These patterns match titles in the form that name.Search returns.
var (
	documentTitle = lazy.Regexp(`^(?:agenda|chuong trinh|nghi trinh|order of business|list of topics)\b|\bagenda\W*$`)
	itemOnAgenda  = lazy.Regexp(`\b(?:approv|adopt|review|chang|addition|consent|amend|next|future)`)
	pageNumber    = lazy.Regexp(`(?i)^(?:page|trang) \d+(?:(?: of |/)\d+)?$`)
	detailLine    = lazy.Regexp(`(?i)^(?:date|time|venue|location|place|when|where|thời gian|địa điểm|thành phần)\s*:`)
)

// isMarked reports whether the row looks like an item by more than its words.
func (r *row) isMarked() bool { return r.marker != "" || r.isHeading || r.hasColumns || r.isSet() }

// isDocumentTitle reports whether the row announces the agenda.
func (r *row) isDocumentTitle() bool {
	title := name.Search(r.title)
	isItem := r.marker != "" || r.hasLength || itemOnAgenda().MatchString(title)
	return r.isHeader || (!isItem && documentTitle().MatchString(title))
}

// isOnlyTime reports whether the row has a time and nothing else.
func (r *row) isOnlyTime() bool { return r.isSet() && r.title+r.lead == "" && r.text == nil }

// isProse reports whether the row reads as a paragraph rather than a title.
func (r *row) isProse() bool {
	const sentence, paragraph = 5, 30 // words
	words := len(strings.Fields(r.title))
	return words >= paragraph || (words >= sentence && strings.HasSuffix(r.title, "."))
}

func isCapitals(s string) bool {
	return strings.ContainsFunc(s, unicode.IsUpper) && !strings.ContainsFunc(s, unicode.IsLower)
}

// firstItem returns the index of the first row after the letterhead, title and
// details of the meeting. lastMarked is the index of the last marked row.
func firstItem(rows []row, lastMarked int) (start int) {
	isHeader := func(r row) bool { return r.isHeader }
	if len(rows) > 1 && rows[0].isHeading && rows[1].isHeader && !slices.ContainsFunc(rows[2:], isHeader) {
		return 2 // the caption of the only table
	}
	for i, r := range rows {
		standsOut := i == 0 || i <= lastMarked || isCapitals(r.title) // in a plain list, "Agenda" may be an item
		isDetail := r.label == "" && detailLine().MatchString(r.title)
		if isDetail || (standsOut && r.isDocumentTitle()) {
			start = i + 1
		} else if r.label != "" || r.isSet() {
			break
		}
	}
	next := start + slices.IndexFunc(rows[start:], func(r row) bool { return r.isMarked() })
	if next >= start && (start > 0 || rows[next].isOnlyTime()) {
		return next
	}
	return start
}

// endOfItems returns the index of the first heading that follows a numbered
// agenda which starts below a title, or len(rows) if there is none.
func endOfItems(rows []row, start int) int {
	end := len(rows)
	if start == 0 || start == end || rows[start].label == "" {
		return end
	}
	for i := end - 1; i > start; i-- {
		r := rows[i]
		if r.isSet() || (r.label != "" && (r.isHeading || !rows[start].isHeading)) {
			break
		}
		if r.isHeading {
			end = i
		}
	}
	return end
}

// selectItems returns the rows that are items, each with the text below it, and
// the lines that belong to no item.
func selectItems(rows []row) (items []row, skipped []string) {
	lastMarked := -1
	for i, r := range rows {
		if r.isMarked() {
			lastMarked = i
		}
	}
	start := firstItem(rows, lastMarked)
	end := endOfItems(rows, start)
	var pending timing // from a line that has only a time
	timesLead := false // such lines come before their items
	inSection := false // below a heading, or a time on its own line
	for i, r := range rows {
		last := &row{}
		if len(items) > 0 {
			last = &items[len(items)-1]
		}
		repeatsTitle := r.isDocumentTitle() && slices.Contains(skipped, r.source)
		isOutside := i < start || i >= end || repeatsTitle || pageNumber().MatchString(r.source)
		lacksTime := !last.isSet() && (last.isHeading || last.label != "")
		isText := r.isTextOf(last, i < lastMarked) || (inSection && !r.isMarked())
		switch {
		case r.isHeader:
		case isOutside || (r.title == "" && !r.isOnlyTime()):
			skipped = append(skipped, r.source)
		case r.isOnlyTime() && !timesLead && lacksTime:
			last.timing = r.timing
		case r.isOnlyTime():
			pending, timesLead = r.timing, true
		case len(items) > 0 && !pending.isSet() && isText:
			last.text = append(last.text, r.source)
		default:
			if !r.isSet() {
				r.timing = pending
			}
			inSection = inSection || r.isHeading || pending.isSet()
			items, pending = append(items, r), timing{}
		}
	}
	return items, skipped
}

// isTextOf reports whether the row is text under the item above it. amongItems
// is true if a marked row follows.
func (r *row) isTextOf(item *row, amongItems bool) bool {
	switch {
	case r.isHeading || r.label != "" || r.hasColumns || r.isSet():
		return false
	case r.marker != "":
		return item.marker != r.marker && (len(item.text) > 0 || r.isProse()) && item.isMarked()
	case r.isProse() && (item.isMarked() || !item.isProse()):
		return true
	}
	return item.label != "" && amongItems && !isCapitals(r.title) && len(r.indent) <= len(item.indent)
}
