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
	itemOnAgenda  = lazy.Regexp(`\b(?:approv|adopt|review|chang|addition|consent|amend|next|future|` +
		`setting|agree|confirm)`)
	pageNumber = lazy.Regexp(`(?i)^(?:page|trang) \d+(?:(?: of |/)\d+)?$`)
	detailLine = lazy.Regexp(`(?i)^(?:date|time|venue|location|place|when|where|thời gian|địa điểm|thành phần)\s*:`)
	signature  = lazy.Regexp(`(?i)^(?:nơi nhận|t/?m\.? |signed\b|yours \w+,?$)|, (?:secretary|clerk|chair\w*)$`)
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

// isProse reports whether s reads as a paragraph rather than a title.
func isProse(s string) bool {
	const sentence, paragraph = 5, 30 // words
	words := len(strings.Fields(s))
	return words >= paragraph || (words >= sentence && strings.HasSuffix(s, "."))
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
	hasTime := false // a row so far has a time
	for i, r := range rows {
		standsOut := i == 0 || i <= lastMarked || isCapitals(r.title) // in a plain list, "Agenda" may be an item
		isDetail := r.label == "" && detailLine().MatchString(r.title)
		endsLetterhead := isDetail || (standsOut && r.isDocumentTitle())
		isMeetingTime := !hasTime && !r.hasLength && precedesTitle(rows[i+1:])
		if endsLetterhead && mayFollowLetterhead(rows[i+1:], i-start) {
			start = i + 1
		} else if r.label != "" || (r.isSet() && !isMeetingTime) {
			break
		}
		hasTime = hasTime || r.isSet()
	}
	next := start + slices.IndexFunc(rows[start:], func(r row) bool { return r.isMarked() })
	if next >= start && (start > 0 || rows[next].isOnlyTime()) && !isPlainList(rows[start:], rows[next]) {
		return next
	}
	return start
}

// isDefinite reports whether r has a label, a time or columns, which the lines
// of a letterhead seldom have.
func isDefinite(r row) bool { return r.label != "" || r.isSet() || r.hasColumns }

// mayFollowLetterhead reports whether rows can be the agenda if n lines above
// them are left out. If not, those lines are more likely the agenda's start.
func mayFollowLetterhead(rows []row, n int) bool {
	return n == 0 || len(rows) >= n || slices.ContainsFunc(rows, isDefinite)
}

// precedesTitle reports whether the first labelled or timed row of rows is a
// labelled row right below the title of the document.
func precedesTitle(rows []row) bool {
	i := slices.IndexFunc(rows, isDefinite)
	return i > 0 && rows[i].label != "" && rows[i-1].isDocumentTitle()
}

// isPlainList reports whether rows are mostly titles without markers, and their
// first marked row is only a bullet below one of them.
func isPlainList(rows []row, firstMarked row) bool {
	titles, marked := 0, 0
	for _, r := range rows {
		if r.isMarked() {
			marked++
		} else if !isProse(r.title) {
			titles++
		}
	}
	return firstMarked.marker.IsBullet() && !isDefinite(firstMarked) && titles > marked
}

// startOfSignature returns the index of the signature below the last labelled
// item, or len(rows) if there is none.
func startOfSignature(rows []row) int {
	start := len(rows)
	for i, r := range slices.Backward(rows) {
		switch {
		case r.label != "":
			return start
		case r.isSet() || r.isHeading:
			return len(rows)
		case r.marker == "" && !isProse(r.title) && signature().MatchString(r.title):
			start = i
		}
	}
	return len(rows)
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
	end := min(endOfItems(rows, start), startOfSignature(rows))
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
	case r.isData && r.label == "" && item.label != "" && !item.hasColumns:
		return true
	case r.isHeading || r.label != "" || r.hasColumns || r.isSet():
		return false
	case r.marker != "":
		return item.marker != r.marker && (len(item.text) > 0 || isProse(r.title)) && item.isMarked()
	case isProse(r.title) && (item.isMarked() || !isProse(item.title)):
		return true
	}
	return item.label != "" && amongItems && !isCapitals(r.title) && len(r.indent) <= len(item.indent)
}
