package agendatext

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
)

// These patterns match results of name.Search.
var (
	peopleHeading = lazy.Regexp(`^(?:(?:\w+ )?(?:attendees|present|participants|invitees|invited|attending)|` +
		`in attendance|(?:thanh phan|khach moi|dai bieu|nguoi)(?: tham du| tham gia| du| hop| moi)*)$`)
	itemWord = lazy.Regexp(
		`\b(?:item|agenda|no|topic|session|part|section|motion|resolution|muc|phan|noi dung|phien)\b`)
)

// nameBreak separates a person's name from their post.
var nameBreak = lazy.Regexp(`[:,(]| [-–—] `)

// indexAfterPeople returns the index of the row after the lists of people that precede the
// business in rows, or 0 if there is none. Such a list has a heading like "Attendees", or
// numbers its posts, as in "Trustee 1: Alma Reed".
func indexAfterPeople(rows []*row) (start int) {
	for i := 0; i < len(rows); i++ {
		r, first := rows[i], i
		switch {
		case !r.isLabelled() && r.bullet == 0 && peopleHeading().MatchString(name.Search(r.title)):
			first++
		case r.numbersPost():
		case r.isLabelled():
			return start
		default:
			continue
		}
		end := first + countPeople(rows[first:])
		precedesBusiness := len(rows)-end > i-start || slices.ContainsFunc(rows[end:], (*row).isLabelled)
		if end > i+1 && precedesBusiness {
			start, i = end, end-1
		}
	}
	return start
}

// countPeople returns how many of the first rows form one list of people.
func countPeople(rows []*row) (n int) {
	for i, r := range rows {
		isAlike := r.bullet == rows[0].bullet && (i == 0 || !r.followsGap)
		continuesNumbers := !r.isLabelled() || r.label.hasWords || i == 0 || r.previous == rows[i-1]
		if !isAlike || !continuesNumbers || !r.namesPerson() {
			break
		}
		n++
	}
	if n > 0 && rows[n-1].next != nil { // the list goes on, so it is the business
		return 0
	}
	return n
}

// numbersPost reports whether the row is like "Trustee 1: Alma Reed", and not "Item 1: Annual Budget".
func (r *row) numbersPost() bool { return r.isLabelled() && r.label.hasWords && r.namesPerson() }

// namesPerson reports whether the row has a part that is written like a full name, and nothing
// that marks an item.
func (r *row) namesPerson() bool {
	if r.hasStartOrDuration() || itemWord().MatchString(name.Search(r.label.text)) {
		return false
	}
	return meeting.ItemTypeOf(r.title) == meeting.Other &&
		slices.ContainsFunc(nameBreak().Split(r.title, -1), isFullName)
}

// isFullName reports whether s has two to six words, which all start with a capital.
func isFullName(s string) bool {
	words := strings.Fields(s)
	return len(words) >= 2 && len(words) <= 6 && name.AreCapitalised(words)
}
