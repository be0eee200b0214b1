package live

import (
	"io"

	"thuky/data/fault"
	"thuky/meeting"
)

// An emptySource is the Source for a zero-length file, such as touch creates.
// It has no meetings and leaves the file unchanged, whereas store.Open would
// turn the file into a database.
type emptySource struct{ path string }

func (b emptySource) Path() string                   { return b.path }
func (b emptySource) IDs() ([]string, error)         { return []string{}, nil }
func (b emptySource) Setting(string) ([]byte, error) { return nil, nil }
func (b emptySource) Close() error                   { return nil }

func (b emptySource) Events(id string) ([]meeting.Event, error) {
	return nil, &fault.Error{Kind: fault.ErrNoMeeting, Path: b.path, Meeting: id}
}

// Backup always fails, because an empty file would be mistaken for a backup.
func (b emptySource) Backup(io.Writer) error { return fault.NoMeetings() }
