package data

import (
	"thuky/data/internal/wordcopy"
	"thuky/meeting"
	"thuky/meeting/returned"
)

// ReadReturned reads a Word file of the minutes of m that a reviewer has sent
// back. The path may be quoted or escaped as a terminal pastes it. Every error
// has a message for the user.
func (be Backend) ReadReturned(m *meeting.Meeting, path string) (returned.Copy, error) {
	return wordcopy.Read(m, path, be.meetingFolder(m))
}
