package paper

import (
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/paper/prose"
)

// ConfidentialKind is the name of the only type of document that has the content
// of confidential agenda items.
const ConfidentialKind = meeting.ConfidentialDocument

// confidentialVotePrefix starts the file name of each document about a confidential vote.
var confidentialVotePrefix = lang.Text{"bieu-quyet-hop-kin-", "confidential-vote-"}

// ConfidentialDocuments returns the minutes of the confidential agenda items, followed by
// the ballot papers and tellers' reports for their votes. The file names do not
// reveal the subjects. It returns nil if no item is confidential.
func ConfidentialDocuments(m *meeting.Meeting) []Document {
	return rowNamed(ConfidentialKind).documents(m)
}

func hasConfidentialDocuments(m *meeting.Meeting) bool {
	return m.HasClosedSession() && !m.IsRedacted()
}

func confidentialDocuments(m *meeting.Meeting) []Document {
	if !hasConfidentialDocuments(m) {
		return nil
	}
	closed := minutes.Confidential(m)
	closed.Signatures = rowNamed("minutes").signatures(m, closed.Signatures)
	return append([]Document{closed}, confidentialVoteDocuments(m)...)
}

// confidentialVoteDocuments returns the tellers' reports on the confidential
// votes. If the meeting has not closed, the result starts with the ballot papers
// for those votes.
func confidentialVoteDocuments(m *meeting.Meeting) (documents []Document) {
	only := onlyConfidentialVotes(m)
	if m.Phase() != meeting.Ended {
		documents = Ballots(only)
	}
	documents = append(documents, Counts(only)...)
	prefix := prose.NewFormatter(m).LocaliseFileName(confidentialVotePrefix)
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
	only.Elections = slices.DeleteFunc(slices.Clone(m.Elections), func(e *meeting.Election) bool {
		return !secrets.IsConfidential(e.ID)
	})
	only.Rounds = slices.DeleteFunc(slices.Clone(m.Rounds), func(r *meeting.Round) bool {
		return !secrets.IsConfidential(r.ID)
	})
	only.Decisions = slices.DeleteFunc(slices.Clone(m.Decisions), func(d *meeting.Decision) bool {
		return !secrets.IsConfidential(d.ID)
	})
	return &only
}
