package devices

import (
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// console implements [tui.Devices]. It provides the secretary's actions,
// dialogs and notifications for other devices.
type console struct {
	server             *Server
	others             tui.Peers             // follows the events that the devices record
	hosting            *hostingState         // replaced whenever a meeting is left
	lastInvitation     dialog.Dialog         // the invitation dialog that was opened last
	reportedWrongCodes int                   // the number of wrong codes already reported
	pileReports        map[meeting.ID]string // the last report on the pile of each vote
}

// hostingState describes how the open meeting is served to other devices.
type hostingState struct {
	address   string // the web page's host and port; empty if not served
	restored  bool   // the saved address has been read
	listening bool   // the server has been started since the meeting was opened
}

// Actions returns the actions that manage other devices and dismiss all of
// them.
func (d *console) Actions(c *ui.Context) []ui.Action {
	manage := ui.Action{Command: text.RemoteName, Do: func() request.Request {
		if d.server.PageURL() == "" {
			return ui.OpenDialog{Dialog: d.addressPicker(c)}
		}
		return ui.OpenDialog{Dialog: d.devicesMenu(c, d.server.Guests())}
	}}
	dismiss := ui.Action{
		Keys:    []string{"ctrl+w"},
		Command: text.RemoteEnd,
		Do:      func() request.Request { return d.confirmDismissAll(c) },
	}
	if d.server.PageURL() == "" {
		dismiss.DisabledReason = ui.FixedReason(text.ErrNobodyIn)
	}
	if c.Meeting.Phase() == meeting.Ended {
		manage.DisabledReason = ui.FixedReason(&meeting.Refusal{Why: meeting.ErrMeetingClosed})
	}
	return []ui.Action{manage, dismiss}
}

// WaitingGuest returns the name of the first guest who is waiting for admission and
// the dialog that admits them. It returns "" and nil if nobody is waiting.
func (d *console) WaitingGuest(c *ui.Context) (name string, confirm dialog.Dialog) {
	for _, g := range d.server.Guests() {
		if g.Presence == Waiting {
			return g.Name, d.admissionDialog(c, g)
		}
	}
	return "", nil
}

// Follow implements [tui.Devices]. On the first call it restarts the server at
// the saved address, if this machine still has that address, so that browsers
// and guests can reconnect. Later calls notify the secretary when a teller
// finishes a pile of ballot papers. Shortly after the meeting closes, it
// disconnects all devices.
func (d *console) Follow(c *ui.Context) request.Request {
	ended := c.Meeting.Phase() == meeting.Ended
	if d.hosting.restored {
		if ended && c.Now.Sub(c.Meeting.ClosedAt) >= tui.NoteGracePeriod {
			return ui.WithContext(d.dismissAll)
		}
		return d.reportPiles(c)
	}
	d.hosting.restored, d.hosting.address = true, c.Draft(tui.HostDraftKey)
	at, err := netip.ParseAddrPort(d.hosting.address)
	if err != nil || ended {
		return nil
	}
	if !slices.ContainsFunc(d.server.addresses(), func(local LocalAddress) bool { return local.Host == at.Addr() }) {
		return nil
	}
	return request.Background(d.startServer(c, at, false))
}

// reportPiles returns a notification if a teller has finished a pile of ballot
// papers. It clears the notification if undoing a paper has reopened the pile,
// and returns nil if nothing has changed.
func (d *console) reportPiles(c *ui.Context) (report request.Request) {
	for _, r := range c.Meeting.Piles() {
		summary, before := vote.RemoteCountFinishedMessage(c, r), d.pileReports[r.ID]
		d.pileReports[r.ID] = summary
		switch {
		case summary == before:
		case summary != "":
			report = ui.Notify{Text: summary}
		case report == nil:
			report = ui.ClearNotification{Text: before}
		}
	}
	return report
}

// Drafts returns the drafts that restore the server when the meeting is reopened:
// its address and its guests.
func (d *console) Drafts() map[string]string {
	drafts := map[string]string{}
	if d.hosting.restored {
		drafts[tui.HostDraftKey] = d.hosting.address
	}
	if d.hosting.listening { // Saved even if empty, so that dismissed guests need a new code.
		drafts[tui.GuestsDraftKey] = d.server.EncodeGuests()
	}
	return drafts
}

// startServer returns a command that starts the server at the given address. It
// runs in the background because a firewall may first ask for an administrator.
// If showAddress is true, it then opens a dialog with the web page's URL.
func (d *console) startServer(c *ui.Context, at netip.AddrPort, showAddress bool) tea.Cmd {
	hosting, id, guests := d.hosting, c.MeetingID, c.Draft(tui.GuestsDraftKey)
	return func() tea.Msg {
		if err := d.server.Open(at, id, guests); err != nil {
			return request.Error{Err: err}
		}
		return ui.WithContext(func(c *ui.Context) (report request.Request) {
			if hosting != d.hosting { // The user has left the meeting in the meantime.
				d.server.Close()
				return nil
			}
			actual, _ := d.server.PageAddr()
			hosting.address, hosting.listening = actual.String(), true
			if showAddress {
				report = ui.BuildDialog(func() dialog.Dialog { return d.webPageDialog(c) })
			} else if actual != at {
				report = ui.Report{Line: c.T(text.PageMoved, at.Port()) + " " + d.server.PageURL(), IsError: true}
			}
			return request.Batch{tui.ShareRecord{Peers: d.others}, report, d.watchGuests(c, d.server.Guests())}
		})
	}
}

// watchGuests returns a request that notifies the secretary of changes to the
// guests, such as a new connection. before is the earlier guest list to compare
// with. The request then waits for the next change and repeats, until the
// server stops.
func (d *console) watchGuests(c *ui.Context, before []Guest) request.Request {
	changed := d.server.Changes()
	now := d.server.Guests()
	return append(d.reportGuestChanges(c, before, now), request.Background(func() tea.Msg {
		<-changed
		return ui.WithContext(func(c *ui.Context) request.Request {
			if d.server.PageURL() == "" {
				return nil
			}
			return d.watchGuests(c, now)
		})
	}))
}

// reportGuestChanges returns status messages for wrong codes and for guests
// whose presence has changed. It avoids opening a dialog, which would capture
// the keys of a secretary who is typing.
func (d *console) reportGuestChanges(c *ui.Context, before, now []Guest) (reports request.Batch) {
	messages := map[Presence]lang.Text{Waiting: text.GuestWaits, Present: text.GuestHere, Away: text.GuestAway}
	if n, from := d.server.wrongCodes(); n > d.reportedWrongCodes {
		d.reportedWrongCodes = n
		reports = append(reports, ui.Report{Line: c.T(text.GuestWrong, from, n), IsError: true})
	}
	for _, g := range now {
		i := slices.IndexFunc(before, func(x Guest) bool { return x.Role == g.Role && x.Name == g.Name })
		unchanged := i >= 0 && before[i].Presence == g.Presence
		if unchanged || messages[g.Presence] == (lang.Text{}) {
			continue
		}
		reports = append(reports, ui.Report{Line: c.T(messages[g.Presence], g.Name), IsError: g.Presence == Away})
		// If the invitation is still on screen, the secretary is waiting for this
		// guest, so replace it with the admission dialog.
		if invitation := d.lastInvitation; invitation != nil && g.Presence == Waiting {
			replace := func(c *ui.Context) request.Request {
				return request.Batch{ui.CloseDialog{Dialog: invitation}, ui.OpenDialog{Dialog: d.admissionDialog(c, g)}}
			}
			reports = append(reports, ui.Reply{MeetingID: c.MeetingID, Dialog: invitation, Do: replace})
		}
	}
	return reports
}

// Helpers returns the names of the connected guests, keyed by role. It includes
// guests who were disconnected in the last three minutes, because they are
// expected back.
func (d *console) Helpers() map[string]string {
	namesByRole := map[string]string{}
	for _, g := range d.server.Guests() {
		expectedBack := g.Presence == Away && time.Since(g.disconnectedAt) < 3*time.Minute
		if g.Presence == Present || expectedBack {
			namesByRole[g.Role] = strings.TrimPrefix(namesByRole[g.Role]+", "+g.Name, ", ")
		}
	}
	return namesByRole
}

// HasViewers implements [tui.Devices].
func (d *console) HasViewers() bool {
	viewers, _ := d.server.Viewers()
	return viewers > 0
}

// dismissAll dismisses every guest and stops the server. A guest who wants to
// return needs a new code.
func (d *console) dismissAll(c *ui.Context) request.Request {
	for _, g := range d.server.Guests() {
		d.server.Dismiss(g)
	}
	d.hosting.address = ""
	return d.stopServer(c)
}

// Leave stops the server when the meeting is left. The guests' codes stay
// valid, so they can return when it is reopened.
func (d *console) Leave(c *ui.Context) request.Request {
	d.hosting = &hostingState{}
	return d.stopServer(c)
}

// stopServer stops the server and returns a notification, or nil if it was not
// running.
func (d *console) stopServer(c *ui.Context) request.Request {
	if d.server.PageURL() == "" {
		return nil
	}
	d.server.Close()
	return ui.Notify{Text: c.T(text.RemoteEnded)}
}

// ConnectedText returns the header text that lists the connected devices, or "" if
// the server is not running. The numbers come first because the names may be
// truncated.
func (d *console) ConnectedText(c *ui.Context) string {
	if d.server.PageURL() == "" {
		return ""
	}
	var names []string
	for _, g := range d.server.Guests() {
		if g.Presence == Present {
			words := strings.Fields(g.Name)
			if c.Locale.Lang() == lang.Vietnamese { // The given name comes last.
				slices.Reverse(words)
			}
			names = append(names, words[0])
		}
	}
	status := "⇄ " + strconv.Itoa(len(names))
	if viewers, _ := d.server.Viewers(); viewers > 0 {
		status += "+" + c.T(text.RemoteViewers, viewers)
	}
	return strings.TrimSpace(status + " " + strings.Join(names, ", "))
}
