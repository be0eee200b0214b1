package walktest_test

import (
	"fmt"
	"net"
	"path/filepath"
	"strings"

	"golang.org/x/crypto/ssh"

	"thuky/data"
	"thuky/data/backup"
	"thuky/data/fixture"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui"
	"thuky/tui/command/extras/devices"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
)

func init() {
	manage, enter := giving(text.RemoteName), pressing("enter")
	listen := inTurn(manage, enter, pressing("esc"))
	askForGuest := inTurn(listen, manage, pressing("down", "enter"))
	invite := inTurn(askForGuest, pressing("ctrl+u", guestName, "enter"))
	openGuest := inTurn(invite, pressing("esc"), manage, pressing(guestName, "enter"))

	fill := func(s *story.Story, server *devices.Server) {
		listen(s)
		for n, err := 0, error(nil); err == nil; n++ {
			_, err = server.Invite(meeting.ObserverSeat, fmt.Sprint("Khách ", n))
		}
		inTurn(manage, pressing("down", "enter", "ctrl+u", guestName, "enter"))(s)
	}
	connect := func(s *story.Story, server *devices.Server) {
		invite(s)
		connectGuest(s, server)
	}

	extraErrands = append(extraErrands,
		deviceErrand("addressPicker", manage),
		deviceErrand("webPageDialog", manage, enter),
		deviceErrand("devicesMenu", listen, manage),
		deviceErrand("confirmDismissAll", listen, giving(text.RemoteEnd)),
		deviceErrand("inviteForm", askForGuest),
		deviceErrand("invitationDialog", invite),
		deviceErrand("guestDialog", openGuest),
		deviceErrand("guestDialog", openGuest, pressing("down", "enter")),
		errand("devices.invite", story.Begun(5, 5), func(s *story.Story) { fill(s, restartWithServer(s)) }),
		errand("devices.admissionDialog", story.Begun(5, 5), func(s *story.Story) { connect(s, restartWithServer(s)) }),
	)
}

const guestName = "Bùi Văn Mẫu"

// deviceErrand is like [errand], for a function of package devices.
func deviceErrand(function string, actions ...action) scenario {
	start := func(s *story.Story) { restartWithServer(s) }
	return errand("devices."+function, story.Begun(5, 5), start, inTurn(actions...))
}

// restartWithServer restarts the program with a server for other devices, which can listen only on the
// loopback address. The server has an empty database, because no device gets as far as the meeting.
func restartWithServer(s *story.Story) *devices.Server {
	folder := s.T.TempDir()
	db, err := store.Open(filepath.Join(folder, "thuky.db"))
	fixture.Must(s.T, err)

	opts := tui.Options{Now: s.Now, Peers: &storytest.PeerBackend{Backend: s.Backend}}
	server := devices.Serve(data.Backend{Keeper: backup.NewKeeper(db)}, &opts, filepath.Join(folder, "key"))
	server.StayOnLoopback()
	s.T.Cleanup(func() {
		<-server.Close()
		fixture.Must(s.T, db.Close())
	})

	s.Outside = []string{"watchGuests"}
	s.Restart(func(o *tui.Options) { o.Devices = opts.Devices })
	return server
}

// connectGuest connects the only guest of server, and waits for the question whether to admit them.
func connectGuest(s *story.Story, server *devices.Server) {
	command, fingerprint := server.SSHCommand()
	words, code := strings.Fields(command), server.Guests()[0].Code
	client, err := ssh.Dial("tcp", net.JoinHostPort(words[3], words[2]), &ssh.ClientConfig{
		User: "guest",
		HostKeyCallback: func(_ string, _ net.Addr, key ssh.PublicKey) error {
			if ssh.FingerprintSHA256(key) != fingerprint {
				return fmt.Errorf("the host key is not %s", fingerprint)
			}
			return nil
		},
		Auth: []ssh.AuthMethod{ssh.KeyboardInteractive(func(_, _ string, prompts []string, _ []bool) ([]string, error) {
			return []string{code}[:len(prompts)], nil
		})},
	})
	fixture.Must(s.T, err)
	s.T.Cleanup(func() { _ = client.Close() })

	session, err := client.NewSession()
	fixture.Must(s.T, err)
	_, err = session.StdinPipe() // or the session would end with its input
	fixture.Must(s.T, err)
	fixture.Must(s.T, session.RequestPty("xterm", 24, 80, nil))
	fixture.Must(s.T, session.Shell())
	s.Await("[ F4 " + name.Capitalise(s.App.Controls().Frame().T(text.GuestLetIn)))
}
