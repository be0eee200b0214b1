package frame

import (
	"image"
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/secrecy"
	"thuky/tui/internal/shell/status"
	"thuky/tui/internal/shell/workspace"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/terminal"
	"thuky/tui/internal/widget/theme"
)

// A Snapshot is the state of the application at one moment, from which a frame is drawn. Take a new one
// after any change. Its functions describe the parts that are slow to find, and seldom needed.
type Snapshot struct {
	widget.Frame // the whole console

	Terminal *terminal.Terminal
	Screens  *workspace.Workspace
	Dialogs  *dialog.Stack
	Status   *status.Line
	Secrets  *secrecy.Guard
	Room     *projector.Projector
	Home     *home.List
	Cache    *Cache

	Now               time.Time // by the system's clock
	MeetingTime       time.Time
	Storage           Storage
	Progress          string // of an export; "" if none is running
	HasMouse          bool
	HasOwnClock       bool // the meeting runs on another clock than the system's
	HasOutdatedPapers bool // printed ballot papers no longer match their vote
	IsDemo            bool
	IsRehearsal       bool
	IsPrompted        bool // F4 opened the top dialog

	Line          func(*ui.Context) typing.View
	NextStep      func(*ui.Context) ui.Action
	NextDue       func(*ui.Context) meeting.Due
	Undo          func(*ui.Context) ui.Action
	GlobalActions func(*ui.Context) []ui.Action
	HomeActions   func() []ui.Action
	Connected     func(*ui.Context) string // lists the assistants
	ClockOffset   func(widget.Frame) string
	SystemWarning func() (_ theme.Style, sentence string)
	RoomContext   func() projector.Context
	// Renew returns a snapshot of the current state, for a dialog that outlives this one.
	Renew func() *Snapshot
}

// Storage describes how far the secretary's work has been saved.
type Storage struct {
	Path          string // of the database
	HasFailed     bool   // something that she entered is not on disk
	IsSlow        bool   // a save has been running for some time
	IsOffline     bool   // it goes to this machine's copy of a shared record
	StickBadge    string // the state of the copy on a USB stick; may be empty
	IsStickInStep bool
}

// A Cache holds results that drawing would otherwise compute again. The zero value is empty.
type Cache struct {
	// DialogBounds has the cells that dialogs took in the latest frame. It is empty if that had none.
	DialogBounds image.Rectangle

	picture func() roomview.Picture // set only while a frame is drawn
	sidebar cachedSidebar
	minutes cachedMinutes
}

// Draw returns the room view or the console.
func (s *Snapshot) Draw() tea.View {
	s.Cache.picture, s.Cache.DialogBounds = sync.OnceValue(s.describeRoom), image.Rectangle{}
	defer func() { s.Cache.picture = nil }()
	switch {
	case s.W == 0 || s.H == 0:
		return s.Terminal.NewView("", nil)
	case s.Screens.IsConsoleCovered():
		return s.drawRoomView()
	}
	return s.Terminal.NewView(s.drawConsole())
}

// picture returns the content of the room view. It describes that only once in each frame.
func (s *Snapshot) picture() roomview.Picture {
	if s.Cache.picture == nil {
		return s.describeRoom()
	}
	return s.Cache.picture()
}

func (s *Snapshot) describeRoom() roomview.Picture {
	if !s.Screens.IsOpen() {
		return roomview.Picture{}
	}
	return s.Room.Picture(s.RoomContext())
}
