package devices

import (
	"net"
	"testing"
)

func TestLinksAreCounted(t *testing.T) {
	t.Parallel()
	l := &limited{most: 3, each: 2, open: map[*counted]string{}}
	link := func(from string) *counted { return &counted{origin{from: from}, l} }
	a, b, c := link("10.0.0.1:1"), link("10.0.0.1:2"), link("10.0.0.2:1")
	for _, step := range []struct {
		what string
		link *counted
		in   bool
	}{
		{"the first", a, true},
		{"the second of one device", b, true},
		{"the third of one device", link("10.0.0.1:3"), false},
		{"the first of another", c, true},
		{"one beyond all", link("10.0.0.3:1"), false},
	} {
		if l.enter(step.link) != step.in {
			t.Errorf("%s is let in: %v", step.what, !step.in)
		}
	}
	for range 2 { // as servers do
		_ = a.Close()
	}
	if !l.enter(link("10.0.0.1:4")) || l.enter(link("10.0.0.1:5")) || l.enter(link("10.0.0.3:1")) {
		t.Error("a link that was closed twice leaves room for another than one")
	}
}

// origin is a link from an address.
type origin struct {
	net.Conn
	from string
}

func (f origin) Close() error { return nil }
func (f origin) RemoteAddr() net.Addr {
	at, _ := net.ResolveTCPAddr("tcp", f.from)
	return at
}
