package projector

import (
	"encoding/json"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Publisher sends the room view's state to its separate window, if one is
// open.
type Publisher interface {
	// Show sets the room view of a meeting until the next call. The view is a
	// roomview.ViewState encoded as JSON.
	Show(meetingID string, view json.RawMessage) error
	// Watched reports whether a window is showing the meeting.
	Watched(meetingID string) bool
}

// A Page serves the room view of the open meeting to a browser on this
// computer.
type Page interface {
	// Serve starts serving the page, unless it has already, and returns its
	// address. It keeps previous, an address from an earlier run, if it can. If
	// it returns both an address and an error, the error concerns only a picture.
	Serve(previous string) (address string, err error)
}

// IsShownElsewhere reports whether another terminal, or the browser on the second screen, shows
// the slides of the open meeting.
func (p *Projector) IsShownElsewhere() bool {
	isServed := p.setup == secondScreen && p.pageAddress != ""
	return isServed || (p.opts.Publisher != nil && p.opts.Publisher.Watched(p.open.id))
}

// publish completes v and sends it to the other displays, unless it is unchanged.
func (p *Projector) publish(c Context, v roomview.ViewState) error {
	v.Theme, v.Lang, v.ArtworkChosen = p.Colours(c), c.Meeting.Info.Locale.Lang().String(), p.artworkChosen
	if p.opts.Publisher == nil || v == p.open.sent {
		return nil
	}
	timed := v
	timed.Now, timed.SentAt = c.Now, p.opts.Now()
	raw, err := json.Marshal(timed)
	if err == nil {
		err = p.opts.Publisher.Show(p.open.id, raw)
	}
	if err == nil {
		p.open.sent = v
	}
	return err
}

// openBrowser returns a request that opens the slides in the default browser, and explains how
// to move it to the projector. Without a [Page], it explains how to use a second terminal.
func (p *Projector) openBrowser(c *ui.Context) request.Request {
	if p.opts.Page == nil {
		return openDialog(dialog.NewMessage(c.T(text.SecondScreenTitle), c.T(text.SecondScreenTerminal)))
	}
	return p.serve(func(address string, pictureErr error) request.Request {
		opened := p.opts.OpenURL(address) == nil
		return ui.WithContext(func(c *ui.Context) request.Request {
			return secondScreenInstructions(c, address, opened, pictureErr)
		})
	})
}

// ResumeServing returns a request that serves the page again after a restart during m, so that
// a browser on the projector can reconnect. It returns nil if there can be no such browser.
func (p *Projector) ResumeServing(m *meeting.Meeting) request.Request {
	if m == nil || m.Phase() != meeting.Running || p.setupOf(m) != secondScreen || p.opts.Page == nil {
		return nil
	}
	return p.serve(func(string, error) request.Request { return nil })
}

// serve returns a request that serves the page, at its previous address if possible, and calls
// then in the background. It ignores errors in reading or saving the address: at worst, the
// user must open the page again after a restart.
func (p *Projector) serve(then func(address string, pictureErr error) request.Request) request.Background {
	saves := !p.open.isRehearsal
	return func() tea.Msg {
		previous, _ := p.opts.Settings.Setting(pageSetting)
		address, err := p.opts.Page.Serve(string(previous))
		if address == "" {
			return request.Error{Err: err}
		}
		if saves && address != string(previous) {
			_ = p.opts.Settings.SaveSetting(pageSetting, []byte(address))
		}
		return request.Batch{request.Call(func() { p.pageAddress = address }), then(address, err)}
	}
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
