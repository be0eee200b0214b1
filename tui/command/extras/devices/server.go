// Package devices lets other devices in the building take part in a meeting, with nothing installed on them: any browser shows what the
// hall sees, and whoever was invited has a seat over SSH.
package devices

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"
	"charm.land/log/v2"
	"charm.land/ssh"

	"thuky/tui/internal/roomview"
)

// The ports that a firewall has to let in; where another program has one of them, the system chooses.
const (
	pagePort = 7880
	seatPort = 7822
)

// Options are what the server is made of.
type Options struct {
	Key string // the file of the key by which devices know this one again; it is made
	// Feed brings what the hall's window is told of a meeting, until ctx ends.
	Feed func(ctx context.Context, id string) roomview.Feed
	Page PageOptions
	// Work is what somebody at a seat works with, until ctx ends.
	Work func(ctx context.Context, id string, g Guest) (tea.Model, error)
}

// Server listens for other devices from Open to Close, at the address that was chosen and nowhere else.
type Server struct {
	opts Options
	// How long a device has to say what it wants, and to say that it is still there.
	greeting, answer time.Duration

	mu      sync.Mutex
	changed chan struct{}
	open    *opened // nil while nobody gets in
	guests  []*Guest
	key     []byte // what the file of the key holds: nobody else has it, and no backup
	wrong   int    // codes
	wrongAt string
	gone    chan struct{} // closed once those who were sent away have gone
}

// opened is what listens.
type opened struct {
	host       netip.Addr
	page       *page
	way        string         // to the page: who does not know it does not see it
	at, wanted netip.AddrPort // of the page
	ssh        *ssh.Server
	door       *limited
	print      string // of the host's key
	end        func() // that of the page
	id         string // of the meeting
}

// New makes a server, which does not listen yet.
func New(opts Options) *Server {
	log.SetOutput(io.Discard) // the libraries': standard error is the secretary's screen
	slog.SetDefault(slog.New(slog.DiscardHandler))
	gone := make(chan struct{})
	close(gone)
	return &Server{opts: opts, greeting: 5 * time.Second, answer: time.Minute, changed: make(chan struct{}), gone: gone}
}

// Usual is where the page stands as a rule at one of this machine's addresses.
func Usual(host netip.Addr) netip.AddrPort { return netip.AddrPortFrom(host, pagePort) }

// Open begins to let others into a meeting, with the page at a port if that is free. Whoever was here when guests was told by Kept comes
// back with the code that was given then.
func (s *Server) Open(at netip.AddrPort, id, guests string) error {
	host := at.Addr()
	<-s.Close()
	ctx, cancel := context.WithCancel(context.Background())
	o := &opened{host: host, id: id}
	each := 16 // tabs of one device
	if host.IsLoopback() {
		each = mostLinks
	}
	pages, err := listen(host, int(at.Port()), mostLinks+8, each)
	if err != nil {
		cancel()
		return err
	}
	o.end = func() {
		cancel()
		pages.end(0)
	}
	if o.door, err = listen(host, seatPort, 4*mostSeats, mostSeats); err == nil {
		o.ssh, o.print, err = s.seats()
	}
	if err != nil {
		o.end()
		if o.door != nil {
			o.door.end(0)
		}
		return err
	}
	o.page = newPage(source)
	key, err := os.ReadFile(s.opts.Key)
	if err != nil { // nothing is as it was the last time
		key = []byte(rand.Text())
	}
	o.way = way(key, id)
	o.at = pages.Addr().(*net.TCPAddr).AddrPort() //nolint:forcetypeassert // so it listens
	o.at, o.wanted = netip.AddrPortFrom(host, o.at.Port()), at
	web := &http.Server{
		Handler:                      http.HandlerFunc(o.answer),
		ReadHeaderTimeout:            s.greeting,
		IdleTimeout:                  s.greeting,
		MaxHeaderBytes:               8 << 10,
		ErrorLog:                     silent(),
		BaseContext:                  func(net.Listener) context.Context { return ctx },
		DisableGeneralOptionsHandler: true,
	}
	go func() { _ = web.Serve(pages) }()
	go func() { _ = o.ssh.Serve(o.door) }()
	go o.page.follow(ctx, s.opts.Feed(ctx, id), s.opts.Page)
	s.mu.Lock()
	defer s.mu.Unlock()
	s.open, s.guests, s.key = o, recall(guests), key
	s.tell()
	return nil
}

// way is where the page of a meeting stands: at the same place when the program is opened again, and nobody guesses it.
func way(key []byte, id string) string {
	sum := sha256.Sum256([]byte(string(key) + id))
	return fmt.Sprintf("%X", sum[:5]) // no letter of it is taken for a digit
}

// answer gives a browser the page, and what changes on it, if it knows the way.
func (o *opened) answer(w http.ResponseWriter, r *http.Request) {
	if r.ContentLength != 0 { // nothing is to be sent here: it is not waited for
		_ = http.NewResponseController(w).SetReadDeadline(time.Now())
	}
	way, picture := strings.CutSuffix(r.URL.Path, "/picture")
	switch known := subtle.ConstantTimeCompare([]byte(strings.ToUpper(way)), []byte("/"+o.way)) == 1; {
	case !known || r.Method != http.MethodGet:
		http.NotFound(w, r)
	case picture:
		o.page.stream(w, r)
	default:
		o.page.serve(w, r)
	}
}

// Close sends everybody away until it is opened again, and listens no more. It gives what is closed once they have gone, which takes no
// longer than parting.
func (s *Server) Close() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open == nil {
		return s.gone
	}
	for _, g := range s.guests {
		for _, l := range g.links() {
			l.part(g.Code)
		}
	}
	was, gone := s.open, make(chan struct{})
	was.end()
	_ = was.door.Close() // at once: the ports are free for the next time
	go func() {
		defer close(gone)
		was.door.end(parting)
	}()
	s.open, s.guests, s.gone = nil, nil, gone
	s.tell()
	return gone
}

// tell wakes up whoever waits for Changes.
func (s *Server) tell() {
	close(s.changed)
	s.changed = make(chan struct{})
}

// Changes is closed with the next change of what the server tells.
func (s *Server) Changes() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.changed
}

// Address is that of the page; empty while nobody gets in.
func (s *Server) Address() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open == nil {
		return ""
	}
	return "http://" + s.open.at.String() + "/" + s.open.way
}

// Ports are those that a firewall has to let in.
func (s *Server) Ports() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open == nil {
		return ""
	}
	_, door, _ := net.SplitHostPort(s.open.door.Addr().String())
	return fmt.Sprint(s.open.at.Port(), ", ", door)
}

// At is where the page stands, and where it was to: another program may have that port.
func (s *Server) At() (at, wanted netip.AddrPort) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open == nil {
		return at, wanted
	}
	return s.open.at, s.open.wanted
}

// Viewers is how many browsers show the page, and whether one on another device has ever done so.
func (s *Server) Viewers() (now int, others bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open == nil {
		return 0, false
	}
	return s.open.page.seen()
}

// listen takes so many connections at a time, of one device fewer: any more are closed at once.
func listen(host netip.Addr, port, most, each int) (*limited, error) {
	l, err := net.Listen("tcp", net.JoinHostPort(host.String(), strconv.Itoa(port)))
	if err != nil {
		l, err = net.Listen("tcp", net.JoinHostPort(host.String(), "0"))
	}
	if err != nil {
		return nil, err
	}
	return &limited{Listener: l, most: most, each: each, open: map[*counted]string{}, left: make(chan struct{}, 1)}, nil
}
