package meeting

import "slices"

// An overwrittenValue is one member's details, or one score.
type overwrittenValue struct {
	details  NewUnit
	phone    string
	points   Points
	hasScore bool
}

// valuesOverwrittenBy returns the members' details and the scores in m that bodies would replace.
// The length and order of the result depend only on bodies.
func (m *Meeting) valuesOverwrittenBy(bodies []Body) (values []overwrittenValue) {
	addMember := func(id ID) {
		var v overwrittenValue
		if u := m.Unit(id); u != nil {
			v.details, v.phone = u.NewUnit, u.Phone
		}
		values = append(values, v)
	}

	for _, b := range bodies {
		switch b := b.(type) {
		case UnitChanged:
			addMember(b.ID)
		case RosterImported:
			for _, u := range b.Units {
				addMember(u.ID)
			}
		case ScoresEntered:
			for _, s := range b.Scores {
				points, hasScore := m.Score(s.Unit, s.Criterion, s.Stage)
				values = append(values, overwrittenValue{points: points, hasScore: hasScore})
			}
		}
	}
	return values
}

// EventsOverwrittenBy returns the events after the sequence number seq whose effect bodies would
// replace, oldest first. Besides those that [SetsAnew] finds, these are the events that changed the
// same member's details or the same score in any way, such as by a correction or an undo.
func (m *Meeting) EventsOverwrittenBy(bodies []Body, seq uint64) (events []Event) {
	later := m.Trail()[min(seq, m.Head().Seq):]
	var past *Meeting // nil if no values need comparing, since a replay takes time
	if len(later) > 0 && m.valuesOverwrittenBy(bodies) != nil {
		past = m.AsOf(seq)
	}

	for _, s := range later {
		isOverwritten := slices.ContainsFunc(bodies, func(b Body) bool { return SetsAnew(b, s.Body) })
		if past != nil {
			before := past.valuesOverwrittenBy(bodies)
			past.applyStep(s)
			isOverwritten = isOverwritten || !slices.Equal(before, past.valuesOverwrittenBy(bodies))
		}
		if isOverwritten {
			events = append(events, s.Event)
		}
	}
	return events
}
