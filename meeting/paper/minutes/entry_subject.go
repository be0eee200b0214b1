package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/entrykey"
)

// SubjectOf returns the vote and the decision that the passage with the given key reports, in
// its item, in a list or in an annex. Either may be nil.
func SubjectOf(m *meeting.Meeting, key meeting.EntryKey) (*meeting.Round, *meeting.Decision) {
	key = meeting.EntryKey(strings.TrimPrefix(strings.TrimPrefix(string(key), presentPrefix), entrykey.Annex+"/"))
	if d := m.Decision(key.DecisionID()); d != nil {
		return m.Round(d.Round), d
	}

	parts := strings.Split(string(key), "/")
	ofVotes := []string{
		entrykey.Vote, entrykey.Motion, entrykey.Ballot, entrykey.ElectionHeading, entrykey.CorrectedCount,
	}
	if len(parts) < 2 || !slices.Contains(ofVotes, parts[0]) {
		return nil, nil
	}
	return m.Round(meeting.ID(parts[1])), m.Decision(meeting.ID(parts[1]))
}

// ListsResults reports whether the passage with the given key lists the results of the whole meeting.
func ListsResults(key meeting.EntryKey) bool {
	return Listing(key) == DecisionsListing || Listing(key) == ElectedListing
}
