package story

import (
	"thuky/meeting"
	"thuky/meeting/returned"
)

// ReadReturned fails with [ErrDisk]. A story that reviews a Word file wraps the
// Backend in one that reads real files.
func (*Backend) ReadReturned(*meeting.Meeting, string) (returned.Copy, error) {
	return returned.Copy{}, ErrDisk
}

// MatchMinutes recognises no file.
func (*Backend) MatchMinutes(string) func(*meeting.Meeting) bool { return nil }
