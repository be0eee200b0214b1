package meeting

import (
	"slices"
	"strings"
)

// The Event.Seat values for the devices of the secretary's assistants. Each
// device may enter only certain event types, and undo only its own events.
const (
	TellerSeat = "second-teller" // a teller who makes the second count
	CountSeat  = "teller"        // a teller who counts in another room
	NotesSeat  = "deputy"        // a deputy secretary who takes notes
	// ObserverSeat is a read-only device.
	ObserverSeat = "observer"
)

// kindsByDevice lists the event types, without versions, that each restricted
// device may enter. A device that is not listed may enter any event.
var kindsByDevice = map[string][]string{
	TellerSeat:   {"recount-begun", "paper-recounted", "recount-ended"},
	CountSeat:    {"paper-sealed", "paper-mended"},
	ObserverSeat: nil,
	NotesSeat:    {"speech-noted", "directive-given", "directive-changed"},
}

// MayEnter returns ErrSeat if a device may not enter events of the same type as
// b. The seat argument names the device, as in Event.Seat.
func MayEnter(seat string, b Body) error {
	seat, _, _ = strings.Cut(seat, "/")
	kinds, restricted := kindsByDevice[seat]
	if !restricted {
		return nil
	}
	switch b.(type) {
	case Undone, UndoneAlone, Redone:
		return nil // checkDevice checks whose event is undone or redone
	}
	kind, _, _ := strings.Cut(b.Kind(), "/")
	return refuseIf(!slices.Contains(kinds, kind), ErrSeat)
}

// checkDevice returns ErrSeat if e was entered on a device that may not enter
// it. A restricted device may undo or redo only its own events.
func (m *Meeting) checkDevice(e Event, b Body) error {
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
	if _, restricted := kindsByDevice[seat]; !restricted || seq == 0 || seq > uint64(len(m.history.trail)) {
		return nil
	}
	return refuseIf(m.history.trail[seq-1].Event.Seat != e.Seat, ErrSeat)
}
