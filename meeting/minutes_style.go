package meeting

import (
	"cmp"
	"slices"
	"time"
)

// MinutesStyle says how much detail the minutes have.
type MinutesStyle string

// The styles of minutes.
const (
	ConciseMinutes MinutesStyle = "concise" // outcomes, as a clerk writes them
	FullRecord     MinutesStyle = "full"    // every step, with its time and arithmetic
)

// MinutesStyles returns every MinutesStyle, starting with that of a new meeting.
func MinutesStyles() []MinutesStyle { return []MinutesStyle{ConciseMinutes, FullRecord} }

// MinutesStyleSet chooses the style of the minutes. It changes no fact, and none
// of the secretary's text.
type MinutesStyleSet struct {
	Style   MinutesStyle `json:"style"`
	Initial bool         `json:"initial,omitempty"` // part of the set-up, so it cannot be undone
}

var _ = registerEvent[MinutesStyleSet]()

// Kind returns the name and version of the event in the record.
func (MinutesStyleSet) Kind() string { return "minutes-style-set/1" }

func (b MinutesStyleSet) check(m *Meeting, _ time.Time) error {
	return firstError(
		checkOneOf(b.Style, MinutesStyles()...),
		refuseIf(b.Initial && m.history.last.Seq != 1, ErrPlanFixed),
		refuseIf(!b.Initial && b.Style == m.MinutesStyle(), ErrNoChange),
	)
}

func (b MinutesStyleSet) apply(m *Meeting, _ Event) { m.minutesStyle = b.Style }

// MinutesStyle returns the style of the minutes. It is FullRecord if the record
// names none.
func (m *Meeting) MinutesStyle() MinutesStyle { return cmp.Or(m.minutesStyle, FullRecord) }

// HasMinutesStyle reports whether the record names a style of minutes. A record
// from before there were styles does not.
func (m *Meeting) HasMinutesStyle() bool { return m.minutesStyle != "" }

// HasSwitchedStyle reports whether the secretary ever changed the style of the
// minutes, even if she undid the change.
func (m *Meeting) HasSwitchedStyle() bool {
	return slices.ContainsFunc(m.history.trail, func(s Step) bool {
		b, ok := s.Body.(MinutesStyleSet)
		return ok && !b.Initial
	})
}

// Create returns the payloads that create a meeting from setup, with minutes in the
// given style. A meeting that starts with [Created] alone has the full record.
func Create(setup Setup, style MinutesStyle) []Body {
	return []Body{Created{setup}, MinutesStyleSet{Style: style, Initial: true}}
}
