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
	"thuky/meeting/seeded"
)

// TestTheManualSetsAClusterUp types the commands of the cluster's manual on four clean machines, each a folder and an address of the
// loopback. The servers are Debian's, started as its unit says and as its user.
func TestTheManualSetsAClusterUp(t *testing.T) {
	if !*seeded.Long {
		t.Skip("with -long")
	}
	runtime.LockOSThread() // the servers end with the thread that started them
	s := newSite(t)
	manual := string(read(t, "../docs/etcd.md"))
	var address, config, makeRoom string
	for _, block := range regexp.MustCompile("(?ms)^```(.*?)\n(.*?)^```$").FindAllStringSubmatch(manual, -1) {
		switch where, text := block[1], block[2]; {
		case where == "":
			address = strings.Fields(s.yours.mapped(text))[2]
		case where == "toml etcd.toml":
			config = s.yours.mapped(text)
		case strings.Contains(text, "defrag"):
			makeRoom = text
		case where == "sh yours":
			s.yours.types(text)
		case where == "sh server":
			for i, server := range s.servers {
				server.types(strings.Replace(text, "me=10.0.0.1", fmt.Sprint("me=10.0.0.", i+1), 1))
			}
			s.await()
		default:
			t.Fatalf("nobody types this: %s", block[0])
		}
	}
	// Debian's unit does not wait for the network, and does not try again where etcd cannot listen.
	if own := regexp.MustCompile(`LISTEN_\w+=https://[^0].*`).FindString(manual); own != "" {
		t.Errorf("at boot this address may not be there yet: %s", own)
	}

	local, archive := filepath.Join(t.TempDir(), "demo.db"), filepath.Join(t.TempDir(), "demo.jsonl")
	thuky(t, "--db", local, "demo", "--finished")
	thuky(t, "--db", local, "archive", "--out", archive)
	answers := func(status int, want string, args ...string) {
		t.Helper()
		var said strings.Builder
		got := Run(append([]string{"--lang", "en", "--db", address}, args...), &said, &said)
		if got != status || !strings.Contains(said.String(), want) {
			t.Fatalf("thuky %q: exit status %d, %s", args, got, said.String())
		}
	}
	s.secretary(regexp.MustCompile(`(?m)^(user|password).*`).ReplaceAllString(config, ""))
	answers(exitFailed, "password", "list")
	s.secretary(config)
	answers(exitDone, "", "restore", archive)
	answers(exitDone, demo.ID, "list")

	for _, server := range s.servers {
		server.stop() // the power is cut
	}
	for _, server := range s.servers {
		server.start()
	}
	s.await()
	answers(exitDone, "", "verify", demo.ID)
	answers(exitDone, "", "new", "--after", demo.ID, "--yes")
	answers(exitDone, "2021", "list")

	const waste = 8 << 20 // bytes
	s.fill(waste)
	answers(exitFailed, "full", "new", "--after", demo.ID, "--yes")
	s.yours.types(makeRoom)
	for _, server := range s.servers {
		file, err := os.Stat(filepath.Join(server.root, "var/lib/etcd/thuky/member/snap/db"))
		if fixture.Must(t, err); file.Size() > waste/2 {
			t.Errorf("%s still has %d bytes", server.address, file.Size())
		}
	}
	answers(exitDone, "", "new", "--after", demo.ID, "--yes")
	answers(exitDone, "", "verify", demo.ID)
}

// standIns are the programs that would change this machine or reach another. They leave it to the test to start a service, as the
// package's postinst and systemctl would. etcdctl is the real one, but never asks at its default address.
var standIns = map[string]string{
	"sudo":      `exec "$@"`,
	"systemctl": `[ "$*" = "restart --no-block etcd" ]; touch "$ROOT/start"`, // without --no-block the first waits for a majority
	"scp":       `to=${!#}; cp "${@:1:$#-1}" "$ROOT/../${to%:}/home"`,
	"etcdctl":   `grep -qw etcd-client "$ROOT/installed"; [[ $ETCDCTL_ENDPOINTS = https://127.* ]]; exec /usr/bin/etcdctl "$@"`,
	"apt": `echo "$@" >>"$ROOT/installed"
		[[ $* = *etcd-server* ]] || exit 0
		mkdir -p "$ROOT/etc/default" "$ROOT/var/lib"
		install -d -o etcd -m 700 "$ROOT/var/lib/etcd"
		touch "$ROOT/etc/default/etcd" "$ROOT/start"`,
}

// site is the machines of the manual.
type site struct {
	t            *testing.T
	bin, unit    string
	client, peer string // the ports, with their colon
	yours        *debian
	servers      []*debian
}

// debian is one of them.
type debian struct {
	*site
	root, address string
	service       *exec.Cmd
	log           *serviceLog
}

func newSite(t *testing.T) *site {
	t.Helper()
	unit, err := os.ReadFile("/lib/systemd/system/etcd.service")
	if _, client := os.Stat("/usr/bin/etcdctl"); err != nil || client != nil || os.Getuid() != 0 {
		t.Skip("as root on Debian, after apt install etcd-server etcd-client openssl")
	}
	dir := t.TempDir()
	for _, open := range []string{filepath.Dir(dir), dir} { // to the user of the service
		fixture.Must(t, os.Chmod(open, 0o711))
	}
	s := &site{t: t, bin: t.TempDir(), unit: string(unit), client: freePort(15000), peer: freePort(23000)}
	for name, script := range standIns {
		fixture.Must(t, os.WriteFile(filepath.Join(s.bin, name), []byte("#!/bin/bash -eu\n"+script+"\n"), 0o700))
	}
	for i := range 4 {
		d := &debian{site: s, address: fmt.Sprint("127.0.0.", i+1)}
		d.root = filepath.Join(dir, d.address)
		fixture.Must(t, os.MkdirAll(filepath.Join(d.root, "home"), 0o755))
		t.Cleanup(d.stop)
		s.servers = append(s.servers, d)
	}
	s.servers, s.yours = s.servers[:3], s.servers[3]
	return s
}

// freePort is below those that the system gives to connections that go out.
func freePort(from int) string {
	for {
		port := fmt.Sprint(":", from+rand.IntN(8000))
		if l, err := net.Listen("tcp", "127.0.0.1"+port); err == nil && l.Close() == nil {
			return port
		}
	}
}

// mapped is text of the manual or the unit with this machine's folders and addresses. It lets no others through.
func (d *debian) mapped(text string) string {
	d.t.Helper()
	mapped := strings.NewReplacer("/etc/", d.root+"/etc/", "/var/", d.root+"/var/",
		"10.0.0.", "127.0.0.", "//0.0.0.0", "//"+d.address, ":2379", d.client, ":2380", d.peer).Replace(text)
	for _, m := range regexp.MustCompile(`[\s=<>"'](/\w+/\S*)|(\d+(?:\.\d+){3}|localhost)`).FindAllStringSubmatch(mapped, -1) {
		if !strings.HasPrefix(m[1], d.root) && !strings.HasPrefix(m[2], "127.0.0.") {
			d.t.Fatalf("%s is not the test's own", m[0])
		}
	}
	return mapped
}

// types has a new shell run a block, each line of which must succeed: bash -e alone overlooks what fails before an &&.
func (d *debian) types(block string) {
	d.t.Helper()
	shell := exec.Command("bash", "-euo", "pipefail", "-c", strings.ReplaceAll(d.mapped(block), " && ", "; "))
	shell.Dir = filepath.Join(d.root, "home")
	shell.Env = []string{"PATH=" + d.bin + ":/usr/bin:/bin", "HOME=" + shell.Dir, "ROOT=" + d.root}
	if said, err := shell.CombinedOutput(); err != nil {
		d.t.Fatalf("on %s:\n%s\n%s%v", d.address, block, said, err)
	}
	if os.Remove(filepath.Join(d.root, "start")) == nil {
		d.stop()
		d.start()
	}
}

// says is what the unit has for a key.
func (d *debian) says(key string) (values []string) {
	for _, m := range regexp.MustCompile(`(?m)^`+key+`=-?(.*)`).FindAllStringSubmatch(d.unit, -1) {
		values = append(values, strings.NewReplacer("%H", "debian", "%p", "etcd").Replace(m[1]))
	}
	return values
}

// start starts the service as the unit says. The addresses come first, in the place of etcd's own defaults.
func (d *debian) start() {
	d.t.Helper()
	env := d.mapped(`ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379 ETCD_ADVERTISE_CLIENT_URLS=http://0.0.0.0:2379
		ETCD_LISTEN_PEER_URLS=http://0.0.0.0:2380 ETCD_INITIAL_ADVERTISE_PEER_URLS=http://0.0.0.0:2380
		ETCD_UNSUPPORTED_ARCH=arm64 ` + strings.Join(d.says("Environment"), " "))
	account, err := user.Lookup(d.says("User")[0])
	fixture.Must(d.t, err)
	uid, err := strconv.ParseUint(account.Uid, 10, 32)
	fixture.Must(d.t, err)
	gid, err := strconv.ParseUint(account.Gid, 10, 32)
	fixture.Must(d.t, err)
	d.log = &serviceLog{ready: make(chan struct{})}
	service := exec.Command("sh", "-c", "exec "+d.says("ExecStart")[0])
	service.Env = strings.Fields(env + " " + string(read(d.t, d.mapped(d.says("EnvironmentFile")[0]))))
	service.Dir, service.Stderr = d.root, d.log
	service.SysProcAttr = &syscall.SysProcAttr{
		Pdeathsig: syscall.SIGKILL, Credential: &syscall.Credential{Uid: uint32(uid), Gid: uint32(gid)},
	}
	fixture.Must(d.t, service.Start())
	d.service = service
}

func (d *debian) stop() {
	if d.service == nil {
		return
	}
	_ = d.service.Process.Kill() // it may have ended
	_ = d.service.Wait()
	if d.service = nil; d.t.Failed() {
		d.t.Logf("%s said: %s", d.address, d.log.said[max(0, len(d.log.said)-1500):])
	}
}

// serviceLog is what a server says; ready is closed once it serves.
type serviceLog struct {
	said   string
	serves bool
	ready  chan struct{}
}

func (l *serviceLog) Write(b []byte) (int, error) {
	if l.said += string(b); !l.serves && strings.Contains(l.said, "ready to serve client requests") {
		l.serves = true
		close(l.ready)
	}
	return len(b), nil
}

func (s *site) await() {
	s.t.Helper()
	for _, server := range s.servers {
		select {
		case <-server.log.ready:
		case <-time.After(time.Minute):
			s.t.Fatalf("%s does not come up", server.address)
		}
	}
}

// kept is a file that the manual has made on your computer.
func (s *site) kept(name string) string {
	return strings.TrimSpace(string(read(s.t, filepath.Join(s.yours.root, "home/thuky-cluster", name))))
}

// secretary sets this process up as the manual says of a machine that runs the program.
func (s *site) secretary(config string) {
	s.t.Setenv("XDG_DATA_HOME", s.t.TempDir())
	path, err := etcd.ConfigPath()
	fixture.Must(s.t, err)
	for file, text := range map[string]string{
		path:                                strings.Replace(config, "…", s.kept("thuky.password"), 1),
		s.yours.mapped("/etc/thuky/ca.pem"): s.kept("ca.pem"),
	} {
		fixture.Must(s.t, os.MkdirAll(filepath.Dir(file), 0o700))
		fixture.Write(s.t, file, []byte(text))
	}
}

// fill leaves so many bytes of older values on every server, and raises the alarm of a cluster that is full.
func (s *site) fill(bytes int) {
	secure, err := transport.TLSInfo{TrustedCAFile: s.yours.mapped("/etc/thuky/ca.pem")}.ClientConfig()
	fixture.Must(s.t, err)
	ctx, cancel := context.WithTimeout(s.t.Context(), time.Minute)
	defer cancel()
	client, err := clientv3.New(clientv3.Config{
		Endpoints: []string{"https://127.0.0.1" + s.client},
		TLS:       secure,
		Username:  "root",
		Password:  s.kept("root.password"),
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
