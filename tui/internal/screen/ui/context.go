package ui

import (
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/editor/spelling"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/countview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Context is the application state that a screen can read. The application
// builds a new one for each call.
type Context struct {
	widget.Frame // the size, theme and language of the screen's area

	Meeting   *meeting.Meeting // the open meeting, or nil
	MeetingID string           // empty if no meeting is open
	Now       time.Time        // the time at which the Context was built

	// Machine names this machine. It is empty unless several share the record.
	Machine string
	// Station identifies the device of a person who helps the secretary, as it
	// is stored in events. It is empty on the secretary's screen.
	Station string
	// Helpers maps the ID of each connected device to the name of the person
	// who uses it.
	Helpers map[string]string
	// LocalRound is the vote whose ballot papers are entered here even though
	// a teller on another device is counting too.
	LocalRound meeting.ID

	// VisibleToRoom is true if the audience can see this screen, which is so in
	// mirrored mode and in the room view. A screen must then hide notes and
	// speakers' overtime.
	VisibleToRoom bool
	// HasProjector is true if the audience sees the room view on a projector.
	HasProjector bool
	// RoomChoice holds the secretary's settings for the room view.
	RoomChoice roomview.Choice
	// CountVisibility is how much of a secret count the secretary last chose
	// to show the room.
	CountVisibility roomview.CountVisibility
	// Animation is the state of the vote bars as they move to new totals.
	Animation countview.Transition
	// PendingTopics lists the parts of a new meeting that nobody has reviewed.
	PendingTopics []meeting.Topic
	// Spelling checks text in the meeting's language.
	Spelling *spelling.Checker

	// Clock returns the current time, for dialogs that outlive the Context.
	Clock func() time.Time
	// NewID returns a new unique ID.
	NewID func() meeting.ID
	// Draft returns the autosaved input under key, or "" if there is none.
	Draft func(key string) string
	// Entries returns the entries of the minutes. The caller must not modify them.
	Entries func() []paper.Section
	// LackingHonorific returns the cached result of
	// [meeting.Meeting.PeopleLackingHonorific]. The caller must not modify it.
	LackingHonorific func() []meeting.Person
	// Profiles returns the voting rules on offer, the user's own first.
	Profiles func() []meeting.Profile
}

// MeetingTime returns the time from which a date that is said at the meeting,
// such as "Friday", is counted. That is now, unless the meeting is written up.
func (c *Context) MeetingTime() time.Time {
	if c.Meeting.IsEnteredAfterMeeting() {
		return c.Meeting.DayAndTimeToDisplay(c.Meeting.Info.Start).Time
	}
	return c.Now
}

// RefusalText returns the message that explains why the meeting rejects b, or
// "" if b is allowed.
func (c *Context) RefusalText(b meeting.Body) string {
	if err := c.Meeting.Check(b, c.Now); err != nil {
		return c.Explain(err)
	}
	return ""
}

// LastEventIsLocal reports whether the latest event was recorded on this
// machine.
func (c *Context) LastEventIsLocal() bool {
	_, machine := c.Meeting.Head().EnteredBy()
	return machine == c.Machine
}

// CheckFunc returns a function that checks whether this device may record the
// event payload b now. Use it as an [Action.DisabledReason].
func (c *Context) CheckFunc(b meeting.Body) func() error {
	return FirstReason(func() error { return meeting.MayEnter(c.Station, b) }, func() error {
		return c.Meeting.Check(b, c.Now)
	})
}

// Explain returns the message for err in the user's language.
func (c *Context) Explain(err error) string { return text.Explain(c, err) }
