package command

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/crypto/ssh"

	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/command/extras/devices"
	"thuky/tui/internal/text"
)

// happens has somebody record something, as at another device.
func (s *secretary) happens(seat string, bodies ...meeting.Body) {
	s.t.Helper()
	for _, b := range bodies {
		s.clock.Add(1)
		e, err := s.meeting().Decide(b, s.now(), s.now(), seat)
		if err == nil {
			err = s.store.Append(demo.ID, e)
		}
		if err != nil {
			s.t.Fatalf("%s: %v", b.Kind(), err)
		}
	}
}

// issued brings the meeting to a ballot of which so many papers were given out.
func (s *secretary) issued(papers string) {
	s.t.Helper()
	s.press("f4", "f4", "4")
	s.nominate("dan su", "")
	s.nominate("ke hoach", "")
	s.press("space", "5", "enter", "enter")
	s.issue(papers)
}

// counted is a secretary whose ballot papers are out, so many of them, with a teller at another device.
func counted(t *testing.T, papers string) (s *secretary, server *devices.Server, teller *device) {
	t.Helper()
	s = atTheTable(t, 14, 0)
	server = s.invites()
	s.issued(papers)
	teller = s.seat(server, meeting.CountSeat, "Lan")
	teller.Want("phiếu số 1")
	return s, server, teller
}

// A second ballot begins while a teller is in the middle of the first pile, which stays in hand.
func TestAnotherBallotLeavesThePileInHand(t *testing.T) {
	t.Parallel()
	s, _, teller := counted(t, "2")
	teller.types("1\r")
	teller.Want("phiếu số 2")
	rule := s.meeting().Titles[0].Rule
	s.happens("secretary", meeting.TitleAdded{NewTitle: meeting.NewTitle{ID: "t-x", Name: "Giấy khen", Rule: rule}})
	for i, u := range s.meeting().Units[:2] {
		s.happens("secretary", meeting.Nominated{
			Title: "t-x", NewNominee: meeting.NewNominee{ID: []meeting.ID{"n-x", "n-y"}[i], Unit: u.ID},
		})
	}
	s.happens("secretary", meeting.NominationsClosed{Title: "t-x"}, meeting.RoundOpened{ID: "r-x", Title: "t-x"},
		meeting.PapersIssued{Round: "r-x", Issued: 3})
	teller.Want("phát ra: Giấy khen")
	teller.types("2\r")
	teller.Want("Đã nhập đủ 2 phiếu")
	teller.types("\r")
	teller.Want("phiếu số 1") // of the other
	if m := s.meeting(); len(m.Rounds[0].Papers) != 2 || len(m.Round("r-x").Papers) != 0 {
		t.Errorf("%d papers are in the first pile, %d in the second", len(m.Rounds[0].Papers),
			len(m.Round("r-x").Papers))
	}
}

// Before a result is declared she is told to ask the teller, and what is corrected in that moment is in it.
func TestAResultWaitsForTheTellersCorrection(t *testing.T) {
	t.Parallel()
	s, _, teller := counted(t, "2")
	teller.types("1\r")
	teller.Want("phiếu số 2")
	teller.types("1\r")
	teller.Want("Đã nhập đủ 2 phiếu")
	teller.types("\x1b[5~2") // back to the last, where the second name is marked too
	teller.Want("đã chọn 2")
	s.term.Await("F4  Công bố kết quả")
	s.press("f4", "f4")
	s.term.Want("hỏi xem có đang sửa phiếu nào không")
	teller.types("\r")
	teller.Want("Sửa phiếu 2")
	teller.types("nham\x13")
	teller.Want("Đã nhập đủ 2 phiếu")
	s.press("enter")
	s.term.Want("Vừa có phiếu được nhập hoặc sửa ở máy khác")
	s.press("f4", "enter")
	r := s.meeting().Rounds[0]
	if r.State != meeting.Declared || r.Verdict.Names[0].Agree != 2 || r.Verdict.Names[1].Agree != 1 {
		t.Errorf("the result is %v: %+v\n%s", r.State, r.Verdict.Names, s.term.Screen())
	}
}

// While a teller enters the papers elsewhere no key of the secretary marks one, and digits lead to other screens.
func TestTheSecretarysKeysLeaveATellersPileAlone(t *testing.T) {
	t.Parallel()
	s, _, _ := counted(t, "3")
	s.term.Want("Lan nhập phiếu ở máy khác", "F4  Bắt đầu mục 2")
	s.press("1", "f4")
	if m := s.meeting(); len(m.Rounds[0].Papers) != 0 || m.RunningItem().ID != m.Items[1].ID {
		t.Errorf("%d papers were entered, and %s runs", len(m.Rounds[0].Papers), m.RunningItem().Name)
	}

	// What a device had on its way when all were sent away hinders nobody.
	s.press("ctrl+w", "enter")
	r := s.meeting().Rounds[0]
	s.happens("teller/lan", meeting.PaperSealed{Round: r.ID, Marks: tally.Marks{tally.Agree, tally.None}})
	s.press("5", "2", "enter")
	if r := s.meeting().Rounds[0]; len(r.Papers) != 2 {
		t.Errorf("%d papers are there\n%s", len(r.Papers), s.term.Screen())
	}
}

// All tellers are named, on the paper and before they are sent away; a slip of Ctrl+W sends nobody.
func TestAllTellersAreNamedAndStay(t *testing.T) {
	t.Parallel()
	s, server, _ := counted(t, "3")
	for _, who := range []string{"Nguyễn Thị Thí Dụ", "Trần Văn Giả Định"} {
		s.seat(server, meeting.CountSeat, who)
	}
	s.term.Await("Lan, Nguyễn Thị Thí Dụ, Trần Văn Giả Định nhập phiếu ở máy khác")
	s.press("ctrl+w")
	s.term.Want("gắt mọi máy khác?", "· Lan", "· Nguyễn Thị Thí Dụ", "· Trần Văn Giả Định")
	if s.press("ctrl+w", "f4", "esc"); len(server.Guests()) != 3 {
		t.Errorf("there are left %+v", server.Guests())
	}
}

// The way in says how ssh forgets another computer at this address, and she hears of a code that was mistyped.
func TestAWrongCodeIsTold(t *testing.T) {
	t.Parallel()
	s := atTheTable(t, 14, 0)
	command, _ := s.invites().Command()
	port := strings.Fields(command)[2]
	s.choose("f2", "moi may khac")
	s.press("down", "enter")
	s.fields("Lan")
	s.term.Want(`ssh-keygen -R "[127.0.0.1]:` + port + `"`)
	go func() { // it is refused a second later
		_, _ = ssh.Dial("tcp", "127.0.0.1:"+port, &ssh.ClientConfig{
			HostKeyCallback: ssh.InsecureIgnoreHostKey(), //nolint:gosec // the test's own
			Auth: []ssh.AuthMethod{ssh.KeyboardInteractive(func(_, _ string, asks []string, _ []bool) ([]string, error) {
				return []string{"1234"}[:len(asks)], nil
			})},
		})
	}()
	s.term.Await("Máy 127.0.0.1 vừa nhập sai mã. Số lần sai: 1.")
}

// Opening the hall's page makes no second machine of the one that there is.
func TestAPageIsNoMachine(t *testing.T) {
	t.Parallel()
	s := atTheTable(t, 14, 0)
	s.issued("3")
	s.press("1", "enter")
	s.invites()
	s.press("5", "2", "enter")
	if r := s.meeting().Rounds[0]; len(r.Papers) != 2 || r.Apart {
		t.Errorf("the papers are %+v", r)
	}
}

// Who helps takes back only what is theirs, and the secretary nothing of that, whether they are here or not.
func TestTheSecretaryTakesBackHerOwn(t *testing.T) {
	t.Parallel()
	s := atTheTable(t, 14, 0)
	s.issued("3")
	r := s.meeting().Rounds[0]
	s.press("1", "enter")
	s.happens("teller/lan", meeting.PaperSealed{Round: r.ID, Marks: tally.Marks{tally.Agree, tally.None}})
	again := s.killedAndStartedAgain()
	again.press("ctrl+z")
	if r := again.meeting().Rounds[0]; len(r.Papers) < 2 && r.Papers[0].Marks[1] == tally.None {
		t.Errorf("the papers are %+v", r.Papers)
	}
	if last := again.meeting().Trail(); last[len(last)-1].Event.Kind == "undone/1" {
		t.Error("the secretary took back what the teller did")
	}
}

// Nobody gets in any more once the meeting is over, is left, or goes on as a rehearsal.
func TestNobodyGetsInAfterTheMeeting(t *testing.T) {
	t.Parallel()
	for name, ends := range map[string]func(*secretary){
		"left":      func(s *secretary) { s.choose("f2", "danh sach hoi nghi") },
		"rehearsed": func(s *secretary) { s.choose("f2", "dien tap") },
		"closed": func(s *secretary) {
			s.press("f4", "f8", "enter")
			s.wait(5 * time.Minute)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := atTheTable(t, 14, 0)
			server := s.invites()
			if server.Address() == "" {
				t.Fatal("nobody gets in")
			}
			ends(s)
			if at := server.Address(); at != "" {
				t.Errorf("%s is open\n%s", at, s.term.Screen())
			}
		})
	}
}

// Somebody at the door takes no key that is meant for a vote.
func TestTheDoorWaitsForTheVote(t *testing.T) {
	t.Parallel()
	s := atTheTable(t, 14, 0)
	server := s.invites()
	s.press("f4", "f4", "f5")
	s.fields("Thông qua chương trình")
	s.typed("13")
	g, err := server.Invite(meeting.CountSeat, "Lan")
	if err != nil {
		t.Fatal(err)
	}
	changed := server.Changes()
	s.comes(server, g.Code)
	for server.Guests()[0].Here != devices.Waiting {
		<-changed
		changed = server.Changes()
	}
	s.press("f4")
	s.term.Want("Công bố kết quả?")
	s.press("enter")
	s.term.Await("F4  Cho Lan vào")
	if r := s.meeting().Rounds[0]; r.State != meeting.Declared || server.Guests()[0].Here != devices.Waiting {
		t.Errorf("the vote is %s, the door %+v", r.State, server.Guests()[0])
	}
	s.press("f4", "esc") // not now
	if strings.Contains(s.term.Screen(), "F4  Cho Lan vào") {
		t.Errorf("she is asked again at once\n%s", s.term.Screen())
	}
	s.press("f4")
	s.term.Await("F4  Cho Lan vào") // after the next step
	s.choose("f2", "moi may khac")
	s.term.Type("Lan")
	s.press("enter")
	s.term.Want(text.GuestLetIn[lang.Vietnamese])
	s.press("enter")
	for server.Guests()[0].Here != devices.Present {
		<-changed
		changed = server.Changes()
	}
}

// A device that is sent away has its terminal back as it was, and is told so in her language.
func TestADeviceThatIsSentAwayHasItsTerminalBack(t *testing.T) {
	t.Parallel()
	for name, way := range map[string]struct {
		sends func(*secretary, *devices.Server)
		back  bool
	}{
		"alone":      {func(_ *secretary, server *devices.Server) { server.Dismiss(server.Guests()[0]) }, false},
		"all":        {func(s *secretary, _ *devices.Server) { s.press("ctrl+w", "enter") }, false},
		"she leaves": {func(s *secretary, _ *devices.Server) { s.choose("f2", "danh sach hoi nghi") }, true},
		"she quits":  {func(_ *secretary, server *devices.Server) { <-server.Close() }, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s, server, teller := counted(t, "3")
			code := teller.code()
			way.sends(s, server)
			teller.Want("Thư ký đã ngắt máy này.")
			_ = teller.conn.Wait()
			if shown, left := teller.Screen(), teller.ChangedSettings(); len(left) > 0 || strings.Contains(shown, "phiếu số 1") {
				t.Errorf("the program is still there, and %q:\n%s", left, shown)
			} else if strings.Contains(shown, "vào bằng mã "+code) != way.back {
				t.Errorf("the way back is wrong: %s", shown)
			}
		})
	}
}

// The program is killed and started again: who was here comes back with the code on their screen, and the page is where it was.
func TestEverybodyComesBackAfterARestart(t *testing.T) {
	t.Parallel()
	s := atTheTable(t, 14, 0)
	s.key = filepath.Join(t.TempDir(), "key")
	server := s.invites()
	s.issued("3")
	teller := s.seat(server, meeting.CountSeat, "Lan")
	teller.Want("phiếu số 1")
	teller.types("1")
	teller.Want("đã chọn 1")
	back, page := teller.code(), server.Address()
	s.press("1")
	var copied bytes.Buffer
	if err := s.store.Backup(&copied); err != nil || bytes.Contains(copied.Bytes(), []byte(back)) {
		t.Errorf("the code is in a backup, or there is none: %v", err)
	}
	again := s.killedAndStartedAgain()
	again.key = s.key
	server.Close()
	server = again.couldInvite(backup.Keep(again.store), nil)
	if _, was, _ := strings.Cut(page, "/127"); !strings.HasSuffix(server.Address(), was[strings.LastIndex(was, "/"):]) {
		t.Errorf("the page has gone from %s to %s", page, server.Address())
	}
	teller = again.comes(server, back)
	teller.Want("đã chọn 1")
}
