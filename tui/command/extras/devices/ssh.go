package devices

import (
	"context"
	"net"
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"
	"charm.land/ssh"
	"charm.land/wish/v2"
	"charm.land/wish/v2/bubbletea"
	"github.com/charmbracelet/colorprofile"
	gossh "golang.org/x/crypto/ssh"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/terminal"
)

const (
	handshakeTimeout = 2 * time.Minute // includes typing the code
	idleTimeout      = 5 * time.Minute // for a connection that opens no session
	wrongCodeDelay   = time.Second
)

// Limits on the terminal size and on the displayed user name, because a device
// can claim any values.
const maxWidth, maxHeight, maxUserWidth = 400, 150, 32

// newSSHServer returns the SSH server and the fingerprint of its host key.
func (s *Server) newSSHServer() (*ssh.Server, string, error) {
	srv, err := wish.NewServer(wish.WithHostKeyPath(s.opts.KeyFile), wish.WithIdleTimeout(idleTimeout),
		wish.WithKeyboardInteractiveAuth(s.authenticate))
	if err != nil {
		return nil, "", err
	}
	srv.Handler, srv.HandshakeTimeout = s.handleSession, handshakeTimeout
	srv.ConnCallback = func(_ ssh.Context, conn net.Conn) net.Conn {
		closeTimer := time.AfterFunc(s.greetingTimeout, func() { _ = conn.Close() })
		return &greetingConn{Conn: conn, closeTimer: closeTimer}
	}
	srv.ChannelHandlers = map[string]ssh.ChannelHandler{"session": handleSingleSession}
	return srv, gossh.FingerprintSHA256(srv.HostSigners[0].PublicKey()), nil
}

// SSHCommand returns the command that connects another device and the
// fingerprint of the host key. Both are empty if the server is not running.
func (s *Server) SSHCommand() (command, fingerprint string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.running == nil {
		return "", ""
	}
	_, port, _ := net.SplitHostPort(s.running.sshListener.Addr().String())
	return "ssh -p " + port + " " + s.running.host.String(), s.running.fingerprint
}

// Context keys of an SSH connection. One stores the authenticated guest, and
// the other whether the device has sent a wrong code.
type (
	guestKey     struct{}
	wrongCodeKey struct{}
)

// authenticate asks a device for its code and reports whether it is correct. It
// delays its answer to a wrong code.
func (s *Server) authenticate(ctx ssh.Context, challenge gossh.KeyboardInteractiveChallenge) bool {
	instruction := ""
	if ctx.Value(wrongCodeKey{}) != nil {
		instruction = s.translate(text.RemoteWrong)
	}
	answers, err := challenge("", instruction, []string{s.translate(text.RemoteCode)}, []bool{true})
	if err != nil || len(answers) != 1 {
		return false
	}
	g := s.redeemCode(answers[0], hostOf(ctx.RemoteAddr().String()))
	if g == nil {
		ctx.SetValue(wrongCodeKey{}, true)
		select {
		case <-time.After(wrongCodeDelay):
		case <-ctx.Done():
		}
		return false
	}
	ctx.SetValue(guestKey{}, g)
	return true
}

func (s *Server) translate(w lang.Text) string { return w.In(s.opts.Page.Lang) }

// sessionOpenedKey marks the context of a connection that has opened a session.
type sessionOpenedKey struct{}

// handleSingleSession accepts the first session of a connection and rejects any
// others.
func handleSingleSession(srv *ssh.Server, conn *gossh.ServerConn, session gossh.NewChannel, ctx ssh.Context) {
	ctx.Lock()
	another := ctx.Value(sessionOpenedKey{}) != nil
	ctx.SetValue(sessionOpenedKey{}, true)
	ctx.Unlock()
	if another {
		_ = session.Reject(gossh.Prohibited, "a link has one seat")
		return
	}
	ssh.DefaultSessionHandler(srv, conn, terminalOnlyChannel{session}, ctx)
}

// terminalOnlyChannel is a session channel that allows only the requests that
// an interactive terminal needs.
type terminalOnlyChannel struct{ gossh.NewChannel }

// Limits on the environment variables of a device, because the SSH library
// stores all that it receives.
const maxEnvVars, maxEnvBytes = 64, 1 << 10

func (p terminalOnlyChannel) Accept() (gossh.Channel, <-chan *gossh.Request, error) {
	channel, requests, err := p.NewChannel.Accept()
	if err != nil {
		return nil, nil, err
	}
	allowed := make(chan *gossh.Request)
	go func() {
		defer close(allowed)
		variables := 0
		for r := range requests {
			ok := r.Type == "pty-req" || r.Type == "window-change" || r.Type == "shell"
			if r.Type == "env" && variables < maxEnvVars && len(r.Payload) <= maxEnvBytes {
				variables++
				ok = true
			}
			if ok {
				allowed <- r
			} else {
				_ = r.Reply(false, nil)
			}
		}
	}()
	return channel, allowed, nil
}

// A deviceConn is the SSH connection of a guest's device.
type deviceConn struct {
	gossh.Conn
	ctx        context.Context // done once the device must disconnect
	cancel     context.CancelFunc
	returnCode string // the code for reconnecting; empty if it may not
}

// disconnectGrace is how long a device has to restore its terminal before its
// connection is closed.
const disconnectGrace = time.Second

// disconnect ends the device's session and closes the connection after
// disconnectGrace. A non-empty returnCode is shown to the guest for
// reconnecting. The caller must hold the server's lock.
func (c *deviceConn) disconnect(returnCode string) {
	c.returnCode = returnCode
	c.cancel()
	time.AfterFunc(disconnectGrace, func() { _ = c.Close() })
}

// keepAlive pings the device regularly and closes the connection if a reply
// takes longer than timeout. The idle timeout cannot detect a lost device,
// because drawing counts as activity, and TCP retries for a quarter of an hour.
func (c *deviceConn) keepAlive(timeout time.Duration) {
	for {
		select {
		case <-time.After(timeout / 4):
		case <-c.ctx.Done():
			return
		}
		closeTimer := time.AfterFunc(timeout, func() { _ = c.Close() })
		_, _, _ = c.SendRequest("keepalive@openssh.com", true, nil) // A refusal counts as a reply.
		closeTimer.Stop()
	}
}

// handleSession waits for the guest to be admitted and then runs their program
// in the session's terminal.
func (s *Server) handleSession(session ssh.Session) {
	g, _ := session.Context().Value(guestKey{}).(*Guest)
	conn, _ := session.Context().Value(ssh.ContextKeyConn).(gossh.Conn)
	pty, sizes, hasTerminal := session.Pty()
	if g == nil || !hasTerminal {
		wish.Println(session, s.translate(text.RemoteRefused))
		return
	}

	ctx, cancel := context.WithCancel(session.Context())
	defer cancel()
	device := &deviceConn{Conn: conn, ctx: ctx, cancel: cancel}
	go device.keepAlive(s.keepAliveTimeout)

	environment := append(session.Environ(), "TERM="+pty.Term)
	options := append(bubbletea.MakeOptions(session),
		tea.WithColorProfile(colorprofile.Env(environment)), tea.WithoutSignalHandler(), tea.WithFilter(filterMessage),
		tea.WithWindowSize(min(pty.Window.Width, maxWidth), min(pty.Window.Height, maxHeight)))
	resized := latestSizes(sizes)

	defer s.noteDisconnect(g, device)
	if !s.awaitAdmission(g, session, device) {
		wish.Println(session, s.translate(text.RemoteRefused))
		return
	}

	s.mu.Lock()
	guest, id := *g, ""
	if s.running != nil {
		id = s.running.meetingID
	}
	s.mu.Unlock()
	model, err := s.opts.NewModel(ctx, id, guest)
	if err != nil {
		wish.Println(session, text.Explain(s.opts.Page.Lang, err))
		return
	}

	typed := &limitedInput{chunks: make(chan []byte, 256)}
	go typed.readFrom(ctx, session, time.Now)
	program := terminal.NewProgram(model, append(options, tea.WithInput(typed))...)
	go func() {
		defer func() { program.Send(tea.Quit()) }()
		for {
			select {
			case size, ok := <-resized:
				if !ok { // The connection may outlive its terminal.
					return
				}
				program.Send(tea.WindowSizeMsg{Width: size.Width, Height: size.Height})
			case <-ctx.Done():
				return
			}
		}
	}()
	_, _ = program.Run() // A failure ends only this session.

	if ctx.Err() != nil {
		wish.Println(session, s.translate(text.RemoteParted))
		s.mu.Lock()
		returnCode := device.returnCode // Locked, because the device may have quit during disconnect.
		s.mu.Unlock()
		if returnCode != "" {
			wish.Println(session, s.translate(text.RemoteReturn.With(returnCode)))
		}
	}
}

// latestSizes forwards terminal size changes to a new channel until the input
// channel closes. If the receiver is slow, only the latest size is kept. This
// is needed because the SSH library blocks while a size is unread, and would
// not even notice a lost connection.
func latestSizes(sizes <-chan ssh.Window) <-chan ssh.Window {
	last := make(chan ssh.Window, 1)
	go func() {
		defer close(last)
		for size := range sizes {
			select {
			case <-last:
			default:
			}
			last <- size
		}
	}()
	return last
}

// filterMessage limits the window size and the length of a paste from a device,
// and stops the device from suspending the program.
func filterMessage(_ tea.Model, msg tea.Msg) tea.Msg {
	switch msg := msg.(type) {
	case tea.SuspendMsg:
		return tea.ResumeMsg{}
	case tea.PasteMsg:
		if len(msg.Content) > maxInputBytes || strings.HasSuffix(msg.Content, overflowMarker) {
			return request.Error{Err: text.ErrTooMuch}
		}
	case tea.WindowSizeMsg:
		return tea.WindowSizeMsg{Width: min(msg.Width, maxWidth), Height: min(msg.Height, maxHeight)}
	}
	return msg
}

// awaitAdmission waits for the secretary to admit a device of the guest g, and
// reports whether the device was admitted. A device that was admitted before
// reconnects without waiting.
func (s *Server) awaitAdmission(g *Guest, session ssh.Session, conn *deviceConn) bool {
	host := hostOf(session.RemoteAddr().String())
	s.mu.Lock()
	// The guest may have been dismissed since typing the code, or another of
	// their devices may be waiting.
	if !slices.Contains(s.guests, g) || g.waitingConn != nil {
		s.mu.Unlock()
		return false
	}

	g.Device = widget.Truncate(name.Normalize(session.User()), maxUserWidth) + ", " + host
	// Replacing a live connection always needs the secretary's approval.
	returning := g.admittedHost == host && g.conn == nil
	if returning {
		g.conn = conn
	} else {
		g.waitingConn, g.Presence, g.admitted = conn, Waiting, make(chan struct{})
	}
	admitted := g.admitted
	s.notifyChange()
	s.mu.Unlock()

	if !returning {
		wish.Println(session, s.translate(text.RemoteWait))
		select {
		case <-admitted:
		case <-conn.ctx.Done():
			return false
		}
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	if g.waitingConn == conn {
		if g.conn != nil {
			g.conn.disconnect("")
		}
		g.conn, g.waitingConn = conn, nil
	}
	if g.conn != conn {
		return false
	}
	g.Presence, g.admittedHost, g.codeExpiry = Present, host, time.Time{} // The code is now for reconnecting.
	s.notifyChange()
	return true
}
