package command

import (
	"cmp"
	"fmt"
	"net"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"golang.org/x/crypto/ssh"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/live"
	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/command/extras/devices"
	"thuky/tui/internal/teatest"
)

// invites has the secretary sit at a program that lets other devices in, on this one alone.
func (s *secretary) invites() *devices.Server {
	s.t.Helper()
	return s.invitesFrom(backup.Keep(s.store), nil)
}

// couldInvite starts a program that can.
func (s *secretary) couldInvite(keeper data.Keeper, others tui.Others) *devices.Server {
	s.t.Helper()
	served, err := live.Serve(s.store)
	if err != nil {
		s.t.Skip("this system has no sockets: ", err)
	}
	s.t.Cleanup(func() { _ = served.Close() })
	desk, opts := data.Backend{Keeper: keeper, Out: s.out}, tui.Options{
		Meeting: demo.ID, Now: s.now, Hall: served, Others: others,
	}
	server := devices.Serve(desk, &opts, cmp.Or(s.key, filepath.Join(s.t.TempDir(), "key")))
	s.t.Cleanup(func() { <-server.Close() })
	app, err := tui.New(desk, opts)
	if err != nil {
		s.t.Fatal(err)
	}
	s.term = teatest.Start(s.t, app, 80, 24, "watchDoor", "hear")
	return server
}

func (s *secretary) invitesFrom(keeper data.Keeper, others tui.Others) *devices.Server {
	s.t.Helper()
	server := s.couldInvite(keeper, others)
	s.choose("f2", "moi may khac")
	s.term.Type("chi may nay")
	s.press("enter")
	s.term.Await("http://127.0.0.1:")
	s.press("esc")
	return server
}

// device is another one in the building, with nothing but ssh.
type device struct {
	*teatest.Terminal
	wait func(time.Duration)
	conn *ssh.Client
}

// comes has a device connect and enter a code. It is let in by the secretary.
func (s *secretary) comes(server *devices.Server, code string) *device {
	t := s.t
	t.Helper()
	d := &device{
		Terminal: teatest.NewTerminal(t, 80, 24), wait: func(d time.Duration) { s.clock.Add(int64(d / time.Second)) },
	}
	command, key := server.Command()
	f := strings.Fields(command)
	var err error
	d.conn, err = ssh.Dial("tcp", f[3]+":"+f[2], &ssh.ClientConfig{
		User: "lan", HostKeyCallback: func(_ string, _ net.Addr, k ssh.PublicKey) error {
			if ssh.FingerprintSHA256(k) != key {
				t.Errorf("the host is %s, not %s", ssh.FingerprintSHA256(k), key)
			}
			return nil
		},
		Auth: []ssh.AuthMethod{ssh.KeyboardInteractive(func(_, _ string, asks []string, _ []bool) ([]string, error) {
			return []string{code}[:len(asks)], nil
		})},
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = d.conn.Close() })
	session, err := d.conn.NewSession()
	if err != nil {
		t.Fatal(err)
	}
	session.Stdin, session.Stdout = d, d
	if err := session.RequestPty("xterm-256color", 24, 80, nil); err != nil {
		t.Fatal(err)
	}
	if err := session.Shell(); err != nil {
		t.Fatal(err)
	}
	return d
}

// code is by which the device comes back.
func (d *device) code() string {
	return regexp.MustCompile(`mã (\d{8})`).FindStringSubmatch(d.Screen())[1]
}

// types has keys pressed there, some time after those before.
func (d *device) types(keys string) {
	d.wait(2 * time.Second)
	d.Type(keys)
}

// seat invites somebody, who comes and is let in.
func (s *secretary) seat(server *devices.Server, seat, name string) *device {
	s.t.Helper()
	g, err := server.Invite(seat, name)
	if err != nil {
		s.t.Fatal(err)
	}
	d := s.comes(server, g.Code)
	s.term.Await("Cho " + name + " vào")
	s.press("f4", "f4")
	d.Want("· " + name)
	return d
}

// Two tellers in another room count one pile, each on a device of their own, while the agenda goes on.
func TestTwoDevicesCountOnePile(t *testing.T) {
	t.Parallel()
	s := atTheTable(t, 14, 0)
	server := s.invites()
	first := s.seat(server, meeting.CountSeat, "Lan")
	second := s.seat(server, meeting.TellerSeat, "Minh")
	first.Want("không có phiếu để kiểm")
	second.Want("chờ kiểm xong lần một")

	s.press("f4", "f4", "4")
	s.nominate("dan su", "")
	s.nominate("ke hoach", "")
	s.press("space", "5", "enter", "enter")
	s.issue("3")
	first.Want("phiếu số 1")
	for i, paper := range []string{"12\r", "1\r", "1\r"} {
		first.types(paper)
		first.Want(fmt.Sprintf("thu về %d", i+1))
	}
	first.types("\x1a") // the last was read wrongly
	first.Want("thu về 2")
	first.types("2\r")
	first.Want("Đã nhập đủ 3 phiếu")
	s.term.Await("Lan đã nhập đủ 3 phiếu")
	s.press("esc", "esc")
	s.begin("Tuyên bố lý do") // the agenda goes on
	second.Want("3 phiếu đã kiểm xong lần một")
	second.types("\r")
	second.Want("Kiểm phiếu lần hai: ")
	second.types("\r")
	second.Want("phiếu số 1")
	for i, paper := range []string{"12\r", "1\r"} {
		second.Want(fmt.Sprint("phiếu số ", i+1))
		second.types(paper)
	}
	second.Want("phiếu số 3")
	second.types("12") // the first count has 2 alone
	second.Want("đã chọn 2")

	// The link is cut in the middle of a paper, and it goes on at the same.
	back := second.code()
	_ = second.conn.Close()
	s.term.Await("Minh mất kết nối")
	second = s.comes(server, back)
	s.term.Await("Minh đã vào")
	second.Want("đã chọn 2")
	second.types("\r")
	second.Want("Đã kiểm lại đủ 3 phiếu: Enter giao cho thư ký")
	second.types("\r")
	s.term.Await("F4  So hai lần kiểm", "Minh đã kiểm xong lần hai")
	first.Want("Đã kiểm xong hai lần: chờ thư ký")
	second.Want("Đã kiểm xong hai lần: chờ thư ký")
	s.press("f4")
	s.term.Want("Hai lần kiểm lệch nhau")
	m := s.meeting()
	r := m.Rounds[0]
	if len(r.Papers) != 3 || len(r.Second.Papers) != 3 || len(r.Differences()) != 1 || m.RunningItem().Name == "" {
		t.Errorf("the counts are %+v and %+v", r.Papers, r.Second)
	}
	for _, step := range m.Trail() {
		seat, machine := step.Event.EnteredBy()
		switch step.Body.(type) {
		case meeting.PaperSealed:
			if seat != meeting.CountSeat || machine != "lan" {
				t.Errorf("a paper was entered by %s", step.Event.Seat)
			}
		case meeting.PaperRecounted:
			if seat != meeting.TellerSeat || machine != "minh" {
				t.Errorf("a paper was entered again by %s", step.Event.Seat)
			}
		}
	}
}

// That a pile is through is taken back with its last paper, but not in the place of something else that she has yet to read.
func TestALostLinkStaysSaidWhenAPaperIsTakenBack(t *testing.T) {
	t.Parallel()
	s := atTheTable(t, 14, 0)
	server := s.invites()
	first := s.seat(server, meeting.CountSeat, "Lan")
	second := s.seat(server, meeting.TellerSeat, "Minh")
	s.press("f4", "f4", "4")
	s.nominate("dan su", "")
	s.press("space", "5", "enter", "enter")
	s.issue("1")
	first.Want("phiếu số 1")
	enterAndTakeBack := func(meanwhile func()) {
		first.types("1\r")
		s.term.Await("Lan đã nhập đủ 1 phiếu")
		meanwhile()
		first.types("\x1a")
		first.Want("thu về 0")
		s.term.Await("thu về 0")
		s.term.WantNot("Lan đã nhập đủ")
	}
	enterAndTakeBack(func() {})
	enterAndTakeBack(func() {
		_ = second.conn.Close()
		s.term.Await("Minh mất kết nối")
	})
	s.term.Want("Minh mất kết nối")
}
