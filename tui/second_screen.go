package tui

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A RoomPage serves the room view of the open meeting to a browser on this
// computer.
type RoomPage interface {
	// Serve starts serving the page, unless it has already, and returns its
	// address. It keeps previous, an address from an earlier run, if it can. If
	// it returns both an address and an error, the error concerns only a picture.
	Serve(previous string) (address string, err error)
}

// roomPageSetting is the key of the setting that stores the last URL at which
// the room view was served to a browser.
const roomPageSetting = "room-page"

// openRoomViewInBrowser returns a command that opens the room view in the default
// browser, and then explains how to move it to the projector. If the program
// has no [RoomPage], it explains how to use a second terminal instead.
func (a *App) openRoomViewInBrowser() tea.Cmd {
	if a.opts.RoomPage == nil {
		a.dialogs.Open(dialog.NewMessage(a.t(text.SecondScreenTitle), a.t(text.SecondScreenTerminal)))
		return nil
	}
	page, backend := a.opts.RoomPage, a.backend
	return func() tea.Msg {
		address, err := serveRoomPage(page, backend)
		if address == "" {
			return request.Error{Err: err}
		}
		opened := backend.Open(address) == nil
		return ui.WithContext(func(c *ui.Context) request.Request {
			a.room.pageAddress = address
			return secondScreenInstructions(c, address, opened, err)
		})
	}
}

// resumeServingRoomView returns a command that serves the room view's web page
// again after a restart in the middle of a meeting. A browser that is still
// open on the projector can then reconnect. It returns nil if there can be no
// such browser.
func (a *App) resumeServingRoomView() tea.Cmd {
	running := a.inMeeting() && a.ledger.M.Phase() == meeting.Running
	if !running || a.projectorSetupInUse() != secondScreen || a.opts.RoomPage == nil {
		return nil
	}
	page, backend := a.opts.RoomPage, a.backend
	return func() tea.Msg {
		address, err := serveRoomPage(page, backend)
		if address == "" {
			return request.Error{Err: err}
		}
		return request.Call(func() { a.room.pageAddress = address })
	}
}

// serveRoomPage starts serving the audience's display as a web page, and
// returns its URL. It reuses the previous URL if possible, and saves the URL
// for next time.
//
// Errors in reading or saving the URL are ignored. At worst, the user must open
// the page again after thuky restarts.
func serveRoomPage(page RoomPage, backend Backend) (address string, err error) {
	previous, _ := backend.Setting(roomPageSetting)
	address, err = page.Serve(string(previous))
	if address != "" && address != string(previous) {
		_ = backend.SaveSetting(roomPageSetting, []byte(address))
	}
	return address, err
}

// secondScreenInstructions returns a message with the URL of the room view's web page
// and instructions for moving the browser to the projector. pictureErr is the
// error from loading the logo or the background, or nil.
func secondScreenInstructions(c *ui.Context, address string, browserOpened bool, pictureErr error) ui.Report {
	line := c.T(text.SecondScreenOpened, address)
	if !browserOpened {
		line = c.T(text.SecondScreenNoBrowser, address)
	}
	paragraphs := []string{line, c.T(text.SecondScreenSteps)}
	if pictureErr != nil {
		paragraphs = append(paragraphs, c.Explain(pictureErr))
	}
	message := dialog.NewMessage(c.T(text.SecondScreenTitle), strings.Join(paragraphs, "\n\n"))
	return ui.Report{Line: line, IsError: !browserOpened, Dialog: message}
}
