package minutebook

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"thuky/meeting"
	"thuky/meeting/name"
)

// group sorts records into books. Meetings share a book if they name the same
// organisation, or if one inherited from another.
func group(records []*record) *Library {
	l := &Library{records: records, byID: make(map[string]*Meeting, len(records))}
	var meetings []*Meeting
	for _, r := range records {
		m := &Meeting{record: r, View: r.Record, original: r.ID}
		l.byID[r.ID] = m
		if r.State == meeting.Unreadable {
			l.Damaged = append(l.Damaged, m)
		} else {
			meetings = append(meetings, m)
		}
	}

	l.markForks(meetings)
	slices.SortStableFunc(meetings, func(a, b *Meeting) int {
		return cmp.Or(a.day.Compare(b.day), a.created.Compare(b.created))
	})

	kin, names := relate(meetings), map[*Meeting]string{}
	for _, m := range meetings {
		names[kin.root(m)] = cmp.Or(name.Normalize(m.Record.Info.KnownOrganisation()), names[kin.root(m)])
	}

	books := map[string]*Book{}
	for _, m := range meetings {
		organisation := names[kin.root(m)]
		if books[organisation] == nil {
			books[organisation] = &Book{Name: organisation}
			l.Books = append(l.Books, books[organisation])
		}
		m.Book = books[organisation]
		m.Book.Meetings = append(m.Book.Meetings, m)
	}
	return l
}

// markForks finds the records that two computers continued separately. A fork has the ID
// of the original, followed by a number.
func (l *Library) markForks(meetings []*Meeting) {
	latest := map[string]*Meeting{}
	for _, m := range meetings {
		id, numbered := strings.CutSuffix(strings.TrimRight(m.ID, "0123456789"), "-")
		if original := l.byID[id]; numbered && original != nil {
			m.original, m.Forked, original.Forked = id, true, true
		}
		if other := latest[m.original]; other == nil || !m.changed.Before(other.changed) {
			latest[m.original] = m
		}
	}
	for _, m := range meetings {
		m.superseded = latest[m.original] != m
	}
}

// kinship is a union-find structure. It maps a meeting to another of the same book.
type kinship map[*Meeting]*Meeting

func (k kinship) root(m *Meeting) *Meeting {
	if k[m] == nil {
		return m
	}
	k[m] = k.root(k[m])
	return k[m]
}

// join puts m in the book of other, unless other is nil.
func (k kinship) join(m, other *Meeting) {
	if other != nil && k.root(m) != k.root(other) {
		k[k.root(m)] = k.root(other)
	}
}

// relate finds out which meetings share a book.
func relate(meetings []*Meeting) kinship {
	type identity struct {
		id   meeting.ID
		name string
	}
	kin, byName, byMember := kinship{}, map[string]*Meeting{}, map[identity]*Meeting{}
	for _, m := range meetings {
		if m.organisation != "" {
			kin.join(m, byName[m.organisation])
			byName[m.organisation] = m
		}
		shared := map[*Meeting]int{}
		for _, u := range m.members {
			if other := byMember[identity{u.id, u.keys[0]}]; other != nil {
				shared[kin.root(other)]++
			}
			byMember[identity{u.id, u.keys[0]}] = m
		}
		for other, n := range shared {
			if 2*n > len(m.members) {
				kin.join(m, other)
			}
		}
	}
	kin.joinByActions(meetings)
	return kin
}

// joinByActions joins each meeting to those from which it carried an action, so that
// confidentiality follows even if the organisation was renamed.
func (k kinship) joinByActions(meetings []*Meeting) {
	type source struct{ idOrOrigin, text string }
	sources := map[source]*Meeting{}
	for _, m := range meetings {
		for _, c := range m.assigned {
			for _, past := range c.past {
				sources[source{string(past.ID), past.Text}], sources[source{m.origin, past.Text}] = m, m
			}
		}
	}
	for _, m := range meetings {
		for _, c := range m.carried {
			given := c.past[0]
			k.join(m, sources[source{string(given.ID), given.Text}])
			named := sources[source{given.Origin, given.Text}]
			if named != nil && k.root(named) != k.root(m) && m.sharesMembersWith(named) {
				k.join(m, named)
			}
		}
	}
}

// sharesMembersWith reports whether at least half of the members of other have a namesake in m.
func (m *Meeting) sharesMembersWith(other *Meeting) bool {
	shared := 0
	for _, u := range other.members {
		shared += min(1, m.namesakes[u.keys[0]])
	}
	return 2*shared >= len(other.members)
}

// continues reports whether m is a later meeting in the series of earlier, which may be
// nil. Without an organisation, the title alone is too little evidence for that.
func (m *Meeting) continues(earlier *Meeting) bool {
	if earlier == nil || earlier.series != m.series || earlier.original == m.original {
		return false
	}
	return m.Book.Name != "" || (m.startedWithAgenda && m.sharesMembersWith(earlier))
}

// linkSeries points each meeting to the one before it in its series.
func (b *Book) linkSeries() {
	last := map[string]*Meeting{}
	for _, m := range b.Meetings {
		if m.continues(last[m.series]) {
			m.previous = last[m.series]
		}
		if m.isHeld() {
			last[m.series] = m
		}
	}
}

// words returns the words of s in lower case, with their diacritics.
func words(s string) []string {
	s = strings.ReplaceAll(strings.ReplaceAll(name.Fold(s), "'", ""), "’", "")
	return strings.FieldsFunc(s, func(r rune) bool { return unicode.IsSpace(r) || unicode.IsPunct(r) })
}

// organisationKey returns an organisation's name without case, punctuation and years.
func organisationKey(organisation string) string {
	var key string
	for _, word := range words(organisation) {
		if year, _ := strconv.Atoi(word); year >= 1900 && year < 2100 && key != "" {
			key = strings.TrimSuffix(key, "năm ")
		} else {
			key += word + " "
		}
	}
	return strings.TrimPrefix(key, "the ")
}

// dateWords are the words by which the titles of one series may differ, besides numbers.
var dateWords = strings.Fields("january february march april may june july august september october november " +
	"december jan feb mar apr jun jul aug sep sept oct nov dec the of on meeting ngày năm i ii iii iv")

// seriesKey returns a meeting's title without case, punctuation and dates.
func seriesKey(title string) string {
	return strings.Join(slices.DeleteFunc(words(title), func(word string) bool {
		at := strings.IndexFunc(word, unicode.IsDigit) // "12th" and "Q3" change, but "U14" is a name
		isSerial := at >= 0 && slices.Contains([]string{"", "q", "h", "fy", "t", "w", "no"}, word[:at])
		return isSerial || slices.Contains(dateWords, word)
	}), " ")
}
