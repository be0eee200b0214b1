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

	tea "charm.land/bubbletea/v2"
	gossh "golang.org/x/crypto/ssh"

	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/theme"
)

// testTimeout limits how long a test waits for the server.
const testTimeout = time.Minute

// Two loopback addresses, which the server sees as different devices.
const localHost, otherHost = "127.0.0.1", "127.0.0.2"

// A testServer is a running Server with channels through which a test feeds and
// observes it.
type testServer struct {
	*Server
	t        *testing.T
	feed     chan roomview.FeedItem
	admitted chan Guest
	inputs   chan string // the input that the guests' programs have received
}

func newTestServer(t *testing.T, options ...func(*Server)) *testServer {
	t.Helper()
	h := &testServer{
		t: t, feed: make(chan roomview.FeedItem), admitted: make(chan Guest, 9), inputs: make(chan string, 999),
	}
	h.Server = New(Options{
		KeyFile: filepath.Join(t.TempDir(), "key"),
		Feed: func(ctx context.Context, _ string) roomview.Feed {
			return func(bool) (roomview.FeedItem, error) {
				select {
				case n := <-h.feed:
					return n, nil
				case <-ctx.Done():
					return roomview.FeedItem{}, ctx.Err()
				}
			}
		},
		Page: PageOptions{Lang: lang.English, Theme: theme.Dark, NoMotion: true, Now: time.Now},
		NewModel: func(_ context.Context, _ string, g Guest) (tea.Model, error) {
			h.admitted <- g
			return recordingModel{g.Name, h.inputs}, nil
		},
	})
	for _, option := range options {
		option(h.Server)
	}
	h.mustOpen()
	t.Cleanup(func() { <-h.Close() })
	return h
}

func (h *testServer) mustOpen() {
	h.t.Helper()
	if err := h.Open(h.DefaultPageAddr(netip.MustParseAddr(localHost)), "meeting", ""); err != nil {
		h.t.Fatal(err)
	}
}

// recordingModel is a guest's program that reports each input it receives.
type recordingModel struct {
	name   string
	inputs chan string
}

func (w recordingModel) Init() tea.Cmd  { return nil }
func (w recordingModel) View() tea.View { return tea.NewView("<" + w.name + ">") }
func (w recordingModel) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		w.inputs <- w.name + " " + msg.String()
	case tea.PasteMsg:
		w.inputs <- fmt.Sprint(w.name, " pasted ", len(msg.Content))
	case request.Error:
		w.inputs <- w.name + " " + msg.Err.Error()
	case tea.WindowSizeMsg:
		w.inputs <- fmt.Sprint(w.name, " ", msg.Width, "×", msg.Height)
	}
	return w, nil
}

// waitForInput waits until a guest's program reports the input want.
func (h *testServer) waitForInput(want string) {
	h.t.Helper()
	var seen []string
	for end := time.After(testTimeout); ; {
		select {
		case input := <-h.inputs:
			seen = append(seen, input)
			if input == want {
				return
			}
		case <-end:
			h.t.Fatalf("no program received %q; got %q", want, seen)
		}
	}
}

// waitForGuest waits until there is exactly one guest, with presence p, and
// returns that guest.
func (h *testServer) waitForGuest(p Presence) Guest {
	h.t.Helper()
	for end := time.After(testTimeout); ; {
		next, all := h.Changes(), h.Guests()
		if len(all) == 1 && all[0].Presence == p {
			return all[0]
		}
		select {
		case <-next:
		case <-end:
			h.t.Fatalf("the guests are %+v", all)
		}
	}
}

func (h *testServer) mustInvite(who string) Guest {
	h.t.Helper()
	g, err := h.Invite("count", who)
	if err != nil {
		h.t.Fatal(err)
	}
	return g
}

// sshAddr returns the host and port of the SSH server.
func (h *testServer) sshAddr() string {
	command, _ := h.SSHCommand()
	f := strings.Fields(command)
	return net.JoinHostPort(f[3], f[2])
}

// dial opens a TCP connection from the local address from. It skips the test if
// the system has no second loopback address.
func dial(t *testing.T, from, to string) net.Conn {
	t.Helper()
	conn, err := (&net.Dialer{LocalAddr: &net.TCPAddr{IP: net.ParseIP(from)}, Timeout: testTimeout}).Dial("tcp", to)
	if err != nil && from == otherHost {
		t.Skip("this system has only one loopback address: ", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = conn.Close() })
	_ = conn.SetDeadline(time.Now().Add(testTimeout))
	return conn
}

// dialSSH connects from the local address from and authenticates with code.
func (h *testServer) dialSSH(from, code string) (*gossh.Client, error) {
	h.t.Helper()
	return sshClientOver(dial(h.t, from, h.sshAddr()), code)
}

func sshClientOver(conn net.Conn, code string) (*gossh.Client, error) {
	typeCode := func(_, _ string, questions []string, _ []bool) ([]string, error) {
		return []string{code}[:len(questions)], nil
	}
	link, channels, requests, err := gossh.NewClientConn(conn, "", &gossh.ClientConfig{
		User:            strings.Repeat("lan", 999),
		HostKeyCallback: gossh.InsecureIgnoreHostKey(), //nolint:gosec // The server is the test's own.
		Auth:            []gossh.AuthMethod{gossh.KeyboardInteractive(typeCode)},
	})
	if err != nil {
		return nil, err
	}
	return gossh.NewClient(link, channels, requests), nil
}

// A device is an SSH client with a terminal session. It collects the output
// that it receives.
type device struct {
	*gossh.Client
	*gossh.Session
	t    *testing.T
	keys io.Writer

	mu    sync.Mutex
	shown bytes.Buffer
	more  chan struct{}
}

// connectDevice authenticates with code and opens an 80 × 24 terminal.
func (h *testServer) connectDevice(from, code string) *device {
	h.t.Helper()
	link, err := h.dialSSH(from, code)
	if err != nil {
		h.t.Fatal(err)
	}
	return h.openTerminal(link, 80, 24)
}

// openTerminal starts a shell session with a terminal of the given size.
func (h *testServer) openTerminal(link *gossh.Client, width, height int) *device {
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

func (d *device) waitForText(words string) {
	d.t.Helper()
	for end := time.After(testTimeout); ; {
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

// waitForDisconnect waits until the server closes the connection.
func (d *device) waitForDisconnect() {
	d.t.Helper()
	done := make(chan struct{})
	go func() {
		_ = d.Client.Wait()
		close(done)
	}()
	select {
	case <-done:
	case <-time.After(testTimeout):
		d.t.Fatal("the server did not close the connection")
	}
}

// Close disconnects guests, viewers and clients that have not authenticated,
// and frees the ports.
func TestClose_DisconnectsEveryoneAndFreesPorts(t *testing.T) {
	// Occupy the default ports, so that the server gets ports that no other test uses.
	for _, port := range []int{pagePort, sshPort} {
		if l, err := listen(netip.MustParseAddr(localHost), port, 1, 1); err == nil {
			defer func() { _ = l.Close() }()
		}
	}
	h := newTestServer(t)
	h.mustInvite("Lan")
	silent := dial(t, localHost, h.sshAddr())
	link, err := h.dialSSH(localHost, h.Guests()[0].Code)
	if err != nil {
		t.Fatal(err)
	}
	device := h.openTerminal(link, 80, 24)
	h.Admit(h.waitForGuest(Waiting))
	device.waitForText("<Lan>")
	viewer := h.openViewer(httpClientFrom(localHost))
	viewer.waitForText("picture")
	sshAddr, page, oldURL := h.sshAddr(), strings.Split(h.PageURL(), "/")[2], h.PageURL()

	h.Close()
	wantFree := func(at string) {
		l, err := net.Listen("tcp", at)
		if err != nil {
			t.Fatal("the port is not free: ", err)
		}
		_ = l.Close()
	}
	wantFree(sshAddr)
	wantFree(page)
	device.waitForDisconnect()
	if _, err := io.Copy(io.Discard, silent); isTimeout(err) {
		t.Error("an unauthenticated client is still connected")
	}
	if _, err := io.Copy(io.Discard, viewer.body); isTimeout(err) {
		t.Error("a viewer is still connected")
	}
	if command, _ := h.SSHCommand(); command != "" || h.PageURL() != "" || len(h.Guests()) != 0 {
		t.Errorf("the closed server still reports %q, %q and %v", command, h.PageURL(), h.Guests())
	}

	for range 20 { // Close may come before the server has started to accept.
		h.mustOpen()
		sshAddr := h.sshAddr()
		h.Close()
		wantFree(sshAddr)
	}
	h.mustOpen()
	if h.PageURL() == oldURL {
		t.Error("the page's URL did not change after reopening")
	}
	h.openViewer(httpClientFrom(localHost)).waitForText("picture")
}

func isTimeout(err error) bool {
	var timeout net.Error
	return errors.As(err, &timeout) && timeout.Timeout()
}

// A device that floods both ports does not affect the other devices, and leaks
// no goroutines.
func TestServer_FloodDoesNotAffectOtherDevices(t *testing.T) {
	before := runtime.NumGoroutine()
	h := newTestServer(t)
	device := h.connectDevice(localHost, h.mustInvite("Lan").Code)
	h.Admit(h.waitForGuest(Waiting))
	device.waitForText("<Lan>")
	viewer := h.openViewer(httpClientFrom(localHost))
	viewer.waitForText("picture")
	page := strings.Split(h.PageURL(), "/")[2]

	long := strings.Repeat("x", 1<<20)
	var all sync.WaitGroup
	for what, flood := range map[string]struct{ to, says string }{
		"noise on the SSH port":  {h.sshAddr(), long},
		"a huge packet":          {h.sshAddr(), "SSH-2.0-x\r\n" + strings.Repeat("\xff", 1<<20)},
		"noise on the web port":  {page, long + "\r\n\r\n"},
		"a huge header":          {page, "GET / HTTP/1.1\r\nHost: x\r\nX: " + long + "\r\n\r\n"},
		"a body that never ends": {page, "POST / HTTP/1.1\r\nHost: x\r\nContent-Length: 99\r\n\r\n"},
	} {
		conn := dial(t, otherHost, flood.to)
		all.Go(func() { _, _ = io.WriteString(conn, flood.says) }) // until the server closes it
		all.Go(func() {
			if _, err := io.Copy(io.Discard, conn); isTimeout(err) {
				t.Errorf("the connection with %s was not closed", what)
			}
		})
	}
	all.Wait()
	const wrong, ask = 3000, "GET /x HTTP/1.1\r\nHost: x\r\n\r\n"
	guesses := dial(t, otherHost, page)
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
	for at, most := range map[string]int{h.sshAddr(): maxGuests, page: maxPageConns} {
		var links []net.Conn // idle connections
		for range most + 100 {
			links = append(links, dial(t, otherHost, at))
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
			t.Errorf("one device has %d connections to %s", open, at)
		}
	}

	h.feed <- roomview.FeedItem{View: json.RawMessage(`{"lang":"vi"}`)}
	viewer.waitForText(text.RoomDisconnected[lang.Vietnamese])
	another := h.openViewer(httpClientFrom(localHost))
	another.waitForText(text.RoomDisconnected[lang.Vietnamese])
	_, _ = io.WriteString(device.keys, "x")
	h.waitForInput("Lan x")

	h.Close()
	_, _ = viewer.body.Close(), another.body.Close()
	end := time.Now().Add(testTimeout)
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
