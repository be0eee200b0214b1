package etcdtest

import (
	"bytes"
	"net"
	"testing"
	"time"
)

// StartRelayed starts a cluster as [Start] does, and routes the traffic between
// its servers through this process, so that [Cluster.Cut] can block it.
func StartRelayed(t testing.TB, n int, args ...string) *Cluster {
	t.Helper()
	return startCluster(t, n, func(c *Cluster, peer string) string {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = listener.Close() })
		go func() {
			for from, err := listener.Accept(); err == nil; from, err = listener.Accept() {
				go c.relayConnection(from, peer)
			}
		}()
		return listener.Addr().String()
	}, args)
}

// Cut isolates server i from the other servers until Join. Its clients can
// still reach it.
func (c *Cluster) Cut(i int) { c.cut.Store(c.members[i]) }

// Join reconnects server i after Cut.
func (c *Cluster) Join(i int) { c.cut.CompareAndSwap(c.members[i], nil) }

// relayConnection forwards one connection to peer, and stalls it while either
// end is cut off. The first request identifies both ends, in its Host and
// X-PeerURLs headers.
func (c *Cluster) relayConnection(from net.Conn, peer string) {
	defer func() { _ = from.Close() }()
	to, err := net.Dial("tcp", peer)
	if err != nil {
		return
	}
	first := make([]byte, 4<<10)
	n, _ := from.Read(first)
	cut := func(m *serverProcess) bool { return m != nil && bytes.Contains(first[:n], []byte(m.peer)) }
	forward := func(to, from net.Conn, pending []byte) {
		defer func() { _ = to.Close() }()
		for buffer := make([]byte, 32<<10); ; {
			for cut(c.cut.Load()) && c.t.Context().Err() == nil {
				time.Sleep(10 * time.Millisecond)
			}
			_, writeErr := to.Write(pending)
			n, err := from.Read(buffer)
			pending = buffer[:n]
			if err != nil || writeErr != nil {
				return
			}
		}
	}
	go forward(from, to, nil)
	forward(to, from, first[:n])
}
