package roster

import (
	"encoding/json"
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
)

// splitByJSONSize splits list into batches whose JSON encodings each fit in one
// event.
func splitByJSONSize[T any](list []T) (batches [][]T) {
	const maxBytes = 1<<20 - 64<<10 // leaves room for the event's other fields
	from, size := 0, 0
	for i, v := range list {
		raw, _ := json.Marshal(v) // any error is reported when the event is created
		size += len(raw) + 1
		if size > maxBytes {
			batches = append(batches, list[from:i])
			from, size = i, len(raw)+1
		}
	}
	if from < len(list) {
		batches = append(batches, list[from:])
	}
	return batches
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
				Unit:      e.member.ID,
				Criterion: p.scoring.criteria[p.scoring.byColumn[s.column]].ID,
				Stage:     p.Roster.Columns[s.column].Stage,
				Points:    new(s.points),
			})
		}
	}
	return scores
}

// scoreHeadings returns the headings over the overall scores that the plan imports, and over their totals.
func (p Plan) scoreHeadings() meeting.ScoreHeadings {
	headings := map[meeting.Stage][]string{}
	var totals []string
	for i, c := range p.Roster.Columns {
		hasScore := func(e Entry) bool {
			return slices.ContainsFunc(e.Scores, func(s Points) bool { return s.Column == i })
		}
		_, isImported := p.scoring.byColumn[i]
		switch {
		case isImported && c.isOverallScore() && slices.ContainsFunc(p.Entries, hasScore):
			headings[c.Stage] = append(headings[c.Stage], c.Title)
		case c.Field == Sum && c.Stage == meeting.CrossChecked:
			totals = append(totals, c.Title)
		}
	}

	return meeting.ScoreHeadings{
		Own:   soleHeading(headings[meeting.SelfScored]),
		Given: soleHeading(headings[meeting.CrossChecked]),
		Total: soleHeading(totals),
	}
}

// soleHeading returns the only one of headings. It returns "" if there are several, because none of
// them describes all the figures.
func soleHeading(headings []string) string {
	if len(headings) != 1 {
		return ""
	}
	return name.Normalize(headings[0])
}

// HasChanges reports whether the import would change the meeting. It does not
// build the events, as [Plan.Bodies] does.
func (p Plan) HasChanges() bool {
	changes := func(e Entry) bool {
		return e.State == New || len(e.Changes)+len(e.scores) > 0 || e.participation != nil
	}
	return p.criteria != nil || len(p.registrations)+len(p.NewAwards) > 0 || slices.ContainsFunc(p.Entries, changes)
}

// Bodies returns the event payloads that carry out the import. They must be
// recorded in order, and the result is empty if nothing would change. Each of
// p.NewAwards is one undoable action, and the rest is another.
func (p Plan) Bodies() []meeting.Body {
	var bodies []meeting.Body
	for _, award := range p.NewAwards {
		bodies = append(bodies, meeting.ElectionAdded{NewElection: award})
	}
	return append(bodies, p.memberBodies()...)
}

// BodiesConfirmingTotal returns the event payload, if any is needed, that makes the length of an
// imported list the total of members. Record it after [Plan.Bodies]. There is none unless the list
// adds members to m and also lists all that m has.
func (p Plan) BodiesConfirmingTotal(m *meeting.Meeting) []meeting.Body {
	known := len(p.Entries) - p.Count(New) - p.Count(Refused)
	if p.Count(New) == 0 || known < len(m.Units) || m.HasListedTotal() {
		return nil
	}
	return []meeting.Body{meeting.DefaultsMarked{Confirmed: []meeting.Default{meeting.DefaultTotal}, With: true}}
}

// memberBodies returns the event payloads for members, their votes, scores and registrations.
func (p Plan) memberBodies() []meeting.Body {
	var units []meeting.RosterUnit
	for _, e := range p.Entries {
		if e.State == New || e.changesMemberDetails() {
			units = append(units, e.member)
		}
	}
	var bodies []meeting.Body
	for _, part := range splitByJSONSize(units) {
		bodies = append(bodies, meeting.RosterImported{Units: part, With: len(bodies) > 0})
	}
	for _, part := range splitByJSONSize(p.changedVotingWeights()) {
		bodies = append(bodies, meeting.VotesWeighted{Weighting: p.Weighting, Stakes: part, With: len(bodies) > 0})
	}
	for _, part := range splitByJSONSize(p.changedParticipation()) {
		bodies = append(bodies, meeting.ParticipationSet{People: part, With: len(bodies) > 0})
	}
	if p.criteria != nil {
		bodies = append(bodies, meeting.CriteriaSet{Criteria: p.criteria, With: len(bodies) > 0})
	}
	for _, part := range splitByJSONSize(p.scores()) {
		bodies = append(bodies, meeting.ScoresEntered{Scores: part, With: len(bodies) > 0, Headings: p.scoreHeadings()})
	}
	for _, part := range splitByJSONSize(p.registrations) {
		bodies = append(bodies, meeting.Registered{Registrations: part, With: len(bodies) > 0})
	}
	return bodies
}
