package devices

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"strconv"
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"
	"charm.land/log/v2"
	"charm.land/ssh"

	"thuky/tui/internal/roomview"
)

// The default ports, which a firewall must allow. If one is in use, the system
// chooses another.
const (
	pagePort = 7880
	sshPort  = 7822
)

// Options configure a [Server].
type Options struct {
	// KeyFile is the path of the SSH host key. It is created if it is missing.
	KeyFile string
	// Feed returns the room view's updates for a meeting, until ctx ends.
	Feed func(ctx context.Context, id string) roomview.Feed
	Page PageOptions
	// NewModel returns the program for an admitted guest. ctx ends with the
	// guest's session.
	NewModel func(ctx context.Context, id string, g Guest) (tea.Model, error)
}

// A Server serves one meeting to other devices between calls to Open and Close.
// It listens only at the address given to Open.
type Server struct {
	opts              Options
	addresses         func() []LocalAddress // those at which the secretary may start the server
	pagePort, sshPort int
	greetingTimeout   time.Duration // for a new connection to send its request
	keepAliveTimeout  time.Duration // for a device to answer a ping

	mu             sync.Mutex
	changed        chan struct{}  // see Changes
	running        *runningServer // nil while the server is closed
	guests         []*Guest
	key            []byte // the contents of the host key file, which is secret and never backed up
	wrongCodeCount int
	wrongCodeHost  string        // the host that sent the last wrong code
	stopped        chan struct{} // closed once all devices have disconnected after Close
}

// A runningServer holds the listeners and state of an open [Server].
type runningServer struct {
	host        netip.Addr
	page        *webPage
	pageAddr    netip.AddrPort // where the page is served
	wantedAddr  netip.AddrPort // the address given to Open
	ssh         *ssh.Server
	sshListener *limitedListener
	fingerprint string // of the host key
	stopPage    func()
	meetingID   string
}

// New returns a server that is not yet listening. It silences the default
// loggers of the process.
func New(opts Options) *Server {
	log.SetOutput(io.Discard) // Libraries log to standard error, which is the secretary's screen.
	slog.SetDefault(slog.New(slog.DiscardHandler))
	stopped := make(chan struct{})
	close(stopped)
	return &Server{
		opts: opts, addresses: LocalAddresses, pagePort: pagePort, sshPort: sshPort,
		greetingTimeout: 5 * time.Second, keepAliveTimeout: time.Minute,
		changed: make(chan struct{}), stopped: stopped,
	}
}

// StayOnLoopback makes s offer only the loopback address, and take any free ports. Tests call it
// before s is used, so that they keep off the network and out of each other's way.
func (s *Server) StayOnLoopback() {
	s.addresses = func() []LocalAddress { return []LocalAddress{loopback} }
	s.pagePort, s.sshPort = 0, 0
}

// DefaultPageAddr returns host with the default port of the web page.
func (s *Server) DefaultPageAddr(host netip.Addr) netip.AddrPort {
	return netip.AddrPortFrom(host, uint16(s.pagePort))
}

// Open starts serving the meeting with the given ID, and stops serving any
// earlier meeting. The web page uses the port in the given address if that port
// is free. guests is empty or a result of [Server.EncodeGuests]; those guests
// can reconnect with their existing codes.
func (s *Server) Open(at netip.AddrPort, id, guests string) error {
	host := at.Addr()
	<-s.Close()

	run := &runningServer{host: host, meetingID: id}
	maxPerHost := 16 // enough for the browser tabs of one device
	if host.IsLoopback() {
		maxPerHost = maxPageConns
	}
	pageListener, err := listen(host, int(at.Port()), maxPageConns+8, maxPerHost)
	if err != nil {
		return err
	}
	if run.sshListener, err = listen(host, s.sshPort, 4*maxGuests, maxGuests); err == nil {
		run.ssh, run.fingerprint, err = s.newSSHServer()
	}
	if err != nil {
		pageListener.shutdown(0)
		if run.sshListener != nil {
			run.sshListener.shutdown(0)
		}
		return err
	}

	key, err := os.ReadFile(s.opts.KeyFile)
	if err != nil { // Without the key, the page's path and the saved codes change.
		key = []byte(rand.Text())
	}
	run.page = newWebPage(pageHTML, secretPagePath(key, id))
	_ = run.page.loadArtwork(s.opts.Page) // The page works without it, and the test slide reports the error.
	run.pageAddr, run.wantedAddr = netip.AddrPortFrom(host, pageListener.addrPort().Port()), at
	feed := func(ctx context.Context) roomview.Feed { return s.opts.Feed(ctx, id) }
	run.stopPage = run.page.start(pageListener, feed, s.opts.Page, s.greetingTimeout)
	go func() { _ = run.ssh.Serve(run.sshListener) }()

	s.mu.Lock()
	defer s.mu.Unlock()
	s.running, s.guests, s.key = run, decodeGuests(guests), key
	s.notifyChange()
	return nil
}

// secretPagePath returns the path of a meeting's web page. It cannot be
// guessed, and stays the same when the program restarts.
func secretPagePath(key []byte, id string) string {
	sum := sha256.Sum256([]byte(string(key) + id))
	return fmt.Sprintf("%X", sum[:5]) // No hexadecimal letter looks like a digit.
}

// Close stops listening and disconnects all devices, which can reconnect after
// the next Open. It returns a channel that is closed once they have gone, which
// takes at most a second.
func (s *Server) Close() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.running == nil {
		return s.stopped
	}
	for _, g := range s.guests {
		for _, conn := range g.conns() {
			conn.disconnect(g.Code)
		}
	}
	run, stopped := s.running, make(chan struct{})
	run.stopPage()
	_ = run.sshListener.Close() // Free the port at once for the next Open.
	go func() {
		defer close(stopped)
		run.sshListener.shutdown(disconnectGrace)
	}()
	s.running, s.guests, s.stopped = nil, nil, stopped
	s.notifyChange()
	return stopped
}

// notifyChange wakes the receivers of [Server.Changes]. The caller must hold
// s.mu.
func (s *Server) notifyChange() {
	close(s.changed)
	s.changed = make(chan struct{})
}

// Changes returns a channel that is closed when the server next opens or
// closes, a guest changes, or a wrong code is entered.
func (s *Server) Changes() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.changed
}

// PageURL returns the URL of the web page, or "" if the server is not running.
func (s *Server) PageURL() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.running == nil {
		return ""
	}
	return "http://" + s.running.pageAddr.String() + "/" + s.running.page.secretPath
}

// Ports returns the web and SSH ports that a firewall must allow, as text. It
// returns "" if the server is not running.
func (s *Server) Ports() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.running == nil {
		return ""
	}
	_, port, _ := net.SplitHostPort(s.running.sshListener.Addr().String())
	return fmt.Sprint(s.running.pageAddr.Port(), ", ", port)
}

// PageAddr returns the address at which the web page is served, and the address
// that was requested in Open. They differ if another program was using the
// requested port.
func (s *Server) PageAddr() (at, wanted netip.AddrPort) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.running == nil {
		return at, wanted
	}
	return s.running.pageAddr, s.running.wantedAddr
}

// Viewers returns the number of browsers that show the page, and whether
// another device has ever requested it.
func (s *Server) Viewers() (count int, reachedRemotely bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.running == nil {
		return 0, false
	}
	return s.running.page.viewerCount()
}

// listen listens on port, or on any free port if that fails. It allows maxTotal
// simultaneous connections, and maxPerHost from one host.
func listen(host netip.Addr, port, maxTotal, maxPerHost int) (*limitedListener, error) {
	l, err := net.Listen("tcp", net.JoinHostPort(host.String(), strconv.Itoa(port)))
	if err != nil {
		l, err = net.Listen("tcp", net.JoinHostPort(host.String(), "0"))
	}
	if err != nil {
		return nil, err
	}
	return &limitedListener{
		Listener: l, maxTotal: maxTotal, maxPerHost: maxPerHost,
		open: map[*countedConn]string{}, connClosed: make(chan struct{}, 1),
	}, nil
}
