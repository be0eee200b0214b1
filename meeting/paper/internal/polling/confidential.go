package polling

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/internal/prose"
)

// ConfidentialVotes returns the tellers' reports on the confidential votes of m.
// If the meeting has not closed, the result starts with the ballot papers for
// those votes; see [Ballots] for draftMark. The file names do not reveal the
// subjects.
func ConfidentialVotes(m *meeting.Meeting, draftMark lang.Text) (documents []document.Document) {
	only := onlyConfidentialVotes(m)
	if m.Phase() != meeting.Ended {
		documents = Ballots(only, draftMark)
	}
	documents = append(documents, Counts(only)...)
	prefix := prose.NewWriter(m).Localise(lang.Text{"bieu-quyet-hop-kin-", "confidential-vote-"})
	for i := range documents {
		documents[i].File = prefix + strconv.Itoa(i+1)
	}
	return documents
}

// onlyConfidentialVotes returns a copy of m without its public elections,
// awards, votes and decisions.
func onlyConfidentialVotes(m *meeting.Meeting) *meeting.Meeting {
	secrets := m.Secrets()
	only := *m
	only.Titles = slices.DeleteFunc(slices.Clone(m.Titles), func(t *meeting.Title) bool {
		return !secrets.IsConfidential(t.ID)
	})
	only.Rounds = slices.DeleteFunc(slices.Clone(m.Rounds), func(r *meeting.Round) bool {
		return !secrets.IsConfidential(r.ID)
	})
	only.Decisions = slices.DeleteFunc(slices.Clone(m.Decisions), func(d *meeting.Decision) bool {
		return !secrets.IsConfidential(d.ID)
	})
	return &only
}
