// Package etcdtest starts real servers of etcd for tests, on this machine's loopback alone, and stops them as machines stop.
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
)

// Cluster is some servers that make one cluster.
type Cluster struct {
	t       testing.TB
	members []*member
	client  *clientv3.Client
	cut     atomic.Pointer[member] // see Cut
}

type member struct {
	args    []string
	address string
	peer    string // at which the other servers reach it
	process *exec.Cmd
	log     *os.File
}

// Start starts n servers, and ends them with the test. Where no etcd is installed the test is skipped.
func Start(t testing.TB, n int, args ...string) *Cluster {
	t.Helper()
	return startAll(t, n, func(_ *Cluster, peer string) string { return peer }, args)
}

// startAll has the servers reach each other at the addresses that via gives for those on which they listen.
func startAll(t testing.TB, n int, via func(c *Cluster, peer string) string, args []string) *Cluster {
	t.Helper()
	program, err := exec.LookPath("etcd")
	if err != nil {
		t.Skip("no etcd on this machine: apt install etcd-server")
	}
	c, dir := &Cluster{t: t}, t.TempDir()
	t.Cleanup(c.stop)
	var all []string
	for i := range n {
		client, peer := free(t), free(t)
		name, told := fmt.Sprintf("m%d", i), via(c, peer)
		all = append(all, name+"=http://"+told)
		c.members = append(c.members, &member{address: client, peer: told, args: append([]string{
			program, "--name", name, "--data-dir", filepath.Join(dir, name), "--log-level", "error",
			"--listen-client-urls", "http://" + client, "--advertise-client-urls", "http://" + client,
			"--listen-peer-urls", "http://" + peer, "--initial-advertise-peer-urls", "http://" + told,
		}, args...)})
	}
	for i, m := range c.members {
		m.args = append(m.args, "--initial-cluster", strings.Join(all, ","))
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

// Await waits until a server that runs has all that the cluster has.
func (c *Cluster) Await(i int) {
	c.t.Helper()
	client := c.connect(c.endpoints()[i])
	defer func() { _ = client.Close() }()
	for over := time.Now().Add(30 * time.Second); time.Now().Before(over); {
		ctx, cancel := context.WithTimeout(context.Background(), time.Second)
		_, err := client.Get(ctx, "ready")
		if cancel(); err == nil {
			return
		}
	}
	c.t.Fatalf("server %d does not come up", i)
}

// Ports are tried in turn, so that none is given out twice before its server listens. Each process begins at another.
var (
	firstPort  = rand.IntN(17000) //nolint:gosec // no secret
	portsTried atomic.Int64
)

// free is an address of this machine that nobody listens on. The system gives ports above 32767 to connections that go out: one of those
// could be taken again before the server listens.
func free(t testing.TB) string {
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

func (c *Cluster) endpoints() (all []string) {
	for _, m := range c.members {
		all = append(all, "http://"+m.address)
	}
	return all
}

// URL is the cluster's address as --db takes it.
func (c *Cluster) URL() string {
	var all []string
	for _, m := range c.members {
		all = append(all, m.address)
	}
	return "etcd://" + strings.Join(all, ",")
}

// Client speaks to the cluster as etcd's own tools do.
func (c *Cluster) Client() *clientv3.Client { return c.client }

// Leader is the number of the server that decides; -1 while none does.
func (c *Cluster) Leader() int {
	ctx, cancel := context.WithTimeout(context.Background(), time.Second)
	defer cancel()
	answers := make(chan int, len(c.members)) // one that has stopped holds nobody up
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

// Restart starts a server that does not run, with what it had.
func (c *Cluster) Restart(i int) {
	c.t.Helper()
	m := c.members[i]
	m.process = exec.Command(m.args[0], m.args[1:]...) //nolint:gosec // the test's own
	m.process.Stdout, m.process.Stderr = m.log, m.log
	m.process.Env = append(os.Environ(), "ETCD_UNSUPPORTED_ARCH=arm64") // said by etcd 3.4 on such a machine
	if err := start(m.process); err != nil {
		c.t.Fatal(err)
	}
}

// Kill ends a server as a power cut does.
func (c *Cluster) Kill(i int) {
	m := c.members[i]
	_ = m.process.Process.Kill()
	_ = m.process.Wait()
}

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
			said, _ := io.ReadAll(io.LimitReader(m.log, 4<<10))
			c.t.Logf("server %d said: %s", i, said)
		}
		if err := m.log.Close(); err != nil && !errors.Is(err, os.ErrClosed) {
			c.t.Error(err)
		}
	}
}
