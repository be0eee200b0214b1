package minutebook

import (
	"cmp"
	"slices"
	"time"

	"thuky/meeting"
)

// An Estate is what a book has for a new meeting.
type Estate struct {
	meeting.Inheritance
	From     *Meeting // the meeting of Inheritance.Last
	InSeries bool     // the new meeting has the title of From

	// Actions holds the actions that the new meeting's series carries. OtherActions holds
	// the open actions of other series, which have another audience.
	Actions, OtherActions []meeting.CarriedFollowUp
}

// ActionsToCarry returns e.Actions, followed by e.OtherActions if withOthers is true.
func (e *Estate) ActionsToCarry(withOthers bool) []meeting.CarriedFollowUp {
	actions := slices.Clone(e.Actions)
	if withOthers {
		actions = append(actions, e.OtherActions...)
	}
	return withDistinctIDs(actions, &meeting.Meeting{})
}

// LastOfEachSeries returns the last meeting that each series has held, newest first.
func (b *Book) LastOfEachSeries() (last []*Meeting) {
	seen := map[string]bool{}
	for _, m := range slices.Backward(b.Held()) {
		if !seen[m.series] {
			seen[m.series], last = true, append(last, m)
		}
	}
	return last
}

// LastOfType returns the last meeting of the latest series that was started from the meeting type
// with the given settings and sample agenda. It returns nil if there is none.
func (b *Book) LastOfType(settings meeting.Settings, sample []meeting.NewItem) *Meeting {
	isSame := func(x, y meeting.NewItem) bool { return x.ID == y.ID && x.Type == y.Type && x.Minutes == y.Minutes }
	for _, m := range slices.Backward(b.Held()) {
		created, _ := m.Record.Trail()[0].Body.(meeting.Created) // it is always the first event
		if created.Info.Settings.Every == settings.Every && len(sample) > 0 &&
			slices.EqualFunc(created.Items, sample, isSame) {
			return b.EstateFor(m.Title, time.Time{}).From
		}
	}
	return nil
}

// EstateFor returns what a meeting with the given title and start inherits. That comes
// from the last meeting of its series, or else the last of all. It returns nil if b is
// nil, or had held no meeting by then.
func (b *Book) EstateFor(title string, start time.Time) *Estate {
	if b == nil {
		return nil
	}
	var last, lastInSeries *Meeting
	series := seriesKey(title)
	for _, m := range b.Held() {
		if m.isAfter(start) {
			break
		}
		last = m
		if m.series == series {
			lastInSeries = m
		}
	}
	if last == nil {
		return nil
	}
	return cmp.Or(lastInSeries, last).EstateFor(title, start)
}

// isAfter reports whether m is on a later day than t. It returns false if t is zero.
func (m *Meeting) isAfter(t time.Time) bool {
	return !t.IsZero() && m.day.After(dayOf(t.In(m.Locale.Zone())))
}

// EstateFor returns what a meeting with the given title inherits if it follows m, which
// must have begun. If start is zero, it follows from m.
func (m *Meeting) EstateFor(title string, start time.Time) *Estate {
	series, b := seriesKey(title), m.Book
	e := &Estate{Last: m.View, Start: start, From: m, InSeries: series == m.series}
	for _, later := range b.Meetings[slices.Index(b.Meetings, m)+1:] {
		if b.Name != "" && later.isHeld() && !later.isAfter(start) {
			e.Since = append(e.Since, later.View)
		}
	}
	for _, a := range b.Actions {
		// Finished work is reported once. A yearly meeting reports all that the last one assigned.
		isOfLastYear := m.Settings.Every == meeting.Yearly && a.From == m && a.Origin == m.origin
		wasOpen := a.copies[m] != nil && a.copies[m].now != nil && !a.copies[m].now.Done
		isReported := e.InSeries && (isOfLastYear || wasOpen)
		isRelated := b.Name != "" || a.copies[m] != nil
		switch {
		case a.Secret, a.Done && !isReported, !isRelated, len(a.series) == 0, a.From.isAfter(start):
		case a.series[series] != nil:
			e.Actions = append(e.Actions, a.CarriedFollowUp)
		default:
			e.OtherActions = append(e.OtherActions, a.CarriedFollowUp)
		}
	}
	return e
}

// HeldBefore returns the public views of the meetings that precede the planned meeting m, oldest
// first. If its day has passed, it may still be held now, unless it is being written up.
func (m *Meeting) HeldBefore(now time.Time) (held []*meeting.Meeting) {
	for _, other := range m.Book.Held() {
		precedes := !other.isAfter(m.Start) || (!other.isAfter(now) && !m.Record.IsEnteredAfterMeeting())
		if precedes && other.original != m.original {
			held = append(held, other.View)
		}
	}
	return held
}

// LeftBehind counts the unfinished business of m that no later meeting gets, because it is confidential.
func (m *Meeting) LeftBehind() meeting.LeftBehind {
	return m.whole.ConfidentialBusinessNotCarriedOver()
}
