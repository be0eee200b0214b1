package paper

import (
	"thuky/meeting"
	"thuky/meeting/paper/internal/minutes"
	"thuky/meeting/paper/internal/polling"
)

// ConfidentialKind is the name of the only type of document that has the content
// of confidential agenda items.
const ConfidentialKind = "confidential"

// ConfidentialDocuments returns the minutes of the confidential agenda items, followed by
// the ballot papers and tellers' reports for their votes. The file names do not
// reveal the subjects. It returns nil if no item is confidential.
func ConfidentialDocuments(m *meeting.Meeting) []Document {
	if !m.HasClosedSession() || m.IsRedacted() {
		return nil
	}
	return append([]Document{minutes.Confidential(m)}, polling.ConfidentialVotes(m, DraftMark)...)
}
