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

func TestACodeWorksOnce(t *testing.T) {
	t.Parallel()
	h := newHouse(t)
	code := h.invites("Lan").Code
	h.comes(here, " "+code[:4]+" "+code[4:]+"\n") // as it is read from the screen
	h.finds(Waiting)

	old := h.invites("Minh").Code
	h.mu.Lock()
	h.find(Guest{Seat: "count", Name: "Minh"}).until = time.Now()
	h.mu.Unlock()
	var all sync.WaitGroup
	for what, code := range map[string]string{
		"a code that was used": code,
		"an old one":           old,
		"none":                 "",
		"a part":               code[:7],
		"a long one":           strings.Repeat(code, 9999),
	} {
		all.Go(func() {
			began := time.Now()
			if _, err := h.link(here, code); err == nil {
				t.Errorf("%s opens the door", what)
			}
			if time.Since(began) < penalty {
				t.Errorf("%s can be tried again at once", what)
			}
		})
	}
	all.Wait()
}

// A right code opens the door, and no more than that.
func TestTheSecretaryLetsDevicesIn(t *testing.T) {
	t.Parallel()
	h := newHouse(t)
	d := h.comes(here, h.invites("Lan").Code)
	d.sees(text.RemoteWait[lang.English])
	g := h.finds(Waiting)
	if !strings.HasSuffix(g.From, ", "+here) || len(g.From) > 99 {
		t.Errorf("the device is from %q", g.From)
	}
	for height := range 99 { // as a hand draws the window larger
		if err := d.WindowChange(24+height, 1000); err != nil {
			t.Fatal(err)
		}
	}
	if _, _, err := d.Client.SendRequest("keepalive@openssh.com", true, nil); err != nil {
		t.Fatal(err)
	}
	if len(h.seated) > 0 {
		t.Error("a device that waits has a seat")
	}
	h.LetIn(g)
	d.sees("<Lan>")
	h.hears("Lan 400×122")
	h.Dismiss(h.finds(Present))
	d.ends()

	d = h.comes(here, h.invites("Minh").Code)
	h.Dismiss(h.finds(Waiting))
	d.ends()
	if len(h.Guests()) != 0 || len(h.seated) != 1 {
		t.Errorf("there are %v, and %d more have had a seat", h.Guests(), len(h.seated)-1)
	}
}

// Whoever was let in comes back with the code that the seat shows, from the same device.
func TestACutLinkComesBack(t *testing.T) {
	t.Parallel()
	h := newHouse(t)
	first := h.comes(here, h.invites("Lan").Code)
	h.finds(Waiting)
	h.invites("Lan") // once more: nobody had looked at the door
	h.LetIn(h.finds(Waiting))
	first.sees("<Lan>")
	if g := h.finds(Present); !g.until.IsZero() {
		t.Error("the code for a cut link runs out")
	}

	second := h.comes(here, (<-h.seated).Code) // while the first sits there, or the server has yet to notice that it was cut
	second.sees(text.RemoteWait[lang.English])
	h.LetIn(h.finds(Waiting))
	second.sees("<Lan>")
	first.ends()
	_ = second.Client.Close()
	h.finds(Away)
	second = h.comes(here, (<-h.seated).Code)
	second.sees("<Lan>")
	_ = second.Client.Close()
	h.finds(Away)

	code := (<-h.seated).Code
	other := h.comes(elsewhere, code)
	other.sees(text.RemoteWait[lang.English])
	h.LetIn(h.finds(Waiting))
	other.sees("<Lan>")

	_ = other.Session.Close() //nolint:staticcheck // not that of its link, which stays
	h.finds(Away)
	link, err := h.link(elsewhere, (<-h.seated).Code)
	if err != nil {
		t.Fatal(err)
	}
	h.Dismiss(h.finds(Away))
	h.sits(link, 80, 24).sees(text.RemoteRefused[lang.English])
}

func TestASeatIsATerminalAndNothingElse(t *testing.T) {
	t.Parallel()
	h := newHouse(t)
	link, err := h.link(here, h.invites("Lan").Code)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := link.Listen("tcp", here+":0"); err == nil {
		t.Error("the server listens for a device")
	}
	if conn, err := link.Dial("tcp", strings.Split(h.Address(), "/")[2]); err == nil {
		_ = conn.Close()
		t.Error("the server connects a device to others")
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
	for i := range 2 * mostVariables {
		if ask("env", variable{fmt.Sprint("LC_", i), "vi"}) {
			known++
		}
	}
	if known != mostVariables {
		t.Errorf("the server keeps %d variables of a device", known)
	}
	if !ask("pty-req", size{Term: "xterm", Columns: 100_000, Rows: 100_000}) || !ask("shell", value{}) {
		t.Fatal("a device has no terminal")
	}
	h.LetIn(h.finds(Waiting))
	h.hears("Lan 400×150")
	if _, err := link.NewSession(); err == nil {
		t.Error("a link has two sessions")
	}
}

// cable is a connection that can be pulled out: nothing comes in any more, and nobody is told.
type cable struct {
	net.Conn
	out atomic.Bool
}

func (c *cable) Read(p []byte) (int, error) {
	for {
		if n, err := c.Conn.Read(p); err != nil || !c.out.Load() {
			return n, err
		}
	}
}

func TestACutSeatIsGoneAfterMinutes(t *testing.T) {
	t.Parallel()
	h := newHouse(t, func(s *Server) { s.answer = 400 * time.Millisecond })
	line := &cable{Conn: dial(t, here, h.door())}
	_ = line.SetDeadline(time.Time{})
	link, err := linkOver(line, h.invites("Lan").Code)
	if err != nil {
		t.Fatal(err)
	}
	d := h.sits(link, 80, 24)
	h.LetIn(h.finds(Waiting))
	d.sees("<Lan>")
	line.out.Store(true)
	h.finds(Away)
	secretary := &console{server: h.Server}
	if all := secretary.Helpers(); all["count"] != "Lan" {
		t.Errorf("she waits for %v", all)
	}
	h.mu.Lock()
	h.guests[0].lost = time.Now().Add(-3 * time.Minute)
	h.mu.Unlock()
	if all := secretary.Helpers(); len(all) > 0 {
		t.Errorf("she still waits for %v", all)
	}
}

// Who says nothing, or no more than a first line, is let go; who has said more is not.
func TestSilentConnectionsAreLetGo(t *testing.T) {
	t.Parallel()
	h := newHouse(t, func(s *Server) { s.greeting = 400 * time.Millisecond })
	link, err := h.link(here, h.invites("Lan").Code)
	if err != nil {
		t.Fatal(err)
	}
	silent := []net.Conn{
		dial(t, here, h.door()), dial(t, here, h.door()), dial(t, here, strings.Split(h.Address(), "/")[2]),
	}
	_, _ = io.WriteString(silent[0], "SSH-2.0-x\r\n")
	for i, conn := range silent {
		if _, err := io.Copy(io.Discard, conn); isLate(err) {
			t.Errorf("connection %d is still there", i)
		}
	}
	h.sits(link, 100, 30).sees(text.RemoteWait[lang.English])
}
