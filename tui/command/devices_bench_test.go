package command

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"net/http"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/live"
	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/command/extras/devices"
	"thuky/tui/internal/story/teadriver"
)

// An audience is a group of simulated browsers that read the room page's stream
// as fast as it arrives.
type audience struct {
	size      int
	cancel    context.CancelFunc
	readers   sync.WaitGroup
	connected chan error
	updates   chan pageUpdate
}

// A pageUpdate records when a browser received an attendance figure.
type pageUpdate struct {
	attendance string
	at         time.Time
}

const allPresent, oneAbsent = "13/13", "12/13"

// connectAudience connects size browsers to address and waits until each has
// received the first picture.
func connectAudience(b testing.TB, address string, size int) *audience {
	b.Helper()
	ctx, cancel := context.WithCancel(b.Context())
	a := &audience{size: size, cancel: cancel, connected: make(chan error, size), updates: make(chan pageUpdate, size)}
	for range size {
		a.readers.Go(func() { a.readStream(ctx, address+"/picture") })
	}
	for range size {
		if err := <-a.connected; err != nil {
			b.Fatal(err)
		}
	}
	return a
}

// readStream acts as one browser until ctx ends.
func (a *audience) readStream(ctx context.Context, address string) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		a.connected <- err
		return
	}
	response, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(request)
	if err != nil {
		a.connected <- err
		return
	}
	defer func() { _ = response.Body.Close() }()
	lines := bufio.NewReaderSize(response.Body, 64<<10)
	_, err = lines.ReadSlice('\n')
	a.connected <- err
	for err == nil {
		var line []byte
		line, err = lines.ReadSlice('\n')
		for _, attendance := range []string{allPresent, oneAbsent} {
			if bytes.Contains(line, []byte(attendance)) {
				a.updates <- pageUpdate{attendance, time.Now()}
			}
		}
	}
}

// awaitUpdate waits until every browser has received the attendance figure, and
// returns the time at which the last one did.
func (a *audience) awaitUpdate(b *testing.B, attendance string) (last time.Time) {
	b.Helper()
	timeout := time.After(15 * time.Second)
	for range a.size {
		select {
		case m := <-a.updates:
			if m.attendance != attendance {
				b.Fatalf("a browser has %s, not %s", m.attendance, attendance)
			}
			if m.at.After(last) {
				last = m.at
			}
		case <-timeout:
			b.Fatalf("a browser does not get %s", attendance)
		}
	}
	return last
}

// BenchmarkKeyPressWithBrowsers marks a member absent and present again,
// alternately with no browsers and with 200 connected. It measures the time
// from the key press until the event is on disk ("saved"), until the screen is
// redrawn ("drawn"), and until the last browser has the new picture. The
// browsers run in the same process.
func BenchmarkKeyPressWithBrowsers(b *testing.B) {
	const browsers, turns, keys = 200, 5, 10
	// Nobody types faster than this, and it lets the browsers finish the previous picture.
	const pace = 60 * time.Millisecond
	store, err := data.Open(filepath.Join(b.TempDir(), "thuky.db"))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = store.Close() })
	events, err := demo.Planned()
	if err := errors.Join(err, store.Put(demo.ID, events, false)); err != nil {
		b.Fatal(err)
	}
	liveServer, err := live.Serve(store)
	if err != nil {
		b.Skip("this system has no sockets: ", err)
	}
	b.Cleanup(func() { _ = liveServer.Close() })
	var clock atomic.Int64 // advances a second per key, because faster keys count as auto-repeat
	// On a later day, the program would offer to write the meeting up.
	planned, err := meeting.Fold(events)
	if err != nil {
		b.Fatal(err)
	}
	clock.Store(planned.Info.Start.Unix())
	backend := data.Backend{Keeper: backup.NewKeeper(store), Out: b.TempDir()}
	opts := tui.Options{
		MeetingID: demo.ID, Now: func() time.Time { return time.Unix(clock.Load(), 0) }, RoomPublisher: liveServer,
	}
	server := devices.Serve(backend, &opts, filepath.Join(b.TempDir(), "key"))
	b.Cleanup(func() { <-server.Close() })
	app, err := tui.New(backend, opts)
	if err != nil {
		b.Fatal(err)
	}
	term := teadriver.Start(b, app, 80, 24, "watchGuests", "awaitRemoteEvents")
	press := func(keys ...string) {
		for _, key := range keys {
			term.View()
			clock.Add(1)
			term.Press(key)
		}
	}
	press("f2")
	term.Type("moi may khac")
	press("enter")
	term.Type("chi may nay")
	press("enter")
	term.Await("http://127.0.0.1:")
	press("esc", "1", "home", "enter", "enter") // start the roll call
	press("2", "enter", "ctrl+a", "end")

	took := map[string][]time.Duration{}
	measure := func(label string, a *audience) {
		for i := range keys {
			key, attendance := "space", allPresent
			if i%2 == 0 {
				press("-")
				key, attendance = "enter", oneAbsent
			}
			before, _ := store.Head(demo.ID)
			time.Sleep(pace)
			begun := time.Now()
			press(key)
			saved := time.Since(begun)
			term.Screen()
			drawn := time.Since(begun)
			if head, err := store.Head(demo.ID); err != nil || head.Seq != before.Seq+1 {
				b.Fatalf("event %d follows %d, %v\n%s", head.Seq, before.Seq, err, term.Screen())
			}
			took["saved-"+label] = append(took["saved-"+label], saved)
			took["drawn-"+label] = append(took["drawn-"+label], drawn)
			if a != nil {
				took["last-browser"] = append(took["last-browser"], a.awaitUpdate(b, attendance).Sub(begun))
			}
		}
	}
	for b.Loop() {
		for range turns {
			measure("alone", nil)
			time.Sleep(pace) // let the page catch up with the last key
			a := connectAudience(b, server.PageURL(), browsers)
			measure("beside-200", a)
			a.cancel()
			a.readers.Wait()
		}
	}
	median := func(what string) float64 {
		slices.Sort(took[what])
		return took[what][len(took[what])/2].Seconds() * 1000
	}
	for what := range took {
		b.ReportMetric(median(what), what+"-ms")
	}
	b.ReportMetric(slices.Max(took["last-browser"]).Seconds()*1000, "last-browser-worst-ms")
	b.ReportMetric(median("drawn-beside-200")/median("drawn-alone"), "beside/alone")
}
