// Package revise drafts a correction of earlier entries, which is saved as one
// [meeting.Revised].
//
// A [Draft] has a cursor between two entries. [Draft.Past] is the meeting at that place, where
// no later lock applies, and [Draft.Enter] takes whatever an ordinary form records there.
// [Draft.Build] then carries the later entries forward. Nothing in this package runs when a
// record is loaded, so its rules can change freely.
//
// One table, in events.go, says what a correction may do with each event. Replay works
// out each [meeting.ResultChange] itself, so no event can hide a changed result.
package revise

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"thuky/meeting"
)

// ErrOutdated reports that an entry was undone or corrected elsewhere while a draft was open.
var ErrOutdated = errors.New("the entries changed during the correction")

// A Draft is a correction that has not been saved.
type Draft struct {
	meeting.Revision
	Renames []Rename // the names that it corrects
	// Follows is the number of the event that gave rise to the draft, or 0. If that event is still the
	// last when the draft is saved, one undo reverses both.
	Follows uint64

	m     *meeting.Meeting
	known []meeting.Step // the entries in force that the draft has seen
	seat  string

	at       int    // the cursor: the index of the entry that follows it
	seq      uint64 // the number that an entry gets at the cursor
	retyping bool   // the entry after the cursor is being entered again
}

// New returns an empty draft for m, with its cursor at the end of the meeting's business.
// machine is the name of this computer, or "" if the record is not shared.
func New(m *meeting.Meeting, machine string) *Draft {
	d := &Draft{Revision: m.NewRevision(), m: m, known: slices.Clone(m.InForce()), seat: meeting.SecretarySeat}
	if machine != "" {
		d.seat += "/" + machine
	}
	d.GoToEnd()
	return d
}

// Clone returns a copy that later changes to d do not affect.
func (d *Draft) Clone() *Draft {
	c := *d
	c.Entries, c.AsHeld, c.Renames = slices.Clone(d.Entries), slices.Clone(d.AsHeld), slices.Clone(d.Renames)
	return &c
}

// catchUp appends the entries that other devices have recorded since the draft began.
func (d *Draft) catchUp() error {
	now, n := d.m.InForce(), len(d.known)
	isSame := func(a, b meeting.Step) bool { return a.Event.Hash == b.Event.Hash }
	if len(now) < n || !slices.EqualFunc(d.known, now[:n], isSame) {
		return ErrOutdated
	}
	added := d.m.NewRevision().Entries[n:]
	if slices.ContainsFunc(added, Is[meeting.Revised]) {
		return ErrOutdated
	}
	d.Entries, d.known = append(d.Entries, added...), slices.Clone(now)
	return nil
}

// A Match selects entries.
type Match = func(meeting.Entry) bool

// Is reports whether the payload of e has the type B.
func Is[B meeting.Body](e meeting.Entry) bool { _, ok := e.Body.(B); return ok }

// First returns the index of the first matching entry, or -1 if there is none.
func (d *Draft) First(match Match) int { return slices.IndexFunc(d.Entries, match) }

// Last returns the index of the last matching entry before the closing, or -1 if there is none.
func (d *Draft) Last(match Match) int {
	for i, e := range slices.Backward(d.Entries[:d.end()]) {
		if match(e) {
			return i
		}
	}
	return -1
}

// HasAfterClose reports whether an entry after the closing matches.
func (d *Draft) HasAfterClose(match Match) bool {
	return slices.ContainsFunc(d.Entries[d.end():], match)
}

// end returns the index of the closing, or the number of entries if there is none.
func (d *Draft) end() int {
	if i := d.First(Is[meeting.Closed]); i >= 0 {
		return i
	}
	return len(d.Entries)
}

// GoAfter puts the cursor directly after the user action that includes entry i. If i is
// negative, it goes to the end.
func (d *Draft) GoAfter(i int) {
	if i < 0 {
		d.GoToEnd()
		return
	}
	d.at = d.endOfAction(i)
	d.seq, d.retyping = d.Entries[d.at-1].Event.Seq, false
}

// GoBefore puts the cursor directly before entry i, and after any text typed until then. If
// there is no such place, it goes to the end.
func (d *Draft) GoBefore(i int) {
	if i < 1 || i >= len(d.Entries) {
		d.GoToEnd()
		return
	}
	d.at, d.seq, d.retyping = i, d.Entries[i].Event.Seq, false
}

// GoBeforeEvent puts the cursor before the event numbered seq, which may be an edit of the
// minutes. It goes no further than the closing.
func (d *Draft) GoBeforeEvent(seq uint64) {
	d.GoToEnd()
	if seq > 1 && seq <= d.seq {
		isLater := func(e meeting.Entry, seq uint64) int { return cmp.Compare(e.Event.Seq, seq) }
		d.at, _ = slices.BinarySearchFunc(d.Entries, seq, isLater)
		d.seq = seq
	}
}

// GoToEnd puts the cursor before the closing, or else after the last event.
func (d *Draft) GoToEnd() {
	d.at, d.seq, d.retyping = d.end(), d.m.Head().Seq+1, false
	if d.at < len(d.Entries) {
		d.seq = d.Entries[d.at].Event.Seq
	}
}

// GoToEndOf puts the cursor at the last moment at which the given agenda item was running.
func (d *Draft) GoToEndOf(item meeting.ID) {
	begun := d.Last(func(e meeting.Entry) bool {
		return Is[meeting.ItemBegun](e) && meeting.FieldID(e.Body, meeting.ItemField) == item
	})
	d.GoToEnd()
	for i := d.end() - 1; begun >= 0 && i > begun; i-- {
		aside, _ := d.Entries[i].Body.(meeting.ItemSetAside)
		if Is[meeting.ItemBegun](d.Entries[i]) || Is[meeting.ItemFinished](d.Entries[i]) || aside.Item == item {
			d.GoBefore(i)
		}
	}
}

// Retype puts the cursor before entry i, which the next entry of the same sort replaces.
func (d *Draft) Retype(i int) {
	d.GoBefore(i)
	d.retyping = d.at == i
}

// endOfAction returns the index after entry i and the entries that were recorded with it.
func (d *Draft) endOfAction(i int) int {
	i++
	for i < len(d.Entries) && meeting.IsJoined(d.Entries[i].Body) {
		i++
	}
	return i
}

// TimeOf returns when entry i happened.
func (d *Draft) TimeOf(i int) time.Time {
	e := d.Entries[i].Event
	for _, later := range d.Entries[i+1:] {
		if b, ok := later.Body.(meeting.Retimed); ok && b.Seq == e.Seq {
			e.Occurred = b.Occurred
		}
	}
	return e.Occurred
}

// Now returns the time that an entry gets at the cursor. It is just after the previous event,
// so that the entry does not share a time that the secretary gave for that event.
func (d *Draft) Now() time.Time {
	if d.retyping {
		return d.TimeOf(d.at)
	}
	previous := d.TimeOf(d.at - 1)
	if d.seq > d.Entries[d.at-1].Event.Seq+1 && d.m.HasOpenAgenda() { // a typed heading may have begun an item
		previous = d.m.Trail()[d.seq-2].Event.Occurred
	}
	next := d.m.Head().At
	if d.at < len(d.Entries) {
		next = d.TimeOf(d.at)
	}
	step := time.Millisecond
	if d.m.IsEnteredAfterMeeting() { // its events are a millisecond apart
		step = time.Microsecond
	}
	if later := previous.Add(step); later.Before(next) {
		return later
	}
	return previous
}

// insert adds entries before index i. An entry that is added at the cursor precedes it.
func (d *Draft) insert(i int, entries ...meeting.Entry) {
	d.Entries = slices.Insert(d.Entries, i, entries...)
	if i <= d.at {
		d.at += len(entries)
	}
}

// newEntry returns an entry that the secretary adds.
func (d *Draft) newEntry(b meeting.Body, seq uint64, at time.Time) meeting.Entry {
	e := meeting.Event{Seq: min(seq, d.m.Head().Seq), Occurred: at, Seat: d.seat}
	return meeting.Entry{Event: e, Body: b}
}

// remove removes entry i. If no other entry has its number, any time given for it goes too.
func (d *Draft) remove(i int) {
	seq := d.Entries[i].Event.Seq
	d.Entries = slices.Delete(d.Entries, i, i+1)
	d.retyping = d.retyping && i != d.at
	if i < d.at {
		d.at--
	}
	if d.First(func(e meeting.Entry) bool { return e.Event.Seq == seq }) < 0 {
		d.removeFrom(i, givesTimeTo(seq))
	}
}

// removeFrom removes the matching entries from index start.
func (d *Draft) removeFrom(start int, match Match) {
	for i := len(d.Entries) - 1; i >= start; i-- {
		if match(d.Entries[i]) {
			d.remove(i)
		}
	}
}

// givesTimeTo matches the entries that set the time of the event numbered seq.
func givesTimeTo(seq uint64) Match {
	return func(e meeting.Entry) bool {
		retimed, _ := e.Body.(meeting.Retimed)
		given, _ := e.Body.(meeting.EventTimeEntered)
		return retimed.Seq == seq || given.Seq == seq
	}
}

// Past returns the corrected meeting at the cursor. The error is a [meeting.MisfitError] if
// an earlier entry no longer fits.
func (d *Draft) Past() (*meeting.Meeting, error) {
	if err := d.catchUp(); err != nil {
		return nil, err
	}
	for {
		earlier := meeting.Revision{Entries: slices.Clip(d.Entries[:d.at]), AsHeld: d.AsHeld}
		for _, e := range d.Entries[d.at:] { // a later correction of a time applies already
			if Is[meeting.Retimed](e) {
				earlier.Entries = append(earlier.Entries, e)
			}
		}
		past, err := d.m.Past(earlier, d.seq, d.Now())
		if !d.repair(err) {
			return past, err
		}
	}
}

// Build returns the event payload for the draft, without a reason. It first adjusts those
// later entries that need no decision. The error is a [meeting.MisfitError] for any other.
func (d *Draft) Build() (meeting.Revised, error) {
	if err := d.catchUp(); err != nil {
		return meeting.Revised{}, err
	}
	for {
		b, votes, err := d.m.Revise(d.Revision)
		if !d.repair(err) && (err != nil || !slices.ContainsFunc(votes, d.refitToVoters)) {
			return b, err
		}
	}
}
