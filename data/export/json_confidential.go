package export

import (
	"io"
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// ClosedSessionData describes a confidential agenda item.
type ClosedSessionData struct {
	Item meeting.ID `json:"item"`
	meeting.ClosedSession
}

func toClosedSessionsData(m *meeting.Meeting) (sessions []ClosedSessionData) {
	for _, it := range m.Items {
		if session, confidential := m.ClosedSession(it.ID); confidential {
			sessions = append(sessions, ClosedSessionData{it.ID, session})
		}
	}
	return sessions
}

// confidentialJSONFileName is the name of the file with all of a meeting's data,
// including that of its confidential items.
var confidentialJSONFileName = lang.Text{"thuky-du-lieu-hop-kin.json", "thuky-data-confidential.json"}

// writeConfidentialJSONFile writes all of m's data, including that of its
// confidential items, to a file whose name marks it as confidential.
func writeConfidentialJSONFile(to *exportFolder, m *meeting.Meeting) error {
	return to.writeFile(confidentialJSONFileName[to.lang], paper.ConfidentialKind, func(w io.Writer) error {
		return encodeJSON(w, unredactedDataOf(m))
	})
}

// hadConfidentialItemButHasNone reports whether m once had a confidential
// agenda item, but has none now.
//
// Such a meeting can still hold secrets: the secretary may have written about
// an event that was later undone. [meeting.Meeting.Public] may keep that text
// once there is no confidential item, so the caller must remove it.
func hadConfidentialItemButHasNone(m *meeting.Meeting) bool {
	return !m.HasClosedSession() && slices.ContainsFunc(m.Trail(), func(s meeting.Step) bool {
		_, ok := s.Body.(meeting.ConfidentialitySet)
		return ok
	})
}
