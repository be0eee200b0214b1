package tui

import (
	"encoding/json"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/phrase"
	"thuky/meeting/roster"
	"thuky/tui/internal/theme"
)

// Backend is what the screen needs of the outside: the log of each meeting, drafts beside it, and the papers.
type Backend interface {
	// Summaries lists the meetings, oldest first.
	Summaries() ([]meeting.Summary, error)
	// Events reads a meeting's whole record.
	Events(id string) ([]meeting.Event, error)
	// Append saves one event and deletes the drafts of which it was made; when it returns nil the event is on disk. After an
	// error it may be there or not.
	Append(id string, e meeting.Event, drafts ...string) error
	// Import saves the whole record of a meeting, of which nothing or the first part is there: all of it, or nothing.
	Import(id string, events []meeting.Event) error
	// SaveDraft keeps something beside the record; nil deletes it. Draft reads it, nil when there is none.
	SaveDraft(id, key string, value []byte) error
	Draft(id, key string) ([]byte, error)
	// Setting reads what is kept for every meeting of the database, nil when there is none; SaveSetting keeps it.
	Setting(key string) ([]byte, error)
	SaveSetting(key string, value []byte) error
	// Papers lists the papers there are, and the formats.
	Papers() (papers, formats []string)
	// Export writes a meeting's papers, says where, and meanwhile how many of all files are done.
	Export(m *meeting.Meeting, papers, formats []string, progress func(done, all int)) ([]string, error)
	// Phrases reads the office's own words for the papers from their file, and says where it is. Where there is none it is
	// made, with the standard words: nothing has been read then.
	Phrases() (own phrase.Set, path string, made bool, err error)
	// Agendas are the user's own kinds of meeting, if there are any. Rules are the rules to choose from: the user's own, or the
	// standard ones where there are none or they cannot be read. The error says what cannot be read.
	Agendas() ([]meeting.Template, error)
	Rules() ([]meeting.Profile, error)
	// Roster reads the list of units in a file, RosterFiles lists files that may hold one, and Encodings in what they may
	// be, the one that is found out first. An empty encoding is found out; an empty sheet is the one that was in front.
	Roster(path, encoding, sheet string) (roster.Roster, error)
	RosterFiles() []string
	Encodings() []string
	// HandOver writes all that the next secretary needs of a meeting to one file, and says where. TakeOver verifies such a file and takes
	// the meeting. Beside a path, or an id, an error is only of something that goes with the record. HandoverFiles lists files that may
	// be such ones.
	HandOver(id string, progress func(done, all int)) (path string, err error)
	TakeOver(path string) (id string, err error)
	HandoverFiles() []string
	// KeepSigned copies a file with the signed minutes beside the papers, and says what the record is to keep of it; SignedFiles lists
	// those that may be one.
	KeepSigned(m *meeting.Meeting, path string) (meeting.SignedCopyKept, error)
	SignedFiles() []string
	// Open shows a folder or a file with the system's own program.
	Open(path string) error
	// Backup makes a backup for a reason, a plain word.
	Backup(reason string) error
	// ChooseSecondPlace tests a folder and makes it the second backup location. If the test fails,
	// the current location stays in use. An empty path turns the second location off.
	ChooseSecondPlace(path string) error
	// Delete makes a backup of everything and deletes a meeting for good. It says where the backup is: empty where nothing
	// was deleted.
	Delete(id string) (backup string, err error)
	// NewID makes an identity that was never used.
	NewID() meeting.ID
	// Path says where the database is.
	Path() string
}

// Hall carries what is to be seen in the hall to a window of its own, if one is open.
type Hall interface {
	// Show says what the hall is to see of a meeting, until it is said anew: a hall.Notice as JSON.
	Show(meetingID string, view json.RawMessage) error
	// Watched reports whether a window is open that follows a meeting.
	Watched(meetingID string) bool
}

// Options are what the command line decides.
type Options struct {
	Meeting string   // opened at once; empty: the one in progress, or the list
	Offered []string // the meetings to choose from, the first at the head of the list: no other that runs is opened
	New     bool     // begins with a new meeting
	Take    []string // files from other computers, which are taken first
	Demo    bool     // these are not the user's own meetings: she can go back to them
	Kind    string   // of which it is proposed to be, by its key; empty: the first
	// Clock makes the clock of a meeting that has one of its own, as the demo has that of its day; nil for others.
	Clock func(id string, m *meeting.Meeting) func() time.Time
	Lang  lang.Lang
	Theme theme.Name
	// Choose keeps the language and the look that the user has chosen for the next start; nil where nothing is kept.
	Choose func(lang.Lang, theme.Name) error
	Now    func() time.Time
	// Seat is that of somebody who helps at another device; nil for the secretary, who has the whole program.
	Seat *Seat
	// Others are the machines that write the same records; nil where this one has them to itself.
	Others Others
	// Copy is where a meeting can go on without them; nil where there is none.
	Copy Copy
	// Devices lets others in the building take part; nil where none can.
	Devices Devices
	// Hall is where the hall's window looks; nil where there can be none.
	Hall     Hall
	NoMotion bool
	// Behind is since when the second place lacks something of the record; zero where it has all.
	Behind func() time.Time
	// Stick watches the copy in that place for events from another computer; nil if nothing does.
	Stick Stick
	// Places lists folders on removable drives, of which one is proposed as that place; nil where none is to be.
	Places func() []string
	// Warnings are said when the program starts, such as that a backup could not be made.
	Warnings []error
	// Clipboard reads the text in the clipboard; nil where there is none.
	Clipboard func() (string, error)
	// After sends a message later; nil in tests, where no clock runs by itself.
	After func(time.Duration, func(time.Time) tea.Msg) tea.Cmd
}
