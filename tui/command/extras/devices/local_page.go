package devices

import (
	"context"
	"crypto/rand"
	"net/netip"
	"net/url"
	"strconv"
	"sync"
	"time"

	"thuky/meeting/lazy"
	"thuky/tui/internal/roomview"
)

// LocalPage serves the room view (the audience's display) as a web page to
// browsers on this computer. It implements [tui.RoomPage]. It listens only on
// 127.0.0.1, for which no firewall asks permission. It is independent of
// [Server] and its SSH listener.
type LocalPage struct {
	feed func(context.Context) roomview.Feed
	opts PageOptions

	mu      sync.Mutex
	page    *webPage // nil until Serve succeeds
	address string
	stop    func()
}

// NewLocalPage returns a LocalPage that is not yet listening. feed returns the
// room view's updates until its context ends. The caller must call Close.
func NewLocalPage(feed func(context.Context) roomview.Feed, opts PageOptions) *LocalPage {
	return &LocalPage{feed: feed, opts: opts, stop: func() {}}
}

// Serve implements [tui.RoomPage]. It starts the web server if necessary, and
// returns the URL of the room view. It reuses previousURL, from an earlier run,
// if it can. Each call reads the logo and the background again.
func (l *LocalPage) Serve(previousURL string) (address string, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.page == nil {
		if err := l.startServer(previousURL); err != nil {
			return "", err
		}
	}
	return l.address, l.page.loadArtwork(l.opts)
}

// startServer starts the web server. If possible, it reuses the port and secret path
// of the given earlier URL. It picks new ones if that URL is invalid or its
// port is in use.
func (l *LocalPage) startServer(previousURL string) error {
	const greetingTimeout = 5 * time.Second
	port, secret := parsePageAddress(previousURL)
	listener, err := listen(netip.AddrFrom4([4]byte{127, 0, 0, 1}), int(port), maxPageConns, maxPageConns)
	if err != nil {
		return err
	}
	at := listener.addrPort()
	if at.Port() != port {
		secret = secretPagePath([]byte(rand.Text()), "")
	}
	l.page, l.address = newWebPage(pageHTML, secret), "http://"+at.String()+"/"+secret
	l.stop = l.page.start(listener, l.feed, l.opts, greetingTimeout)
	return nil
}

var secretPathPattern = lazy.Regexp(`^/[0-9A-F]{10}$`)

// parsePageAddress returns the port and secret path in a URL of the room view,
// such as "http://127.0.0.1:8080/0123456789". It returns zero values if either
// is missing or malformed.
func parsePageAddress(address string) (port uint16, secret string) {
	u, err := url.Parse(address)
	if err != nil || !secretPathPattern().MatchString(u.Path) {
		return 0, ""
	}
	n, err := strconv.ParseUint(u.Port(), 10, 16)
	if err != nil {
		return 0, ""
	}
	return uint16(n), u.Path[1:]
}

// Close stops listening and disconnects all browsers.
func (l *LocalPage) Close() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.stop()
	l.page, l.stop = nil, func() {}
}
