// Package shelltest provides a workspace without the application, for the tests of its parts.
package shelltest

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
	"thuky/tui/internal/shell/status"
	"thuky/tui/internal/shell/workspace"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/terminal"
)

// Now is the time of every event.
var Now = time.Date(2026, time.March, 5, 19, 0, 0, 0, meeting.Zone)

// Meeting returns a meeting of two members whose items "roof" and "staff" have not begun, with the further events.
func Meeting(tb testing.TB, more ...meeting.Body) *meeting.Meeting {
	tb.Helper()
	setup := meeting.Setup{
		Info: meeting.Info{
			Title: "Meeting", Cluster: "Kite Club", Head: "Chair", Deputy: "Vice-Chair", Year: 2026, Start: Now,
			Quorum: tally.Fraction{Num: 1, Den: 2},
		},
		Units: []meeting.NewUnit{{ID: "ann", Name: "Ann Ash"}, {ID: "bob", Name: "Bob Birch"}},
		Items: []meeting.NewItem{
			{ID: "roof", Name: "The roof", Part: meeting.Other}, {ID: "staff", Name: "The staff", Part: meeting.Other},
		},
	}
	bodies := append([]meeting.Body{meeting.Created{Setup: setup}}, more...)
	events, err := meeting.Begin(bodies, Now, meeting.SecretarySeat)
	if err != nil {
		tb.Fatal(err)
	}
	m, err := meeting.Fold(events)
	if err != nil {
		tb.Fatal(err)
	}
	return m
}

// A Desk has a workspace, and the state that the application would keep for it.
type Desk struct {
	*workspace.Workspace
	Terminal terminal.Terminal
}

// Open returns a Desk that has entered m on an English terminal of 80 by 24 cells. station is nil for the secretary.
func Open(m *meeting.Meeting, station *workspace.Station) *Desk {
	d := &Desk{Workspace: &workspace.Workspace{}, Terminal: terminal.New("dark")}
	d.Terminal.W, d.Terminal.H = 80, 24
	open := func() *meeting.Meeting { return m }
	d.Host = workspace.Host{
		Meeting: open, Context: d.context, Room: &projector.Projector{},
		Frame:   func() widget.Frame { return d.Terminal.NewFrame(lang.English).ForMeeting(m) },
		Dialogs: &dialog.Stack{}, Status: &status.Line{}, Station: station,
	}
	d.Enter(editorpane.New(nil, nil), "")
	d.Refresh()
	return d
}

// NoLine returns the view of an empty line.
func NoLine(*ui.Context) typing.View { return typing.View{} }

func (d *Desk) context() *ui.Context {
	m := d.Meeting()
	c := &ui.Context{
		Frame: d.Frame().WithSize(78, 20), Meeting: m, MeetingID: "kites", Now: Now,
		Clock: func() time.Time { return Now }, NewID: func() meeting.ID { return "new" },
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
