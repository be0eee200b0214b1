package devices

import (
	"io"
	"log"
	"net"
	"net/netip"
	"sync"
	"time"
)

// limitedListener is a listener that immediately closes connections beyond its
// limits, so that a flood does not affect the devices that are connected.
type limitedListener struct {
	net.Listener
	maxTotal, maxPerHost int // simultaneous connections

	mu         sync.Mutex
	open       map[*countedConn]string // the remote host of each connection; nil after shutdown
	connClosed chan struct{}           // signalled when a connection closes
}

func (l *limitedListener) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if c := (&countedConn{conn, l}); l.tryAdd(c) {
			return c, nil
		}
		_ = conn.Close()
	}
}

// tryAdd registers c and reports true, unless that would exceed a limit or the
// listener has shut down.
func (l *limitedListener) tryAdd(c *countedConn) bool {
	host, sameHost := hostOf(c.RemoteAddr().String()), 0
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, other := range l.open {
		if other == host {
			sameHost++
		}
	}
	if l.open == nil || len(l.open) >= l.maxTotal || sameHost >= l.maxPerHost {
		return false
	}
	l.open[c] = host
	return true
}

// shutdown closes the listener, waits up to timeout for its connections to
// close, and then closes those that remain, whatever their state.
func (l *limitedListener) shutdown(timeout time.Duration) {
	_ = l.Close()
	deadline := time.After(timeout)
	for waiting := true; waiting && l.hasConns(); {
		select {
		case <-l.connClosed:
		case <-deadline:
			waiting = false
		}
	}
	l.mu.Lock()
	open := l.open
	l.open = nil
	l.mu.Unlock()
	for c := range open {
		_ = c.Conn.Close()
	}
}

// hasConns reports whether any connection is open.
func (l *limitedListener) hasConns() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.open) > 0
}

// A countedConn counts against the limits of its listener until it is closed.
type countedConn struct {
	net.Conn
	listener *limitedListener
}

func (c *countedConn) Close() error {
	c.listener.mu.Lock()
	delete(c.listener.open, c)
	c.listener.mu.Unlock()
	select {
	case c.listener.connClosed <- struct{}{}:
	default:
	}
	return c.Conn.Close()
}

// minGreetingBytes is longer than an SSH client's version line. A real client
// sends its key exchange offer straight after that line, before it asks its
// user anything.
const minGreetingBytes = 256

// A greetingConn is a connection that a timer closes unless the client soon
// sends more than minGreetingBytes. This drops clients that connect but never
// start an SSH handshake.
type greetingConn struct {
	net.Conn
	received   int
	closeTimer *time.Timer
}

func (c *greetingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	c.received += n
	if c.received > minGreetingBytes {
		c.closeTimer.Stop()
	}
	return n, err
}

// hostOf returns address without its port.
func hostOf(address string) string {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return address
	}
	return host
}

func discardLogger() *log.Logger { return log.New(io.Discard, "", 0) }

// addrPort returns the address at which l listens.
func (l *limitedListener) addrPort() netip.AddrPort {
	return l.Addr().(*net.TCPAddr).AddrPort() //nolint:forcetypeassert // The listener is TCP.
}
