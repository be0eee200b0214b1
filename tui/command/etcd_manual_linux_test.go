package command

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"os/user"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/client/pkg/v3/transport"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"thuky/data/demo"
	"thuky/data/etcd"
	"thuky/data/fixture"
)

// TestEtcdManual_SetsUpCluster runs the commands of the etcd manual on four
// simulated machines, each with its own folder and loopback address. The
// servers are Debian's, started with the settings and user of its systemd unit.
func TestEtcdManual_SetsUpCluster(t *testing.T) {
	fixture.Slow(t, "it sets up three servers")
	runtime.LockOSThread() // the servers are killed when the thread that started them exits
	s := newTestNetwork(t)
	manual := string(readFile(t, "../docs/reference/etcd.md"))
	var address, config, makeRoom string
	for _, block := range regexp.MustCompile("(?ms)^```(.*?)\n(.*?)^```$").FindAllStringSubmatch(manual, -1) {
		switch label, text := block[1], block[2]; {
		case label == "":
			address = strings.Fields(s.admin.localize(text))[2]
		case label == "toml etcd.toml":
			config = s.admin.localize(text)
		case strings.Contains(text, "defrag"):
			makeRoom = text
		case label == "sh yours":
			s.admin.runShellBlock(text)
		case label == "sh server":
			for i, server := range s.servers {
				server.runShellBlock(strings.Replace(text, "me=10.0.0.1", fmt.Sprint("me=10.0.0.", i+1), 1))
			}
			s.awaitServers()
		default:
			t.Fatalf("the test does not know where to run this block: %s", block[0])
		}
	}
	// Debian's unit does not wait for the network, and does not retry if etcd
	// cannot listen.
	if own := regexp.MustCompile(`LISTEN_\w+=https://[^0].*`).FindString(manual); own != "" {
		t.Errorf("this address may not be available yet at boot: %s", own)
	}

	local, archive := filepath.Join(t.TempDir(), "demo.db"), filepath.Join(t.TempDir(), "demo.jsonl")
	runThuky(t, "--db", local, "demo", "--finished")
	runThuky(t, "--db", local, "archive", "--out", archive)
	wantOutput := func(status int, want string, args ...string) {
		t.Helper()
		var output strings.Builder
		got := Run(append([]string{"--lang", "en", "--db", address}, args...), &output, &output)
		if got != status || !strings.Contains(output.String(), want) {
			t.Fatalf("thuky %q: exit status %d, %s", args, got, output.String())
		}
	}
	s.configureClient(regexp.MustCompile(`(?m)^(user|password).*`).ReplaceAllString(config, ""))
	wantOutput(exitFailed, "password", "list")
	s.configureClient(config)
	wantOutput(exitOK, "", "restore", archive)
	wantOutput(exitOK, demo.ID, "list")

	for _, server := range s.servers {
		server.stopService() // simulate a power cut
	}
	for _, server := range s.servers {
		server.startService()
	}
	s.awaitServers()
	wantOutput(exitOK, "", "verify", demo.ID)
	wantOutput(exitOK, "", "new", "--after", demo.ID, "--yes")
	wantOutput(exitOK, "2021", "list")

	const waste = 8 << 20 // bytes
	s.fillCluster(waste)
	wantOutput(exitFailed, "full", "new", "--after", demo.ID, "--yes")
	s.admin.runShellBlock(makeRoom)
	for _, server := range s.servers {
		file, err := os.Stat(filepath.Join(server.root, "var/lib/etcd/thuky/member/snap/db"))
		fixture.Must(t, err)
		if file.Size() > waste/2 {
			t.Errorf("%s still has %d bytes", server.address, file.Size())
		}
	}
	wantOutput(exitOK, "", "new", "--after", demo.ID, "--yes")
	wantOutput(exitOK, "", "verify", demo.ID)
}

// fakePrograms holds shell scripts that replace the programs which would change
// this machine or contact another. Where the package's postinst or systemctl
// would start the service, they create the file "start" for the test to act on.
// The etcdctl script runs the real program, but never with its default address.
var fakePrograms = map[string]string{
	"sudo": `exec "$@"`,
	// Without --no-block, the first server would wait for a majority.
	"systemctl": `[ "$*" = "restart --no-block etcd" ]; touch "$ROOT/start"`,
	"scp":       `to=${!#}; cp "${@:1:$#-1}" "$ROOT/../${to%:}/home"`,
	"etcdctl": `grep -qw etcd-client "$ROOT/installed"; [[ $ETCDCTL_ENDPOINTS = https://127.* ]]
		exec /usr/bin/etcdctl "$@"`,
	"apt": `echo "$@" >>"$ROOT/installed"
		[[ $* = *etcd-server* ]] || exit 0
		mkdir -p "$ROOT/etc/default" "$ROOT/var/lib"
		install -d -o etcd -m 700 "$ROOT/var/lib/etcd"
		touch "$ROOT/etc/default/etcd" "$ROOT/start"`,
}

// A testNetwork simulates the machines in the etcd manual.
type testNetwork struct {
	t                    *testing.T
	bin                  string      // the folder of fakePrograms
	unit                 string      // the text of etcd's systemd unit
	clientPort, peerPort string      // each with a leading colon
	admin                *debianHost // the computer that the manual calls "yours"
	servers              []*debianHost
}

// A debianHost is one simulated machine, with its files under root.
type debianHost struct {
	*testNetwork
	root, address string
	service       *exec.Cmd
	log           *serviceLog
}

func newTestNetwork(t *testing.T) *testNetwork {
	t.Helper()
	unit, err := os.ReadFile("/lib/systemd/system/etcd.service")
	if _, clientErr := os.Stat("/usr/bin/etcdctl"); err != nil || clientErr != nil || os.Getuid() != 0 {
		t.Skip("as root on Debian, after apt install etcd-server etcd-client openssl")
	}
	dir := t.TempDir()
	for _, open := range []string{filepath.Dir(dir), dir} { // the service's user must be able to enter them
		fixture.Must(t, os.Chmod(open, 0o711))
	}
	s := &testNetwork{
		t: t, bin: t.TempDir(), unit: string(unit), clientPort: freePort(15000), peerPort: freePort(23000),
	}
	for name, script := range fakePrograms {
		fixture.Must(t, os.WriteFile(filepath.Join(s.bin, name), []byte("#!/bin/bash -eu\n"+script+"\n"), 0o700))
	}
	for i := range 4 {
		d := &debianHost{testNetwork: s, address: fmt.Sprint("127.0.0.", i+1)}
		d.root = filepath.Join(dir, d.address)
		fixture.Must(t, os.MkdirAll(filepath.Join(d.root, "home"), 0o755))
		t.Cleanup(d.stopService)
		s.servers = append(s.servers, d)
	}
	s.servers, s.admin = s.servers[:3], s.servers[3]
	return s
}

// freePort returns a free port, with a leading colon, among the 8,000 that
// start at from. These should be below the range of ephemeral ports.
func freePort(from int) string {
	for {
		port := fmt.Sprint(":", from+rand.IntN(8000))
		if l, err := net.Listen("tcp", "127.0.0.1"+port); err == nil && l.Close() == nil {
			return port
		}
	}
}

// localize replaces the paths and addresses in text, which comes from the
// manual or the unit, with those of d. It fails the test if any other path or
// address remains.
func (d *debianHost) localize(text string) string {
	d.t.Helper()
	mapped := strings.NewReplacer("/etc/", d.root+"/etc/", "/var/", d.root+"/var/",
		"10.0.0.", "127.0.0.", "//0.0.0.0", "//"+d.address, ":2379", d.clientPort, ":2380", d.peerPort).Replace(text)
	pathOrHost := regexp.MustCompile(`[\s=<>"'](/\w+/\S*)|(\d+(?:\.\d+){3}|localhost)`)
	for _, m := range pathOrHost.FindAllStringSubmatch(mapped, -1) {
		if !strings.HasPrefix(m[1], d.root) && !strings.HasPrefix(m[2], "127.0.0.") {
			d.t.Fatalf("%s is outside the test's folders and addresses", m[0])
		}
	}
	return mapped
}

// runShellBlock runs block in a new shell, and restarts the service if the
// block asked for that. Every command must succeed, so it splits && lists, in
// which bash -e ignores a failure.
func (d *debianHost) runShellBlock(block string) {
	d.t.Helper()
	shell := exec.Command("bash", "-euo", "pipefail", "-c", strings.ReplaceAll(d.localize(block), " && ", "; "))
	shell.Dir = filepath.Join(d.root, "home")
	shell.Env = []string{"PATH=" + d.bin + ":/usr/bin:/bin", "HOME=" + shell.Dir, "ROOT=" + d.root}
	if output, err := shell.CombinedOutput(); err != nil {
		d.t.Fatalf("on %s:\n%s\n%s%v", d.address, block, output, err)
	}
	if os.Remove(filepath.Join(d.root, "start")) == nil {
		d.stopService()
		d.startService()
	}
}

// unitValues returns the values of key in the systemd unit.
func (d *debianHost) unitValues(key string) (values []string) {
	for _, m := range regexp.MustCompile(`(?m)^`+key+`=-?(.*)`).FindAllStringSubmatch(d.unit, -1) {
		values = append(values, strings.NewReplacer("%H", "debian", "%p", "etcd").Replace(m[1]))
	}
	return values
}

// startService starts etcd as the systemd unit specifies. It first sets the
// host's own addresses, so that etcd never uses its default ones.
func (d *debianHost) startService() {
	d.t.Helper()
	env := d.localize(`ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379 ETCD_ADVERTISE_CLIENT_URLS=http://0.0.0.0:2379
		ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380 ETCD_INITIAL_ADVERTISE_PEER_URLS=http://0.0.0.0:2380
		ETCD_UNSUPPORTED_ARCH=arm64 ` + strings.Join(d.unitValues("Environment"), " "))
	account, err := user.Lookup(d.unitValues("User")[0])
	fixture.Must(d.t, err)
	uid, err := strconv.ParseUint(account.Uid, 10, 32)
	fixture.Must(d.t, err)
	gid, err := strconv.ParseUint(account.Gid, 10, 32)
	fixture.Must(d.t, err)
	d.log = &serviceLog{ready: make(chan struct{})}
	service := exec.Command("sh", "-c", "exec "+d.unitValues("ExecStart")[0])
	service.Env = strings.Fields(env + " " + string(readFile(d.t, d.localize(d.unitValues("EnvironmentFile")[0]))))
	service.Dir, service.Stderr = d.root, d.log
	service.SysProcAttr = &syscall.SysProcAttr{
		Pdeathsig: syscall.SIGKILL, Credential: &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)},
	}
	fixture.Must(d.t, service.Start())
	d.service = service
}

func (d *debianHost) stopService() {
	if d.service == nil {
		return
	}
	_ = d.service.Process.Kill() // it may have exited already
	_ = d.service.Wait()
	d.service = nil
	if d.t.Failed() {
		d.t.Logf("log of %s: %s", d.address, d.log.text[max(0, len(d.log.text)-1500):])
	}
}

// A serviceLog collects the log of a server. It closes ready once the server
// accepts requests.
type serviceLog struct {
	text    string
	serving bool
	ready   chan struct{}
}

func (l *serviceLog) Write(b []byte) (int, error) {
	l.text += string(b)
	if !l.serving && strings.Contains(l.text, "ready to serve client requests") {
		l.serving = true
		close(l.ready)
	}
	return len(b), nil
}

func (s *testNetwork) awaitServers() {
	s.t.Helper()
	for _, server := range s.servers {
		select {
		case <-server.log.ready:
		case <-time.After(time.Minute):
			s.t.Fatalf("%s does not come up", server.address)
		}
	}
}

// readAdminFile returns the contents of a file that the manual's commands
// created on the administrator's computer.
func (s *testNetwork) readAdminFile(name string) string {
	return strings.TrimSpace(string(readFile(s.t, filepath.Join(s.admin.root, "home/thuky-cluster", name))))
}

// configureClient sets up this process as the manual describes for a machine
// that runs thuky.
func (s *testNetwork) configureClient(config string) {
	fixture.UseHome(s.t)
	path, err := etcd.ConfigPath()
	fixture.Must(s.t, err)
	for file, text := range map[string]string{
		path:                                  strings.Replace(config, "…", s.readAdminFile("thuky.password"), 1),
		s.admin.localize("/etc/thuky/ca.pem"): s.readAdminFile("ca.pem"),
	} {
		fixture.Must(s.t, os.MkdirAll(filepath.Dir(file), 0o700))
		fixture.Write(s.t, file, []byte(text))
	}
}

// fillCluster leaves the given number of bytes of old revisions on every
// server, and raises etcd's out-of-space alarm.
func (s *testNetwork) fillCluster(bytes int) {
	secure, err := transport.TLSInfo{TrustedCAFile: s.admin.localize("/etc/thuky/ca.pem")}.ClientConfig()
	fixture.Must(s.t, err)
	ctx, cancel := context.WithTimeout(s.t.Context(), time.Minute)
	defer cancel()
	client, err := clientv3.New(clientv3.Config{
		Endpoints: []string{"https://127.0.0.1" + s.clientPort},
		TLS:       secure,
		Username:  "root",
		Password:  s.readAdminFile("root.password"),
		Context:   ctx,
		Logger:    zap.NewNop(),
	})
	fixture.Must(s.t, err)
	defer func() { _ = client.Close() }()
	const each = 1 << 18
	var member uint64
	for range bytes / each {
		put, err := client.Put(ctx, "waste", strings.Repeat("x", each))
		fixture.Must(s.t, err)
		member = put.Header.MemberId
	}
	_, err = etcdserverpb.NewMaintenanceClient(client.ActiveConnection()).Alarm(ctx, &etcdserverpb.AlarmRequest{
		Action: etcdserverpb.AlarmRequest_ACTIVATE, MemberID: member, Alarm: etcdserverpb.AlarmType_NOSPACE,
	})
	fixture.Must(s.t, err)
}
