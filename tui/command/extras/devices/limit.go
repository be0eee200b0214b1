package devices

import (
	"io"
	"log"
	"net"
	"sync"
	"time"
)

// limited closes at once what comes beyond its limits, so that a flood takes nothing from those who are in.
type limited struct {
	net.Listener
	most, each int // connections at a time, of all devices and of one

	mu   sync.Mutex
	open map[*counted]string // by device; nil once it has ended
	left chan struct{}       // hears of those who leave
}

func (l *limited) Accept() (net.Conn, error) {
	for {
		conn, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if c := (&counted{conn, l}); l.enter(c) {
			return c, nil
		}
		_ = conn.Close()
	}
}

func (l *limited) enter(c *counted) bool {
	from, same := hostOf(c.RemoteAddr().String()), 0
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, other := range l.open {
		if other == from {
			same++
		}
	}
	if l.open == nil || len(l.open) >= l.most || same >= l.each {
		return false
	}
	l.open[c] = from
	return true
}

// end closes it, and after some time to leave also all connections that it let in, however far they have come.
func (l *limited) end(patience time.Duration) {
	_ = l.Close()
	late := time.After(patience)
	for waits := true; waits && l.some(); {
		select {
		case <-l.left:
		case <-late:
			waits = false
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

// some reports whether anybody is in.
func (l *limited) some() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.open) > 0
}

// counted is one of them, until it is closed.
type counted struct {
	net.Conn
	in *limited
}

func (c *counted) Close() error {
	c.in.mu.Lock()
	delete(c.in.open, c)
	c.in.mu.Unlock()
	select {
	case c.in.left <- struct{}{}:
	default:
	}
	return c.Conn.Close()
}

// hello is more than the line with which a client of SSH begins. What it offers follows at once; only then is a person asked anything.
const hello = 256

// greeted is a connection that is closed unless that has come in time.
type greeted struct {
	net.Conn
	heard int
	late  *time.Timer
}

func (c *greeted) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if c.heard += n; c.heard > hello {
		c.late.Stop()
	}
	return n, err
}

// hostOf is an address without its port.
func hostOf(address string) string {
	host, _, err := net.SplitHostPort(address)
	if err != nil {
		return address
	}
	return host
}

func silent() *log.Logger { return log.New(io.Discard, "", 0) }
