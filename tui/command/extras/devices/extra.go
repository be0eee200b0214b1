package devices

import (
	"context"
	"path/filepath"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/data"
	"thuky/data/live"
	"thuky/data/place"
	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/command/extras"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/theme"
)

func init() {
	extras.UIHooks = append(extras.UIHooks, func(desk data.Backend, opts *tui.Options) func() {
		if opts.Hall == nil { // the system does not let this program be asked
			return func() {}
		}
		server := Serve(desk, opts, keyFile())
		return func() { <-server.Close() }
	})
}

// keyFile is where the key lies by which other devices know this computer, whichever database is open.
func keyFile() string {
	path, err := place.DefaultPath()
	if err != nil {
		return ""
	}
	return filepath.Join(filepath.Dir(path), "thuky-host-key")
}

// Serve has a screen let other devices take part in its meetings.
func Serve(desk data.Backend, opts *tui.Options, key string) *Server {
	file, others, day := desk.File(), opts.Others, opts.Now
	beside := func(machine string) tui.Others {
		if others != nil {
			return seatAmong{others, machine}
		}
		return data.Seat{Store: file, Name: machine}
	}
	feed := func(ctx context.Context, id string) roomview.Feed {
		return extras.RoomFeed(ctx, live.NewWatch(id, file.Path()).Aside())
	}
	page := PageOptions{Lang: opts.Lang, Theme: opts.Theme.Resolve(true), NoMotion: opts.NoMotion, Now: time.Now}
	server := New(Options{
		Key: key, Feed: feed, Page: page,
		Work: func(ctx context.Context, id string, g Guest) (tea.Model, error) {
			if g.Seat == meeting.ObserverSeat {
				return roomview.NewWindow(feed(ctx, id),
					roomview.WindowOptions{Lang: opts.Lang, Theme: theme.Auto, Now: time.Now, After: tea.Tick}), nil
			}
			seat := tui.Seat{Of: g.Seat, Name: g.Name, Code: g.Code, Early: g.Early}
			return tui.New(tui.Seated(desk, seat), tui.Options{
				Meeting: id, Seat: &seat, Others: linked{beside(seat.Machine()), ctx}, Clock: opts.Clock,
				Lang: opts.Lang, Now: day, After: tea.Tick, NoMotion: opts.NoMotion,
			})
		},
	})
	opts.Devices = &console{server: server, beside: beside(""), host: &host{}, piles: map[meeting.ID]string{}}
	return server
}

// seatAmong is a seat of this machine, where others write the record too.
type seatAmong struct {
	tui.Others
	name string
}

func (s seatAmong) Machine() string { return s.name }
func (seatAmong) Notices() []error  { return nil }

// linked are the others of a seat as long as its link lasts.
type linked struct {
	tui.Others
	link context.Context
}

func (l linked) Follow(ctx context.Context, id string, after uint64) (next func() ([]meeting.Event, error)) {
	ctx, end := context.WithCancel(ctx)
	context.AfterFunc(l.link, end)
	return l.Others.Follow(ctx, id, after)
}
