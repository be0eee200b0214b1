package etcdtest

import (
	"bytes"
	"net"
	"testing"
	"time"
)

// StartRelayed is Start with the lines between the servers led through this process, so that Cut can hold them up.
func StartRelayed(t testing.TB, n int, args ...string) *Cluster {
	t.Helper()
	return startAll(t, n, func(c *Cluster, peer string) string {
		door, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = door.Close() })
		go func() {
			for from, err := door.Accept(); err == nil; from, err = door.Accept() {
				go c.relay(from, peer)
			}
		}()
		return door.Addr().String()
	}, args)
}

// Cut has one server hear nothing of the others, nor they of it, while its clients still reach it; Join ends that.
func (c *Cluster) Cut(i int) { c.cut.Store(c.members[i]) }

// Join ends a Cut.
func (c *Cluster) Join(i int) { c.cut.CompareAndSwap(c.members[i], nil) }

// relay carries one line. Its first request names the addresses of both ends, as Host and as X-PeerURLs.
func (c *Cluster) relay(from net.Conn, peer string) {
	defer func() { _ = from.Close() }()
	to, err := net.Dial("tcp", peer)
	if err != nil {
		return
	}
	first := make([]byte, 4<<10)
	n, _ := from.Read(first)
	cut := func(m *member) bool { return m != nil && bytes.Contains(first[:n], []byte(m.peer)) }
	carry := func(to, from net.Conn, said []byte) {
		defer func() { _ = to.Close() }()
		for buffer := make([]byte, 32<<10); ; {
			for cut(c.cut.Load()) && c.t.Context().Err() == nil {
				time.Sleep(10 * time.Millisecond)
			}
			_, unsent := to.Write(said)
			n, err := from.Read(buffer)
			if said = buffer[:n]; err != nil || unsent != nil {
				return
			}
		}
	}
	go carry(from, to, nil)
	carry(to, from, first[:n])
}
