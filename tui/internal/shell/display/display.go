package display

import (
	"image"
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/console/keyhelp"
	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/desk/home"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/frame"
	"thuky/tui/internal/shell/secrecy"
	"thuky/tui/internal/shell/workspace"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/terminal"
)

// A Display describes the state of the application for drawing. In doing so, it changes only caches.
type Display struct {
	Terminal *terminal.Terminal
	Screens  *workspace.Workspace
	Dialogs  *dialog.Stack
	Status   *frame.Status
	Secrets  *secrecy.Guard
	Room     *projector.Projector
	Home     *home.List
	// ReadFacts returns the state that those parts do not have.
	ReadFacts func(*ui.Context) Facts

	lastSidebar cachedSidebar
	lastMinutes cachedMinutes
}

// Facts are the values that only the application can work out.
type Facts struct {
	Now               time.Time // by the system's clock
	Storage           Storage
	Warning           frame.Message // a lasting problem with the storage or the clock
	Progress          string        // of an export; "" if none is running
	IsCalculating     bool          // keys are waiting for work in the background
	HasMouse          bool
	HasOutdatedPapers bool // printed ballot papers no longer match their vote
	IsDemo            bool
	IsRehearsal       bool
	IsPrompted        bool // F4 opened the top dialog
	IsAskingForRow    bool // see [keyhelp.Context]

	// These are needed only in an open meeting.
	Tips        []string // of the demo's tour
	HidesUndo   bool     // the secretary has yet to do anything in the demo
	Line        typing.View
	Connected   string // lists the assistants
	RoomContext projector.Context

	// These are needed only while no dialog is open.
	NextStep    ui.Action
	Undo        func() ui.Action // slow after a large correction
	HomeActions []ui.Action
}

// Storage describes how far the secretary's work has been saved.
type Storage struct {
	HasFailed     bool   // something that was entered is not on disk
	IsSlow        bool   // a save has been running for some time
	IsOffline     bool   // it goes to this machine's copy of a shared record
	StickBadge    string // the state of the copy on a USB stick; may be empty
	IsStickInStep bool
}

// A moment is a [Display] with the facts of one frame.
type moment struct {
	*Display
	Facts
	widget.Frame // the whole console

	picture func() roomview.Picture // describes the room view at most once
}

// now returns the present moment, and the context for its screen.
func (d *Display) now() (*moment, *ui.Context) {
	c := d.Screens.Context()
	s := &moment{Display: d, Facts: d.ReadFacts(c), Frame: d.Screens.Frame()}
	s.picture = sync.OnceValue(func() roomview.Picture { return d.Room.Picture(s.RoomContext) })
	return s, c
}

// Draw returns the room view or the console, and the cells that any dialogs take in it.
func (d *Display) Draw() (view tea.View, dialogs image.Rectangle) {
	if d.Terminal.W == 0 || d.Terminal.H == 0 {
		return d.Terminal.NewView("", nil), dialogs
	}

	s, c := d.now()
	if d.Screens.IsConsoleCovered() {
		return s.drawRoomView(c), dialogs
	}

	console := s.drawConsole(c)
	return d.Terminal.NewView(widget.FitBlock(console.Lines, s.W, s.H), console.Cursor), console.DialogBounds
}

// undoesTyping reports whether Ctrl+Z would go to the editor.
func (d *Display) undoesTyping(c *ui.Context) bool {
	return d.Screens.IsEditingMinutes() && d.Screens.Editor.WouldUndoTyping(c)
}

// Buttons returns the buttons of the top dialog, or nil if none is open.
func (d *Display) Buttons() []dialog.Key {
	s, _ := d.now()
	return s.buttons()
}

// FooterHints returns the hints that the footer offers if it is wide enough.
func (d *Display) FooterHints() []keyhelp.Hint {
	s, c := d.now()
	_, hints := s.footerOffers(c)
	return hints
}

// KeyContext returns the state that decides which keys are offered.
func (d *Display) KeyContext() keyhelp.Context {
	s, c := d.now()
	return s.keyContext(c)
}

// Slide returns the part of the open meeting's slide that the control strip does not cover.
func (d *Display) Slide() render.DrawnSlide {
	s, c := d.now()
	slide, _ := s.drawSlideAndStrip(c)
	return slide
}
