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
	"thuky/data/fixture"
	"thuky/data/live"
	"thuky/meeting"
	"thuky/tui"
	"thuky/tui/command/extras/devices"
	"thuky/tui/internal/story/teadriver"
)

// startSharing starts the program and shares the meeting on the loopback
// address only.
func (s *secretary) startSharing() *devices.Server {
	s.t.Helper()
	return s.startSharingWith(backup.NewKeeper(s.store), nil)
}

// startDeviceServer starts the program with a server for other devices, without
// inviting any. others is nil for a local database.
func (s *secretary) startDeviceServer(keeper data.Keeper, others tui.Peers) *devices.Server {
	s.t.Helper()
	liveServer, err := live.Serve(s.store)
	if err != nil {
		s.t.Skip("this system has no sockets: ", err)
	}
	s.t.Cleanup(func() { _ = liveServer.Close() })
	backend := data.Backend{Keeper: keeper, Out: s.exportDir}
	opts := tui.Options{MeetingID: demo.ID, Now: s.now, RoomPublisher: liveServer, Peers: others}
	server := devices.Serve(backend, &opts, cmp.Or(s.hostKeyFile, filepath.Join(s.t.TempDir(), "key")))
	s.t.Cleanup(func() { <-server.Close() })
	opts.OnUnhandled, opts.OnPanic = teadriver.FailOnMessage(s.t), teadriver.FailOnPanic(s.t)
	app, err := tui.New(backend, opts)
	if err != nil {
		s.t.Fatal(err)
	}
	s.app, s.term = app, teadriver.Start(s.t, app, 80, 24, "watchGuests", "awaitRemoteEvents")
	return server
}

// startSharingWith is like startSharing, but uses the given database.
func (s *secretary) startSharingWith(keeper data.Keeper, others tui.Peers) *devices.Server {
	s.t.Helper()
	server := s.startDeviceServer(keeper, others)
	s.pickFromList("f2", "moi may khac")
	s.term.Type("chi may nay")
	s.press("enter")
	s.term.Await("http://127.0.0.1:")
	s.press("esc")
	return server
}

func TestMenu_FindsInviteInEnglish(t *testing.T) {
	t.Parallel()
	s := newSecretary(t, 14, 0)
	s.startDeviceServer(backup.NewKeeper(s.store), nil)
	s.press("ctrl+l")
	s.pickFromList("f2", "invite")
	s.term.Want("Which network are the other devices on?")
}

func TestDeviceDialogs_InviteGuestByEnter(t *testing.T) {
	t.Parallel()
	s := newSecretary(t, 14, 0)
	server := s.startSharing() // by Enter among the networks
	takeOffer := func(want ...string) {
		t.Helper()
		s.term.Want("Enter")
		s.press("enter")
		s.term.Want(want...)
	}

	s.pickFromList("f2", "moi may khac")
	s.press("down", "down", "down")
	takeOffer("Họ và tên")
	s.term.Type("Bùi Văn Mẫu")
	s.press("up", "down")
	takeOffer("Bùi Văn Mẫu", "ssh -p")

	s.press("esc")
	s.pickFromList("f2", "moi may khac")
	s.term.Type("bui van mau")
	takeOffer("Xem lại cách vào và mã")
	takeOffer("Bùi Văn Mẫu", "ssh -p")

	if guests := server.Guests(); len(guests) != 1 || guests[0].Name != "Bùi Văn Mẫu" {
		t.Errorf("the guests are %+v", guests)
	}
}

// A device is another computer that connects with a plain SSH client.
type device struct {
	*teadriver.Terminal
	advanceClock func(time.Duration)
	conn         *ssh.Client
}

// connectDevice connects a device to server and enters code. It does not admit
// the device.
func (s *secretary) connectDevice(server *devices.Server, code string) *device {
	t := s.t
	t.Helper()
	d := &device{
		Terminal:     teadriver.NewTerminal(t, 80, 24),
		advanceClock: func(d time.Duration) { s.clock.Add(int64(d / time.Second)) },
	}
	command, key := server.SSHCommand()
	fields := strings.Fields(command)
	var err error
	d.conn, err = ssh.Dial("tcp", fields[3]+":"+fields[2], &ssh.ClientConfig{
		User: "lan", HostKeyCallback: func(_ string, _ net.Addr, k ssh.PublicKey) error {
			if ssh.FingerprintSHA256(k) != key {
				t.Errorf("the host is %s, not %s", ssh.FingerprintSHA256(k), key)
			}
			return nil
		},
		Auth: []ssh.AuthMethod{ssh.KeyboardInteractive(func(_, _ string, prompts []string, _ []bool) ([]string, error) {
			return []string{code}[:len(prompts)], nil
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

// reconnectCode returns the code on the device's screen that lets it connect
// again.
func (d *device) reconnectCode() string {
	return regexp.MustCompile(`mã (\d{8})`).FindStringSubmatch(d.Screen())[1]
}

// typeKeys advances the clock by two seconds and types keys on the device.
func (d *device) typeKeys(keys string) {
	d.advanceClock(2 * time.Second)
	d.Type(keys)
}

// admitDevice invites name in the role seat, connects a device for them and
// admits it.
func (s *secretary) admitDevice(server *devices.Server, seat, name string) *device {
	s.t.Helper()
	g, err := server.Invite(seat, name)
	if err != nil {
		s.t.Fatal(err)
	}
	d := s.connectDevice(server, g.Code)
	s.term.Await("Cho " + name + " vào")
	s.press("f4", "f4")
	d.Want("· " + name)
	return d
}

// Two tellers in another room count and recount the same ballot papers on their
// own devices, while the agenda continues.
func TestDevices_TwoTellersCountAndRecount(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newSecretary(t, 14, 0)
	server := s.startSharing()
	first := s.admitDevice(server, meeting.CountSeat, "Lan")
	second := s.admitDevice(server, meeting.TellerSeat, "Minh")
	first.Want("không có phiếu để kiểm")
	second.Want("chờ kiểm xong lần một")

	s.press("f4", "f4", "esc", toCandidates)
	s.nominate("dan su", "")
	s.nominate("ke hoach", "")
	s.press("space", toVote, "enter")
	s.issuePapers("3")
	first.Want("phiếu số 1")
	for i, paper := range []string{"12\r", "1\r", "1\r"} {
		first.typeKeys(paper)
		first.Want(fmt.Sprintf("thu về %d", i+1))
	}
	first.typeKeys("\x1a") // undo the last ballot paper, which was misread
	first.Want("thu về 2")
	first.typeKeys("2\r")
	first.Want("Đã nhập đủ 3 phiếu")
	s.term.Await("Lan đã nhập đủ 3 phiếu")
	s.press("esc", "esc")
	s.beginItem("Tuyên bố lý do") // the agenda goes on
	second.Want("3 phiếu đã kiểm xong lần một")
	second.typeKeys("\r")
	second.Want("Kiểm phiếu lần hai: ")
	second.typeKeys("\r")
	second.Want("phiếu số 1")
	for i, paper := range []string{"12\r", "1\r"} {
		second.Want(fmt.Sprint("phiếu số ", i+1))
		second.typeKeys(paper)
	}
	second.Want("phiếu số 3")
	second.typeKeys("12") // the first count has only candidate 2
	second.Want("đã chọn 2")
	s.awaitDraft("seat/second-teller/minh/line", "12")

	// The connection drops in the middle of a ballot paper, and the teller
	// resumes at the same paper.
	code := second.reconnectCode()
	_ = second.conn.Close()
	s.term.Await("Minh mất kết nối")
	second = s.connectDevice(server, code)
	s.term.Await("Minh đã vào")
	second.Want("đã chọn 2")
	second.typeKeys("\r")
	second.Want("Đã kiểm lại đủ 3 phiếu. Nhấn Enter để gửi thư ký")
	second.typeKeys("\r")
	s.term.Await("F4  So hai lần kiểm", "Minh đã kiểm xong lần hai")
	first.Want("Đã kiểm xong hai lần: chờ thư ký")
	second.Want("Đã kiểm xong hai lần: chờ thư ký")
	s.press("f4")
	s.term.Want("Hai lần kiểm lệch nhau")
	m := s.savedMeeting()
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

// Undoing the last ballot paper withdraws the notice that the count is
// complete, but not a later notice that the secretary has yet to read.
func TestDevices_UndoKeepsLostConnectionNotice(t *testing.T) {
	t.Parallel()
	s := newSecretary(t, 14, 0)
	server := s.startSharing()
	first := s.admitDevice(server, meeting.CountSeat, "Lan")
	second := s.admitDevice(server, meeting.TellerSeat, "Minh")
	s.press("f4", "f4", "esc", toCandidates)
	s.nominate("dan su", "")
	s.press("space", toVote, "enter")
	s.issuePapers("1")
	first.Want("phiếu số 1")
	enterAndUndo := func(meanwhile func()) {
		first.typeKeys("1\r")
		s.term.Await("Lan đã nhập đủ 1 phiếu")
		meanwhile()
		first.typeKeys("\x1a")
		first.Want("thu về 0")
		s.term.Await("thu về 0")
		s.term.WantNot("Lan đã nhập đủ")
	}
	enterAndUndo(func() {})
	enterAndUndo(func() {
		_ = second.conn.Close()
		s.term.Await("Minh mất kết nối")
	})
	s.term.Want("Minh mất kết nối")
}
