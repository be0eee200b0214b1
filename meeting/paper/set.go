package paper

import (
	"cmp"
	"slices"

	"thuky/meeting"
)

// A Set is a group of documents that are exported together.
type Set int

// The sets of documents.
const (
	SetToPrepare Set = iota // printed before the meeting
	SetToSign               // signed at its end
	SetToSend               // sent out afterwards
)

// A membership puts a type of document in a set.
type membership struct {
	set  Set
	rank int       // orders the set, from low to high
	when condition // if nil, the meeting must need the document and have content for it
}

// Has reports whether the named type of document can be part of s.
func (s Set) Has(kind string) bool {
	return slices.ContainsFunc(rowNamed(kind).sets, func(in membership) bool { return in.set == s })
}

// Documents returns the names of the types of document that s has for m, in the
// order of the set. It leaves out those that m does not need, or has no content
// for.
func (s Set) Documents(m *meeting.Meeting) (kinds []string) {
	ranks, build := map[string]int{}, builderOf(m)
	for _, r := range table() {
		for _, in := range r.sets {
			if in.set == s && in.includes(r, m, build) {
				kinds, ranks[r.name] = append(kinds, r.name), in.rank
			}
		}
	}
	slices.SortStableFunc(kinds, func(a, b string) int { return cmp.Compare(ranks[a], ranks[b]) })
	return kinds
}

// includes reports whether the set has documents of type r for m, whose builder is build.
func (in membership) includes(r row, m *meeting.Meeting, build builder) bool {
	if in.when != nil {
		return in.when(m)
	}
	return !r.kind().isExtraFor(m) && len(build(r)) > 0
}

// plansPledge reports whether the pledge has a text and is to be signed at the meeting.
func plansPledge(m *meeting.Meeting) bool {
	return m.Info.Pledge != "" && plansItem(m, meeting.Pledging)
}

// plansScoreTable reports whether the meeting needs the program's table of scores.
// Without scores that is a blank form, which is useless if no item takes the scores or
// the secretary has a table from elsewhere.
func plansScoreTable(m *meeting.Meeting) bool {
	needsForm := len(m.Units) > 0 && plansItem(m, meeting.Scores) && !m.Info.ListsScoresAsAttachment()
	return needsForm || len(m.Ranking()) > 0
}

// plansItem reports whether the agenda has an item of the given type that is not skipped.
func plansItem(m *meeting.Meeting, itemType meeting.ItemType) bool {
	return slices.ContainsFunc(m.Items, func(it *meeting.Item) bool { return m.ItemHas(it, itemType) && !it.Skipped })
}
