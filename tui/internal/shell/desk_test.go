package shell_test

import (
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/console/editorpane"
	"thuky/tui/internal/console/projector"
	"thuky/tui/internal/console/typing"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/shell/frame"
	"thuky/tui/internal/shell/workspace"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/terminal"
)

// eventTime is the time of every event.
var eventTime = time.Date(2026, time.March, 5, 19, 0, 0, 0, meeting.Zone)

// newMeeting returns a meeting of two members whose items "roof" and "staff" have not begun,
// with the further events.
func newMeeting(tb testing.TB, more ...meeting.Body) *meeting.Meeting {
	tb.Helper()
	setup := meeting.Setup{
		Info: meeting.Info{
			Title: "Meeting", Organisation: "Kite Club", Head: "Chair", Deputy: "Vice-Chair", Year: 2026, Start: eventTime,
			Quorum: tally.Fraction{Num: 1, Den: 2},
		},
		Units: []meeting.NewUnit{{ID: "ann", Name: "Ann Ash"}, {ID: "bob", Name: "Bob Birch"}},
		Items: []meeting.NewItem{
			{ID: "roof", Name: "The roof", Type: meeting.Other}, {ID: "staff", Name: "The staff", Type: meeting.Other},
		},
	}
	bodies := append([]meeting.Body{meeting.Created{Setup: setup}}, more...)
	events, err := meeting.Begin(bodies, eventTime, meeting.SecretarySeat)
	if err != nil {
		tb.Fatal(err)
	}
	m, err := meeting.Fold(events)
	if err != nil {
		tb.Fatal(err)
	}
	return m
}

// A desk has a workspace, and the state that the application would keep for it.
type desk struct {
	*workspace.Workspace
	Terminal terminal.Terminal
}

// openDesk returns a desk that has entered m on an English terminal of 80 by 24 cells.
// device is nil for the secretary.
func openDesk(m *meeting.Meeting, device *workspace.Device) *desk {
	d := &desk{Workspace: &workspace.Workspace{}, Terminal: terminal.New("dark")}
	d.Terminal.W, d.Terminal.H = 80, 24
	open := func() *meeting.Meeting { return m }
	d.Host = workspace.Host{
		Meeting: open, Context: d.context, Room: &projector.Projector{},
		Frame:   func() widget.Frame { return d.Terminal.NewFrame(lang.English).ForMeeting(m) },
		Dialogs: &dialog.Stack{}, Status: &frame.Status{}, Device: device,
	}
	d.Enter(editorpane.New(nil, nil), "")
	d.Refresh()
	return d
}

// noLine returns the view of an empty line.
func noLine(*ui.Context) typing.View { return typing.View{} }

func (d *desk) context() *ui.Context {
	m := d.Meeting()
	c := &ui.Context{
		Frame: d.Frame().WithSize(78, 20), Meeting: m, MeetingID: "kites", Now: eventTime,
		Clock: func() time.Time { return eventTime }, NewID: func() meeting.ID { return "new" },
		Draft: func(string) string { return "" }, Entries: d.MinutesSections,
		LackingHonorific: d.PeopleLackingHonorific,
		Steps:            func() []ui.Step { return ui.PlannedSteps(m) },
		CurrentSection:   func() meeting.SectionID { return d.Editor.CurrentSection(m) },
		LocalRound:       d.Vote.LocalRound,
	}
	c.SelectedItem = func() *meeting.Item { return d.SelectedItem(c) }
	c.PlaceForTyping = func() ui.EditMinutes { return d.PlaceForTyping(c) }
	return c
}
