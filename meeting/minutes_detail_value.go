package meeting

import (
	"maps"
	"slices"
	"strings"
	"time"
)

// HasValue reports whether a line states d as one value, such as a date or a place.
func (d Detail) HasValue() bool {
	return slices.Contains([]Detail{TitleDetail, OrganisationDetail, DateDetail, TimeDetail, PlaceDetail}, d)
}

// KeyWithin returns the key of the [DetailLine] with which an entry states d. The entry
// is a typed line of any detail, or a generated passage that the secretary typed over.
func (d Detail) KeyWithin(entry EntryKey) EntryKey {
	return d.Key(ID(strings.TrimPrefix(string(entry), string(entry.Detail().Key("")))))
}

func (l DetailLine) checkValue() error {
	d := l.Key.Detail()
	if l.Value == "" {
		return nil
	}
	if layout, ok := map[Detail]string{DateDetail: time.DateOnly, TimeDetail: givenTimeLayout}[d]; ok {
		t, err := time.Parse(layout, l.Value)
		return refuseIf(err != nil || t.Format(layout) != l.Value, ErrRange, l.Value)
	}
	return firstError(refuseIf(!d.HasValue() || hasLineBreak(l.Value), ErrText), checkNotBlank(l.Value))
}

// HasOtherValue reports whether l has a Value that is not the meeting's, as when a form
// has changed that detail since the line was typed.
func (m *Meeting) HasOtherValue(l DetailLine) bool {
	return l.Value != "" && l.Value != m.detailValue(l.Key.Detail())
}

// detailValue returns the meeting's value for d, in the form of DetailLine.Value.
func (m *Meeting) detailValue(d Detail) string {
	switch d {
	case DateDetail:
		return m.Info.startOfMeetingDay().Format(time.DateOnly)
	case TimeDetail:
		return m.openingTime()
	}
	return *m.Info.textOf(d)
}

func (m *Meeting) setDetailValue(d Detail, value string) {
	switch d {
	case DateDetail:
		m.giveDay(value)
	case TimeDetail:
		m.giveOpeningTime(value)
	default:
		before := m.Info
		*m.Info.textOf(d) = value
		m.Info = m.Info.withUpdatedDefaults(before)
	}
}

// textOf returns the field of i that holds the title, the organisation or the place.
func (i *Info) textOf(d Detail) *string {
	switch d {
	case TitleDetail:
		return &i.Title
	case OrganisationDetail:
		return &i.Cluster
	}
	return &i.Place
}

// isValueWritten reports whether a line states the value that the meeting has for d.
func (m *Meeting) isValueWritten(d Detail) bool {
	return slices.ContainsFunc(m.detailLinesInOrder(func(x Detail) bool { return x == d }), m.agreesWith)
}

// stateValue gives a page the value of l, if it has one. It remembers a value that came
// from no line.
func (m *Meeting) stateValue(l DetailLine) {
	d := l.Key.Detail()
	if l.Value == "" || !m.printsAsTyped {
		return
	}
	if !m.isValueWritten(d) {
		values := map[Detail]string{}
		maps.Copy(values, m.unwritten.values)
		values[d], m.unwritten.values = m.detailValue(d), values
	}
	m.setDetailValue(d, l.Value)
}

// withdrawValue restores the value that the line old replaced, unless another line states
// it too, or a form has changed it.
func (m *Meeting) withdrawValue(old DetailLine) {
	d := old.Key.Detail()
	before, wasReplaced := m.unwritten.values[d]
	if wasReplaced && old.Value == m.detailValue(d) && !m.isValueWritten(d) {
		m.setDetailValue(d, before)
	}
}

// A TypedCount is what a line about those present says of their number, apart from names.
type TypedCount struct {
	Present int  `json:"present,omitempty"`
	Members int  `json:"members,omitempty"`
	Partial bool `json:"partial,omitempty"` // the line mentions people whom it neither names nor counts
}

// addUpTypedCounts updates the count of a page from its lines. The close fixes that count.
func (m *Meeting) addUpTypedCounts() {
	if !m.printsAsTyped || !m.Adjourned.IsZero() {
		return
	}
	var sum TypedCount
	for _, l := range m.detailLines {
		sum = TypedCount{sum.Present + l.Count.Present, sum.Members + l.Count.Members, sum.Partial || l.Count.Partial}
	}
	m.typedCount = sum
}
