// Package etcdtest runs real etcd servers for tests, on the loopback interface
// only. [Start] returns a [Cluster] whose servers can be killed, paused and
// isolated. It imports nothing else from this module.
package etcdtest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"thuky/data/fixture"
)

// A Cluster is a set of etcd servers, numbered from 0.
type Cluster struct {
	t       testing.TB
	members []*serverProcess
	client  *clientv3.Client
	cut     atomic.Pointer[serverProcess] // the isolated server, or nil
}

// A serverProcess is one etcd server of a Cluster.
type serverProcess struct {
	args    []string
	address string
	peer    string // the address that the other servers use
	process *exec.Cmd
	log     *os.File
}

// Start starts a cluster of n servers with the extra arguments args, and stops
// it when the test ends. It skips the test if etcd is not installed.
func Start(t testing.TB, n int, args ...string) *Cluster {
	t.Helper()
	return startCluster(t, n, func(_ *Cluster, peer string) string { return peer }, args)
}

// startCluster starts n etcd servers, for Start. The via function takes the
// peer address on which a server listens, and returns the address that it
// should advertise.
func startCluster(t testing.TB, n int, via func(c *Cluster, peer string) string, args []string) *Cluster {
	t.Helper()
	program, err := exec.LookPath("etcd")
	if err != nil {
		t.Skip("no etcd on this machine: apt install etcd-server")
	}

	c, dir := &Cluster{t: t}, t.TempDir()
	t.Cleanup(c.stop)
	var peers []string
	for i := range n {
		client, peer := freeAddress(t), freeAddress(t)
		name, advertised := fmt.Sprintf("m%d", i), via(c, peer)
		peers = append(peers, name+"=http://"+advertised)
		c.members = append(c.members, &serverProcess{address: client, peer: advertised, args: append([]string{
			program, "--name", name, "--data-dir", filepath.Join(dir, name), "--log-level", "error",
			"--listen-client-urls", "http://" + client, "--advertise-client-urls", "http://" + client,
			"--listen-peer-urls", "http://" + peer, "--initial-advertise-peer-urls", "http://" + advertised,
		}, args...)})
	}

	for i, m := range c.members {
		m.args = append(m.args, "--initial-cluster", strings.Join(peers, ","))
		if m.log, err = os.Create(filepath.Join(dir, fmt.Sprint("log", i))); err != nil {
			t.Fatal(err)
		}
		c.Restart(i)
	}

	c.client = c.connect(c.endpoints()...)
	for i := range n {
		c.Await(i)
	}
	return c
}

func (c *Cluster) connect(endpoints ...string) *clientv3.Client {
	c.t.Helper()
	client, err := clientv3.New(clientv3.Config{Endpoints: endpoints, Logger: zap.NewNop()})
	if err != nil {
		c.t.Fatal(err)
	}
	return client
}

// Await waits until server i is running and has caught up with the cluster.
func (c *Cluster) Await(i int) {
	c.t.Helper()
	client := c.connect(c.endpoints()[i])
	defer func() { _ = client.Close() }()
	for deadline := time.Now().Add(fixture.Timeout); time.Now().Before(deadline); {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		_, err := client.Get(ctx, "ready")
		cancel()
		if err == nil {
			return
		}
	}
	c.t.Fatalf("server %d does not come up", i)
}

// Ports are tried in sequence, so that none is handed out twice before its
// server listens. Each process starts at a random port.
var (
	firstPort  = rand.IntN(17000) //nolint:gosec // no secret
	portsTried atomic.Int64
)

// freeAddress returns an unused loopback address. It stays below port 32768,
// because the system assigns higher ports to outgoing connections and could
// take one before the server listens.
func freeAddress(t testing.TB) string {
	t.Helper()
	for range 100 {
		l, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", 15000+(firstPort+int(portsTried.Add(1)))%17000))
		if err == nil {
			defer func() { _ = l.Close() }()
			return l.Addr().String()
		}
	}
	t.Fatal("no port is free")
	return ""
}

func (c *Cluster) endpoints() (urls []string) {
	for _, m := range c.members {
		urls = append(urls, "http://"+m.address)
	}
	return urls
}

// URL returns the address of the cluster, in the form that --db accepts.
func (c *Cluster) URL() string {
	var addresses []string
	for _, m := range c.members {
		addresses = append(addresses, m.address)
	}
	return "etcd://" + strings.Join(addresses, ",")
}

// Client returns a plain etcd client for the cluster.
func (c *Cluster) Client() *clientv3.Client { return c.client }

// Leader returns the number of the leader, or -1 if there is none.
func (c *Cluster) Leader() int {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	answers := make(chan int, len(c.members)) // ask in parallel, since a server may hang
	for i, m := range c.members {
		go func() {
			status, err := c.client.Status(ctx, "http://"+m.address)
			if err != nil || status.Leader != status.Header.MemberId {
				i = -1
			}
			answers <- i
		}()
	}
	for range c.members {
		if leader := <-answers; leader >= 0 {
			return leader
		}
	}
	return -1
}

// Restart starts the stopped server i with its existing data.
func (c *Cluster) Restart(i int) {
	c.t.Helper()
	m := c.members[i]
	m.process = exec.Command(m.args[0], m.args[1:]...) //nolint:gosec // the test's own
	m.process.Stdout, m.process.Stderr = m.log, m.log
	m.process.Env = append(os.Environ(), "ETCD_UNSUPPORTED_ARCH=arm64") // etcd 3.4 requires this on arm64
	if err := startProcess(m.process); err != nil {
		c.t.Fatal(err)
	}
}

// Kill stops server i abruptly, as a power cut would.
func (c *Cluster) Kill(i int) {
	m := c.members[i]
	_ = m.process.Process.Kill()
	_ = m.process.Wait()
}

// stop kills all servers, and logs their output if the test failed.
func (c *Cluster) stop() {
	if c.client != nil {
		_ = c.client.Close()
	}
	for i, m := range c.members {
		if m.process != nil {
			c.Kill(i)
		}
		if m.log == nil {
			continue
		}
		if c.t.Failed() {
			_, _ = m.log.Seek(0, io.SeekStart)
			output, _ := io.ReadAll(io.LimitReader(m.log, 4<<10))
			c.t.Logf("server %d said: %s", i, output)
		}
		if err := m.log.Close(); err != nil && !errors.Is(err, os.ErrClosed) {
			c.t.Error(err)
		}
	}
}
