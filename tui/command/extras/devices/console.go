package devices

import (
	"net/netip"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/screen/vote"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// console is the secretary's side of it: see tui.Devices.
type console struct {
	server  *Server
	beside  tui.Others            // this machine, as one of several that write a record
	host    *host                 // of the meeting that is open
	invited dialog.Dialog         // the way in that was shown last
	wrong   int                   // codes of which she was told
	piles   map[meeting.ID]string // what she was told last of each
}

// host is where others get into a meeting.
type host struct {
	address   string // empty: nowhere
	known     bool   // what was kept of it has been looked at
	listening bool   // since the meeting was opened
}

// Actions let them in, and send them away.
func (d *console) Actions(c *ui.Context) []ui.Action {
	let := ui.Action{Name: text.RemoteName, Do: func() request.Request {
		if d.server.Address() == "" {
			return ui.OpenDialog{Dialog: d.chooseAddress(c)}
		}
		return ui.OpenDialog{Dialog: d.othersPick(c, d.server.Guests())}
	}}
	end := ui.Action{Keys: []string{"ctrl+w"}, Name: text.RemoteEnd, Do: func() request.Request { return d.askAway(c) }}
	if d.server.Address() == "" {
		end.DisabledReason = ui.FixedReason(text.ErrNobodyIn)
	}
	if c.Meeting.Phase() == meeting.Ended {
		let.DisabledReason = ui.FixedReason(&meeting.Refusal{Why: meeting.ErrAdjourned})
	}
	return []ui.Action{let, end}
}

// Waiting is somebody whose code was right.
func (d *console) Waiting(c *ui.Context) (who string, ask dialog.Dialog) {
	for _, g := range d.server.Guests() {
		if g.Here == Waiting {
			return g.Name, d.atTheDoor(c, g)
		}
	}
	return "", nil
}

// Follow ends all of it with the meeting. Before that it listens where it did when the meeting was left, or the program ended, if this
// machine is still in that network: page and seats come back by themselves.
func (d *console) Follow(c *ui.Context) request.Request {
	ended := c.Meeting.Phase() == meeting.Ended
	if d.host.known {
		if ended && c.Now.Sub(c.Meeting.Adjourned) >= tui.LastWords {
			return ui.WithContext(d.sendAway)
		}
		return d.tellPiles(c)
	}
	d.host.known, d.host.address = true, c.Draft(tui.HostKey)
	at, err := netip.ParseAddrPort(d.host.address)
	if err != nil || ended || !slices.ContainsFunc(Addresses(), func(x Address) bool { return x.Host == at.Addr() }) {
		return nil
	}
	return request.Background(d.letIn(c, at, false))
}

// tellPiles says that a teller is through with a pile, and no longer so where a paper was taken back.
func (d *console) tellPiles(c *ui.Context) (told request.Request) {
	for _, r := range c.Meeting.Piles() {
		said, before := vote.RemoteCountSummary(c, r), d.piles[r.ID]
		d.piles[r.ID] = said
		switch {
		case said == before:
		case said != "":
			told = ui.Notify{Text: said}
		case told == nil:
			told = ui.ClearNotification{Text: before}
		}
	}
	return told
}

// Kept is where others get in, until they are sent away, and who was invited.
func (d *console) Kept() map[string]string {
	kept := map[string]string{}
	if d.host.known {
		kept[tui.HostKey] = d.host.address
	}
	if d.host.listening { // who was sent away needs a new code
		kept[tui.GuestsKey] = d.server.Kept()
	}
	return kept
}

// letIn begins to listen beside the program: a firewall may ask for an administrator first. Whoever has asked for it is shown the way in.
func (d *console) letIn(c *ui.Context, at netip.AddrPort, asked bool) tea.Cmd {
	host, id, guests := d.host, c.MeetingID, c.Draft(tui.GuestsKey)
	return func() tea.Msg {
		if err := d.server.Open(at, id, guests); err != nil {
			return request.Error{Err: err}
		}
		return ui.WithContext(func(c *ui.Context) (said request.Request) {
			if host != d.host { // the meeting was left meanwhile
				d.server.Close()
				return nil
			}
			now, _ := d.server.At()
			if host.address, host.listening = now.String(), true; asked {
				said = ui.BuildDialog(func() dialog.Dialog { return d.pageReader(c) })
			} else if now != at {
				said = ui.Report{Line: c.T(text.PageMoved, at.Port()) + " " + d.server.Address(), IsError: true}
			}
			return request.Batch{tui.Share{Others: d.beside}, said, d.watchDoor(c, d.server.Guests())}
		})
	}
}

// watchDoor tells who comes and goes, after those who were known before.
func (d *console) watchDoor(c *ui.Context, before []Guest) request.Request {
	changed := d.server.Changes()
	now := d.server.Guests()
	return append(d.tellGuests(c, before, now), request.Background(func() tea.Msg {
		<-changed
		return ui.WithContext(func(c *ui.Context) request.Request {
			if d.server.Address() == "" {
				return nil
			}
			return d.watchDoor(c, now)
		})
	}))
}

// tellGuests says in a line what has changed: a question would take the next key of a hand that is at work.
func (d *console) tellGuests(c *ui.Context, before, now []Guest) (told request.Batch) {
	said := map[Presence]lang.Text{Waiting: text.GuestWaits, Present: text.GuestHere, Away: text.GuestAway}
	if n, from := d.server.wrongCodes(); n > d.wrong {
		d.wrong, told = n, append(told, ui.Report{Line: c.T(text.GuestWrong, from, n), IsError: true})
	}
	for _, g := range now {
		was := slices.IndexFunc(before, func(x Guest) bool { return x.Seat == g.Seat && x.Name == g.Name })
		if was >= 0 && before[was].Here == g.Here || said[g.Here] == (lang.Text{}) {
			continue
		}
		told = append(told, ui.Report{Line: c.T(said[g.Here], g.Name), IsError: g.Here == Away})
		if way := d.invited; way != nil && g.Here == Waiting { // whoever reads the way in waits for just that
			told = append(told, ui.Reply{MeetingID: c.MeetingID, Dialog: way, Do: func(c *ui.Context) request.Request {
				return request.Batch{ui.CloseDialog{Dialog: way}, ui.OpenDialog{Dialog: d.atTheDoor(c, g)}}
			}})
		}
	}
	return told
}

// Helpers counts a cut link among them: for some minutes it is expected to come back.
func (d *console) Helpers() map[string]string {
	all := map[string]string{}
	for _, g := range d.server.Guests() {
		if g.Here == Present || g.Here == Away && time.Since(g.lost) < 3*time.Minute {
			all[g.Seat] = strings.TrimPrefix(all[g.Seat]+", "+g.Name, ", ")
		}
	}
	return all
}

// sendAway ends all of it for good: whoever comes back needs a new code.
func (d *console) sendAway(c *ui.Context) request.Request {
	for _, g := range d.server.Guests() {
		d.server.Dismiss(g)
	}
	d.host.address = ""
	return d.close(c)
}

// Leave keeps the codes: everybody comes back once the meeting is open again.
func (d *console) Leave(c *ui.Context) request.Request {
	d.host = &host{}
	return d.close(c)
}

func (d *console) close(c *ui.Context) request.Request {
	if d.server.Address() == "" {
		return nil
	}
	d.server.Close()
	return ui.Notify{Text: c.T(text.RemoteEnded)}
}

// Connected gives their number first: there may be no room for their names.
func (d *console) Connected(c *ui.Context) string {
	if d.server.Address() == "" {
		return ""
	}
	var names []string
	for _, g := range d.server.Guests() {
		if words := strings.Fields(g.Name); g.Here == Present {
			if c.Locale.Lang() == lang.Vietnamese { // where one is called by the last word
				slices.Reverse(words)
			}
			names = append(names, words[0])
		}
	}
	said := "⇄ " + strconv.Itoa(len(names))
	if viewers, _ := d.server.Viewers(); viewers > 0 {
		said += "+" + c.T(text.RemoteViewers, viewers)
	}
	return strings.TrimSpace(said + " " + strings.Join(names, ", "))
}
