package meeting

import (
	"slices"
	"strings"
)

// Seats of those who help the secretary. Each enters what is its own and nothing else, and takes back only that.
const (
	TellerSeat = "second-teller" // the teller who counts again
	CountSeat  = "teller"        // a teller who counts in another room
	NotesSeat  = "deputy"        // who writes down what is said
	// ObserverSeat is that of somebody who only reads.
	ObserverSeat = "observer"
)

// seatKinds is what is entered at a seat, by its kind without the version. Who is not in it may enter everything.
var seatKinds = map[string][]string{
	TellerSeat:   {"recount-begun", "paper-recounted", "recount-ended"},
	CountSeat:    {"paper-sealed", "paper-mended"},
	ObserverSeat: nil,
	NotesSeat:    {"speech-noted", "directive-given", "directive-changed"},
}

// MayEnter says why something is not for a seat to enter, or nil.
func MayEnter(seat string, b Body) error {
	seat, _, _ = strings.Cut(seat, "/")
	kinds, bound := seatKinds[seat]
	if !bound {
		return nil
	}
	switch b.(type) {
	case Undone, UndoneAlone, Redone:
		return nil // of what, the meeting knows
	}
	kind, _, _ := strings.Cut(b.Kind(), "/")
	return refuseIf(!slices.Contains(kinds, kind), ErrSeat)
}

// entitled says why an event does not belong to the seat at which it was entered, or nil.
func (m *Meeting) entitled(e Event, b Body) error {
	if err := MayEnter(e.Seat, b); err != nil {
		return err
	}
	var seq uint64
	switch b := b.(type) {
	case Undone:
		seq = b.Seq
	case UndoneAlone:
		seq = b.Seq
	case Redone:
		seq = b.Seq
	}
	seat, _ := e.EnteredBy()
	if _, bound := seatKinds[seat]; !bound || seq == 0 || seq > uint64(len(m.history.trail)) {
		return nil
	}
	return refuseIf(m.history.trail[seq-1].Event.Seat != e.Seat, ErrSeat)
}
