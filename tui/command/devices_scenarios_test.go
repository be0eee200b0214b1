package command

import (
	"bytes"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"golang.org/x/crypto/ssh"

	"thuky/data/backup"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/tally"
	"thuky/tui/command/extras/devices"
	"thuky/tui/internal/text"
)

// awaitDraft waits until the stored draft with the given key starts with typed. A device
// draws text first, and saves it in the background.
func (s *secretary) awaitDraft(key, typed string) {
	s.t.Helper()
	for deadline := time.Now().Add(fixture.Timeout); time.Now().Before(deadline); runtime.Gosched() {
		value, err := s.store.Draft(s.meetingID, key)
		fixture.Must(s.t, err)
		if strings.HasPrefix(string(value), typed) {
			return
		}
	}
	s.t.Fatalf("timed out waiting for the draft %q", key)
}

// openElection opens a secret ballot with two candidates and issues the given
// number of ballot papers.
func (s *secretary) openElection(papers string) {
	s.t.Helper()
	s.press("f4", "f4", "esc", toCandidates)
	s.nominate("dan su", "")
	s.nominate("ke hoach", "")
	s.press("space", toVote, "enter")
	s.issuePapers(papers)
}

// startCountWithTeller opens a secret ballot with the given number of ballot
// papers, and admits a teller on another device.
func startCountWithTeller(t *testing.T, papers string) (s *secretary, server *devices.Server, teller *device) {
	t.Helper()
	s = newSecretary(t, 14, 0)
	server = s.startSharing()
	s.openElection(papers)
	teller = s.admitDevice(server, meeting.CountSeat, "Lan")
	teller.Want("phiếu số 1")
	return s, server, teller
}

// If a second vote opens during a count, the teller finishes the first count
// before moving on.
func TestDevices_NewVoteDoesNotInterruptTeller(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s, _, teller := startCountWithTeller(t, "2")
	teller.typeKeys("1\r")
	teller.Want("phiếu số 2")
	rule := s.savedMeeting().Elections[0].Rule
	award := meeting.NewElection{ID: "t-x", Name: "Giấy khen", Rule: rule}
	s.appendEvents("secretary", meeting.ElectionAdded{NewElection: award})
	for i, u := range s.savedMeeting().Units[:2] {
		s.appendEvents("secretary", meeting.Nominated{
			Election: "t-x", ID: []meeting.ID{"n-x", "n-y"}[i], Unit: u.ID,
		})
	}
	s.appendEvents("secretary", meeting.NominationsClosed{Election: "t-x"},
		meeting.RoundOpened{ID: "r-x", Election: "t-x"},
		meeting.PapersIssued{Round: "r-x", Issued: 3})
	teller.Want("phát ra: Giấy khen")
	teller.typeKeys("2\r")
	teller.Want("Đã nhập đủ 2 phiếu")
	teller.typeKeys("\r")
	teller.Want("phiếu số 1") // of the second vote
	if m := s.savedMeeting(); len(m.Rounds[0].Papers) != 2 || len(m.Round("r-x").Papers) != 0 {
		t.Errorf("%d papers are in the first pile, %d in the second", len(m.Rounds[0].Papers),
			len(m.Round("r-x").Papers))
	}
}

// Before declaring a result, the secretary is prompted to check with the
// teller. A correction that arrives during the prompt counts.
func TestDevices_ResultIncludesLateCorrection(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s, _, teller := startCountWithTeller(t, "2")
	teller.typeKeys("1\r")
	teller.Want("phiếu số 2")
	teller.typeKeys("1\r")
	teller.Want("Đã nhập đủ 2 phiếu")
	teller.typeKeys("\x1b[5~12") // go back to the last ballot paper and mark the second name too
	teller.Want("đã chọn 2")
	s.term.Await("F4  Công bố kết quả")
	s.press("f4")
	s.term.Want("Hãy hỏi xem đã nhập xong chưa")
	teller.typeKeys("\r")
	teller.Want("Đã nhập đủ 2 phiếu")
	s.press("enter")
	s.term.Want("Vừa có phiếu được nhập hoặc sửa ở máy khác")
	s.press("f4", "enter")
	r := s.savedMeeting().Rounds[0]
	if r.State != meeting.Declared || r.Verdict.Names[0].Agree != 2 || r.Verdict.Names[1].Agree != 1 {
		t.Errorf("the result is %v: %+v\n%s", r.State, r.Verdict.Names, s.term.Screen())
	}
}

// While a teller enters ballot papers on another device, the secretary's digit
// keys switch screens instead of marking a paper.
func TestDevices_SecretaryKeysDoNotMarkTellersPapers(t *testing.T) {
	t.Parallel()
	s, _, _ := startCountWithTeller(t, "3")
	s.term.Want("Lan nhập phiếu ở máy khác", "F4  Bắt đầu mục 2")
	s.press("esc", toAgenda, "f4")
	if m := s.savedMeeting(); len(m.Rounds[0].Papers) != 0 || m.RunningItem().ID != m.Items[1].ID {
		t.Errorf("%d papers were entered, and the running item is %s", len(m.Rounds[0].Papers), m.RunningItem().Name)
	}

	// An event that arrives after all devices were disconnected does not block
	// the secretary.
	s.press("esc", "ctrl+w", "enter")
	r := s.savedMeeting().Rounds[0]
	s.appendEvents("teller/lan", meeting.PaperSealed{Round: r.ID, Marks: tally.Marks{tally.Agree, tally.None}})
	s.press(toVote, "2", "enter")
	if r := s.savedMeeting().Rounds[0]; len(r.Papers) != 2 {
		t.Errorf("%d papers are there\n%s", len(r.Papers), s.term.Screen())
	}
}

// The count screen and the confirmation both name every teller. Pressing Ctrl+W
// by accident disconnects nobody.
func TestDevices_DisconnectAllListsTellersAndAsksFirst(t *testing.T) {
	t.Parallel()
	s, server, _ := startCountWithTeller(t, "3")
	for _, who := range []string{"Nguyễn Thị Thí Dụ", "Trần Văn Giả Định"} {
		s.admitDevice(server, meeting.CountSeat, who)
	}
	s.term.Await("Lan, Nguyễn Thị Thí Dụ, Trần Văn Giả Định nhập phiếu ở máy khác")
	s.press("ctrl+w")
	s.term.Want("gắt mọi máy khác?", "· Lan", "· Nguyễn Thị Thí Dụ", "· Trần Văn Giả Định")
	s.press("ctrl+w", "esc")
	if len(server.Guests()) != 3 {
		t.Errorf("remaining guests: %+v", server.Guests())
	}
}

// The invitation explains how to make ssh forget an old host key for this
// address, and the secretary is notified of a wrong code.
func TestDevices_WrongCodeIsReported(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newSecretary(t, 14, 0)
	command, _ := s.startSharing().SSHCommand()
	port := strings.Fields(command)[2]
	s.pickFromList("f2", "moi may khac")
	s.press("down", "enter")
	s.fillForm("Lan")
	s.term.Want(`ssh-keygen -R "[127.0.0.1]:` + port + `"`)
	wrongCode := func(_, _ string, prompts []string, _ []bool) ([]string, error) {
		return []string{"1234"}[:len(prompts)], nil
	}
	go func() { // the server takes a second to refuse the code
		_, _ = ssh.Dial("tcp", "127.0.0.1:"+port, &ssh.ClientConfig{
			HostKeyCallback: ssh.InsecureIgnoreHostKey(), //nolint:gosec // the test started this server
			Auth:            []ssh.AuthMethod{ssh.KeyboardInteractive(wrongCode)},
		})
	}()
	s.term.Await("Máy 127.0.0.1 vừa nhập sai mã. Số lần sai: 1.")
}

// Sharing the room page does not make the program treat the count as one made
// on several devices.
func TestDevices_SharingPageDoesNotSplitCount(t *testing.T) {
	t.Parallel()
	s := newSecretary(t, 14, 0)
	s.openElection("3")
	s.press("1", "enter")
	s.startSharing()
	s.press("2", "enter")
	if r := s.savedMeeting().Rounds[0]; len(r.Papers) != 2 || r.Apart {
		t.Errorf("the papers are %+v", r)
	}
}

// The secretary cannot undo a teller's event, even if the teller is not
// connected.
func TestDevices_SecretaryCannotUndoTellersEvent(t *testing.T) {
	t.Parallel()
	s := newSecretary(t, 14, 0)
	s.openElection("3")
	r := s.savedMeeting().Rounds[0]
	s.press("1", "enter")
	s.appendEvents("teller/lan", meeting.PaperSealed{Round: r.ID, Marks: tally.Marks{tally.Agree, tally.None}})
	again := s.crashAndRestart()
	again.press("ctrl+z")
	if r := again.savedMeeting().Rounds[0]; len(r.Papers) < 2 && r.Papers[0].Marks[1] == tally.None {
		t.Errorf("the papers are %+v", r.Papers)
	}
	if last := again.savedMeeting().Trail(); last[len(last)-1].Event.Kind == "undone/1" {
		t.Error("the secretary undid the teller's event")
	}
}

// The server stops listening when the secretary closes the meeting, leaves it
// or starts a rehearsal.
func TestDevices_ServerClosesAfterMeeting(t *testing.T) {
	t.Parallel()
	for name, endMeeting := range map[string]func(*secretary){
		"left":      func(s *secretary) { s.pickFromList("f2", "danh sach hoi nghi") },
		"rehearsed": func(s *secretary) { s.pickFromList("f2", "dien tap") },
		"closed": func(s *secretary) {
			s.press("f4", "f8", "enter")
			s.advanceClock(5 * time.Minute)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSecretary(t, 14, 0)
			server := s.startSharing()
			if server.PageURL() == "" {
				t.Fatal("the server is not listening")
			}
			endMeeting(s)
			if at := server.PageURL(); at != "" {
				t.Errorf("%s is open\n%s", at, s.term.Screen())
			}
		})
	}
}

// A device that waits to be admitted does not capture F4 during a vote.
func TestDevices_AdmissionWaitsForVote(t *testing.T) {
	t.Parallel()
	s := newSecretary(t, 14, 0)
	server := s.startSharing()
	s.press("f4", "f4", "f5")
	s.fillForm("Thông qua chương trình")
	s.typeText("13")
	g, err := server.Invite(meeting.CountSeat, "Lan")
	if err != nil {
		t.Fatal(err)
	}
	changed := server.Changes()
	s.connectDevice(server, g.Code)
	for server.Guests()[0].Presence != devices.Waiting {
		<-changed
		changed = server.Changes()
	}
	s.press("f4")
	s.term.Want("Công bố kết quả?")
	s.press("enter")
	s.term.Await("F4  Cho Lan vào")
	if r := s.savedMeeting().Rounds[0]; r.State != meeting.Declared || server.Guests()[0].Presence != devices.Waiting {
		t.Errorf("the vote is %s, and the guest is %+v", r.State, server.Guests()[0])
	}
	s.press("f4", "f3") // postpone the admission
	if strings.Contains(s.term.Screen(), "F4  Cho Lan vào") {
		t.Errorf("the admission is offered again at once\n%s", s.term.Screen())
	}
	s.press("f4")
	s.term.Await("F4  Cho Lan vào") // after the next step
	s.pickFromList("f2", "moi may khac")
	s.term.Type("Lan")
	s.press("enter")
	s.term.Want(name.Capitalise(text.GuestLetIn[lang.Vietnamese]) + " (Enter)")
	s.press("enter")
	for server.Guests()[0].Presence != devices.Present {
		<-changed
		changed = server.Changes()
	}
}

// A disconnected device gets its terminal modes back, and a message in the
// secretary's language.
func TestDevices_DisconnectRestoresTerminal(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	for name, c := range map[string]struct {
		disconnect func(*secretary, *devices.Server)
		mayReturn  bool
	}{
		"one":   {func(_ *secretary, server *devices.Server) { server.Dismiss(server.Guests()[0]) }, false},
		"all":   {func(s *secretary, _ *devices.Server) { s.press("ctrl+w", "enter") }, false},
		"leave": {func(s *secretary, _ *devices.Server) { s.pickFromList("f2", "danh sach hoi nghi") }, true},
		"quit":  {func(_ *secretary, server *devices.Server) { <-server.Close() }, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, server, teller := startCountWithTeller(t, "3")
			code := teller.reconnectCode()
			c.disconnect(s, server)
			teller.Want("Thư ký đã ngắt máy này.")
			_ = teller.conn.Wait()
			shown, modes := teller.Screen(), teller.ChangedSettings()
			if len(modes) > 0 || strings.Contains(shown, "phiếu số 1") {
				t.Errorf("the terminal was not restored; changed modes %q:\n%s", modes, shown)
			} else if strings.Contains(shown, "vào bằng mã "+code) != c.mayReturn {
				t.Errorf("want reconnection code shown = %v:\n%s", c.mayReturn, shown)
			}
		})
	}
}

// After a crash, a teller reconnects with the code on their screen, and the
// room page keeps its path.
func TestDevices_ReconnectAfterRestart(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	s := newSecretary(t, 14, 0)
	s.hostKeyFile = filepath.Join(t.TempDir(), "key")
	server := s.startSharing()
	s.openElection("3")
	teller := s.admitDevice(server, meeting.CountSeat, "Lan")
	teller.Want("phiếu số 1")
	teller.typeKeys("1")
	teller.Want("đã chọn 1")
	s.awaitDraft("seat/teller/lan/line", "1")
	code, page := teller.reconnectCode(), server.PageURL()
	s.press("1")
	var copied bytes.Buffer
	if err := s.store.Backup(&copied); err != nil || bytes.Contains(copied.Bytes(), []byte(code)) {
		t.Errorf("the backup failed or contains the code: %v", err)
	}
	restarted := s.crashAndRestart()
	restarted.hostKeyFile = s.hostKeyFile
	server.Close()
	server = restarted.startDeviceServer(backup.NewKeeper(restarted.store), nil)
	_, oldAddress, _ := strings.Cut(page, "/127")
	if oldPath := oldAddress[strings.LastIndex(oldAddress, "/"):]; !strings.HasSuffix(server.PageURL(), oldPath) {
		t.Errorf("the page has moved from %s to %s", page, server.PageURL())
	}
	teller = restarted.connectDevice(server, code)
	teller.Want("đã chọn 1")
}
