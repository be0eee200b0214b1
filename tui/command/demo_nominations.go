package command

import (
	"slices"

	"thuky/meeting"
)

// eventsBeforeNominations returns the events of a finished demo up to its first
// nomination. If the demo appoints its tellers later, that item is taken first, so that
// the ballot follows the nominations.
func eventsBeforeNominations(events []meeting.Event) ([]meeting.Event, error) {
	m, err := meeting.Fold(events)
	first := slices.IndexFunc(events, func(e meeting.Event) bool { return e.Kind == meeting.Nominated{}.Kind() })
	if err != nil || first < 0 {
		return events, err
	}
	trail := m.Trail()
	nominations, hasBegun := trail[first-1].Body.(meeting.ItemBegun)
	item, appointment := tellersAppointment(m, trail[first:])
	if !hasBegun || item == "" {
		return events[:first], nil
	}
	// The item moves before the meeting opens, so that the numbers run in order.
	opening := slices.IndexFunc(events, func(e meeting.Event) bool { return e.Kind == meeting.ItemBegun{}.Kind() })
	move := []meeting.Body{meeting.ItemMoved{Item: item, Before: nominations.Item}}
	moved, err := meeting.Continue(events[:opening], move, events[opening].At, events[opening].Seat)
	if err != nil {
		return nil, err
	}
	record := slices.Concat(events[:opening], moved)
	for _, e := range events[opening : first-1] {
		record = append(record, e.Seal(record[len(record)-1]))
	}
	added, err := meeting.Continue(record, append(appointment, nominations), events[first-1].At, events[first-1].Seat)
	return slices.Concat(record, added), err
}

// tellersAppointment returns the agenda item that appoints the tellers, and its event
// payloads. It returns "" if no such item begins in steps.
func tellersAppointment(m *meeting.Meeting, steps []meeting.Step) (item meeting.ID, bodies []meeting.Body) {
	inItem := false
	for _, step := range steps {
		if begun, ok := step.Body.(meeting.ItemBegun); ok {
			inItem = m.Item(begun.Item).Type == meeting.Tellers
			if inItem {
				item = begun.Item
			}
		}
		if inItem {
			bodies = append(bodies, step.Body)
		}
	}
	return item, bodies
}
