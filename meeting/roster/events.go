package roster

import (
	"encoding/json"
	"slices"

	"thuky/meeting"
)

// parts splits a list into as many as it takes for none to be above largest bytes of JSON.
func parts[T any](list []T) (parts [][]T) {
	const largest = 1<<20 - 64<<10 // an event has its own words besides
	from, size := 0, 0
	for i, v := range list {
		raw, _ := json.Marshal(v) // the event tells of an error when it is made
		if size += len(raw) + 1; size > largest {
			parts, from, size = append(parts, list[from:i]), i, len(raw)+1
		}
	}
	if from < len(list) {
		parts = append(parts, list[from:])
	}
	return parts
}

// scores returns the scores that the plan records, row by row.
func (p Plan) scores() []meeting.Score {
	n := 0
	for _, e := range p.Entries {
		n += len(e.scores)
	}
	scores := make([]meeting.Score, 0, n)
	for _, e := range p.Entries {
		for _, s := range e.scores {
			scores = append(scores, meeting.Score{
				Unit:      e.taken.ID,
				Criterion: p.scoring.criteria[p.scoring.of[s.column]].ID,
				Stage:     p.Roster.Columns[s.column].Stage,
				Points:    new(s.points),
			})
		}
	}
	return scores
}

// HasChanges reports whether Bodies would return anything, without building it.
func (p Plan) HasChanges() bool {
	changes := func(e Entry) bool { return e.State == New || e.changesUnit() || len(e.scores) > 0 }
	return p.criteria != nil || len(p.register) > 0 || slices.ContainsFunc(p.Entries, changes)
}

// Bodies are what the meeting is to take, in their order, as one action; none where nothing would change.
func (p Plan) Bodies() []meeting.Body {
	var units []meeting.RosterUnit
	for _, e := range p.Entries {
		if e.State == New || e.changesUnit() {
			units = append(units, e.taken)
		}
	}
	var bodies []meeting.Body
	for _, part := range parts(units) {
		bodies = append(bodies, meeting.RosterTaken{Units: part, With: len(bodies) > 0})
	}
	if p.criteria != nil {
		bodies = append(bodies, meeting.CriteriaSet{Criteria: p.criteria, With: len(bodies) > 0})
	}
	for _, part := range parts(p.scores()) {
		bodies = append(bodies, meeting.ScoresEntered{Scores: part, With: len(bodies) > 0})
	}
	for _, part := range parts(p.register) {
		bodies = append(bodies, meeting.Registered{Registrations: part, With: len(bodies) > 0})
	}
	return bodies
}
