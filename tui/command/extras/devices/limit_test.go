package devices

import (
	"net"
	"testing"
)

func TestLimitedListener_CountsConnections(t *testing.T) {
	t.Parallel()
	l := &limitedListener{maxTotal: 3, maxPerHost: 2, open: map[*countedConn]string{}}
	link := func(from string) *countedConn { return &countedConn{fakeConn{from: from}, l} }
	a, b, c := link("10.0.0.1:1"), link("10.0.0.1:2"), link("10.0.0.2:1")
	for _, step := range []struct {
		what string
		link *countedConn
		in   bool
	}{
		{"the first", a, true},
		{"the second of one device", b, true},
		{"the third of one device", link("10.0.0.1:3"), false},
		{"the first of another", c, true},
		{"one beyond all", link("10.0.0.3:1"), false},
	} {
		if l.tryAdd(step.link) != step.in {
			t.Errorf("%s: accepted = %v", step.what, !step.in)
		}
	}
	for range 2 { // Servers may close a connection twice.
		_ = a.Close()
	}
	oneFits := l.tryAdd(link("10.0.0.1:4"))
	if !oneFits || l.tryAdd(link("10.0.0.1:5")) || l.tryAdd(link("10.0.0.3:1")) {
		t.Error("closing a connection twice did not free exactly one slot")
	}
}

// fakeConn is a connection that has only a remote address.
type fakeConn struct {
	net.Conn
	from string
}

func (f fakeConn) Close() error { return nil }
func (f fakeConn) RemoteAddr() net.Addr {
	at, _ := net.ResolveTCPAddr("tcp", f.from)
	return at
}
