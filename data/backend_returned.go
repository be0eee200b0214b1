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

// MatchMinutes returns a function that reports whether the Word file at path was
// exported as the minutes of a meeting, of which it needs only the first event. It
// returns nil if the file cannot be read or is not marked as minutes.
func (Backend) MatchMinutes(path string) func(*meeting.Meeting) bool { return wordcopy.Match(path) }
