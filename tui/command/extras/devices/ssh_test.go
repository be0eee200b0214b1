package devices

import (
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	gossh "golang.org/x/crypto/ssh"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

func TestAuthenticate_RejectsUsedExpiredAndWrongCodes(t *testing.T) {
	t.Parallel()
	h := newTestServer(t)
	code := h.mustInvite("Lan").Code
	h.connectDevice(localHost, " "+code[:4]+" "+code[4:]+"\n") // spaced as on the screen
	h.waitForGuest(Waiting)

	old := h.mustInvite("Minh").Code
	h.mu.Lock()
	h.findGuest(Guest{Role: "count", Name: "Minh"}).codeExpiry = time.Now()
	h.mu.Unlock()
	var all sync.WaitGroup
	for what, code := range map[string]string{
		"a code that was used": code,
		"an expired code":      old,
		"an empty code":        "",
		"part of a code":       code[:7],
		"a long code":          strings.Repeat(code, 9999),
	} {
		all.Go(func() {
			began := time.Now()
			if _, err := h.dialSSH(localHost, code); err == nil {
				t.Errorf("%s was accepted", what)
			}
			if time.Since(began) < wrongCodeDelay {
				t.Errorf("%s can be tried again at once", what)
			}
		})
	}
	all.Wait()
}

// A correct code only lets a device wait. Its program starts when the secretary
// admits it.
func TestSession_WaitsForAdmission(t *testing.T) {
	t.Parallel()
	h := newTestServer(t)
	d := h.connectDevice(localHost, h.mustInvite("Lan").Code)
	d.waitForText(text.RemoteWait[lang.English])
	g := h.waitForGuest(Waiting)
	if !strings.HasSuffix(g.Device, ", "+localHost) || len(g.Device) > 99 {
		t.Errorf("the device is from %q", g.Device)
	}
	for height := range 99 { // as when dragging the window's edge
		if err := d.WindowChange(24+height, 1000); err != nil {
			t.Fatal(err)
		}
	}
	if _, _, err := d.Client.SendRequest("keepalive@openssh.com", true, nil); err != nil {
		t.Fatal(err)
	}
	if len(h.admitted) > 0 {
		t.Error("the program started before the device was admitted")
	}
	h.Admit(g)
	d.waitForText("<Lan>")
	h.waitForInput("Lan 400×122")
	h.Dismiss(h.waitForGuest(Present))
	d.waitForDisconnect()

	d = h.connectDevice(localHost, h.mustInvite("Minh").Code)
	h.Dismiss(h.waitForGuest(Waiting))
	d.waitForDisconnect()
	if len(h.Guests()) != 0 || len(h.admitted) != 1 {
		t.Errorf("the guests are %v, and %d extra programs were started", h.Guests(), len(h.admitted)-1)
	}
}

// An admitted guest reconnects from the same device with the code that their
// screen shows. Any other connection needs approval again.
func TestSession_Reconnects(t *testing.T) {
	t.Parallel()
	h := newTestServer(t)
	first := h.connectDevice(localHost, h.mustInvite("Lan").Code)
	h.waitForGuest(Waiting)
	h.mustInvite("Lan") // Invite again before admitting the waiting device.
	h.Admit(h.waitForGuest(Waiting))
	first.waitForText("<Lan>")
	if g := h.waitForGuest(Present); !g.codeExpiry.IsZero() {
		t.Error("the reconnection code has an expiry time")
	}

	// The first device is still connected, as far as the server knows.
	second := h.connectDevice(localHost, (<-h.admitted).Code)
	second.waitForText(text.RemoteWait[lang.English])
	h.Admit(h.waitForGuest(Waiting))
	second.waitForText("<Lan>")
	first.waitForDisconnect()
	_ = second.Client.Close()
	h.waitForGuest(Away)
	second = h.connectDevice(localHost, (<-h.admitted).Code)
	second.waitForText("<Lan>")
	_ = second.Client.Close()
	h.waitForGuest(Away)

	code := (<-h.admitted).Code
	other := h.connectDevice(otherHost, code)
	other.waitForText(text.RemoteWait[lang.English])
	h.Admit(h.waitForGuest(Waiting))
	other.waitForText("<Lan>")

	_ = other.Session.Close() //nolint:staticcheck // Close the session but not the connection.
	h.waitForGuest(Away)
	link, err := h.dialSSH(otherHost, (<-h.admitted).Code)
	if err != nil {
		t.Fatal(err)
	}
	h.Dismiss(h.waitForGuest(Away))
	h.openTerminal(link, 80, 24).waitForText(text.RemoteRefused[lang.English])
}

func TestSession_AllowsOnlyATerminal(t *testing.T) {
	t.Parallel()
	h := newTestServer(t)
	link, err := h.dialSSH(localHost, h.mustInvite("Lan").Code)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := link.Listen("tcp", localHost+":0"); err == nil {
		t.Error("the server allowed remote port forwarding")
	}
	if conn, err := link.Dial("tcp", strings.Split(h.PageURL(), "/")[2]); err == nil {
		_ = conn.Close()
		t.Error("the server allowed local port forwarding")
	}
	channel, requests, err := link.OpenChannel("session", nil)
	if err != nil {
		t.Fatal(err)
	}
	go gossh.DiscardRequests(requests)
	ask := func(what string, about any) bool {
		ok, err := channel.SendRequest(what, true, gossh.Marshal(about))
		if err != nil {
			t.Fatal(err)
		}
		return ok
	}
	type value struct{ Value string }
	type variable struct{ Name, Value string }
	type size struct {
		Term                         string
		Columns, Rows, Width, Height uint32
		Modes                        string
	}
	for what, about := range map[string]any{
		"exec":                       value{"true"},
		"subsystem":                  value{"sftp"},
		"auth-agent-req@openssh.com": value{},
		"env":                        variable{"LANG", strings.Repeat("x", 9999)},
	} {
		if ask(what, about) {
			t.Errorf("a device may ask for %s", what)
		}
	}
	known := 0
	for i := range 2 * maxEnvVars {
		if ask("env", variable{fmt.Sprint("LC_", i), "vi"}) {
			known++
		}
	}
	if known != maxEnvVars {
		t.Errorf("the server keeps %d variables of a device", known)
	}
	if !ask("pty-req", size{Term: "xterm", Columns: 100_000, Rows: 100_000}) || !ask("shell", value{}) {
		t.Fatal("the server refused a terminal")
	}
	h.Admit(h.waitForGuest(Waiting))
	h.waitForInput("Lan 400×150")
	if _, err := link.NewSession(); err == nil {
		t.Error("the server allowed a second session")
	}
}

// unpluggableConn simulates a pulled cable: once unplugged, it drops incoming
// data without reporting an error.
type unpluggableConn struct {
	net.Conn
	unplugged atomic.Bool
}

func (c *unpluggableConn) Read(p []byte) (int, error) {
	for {
		if n, err := c.Conn.Read(p); err != nil || !c.unplugged.Load() {
			return n, err
		}
	}
}

// shortTimeout replaces a timeout of the server that a test waits out. A live
// client on a busy computer must still be able to answer within it.
const shortTimeout = 3 * time.Second

func TestHelpers_DropsDisconnectedGuestAfterTimeout(t *testing.T) {
	t.Parallel()
	h := newTestServer(t, func(s *Server) { s.keepAliveTimeout = shortTimeout })
	line := &unpluggableConn{Conn: dial(t, localHost, h.sshAddr())}
	_ = line.SetDeadline(time.Time{})
	link, err := sshClientOver(line, h.mustInvite("Lan").Code)
	if err != nil {
		t.Fatal(err)
	}
	d := h.openTerminal(link, 80, 24)
	h.Admit(h.waitForGuest(Waiting))
	d.waitForText("<Lan>")
	line.unplugged.Store(true)
	h.waitForGuest(Away)
	secretary := &console{server: h.Server}
	if all := secretary.Helpers(); all["count"] != "Lan" {
		t.Errorf("just after the disconnection, the helpers are %v", all)
	}
	h.mu.Lock()
	h.guests[0].disconnectedAt = time.Now().Add(-3 * time.Minute)
	h.mu.Unlock()
	if all := secretary.Helpers(); len(all) > 0 {
		t.Errorf("three minutes after the disconnection, the helpers are %v", all)
	}
}

// A connection that sends nothing, or only a version line, is closed. One that
// has completed its handshake stays open.
func TestServer_ClosesSilentConnections(t *testing.T) {
	t.Parallel()
	h := newTestServer(t, func(s *Server) { s.greetingTimeout = shortTimeout })
	link, err := h.dialSSH(localHost, h.mustInvite("Lan").Code)
	if err != nil {
		t.Fatal(err)
	}
	silent := []net.Conn{
		dial(t, localHost, h.sshAddr()),
		dial(t, localHost, h.sshAddr()),
		dial(t, localHost, strings.Split(h.PageURL(), "/")[2]),
	}
	_, _ = io.WriteString(silent[0], "SSH-2.0-x\r\n")
	for i, conn := range silent {
		if _, err := io.Copy(io.Discard, conn); isTimeout(err) {
			t.Errorf("connection %d is still there", i)
		}
	}
	h.openTerminal(link, 100, 30).waitForText(text.RemoteWait[lang.English])
}
