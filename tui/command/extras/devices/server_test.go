package devices

import (
	"bufio"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	gossh "golang.org/x/crypto/ssh"

	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
)

// late is when a test gives up waiting.
const late = 10 * time.Second

// Two devices, as far as the server can tell.
const here, elsewhere = "127.0.0.1", "127.0.0.2"

// house is a server, and what a test hears of those who take part.
type house struct {
	*Server
	t      *testing.T
	news   chan roomview.FeedItem
	seated chan Guest
	did    chan string // what somebody at a seat has done
}

func newHouse(t *testing.T, changes ...func(*Server)) *house {
	t.Helper()
	h := &house{t: t, news: make(chan roomview.FeedItem), seated: make(chan Guest, 9), did: make(chan string, 999)}
	h.Server = New(Options{
		Key: filepath.Join(t.TempDir(), "key"),
		Feed: func(ctx context.Context, _ string) roomview.Feed {
			return func(bool) (roomview.FeedItem, error) {
				select {
				case n := <-h.news:
					return n, nil
				case <-ctx.Done():
					return roomview.FeedItem{}, ctx.Err()
				}
			}
		},
		Page: PageOptions{Lang: lang.English, Theme: theme.Dark, NoMotion: true, Now: time.Now},
		Work: func(_ context.Context, _ string, g Guest) (tea.Model, error) {
			h.seated <- g
			return work{g.Name, h.did}, nil
		},
	})
	for _, change := range changes {
		change(h.Server)
	}
	h.open()
	t.Cleanup(func() { <-h.Close() })
	return h
}

func (h *house) open() {
	h.t.Helper()
	if err := h.Open(Usual(netip.MustParseAddr(here)), "meeting", ""); err != nil {
		h.t.Fatal(err)
	}
}

// work tells what reaches somebody at a seat.
type work struct {
	name string
	did  chan string
}

func (w work) Init() tea.Cmd  { return nil }
func (w work) View() tea.View { return tea.NewView("<" + w.name + ">") }
func (w work) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		w.did <- w.name + " " + msg.String()
	case tea.PasteMsg:
		w.did <- fmt.Sprint(w.name, " pasted ", len(msg.Content))
	case request.Error:
		w.did <- w.name + " " + msg.Err.Error()
	case tea.WindowSizeMsg:
		w.did <- fmt.Sprint(w.name, " ", msg.Width, "×", msg.Height)
	}
	return w, nil
}

// hears waits until somebody at a seat has done something.
func (h *house) hears(what string) {
	h.t.Helper()
	var all []string
	for end := time.After(late); ; {
		select {
		case did := <-h.did:
			if all = append(all, did); did == what {
				return
			}
		case <-end:
			h.t.Fatalf("nobody did %q, but %q", what, all)
		}
	}
}

// finds waits until there is one guest, who has come so far.
func (h *house) finds(p Presence) Guest {
	h.t.Helper()
	for end := time.After(late); ; {
		next, all := h.Changes(), h.Guests()
		if len(all) == 1 && all[0].Here == p {
			return all[0]
		}
		select {
		case <-next:
		case <-end:
			h.t.Fatalf("the guests are %+v", all)
		}
	}
}

func (h *house) invites(who string) Guest {
	h.t.Helper()
	g, err := h.Invite("count", who)
	if err != nil {
		h.t.Fatal(err)
	}
	return g
}

// door is where seats are.
func (h *house) door() string {
	command, _ := h.Command()
	f := strings.Fields(command)
	return net.JoinHostPort(f[3], f[2])
}

// dial connects one of the devices.
func dial(t *testing.T, from, to string) net.Conn {
	t.Helper()
	conn, err := (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}, Timeout: late}).Dial("tcp", to)
	if err != nil && from == elsewhere {
		t.Skip("this system has one address for itself: ", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	_ = conn.SetDeadline(time.Now().Add(late))
	return conn
}

// link has a device connect and type a code.
func (h *house) link(from, code string) (*gossh.Client, error) {
	h.t.Helper()
	return linkOver(dial(h.t, from, h.door()), code)
}

func linkOver(conn net.Conn, code string) (*gossh.Client, error) {
	link, channels, requests, err := gossh.NewClientConn(conn, "", &gossh.ClientConfig{
		User: strings.Repeat("lan", 999), HostKeyCallback: gossh.InsecureIgnoreHostKey(), //nolint:gosec // the test's own
		Auth: []gossh.AuthMethod{gossh.KeyboardInteractive(func(_, _ string, asks []string, _ []bool) ([]string, error) {
			return []string{code}[:len(asks)], nil
		})},
	})
	if err != nil {
		return nil, err
	}
	return gossh.NewClient(link, channels, requests), nil
}

// device is one with a terminal that shows what it is told.
type device struct {
	*gossh.Client
	*gossh.Session
	t    *testing.T
	keys io.Writer

	mu    sync.Mutex
	shown bytes.Buffer
	more  chan struct{}
}

func (h *house) comes(from, code string) *device {
	h.t.Helper()
	link, err := h.link(from, code)
	if err != nil {
		h.t.Fatal(err)
	}
	return h.sits(link, 80, 24)
}

// sits asks for a terminal.
func (h *house) sits(link *gossh.Client, width, height int) *device {
	h.t.Helper()
	session, err := link.NewSession()
	if err != nil {
		h.t.Fatal(err)
	}
	d := &device{Client: link, Session: session, t: h.t, more: make(chan struct{}, 1)}
	session.Stdout = d
	d.keys, _ = session.StdinPipe()
	if err := session.RequestPty("xterm", height, width, nil); err != nil {
		h.t.Fatal(err)
	}
	if err := session.Shell(); err != nil {
		h.t.Fatal(err)
	}
	return d
}

func (d *device) Write(p []byte) (int, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	select {
	case d.more <- struct{}{}:
	default:
	}
	return d.shown.Write(p)
}

func (d *device) sees(words string) {
	d.t.Helper()
	for end := time.After(late); ; {
		d.mu.Lock()
		shown := d.shown.String()
		d.mu.Unlock()
		if strings.Contains(shown, words) {
			return
		}
		select {
		case <-d.more:
		case <-end:
			d.t.Fatalf("the device shows %q, not %q", shown, words)
		}
	}
}

// ends waits until the server has cut the link.
func (d *device) ends() {
	d.t.Helper()
	done := make(chan struct{})
	go func() {
		_ = d.Client.Wait()
		close(done)
	}()
	select {
	case <-done:
	case <-time.After(late):
		d.t.Fatal("the link does not end")
	}
}

// Whoever is in, at the door or about to type a code is sent away, and the ports are free for the next time.
func TestNobodyIsInAfterTheEnd(t *testing.T) {
	for _, port := range []int{pagePort, seatPort} { // the system is to choose others, which nobody else wants
		if l, err := listen(netip.MustParseAddr(here), port, 1, 1); err == nil {
			defer func() { _ = l.Close() }()
		}
	}
	h := newHouse(t)
	h.invites("Lan")
	silent := dial(t, here, h.door())
	link, err := h.link(here, h.Guests()[0].Code)
	if err != nil {
		t.Fatal(err)
	}
	device := h.sits(link, 80, 24)
	h.LetIn(h.finds(Waiting))
	device.sees("<Lan>")
	viewer := h.watches(here)
	viewer.sees("picture")
	door, page, way := h.door(), strings.Split(h.Address(), "/")[2], h.Address()

	h.Close()
	free := func(at string) {
		l, err := net.Listen("tcp", at)
		if err != nil {
			t.Fatal("the port is not free: ", err)
		}
		_ = l.Close()
	}
	free(door)
	free(page)
	device.ends()
	if _, err := io.Copy(io.Discard, silent); isLate(err) {
		t.Error("a device that has yet to type its code is still linked")
	}
	if _, err := io.Copy(io.Discard, viewer.body); isLate(err) {
		t.Error("a viewer is still linked")
	}
	if command, _ := h.Command(); command != "" || h.Address() != "" || len(h.Guests()) != 0 {
		t.Errorf("the server tells of %q, %q and %v", command, h.Address(), h.Guests())
	}

	for range 20 { // also where it ends before it has begun
		h.open()
		door := h.door()
		h.Close()
		free(door)
	}
	h.open()
	if h.Address() == way {
		t.Error("who knew the way to the last meeting's page knows that to the next one's")
	}
	h.watches(here).sees("picture")
}

func isLate(err error) bool {
	var timeout net.Error
	return errors.As(err, &timeout) && timeout.Timeout()
}

// One device does all that it can think of. What it takes from the others is nothing, and what it takes from this machine comes back.
func TestAFloodTakesNothingFromTheOthers(t *testing.T) {
	before := runtime.NumGoroutine()
	h := newHouse(t)
	device := h.comes(here, h.invites("Lan").Code)
	h.LetIn(h.finds(Waiting))
	device.sees("<Lan>")
	viewer := h.watches(here)
	viewer.sees("picture")
	page := strings.Split(h.Address(), "/")[2]

	long := strings.Repeat("x", 1<<20)
	var all sync.WaitGroup
	for what, flood := range map[string]struct{ to, says string }{
		"noise at the door":      {h.door(), long},
		"a huge packet":          {h.door(), "SSH-2.0-x\r\n" + strings.Repeat("\xff", 1<<20)},
		"noise at the page":      {page, long + "\r\n\r\n"},
		"a huge header":          {page, "GET / HTTP/1.1\r\nHost: x\r\nX: " + long + "\r\n\r\n"},
		"a text that never ends": {page, "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 99\r\n\r\n"},
	} {
		conn := dial(t, elsewhere, flood.to)
		all.Go(func() { _, _ = io.WriteString(conn, flood.says) }) // until it is closed
		all.Go(func() {
			if _, err := io.Copy(io.Discard, conn); isLate(err) {
				t.Errorf("%s is listened to", what)
			}
		})
	}
	all.Wait()
	const wrong, ask = 3000, "GET /x HTTP/1.1\r\nHost: x\r\n\r\n"
	guesses := dial(t, elsewhere, page)
	all.Go(func() { _, _ = io.WriteString(guesses, strings.Repeat(ask, wrong)) })
	answers := bufio.NewReader(guesses)
	for range wrong {
		r, err := http.ReadResponse(answers, nil)
		if err != nil || r.StatusCode != http.StatusNotFound {
			t.Fatalf("a wrong path is answered with %v, %v", r, err)
		}
		_, _ = io.Copy(io.Discard, r.Body)
	}
	_ = guesses.Close()
	for at, most := range map[string]int{h.door(): mostSeats, page: mostLinks} {
		var links []net.Conn // which say nothing
		for range most + 100 {
			links = append(links, dial(t, elsewhere, at))
		}
		open := 0
		for _, link := range links {
			if at == page {
				_, _ = io.WriteString(link, ask)
			}
			if n, _ := link.Read(make([]byte, 1)); n > 0 {
				open++
			}
		}
		if open == 0 || open > most {
			t.Errorf("one device has %d links to %s", open, at)
		}
	}

	h.news <- roomview.FeedItem{View: json.RawMessage(`{"lang":"vi"}`)}
	viewer.sees(text.RoomDisconnected[lang.Vietnamese])
	another := h.watches(here)
	another.sees(text.RoomDisconnected[lang.Vietnamese])
	_, _ = io.WriteString(device.keys, "x")
	h.hears("Lan x")

	h.Close()
	_, _ = viewer.body.Close(), another.body.Close()
	end := time.Now().Add(late)
	for now := range time.Tick(time.Millisecond) {
		if runtime.NumGoroutine() <= before {
			break
		}
		if now.After(end) {
			all := make([]byte, 1<<20)
			t.Fatalf("%d goroutines became %d\n%s", before, runtime.NumGoroutine(), all[:runtime.Stack(all, true)])
		}
	}
}
