package devices

import (
	"cmp"
	"strings"

	"thuky/meeting"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
	"thuky/tui/internal/widget"
)

// What the secretary is asked, and shown, to let others in.

func (d *console) chooseAddress(c *ui.Context) dialog.Dialog {
	var opts []dialog.Option
	for _, at := range Addresses() {
		label := cmp.Or(at.Network, c.T(text.RemoteHere))
		opts = append(opts,
			dialog.Option{
				Label: label, Detail: at.Host.String(), Out: request.Background(d.letIn(c, Usual(at.Host), true)),
			})
	}
	return dialog.NewPick(c.T(text.RemoteWhere), opts, nil)
}

// atTheDoor asks about a device whose code was right.
func (d *console) atTheDoor(c *ui.Context, g Guest) dialog.Dialog {
	lines := []string{c.T(text.GuestDevice, g.Name, c.T(text.DeviceRoles[g.Seat]), g.From)}
	return door{
		dialog.NewConfirm(c.Clock, c.T(text.GuestLetIn), lines, c.T(text.GuestLetIn),
			request.Call(func() { d.server.LetIn(g) })),
	}
}

// door is that question. The key that has led to it answers it too: whoever was let in can be sent away.
type door struct{ *dialog.Confirm }

// Keys say so.
func (q door) Keys() (next dialog.Key, all []dialog.Key) {
	_, all = q.Confirm.Keys()
	return all[0], all
}

// askAway asks before all are sent away: in a text the same key deletes a word.
func (d *console) askAway(c *ui.Context) request.Request {
	lines := []string{c.T(text.RemoteEnding)}
	for _, g := range d.server.Guests() {
		lines = append(lines, "· "+g.Name+", "+c.T(text.DeviceRoles[g.Seat]))
	}
	return ui.OpenDialog{
		Dialog: dialog.NewConfirm(c.Clock, c.T(text.RemoteEnd)+"?", lines, c.T(text.GuestDismiss),
			ui.WithContext(d.sendAway)),
	}
}

// othersPick lists who is here, whom one can invite, and the page.
func (d *console) othersPick(c *ui.Context, guests []Guest) dialog.Dialog {
	opts := []dialog.Option{
		{
			Label:  c.T(text.RemotePage),
			Detail: d.server.Address(),
			Out:    ui.BuildDialog(func() dialog.Dialog { return d.pageReader(c) }),
		},
	}
	for _, seat := range []string{meeting.CountSeat, meeting.TellerSeat, meeting.NotesSeat, meeting.ObserverSeat} {
		opts = append(opts, dialog.Option{
			Label: c.T(text.InviteAsRole, c.T(text.DeviceRoles[seat])),
			Out:   ui.BuildDialog(func() dialog.Dialog { return d.inviteForm(c, seat) }),
		})
	}
	for _, g := range guests {
		opts = append(opts, dialog.Option{
			Label:  g.Name + " · " + c.T(text.DeviceRoles[g.Seat]),
			Detail: c.T(text.Presences[int(g.Here)]),
			Out:    ui.BuildDialog(func() dialog.Dialog { return d.guestPick(c, g) }),
		})
	}
	opts = append(opts, dialog.Option{
		Label: text.Capitalise(c.T(text.RemoteEnd)), Detail: "Ctrl+W", Out: ui.WithContext(d.askAway),
	})
	return dialog.NewPick(text.Capitalise(c.T(text.RemoteName)), opts, nil)
}

// guestPick is what can be done about one of them.
func (d *console) guestPick(c *ui.Context, g Guest) dialog.Dialog {
	away := dialog.NewConfirm(c.Clock, c.T(text.GuestDismiss)+"?", []string{c.T(text.GuestDismissed, g.Name)},
		c.T(text.GuestDismiss), request.Call(func() { d.server.Dismiss(g) }))
	switch g.Here {
	case Present:
		return away
	case Waiting:
		return d.atTheDoor(c, g)
	}
	opts := []dialog.Option{
		{Label: c.T(text.GuestCode), Out: ui.BuildDialog(func() dialog.Dialog { return d.invite(c, g.Seat, g.Name) })},
		{Label: text.Capitalise(c.T(text.GuestDismiss)), Out: ui.OpenDialog{Dialog: away}},
	}
	return dialog.NewPick(g.Name, opts, nil)
}

// inviteForm asks who is to have a seat.
func (d *console) inviteForm(c *ui.Context, seat string) dialog.Dialog {
	who := ""
	switch tellers := c.Meeting.With(meeting.HeadTeller, meeting.Teller); {
	case len(tellers) == 0:
	case seat == meeting.CountSeat:
		who = tellers[0].Person.Called()
	case seat == meeting.TellerSeat:
		who = tellers[len(tellers)-1].Person.Called()
	}
	explain := func(err error) string { return text.Explain(c.Frame, err) }
	fields := []dialog.Field{{Label: text.GuestName, Value: who, Hint: c.T(text.GuestHint)}}
	return dialog.NewForm(c.T(text.InviteAsRole, c.T(text.DeviceRoles[seat])), fields, explain,
		func(v []string) (request.Request, error) {
			if v[0] == "" {
				return nil, &meeting.Refusal{Why: meeting.ErrEmpty}
			}
			return ui.BuildDialog(func() dialog.Dialog { return d.invite(c, seat, v[0]) }), nil
		})
}

// invite makes a seat for somebody, or a new code for one who has a seat.
func (d *console) invite(c *ui.Context, seat, who string) dialog.Dialog {
	g, err := d.server.Invite(seat, who)
	if err != nil {
		return dialog.NewMessage(c.T(text.Failed), text.Explain(c.Frame, err))
	}
	d.invited = d.invitation(c, g)
	return d.invited
}

// invitation is what to do at the other device.
func (d *console) invitation(c *ui.Context, g Guest) dialog.Dialog {
	return private{dialog.NewReader(g.Name+" · "+c.T(text.DeviceRoles[g.Seat]), func(f widget.Frame) []string {
		command, print := d.server.Command()
		lines := widget.Wrap(f.T(text.InviteCommand), f.W)
		lines = append(lines, "", "    "+f.Theme.Strong.Render(command), "")
		lines = append(lines, widget.Wrap(f.T(text.InviteCode), f.W)...)
		lines = append(lines, "", "    "+f.Theme.Strong.Render(g.Code[:4]+" "+g.Code[4:]), "")
		hints := append(widget.Wrap(f.T(text.InvitePrint, print), f.W), widget.Wrap(f.T(text.InviteChanged), f.W)...)
		port, host, _ := strings.Cut(strings.TrimPrefix(command, "ssh -p "), " ")
		hints = append(hints, `    ssh-keygen -R "[`+host+"]:"+port+`"`) // Windows knows no single quotes
		return append(lines, widget.StyleLines(f.Theme.Dim, hints)...)
	})}
}

// private is something to read that is not for the hall.
type private struct{ *dialog.Reader }

// Discreet says so.
func (private) Discreet() bool { return true }

// pageReader shows where the hall's page is, whether another device has reached it, and what to ask for where none does.
func (d *console) pageReader(c *ui.Context) dialog.Dialog {
	return dialog.NewReader(c.T(text.RemotePage), func(f widget.Frame) []string {
		address := d.server.Address()
		lines := []string{"  " + f.Theme.Strong.Render(address), ""}
		now, reached := d.server.Viewers()
		state, help := f.Theme.Warn.Render(f.T(text.PageUnreached)), f.T(text.PageHelp, d.server.Ports())
		if reached {
			state = f.Theme.Good.Render("✓ " + f.T(text.PageReached, now))
		}
		if strings.Contains(address, "/127.") {
			state, help = "", f.T(text.PageHere)
		}
		if at, wanted := d.server.At(); at != wanted {
			help = f.T(text.PageMoved, wanted.Port()) + "\n\n" + help
		}
		code, beside := Code(address), widget.Wrap(help, max(20, f.W-36))
		beside = append([]string{state, ""}, beside...)
		for i := range max(len(code), len(beside)) {
			left, right := strings.Repeat(" ", CodeWidth), ""
			if i < len(code) {
				left = code[i]
			}
			if i < len(beside) {
				right = beside[i]
			}
			lines = append(lines, left+"  "+right)
		}
		return lines
	})
}
