package minutebook

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/slice"
)

// shareConfidentiality returns records in which each copy of a meeting also hides the items
// that any other copy has made confidential.
func shareConfidentiality(records []*record) []*record {
	closed := map[meeting.Hash][]meeting.ID{} // by the meeting's first event
	for _, r := range records {
		for _, it := range r.Record.Items {
			if r.Record.OutermostConfidentialItem(it.ID) != nil {
				closed[r.firstEvent] = append(closed[r.firstEvent], it.ID)
			}
		}
	}
	return slice.Map(records, func(r *record) *record { return r.concealing(closed[r.firstEvent]) })
}

// concealing returns r as it would be if the given items were confidential. It does not change r.
func (r *record) concealing(items []meeting.ID) *record {
	m := r.Record
	isPublic := func(id meeting.ID) bool { return m.Item(id) != nil && m.OutermostConfidentialItem(id) == nil }
	if !slices.ContainsFunc(items, isPublic) {
		return r
	}
	m = m.AsOf(m.Head().Seq)
	for _, id := range items {
		if isPublic(id) {
			e := meeting.Event{At: m.Head().At, Occurred: m.Head().Occurred}.Seal(m.Head())
			// ApplyValidated cannot fail, because e continues the chain. It accepts signed minutes too.
			_ = m.ApplyValidated(meeting.Step{Event: e, Body: meeting.ConfidentialitySet{Item: id, Confidential: true}})
		}
	}
	concealed := newRecord(r.ID, m)
	concealed.Summary, concealed.Record = r.Summary, r.Record
	return concealed
}
