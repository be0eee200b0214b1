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
	"thuky/tui"
	"thuky/tui/command/extras/devices"
	"thuky/tui/internal/teatest"
)

// audience are browsers that read the page's stream as fast as it comes.
type audience struct {
	size    int
	leave   context.CancelFunc
	reading sync.WaitGroup
	seated  chan error
	marks   chan mark
}

// mark is how the roll says to one of them whether a unit is there.
type mark struct {
	sign string
	at   time.Time
}

const here, gone = "13 trên 13", "12 trên 13"

// gather returns when all of them have the picture.
func gather(b *testing.B, address string, size int) *audience {
	b.Helper()
	ctx, leave := context.WithCancel(b.Context())
	a := &audience{size: size, leave: leave, seated: make(chan error, size), marks: make(chan mark, size)}
	for range size {
		a.reading.Go(func() { a.watch(ctx, address+"/picture") })
	}
	for range size {
		if err := <-a.seated; err != nil {
			b.Fatal(err)
		}
	}
	return a
}

// watch is one of them, until it leaves.
func (a *audience) watch(ctx context.Context, address string) {
	question, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil {
		a.seated <- err
		return
	}
	answer, err := (&http.Transport{DisableKeepAlives: true}).RoundTrip(question)
	if err != nil {
		a.seated <- err
		return
	}
	defer func() { _ = answer.Body.Close() }()
	lines := bufio.NewReaderSize(answer.Body, 64<<10)
	_, err = lines.ReadSlice('\n')
	for a.seated <- err; err == nil; {
		var line []byte
		line, err = lines.ReadSlice('\n')
		for _, sign := range []string{here, gone} {
			if bytes.Contains(line, []byte(sign)) {
				a.marks <- mark{sign, time.Now()}
			}
		}
	}
}

// all is when the last of them had a mark.
func (a *audience) all(b *testing.B, sign string) (last time.Time) {
	b.Helper()
	late := time.After(15 * time.Second)
	for range a.size {
		select {
		case m := <-a.marks:
			if m.sign != sign {
				b.Fatalf("a browser has %s, not %s", m.sign, sign)
			}
			if m.at.After(last) {
				last = m.at
			}
		case <-late:
			b.Fatalf("a browser does not get %s", sign)
		}
	}
	return last
}

// BenchmarkAKeyBesideBrowsers has the secretary mark a unit as gone, and take that back, while nobody and while 200 browsers watch, in
// turn. It measures how long a key takes until its event is on the disk ("saved"), until the console is drawn anew as well ("drawn"), and
// until the last of the browsers, which run in this process too, has the new picture.
func BenchmarkAKeyBesideBrowsers(b *testing.B) {
	const browsers, turns, keys = 200, 5, 10
	const pace = 60 * time.Millisecond // no hand is faster, and no browser is still held back by the picture before
	store, err := data.Open(filepath.Join(b.TempDir(), "thuky.db"))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = store.Close() })
	events, err := demo.Planned()
	if err := errors.Join(err, store.Put(demo.ID, events, false)); err != nil {
		b.Fatal(err)
	}
	served, err := live.Serve(store)
	if err != nil {
		b.Skip("this system has no sockets: ", err)
	}
	b.Cleanup(func() { _ = served.Close() })
	var clock atomic.Int64 // a second a key: a key that comes faster is held down
	clock.Store(time.Now().Unix())
	desk := data.Backend{Keeper: backup.Keep(store), Out: b.TempDir()}
	opts := tui.Options{Meeting: demo.ID, Now: func() time.Time { return time.Unix(clock.Load(), 0) }, Hall: served}
	server := devices.Serve(desk, &opts, filepath.Join(b.TempDir(), "key"))
	b.Cleanup(func() { <-server.Close() })
	app, err := tui.New(desk, opts)
	if err != nil {
		b.Fatal(err)
	}
	term := teatest.Start(b, app, 80, 24, "watchDoor", "hear")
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
	press("esc", "1", "home", "enter", "enter", "2", "ctrl+a", "end") // the roll is called, and all are there

	took := map[string][]time.Duration{}
	round := func(beside string, a *audience) {
		for i := range keys {
			key, sign := "-", gone
			if i%2 == 1 {
				key, sign = "space", here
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
			took["saved-"+beside], took["drawn-"+beside] = append(took["saved-"+beside], saved), append(took["drawn-"+
				beside],
				drawn)
			if a != nil {
				took["last-browser"] = append(took["last-browser"], a.all(b, sign).Sub(begun))
			}
		}
	}
	for b.Loop() {
		for range turns {
			round("alone", nil)
			time.Sleep(pace) // the page shows the last key
			a := gather(b, server.Address(), browsers)
			round("beside-200", a)
			a.leave()
			a.reading.Wait()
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
