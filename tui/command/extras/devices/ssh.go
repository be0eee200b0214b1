package devices

import (
	"context"
	"net"
	"slices"
	"strings"
	"time"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"
	"charm.land/ssh"
	"charm.land/wish/v2"
	"charm.land/wish/v2/bubbletea"
	"github.com/charmbracelet/colorprofile"

	gossh "golang.org/x/crypto/ssh"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/terminal"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

const (
	typing  = 2 * time.Minute // of the code
	idle    = 5 * time.Minute // a link that asks for no seat
	penalty = time.Second     // for a wrong code
)

// The largest terminal that is drawn for, and the longest name of a user that is shown: a device may claim to have any.
const maxWidth, maxHeight, longestUser = 400, 150, 32

// seats makes the server of the seats, and says by what devices know it.
func (s *Server) seats() (*ssh.Server, string, error) {
	srv, err := wish.NewServer(wish.WithHostKeyPath(s.opts.Key), wish.WithIdleTimeout(idle),
		wish.WithKeyboardInteractiveAuth(s.ask))
	if err != nil {
		return nil, "", err
	}
	srv.Handler, srv.HandshakeTimeout = s.seat, typing
	srv.ConnCallback = func(_ ssh.Context, conn net.Conn) net.Conn {
		return &greeted{Conn: conn, late: time.AfterFunc(s.greeting, func() { _ = conn.Close() })}
	}
	srv.ChannelHandlers = map[string]ssh.ChannelHandler{"session": first}
	return srv, gossh.FingerprintSHA256(srv.HostSigners[0].PublicKey()), nil
}

// Command is what is typed at another device to come to a seat, and how that knows this one.
func (s *Server) Command() (command, print string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open == nil {
		return "", ""
	}
	_, port, _ := net.SplitHostPort(s.open.door.Addr().String())
	return "ssh -p " + port + " " + s.open.host.String(), s.open.print
}

// What is known of a link: who enters by it, and that a code was wrong.
type (
	guestKey struct{}
	wrongKey struct{}
)

// ask asks a device for its code.
func (s *Server) ask(ctx ssh.Context, ask gossh.KeyboardInteractiveChallenge) bool {
	said := ""
	if ctx.Value(wrongKey{}) != nil {
		said = s.t(text.RemoteWrong)
	}
	answers, err := ask("", said, []string{s.t(text.RemoteCode)}, []bool{true})
	if err != nil || len(answers) != 1 {
		return false
	}
	g := s.enter(answers[0], hostOf(ctx.RemoteAddr().String()))
	if g == nil {
		ctx.SetValue(wrongKey{}, true)
		select {
		case <-time.After(penalty):
		case <-ctx.Done():
		}
		return false
	}
	ctx.SetValue(guestKey{}, g)
	return true
}

func (s *Server) t(w lang.Text) string { return w.In(s.opts.Page.Lang) }

type firstKey struct{}

// first lets a link have one session.
func first(srv *ssh.Server, conn *gossh.ServerConn, session gossh.NewChannel, ctx ssh.Context) {
	ctx.Lock()
	another := ctx.Value(firstKey{}) != nil
	ctx.SetValue(firstKey{}, true)
	ctx.Unlock()
	if another {
		_ = session.Reject(gossh.Prohibited, "a link has one seat")
		return
	}
	ssh.DefaultSessionHandler(srv, conn, plain{session}, ctx)
}

// plain is a session for a terminal and nothing else.
type plain struct{ gossh.NewChannel }

// The most that a device may say of itself: the library keeps all of it.
const mostVariables, longestVariable = 64, 1 << 10

func (p plain) Accept() (gossh.Channel, <-chan *gossh.Request, error) {
	channel, all, err := p.NewChannel.Accept()
	if err != nil {
		return nil, nil, err
	}
	asked := make(chan *gossh.Request)
	go func() {
		defer close(asked)
		variables := 0
		for r := range all {
			fits := r.Type == "pty-req" || r.Type == "window-change" || r.Type == "shell"
			if r.Type == "env" && variables < mostVariables && len(r.Payload) <= longestVariable {
				variables++
				fits = true
			}
			if fits {
				asked <- r
			} else {
				_ = r.Reply(false, nil)
			}
		}
	}()
	return channel, asked, nil
}

// link is a device's way to its seat.
type link struct {
	gossh.Conn
	over context.Context // done as soon as the device is to go
	end  context.CancelFunc
	back string // the code for another time; empty where there is none
}

// parting is how long a device has to leave its terminal as it was, before its link is cut.
const parting = time.Second

// part sends the device away, and says with what code it may come back. The server is locked.
func (l *link) part(back string) {
	l.back = back
	l.end()
	time.AfterFunc(parting, func() { _ = l.Close() })
}

// probe asks the device now and then whether it is there, and cuts the link where no answer comes. What is drawn for a seat keeps its link
// from being idle, and TCP tries for a quarter of an hour.
func (l *link) probe(patience time.Duration) {
	for {
		select {
		case <-time.After(patience / 4):
		case <-l.over.Done():
			return
		}
		late := time.AfterFunc(patience, func() { _ = l.Close() })
		_, _, _ = l.SendRequest("keepalive@openssh.com", true, nil) // a refusal is an answer too
		late.Stop()
	}
}

// seat has a device work at its seat, once the secretary has let it in. One that was there before, and lost its link, goes on.
func (s *Server) seat(session ssh.Session) {
	g, _ := session.Context().Value(guestKey{}).(*Guest)
	conn, _ := session.Context().Value(ssh.ContextKeyConn).(gossh.Conn)
	pty, sizes, terminalThere := session.Pty()
	if g == nil || !terminalThere {
		wish.Println(session, s.t(text.RemoteRefused))
		return
	}
	over, end := context.WithCancel(session.Context())
	defer end()
	l := &link{Conn: conn, over: over, end: end}
	go l.probe(s.answer)
	environment := append(session.Environ(), "TERM="+pty.Term)
	options := append(bubbletea.MakeOptions(session),
		tea.WithColorProfile(colorprofile.Env(environment)), tea.WithoutSignalHandler(), tea.WithFilter(filter),
		tea.WithWindowSize(min(pty.Window.Width, maxWidth), min(pty.Window.Height, maxHeight)))
	resized := newest(sizes)
	defer s.left(g, l)
	if !s.admit(g, session, l) {
		wish.Println(session, s.t(text.RemoteRefused))
		return
	}
	s.mu.Lock()
	guest, id := *g, ""
	if s.open != nil {
		id = s.open.id
	}
	s.mu.Unlock()
	model, err := s.opts.Work(over, id, guest)
	if err != nil {
		wish.Println(session, text.Explain(s.opts.Page.Lang, err))
		return
	}
	typed := &input{chunks: make(chan []byte, 256)}
	go typed.take(over, session, time.Now)
	program := terminal.NewProgram(model, append(options, tea.WithInput(typed))...)
	go func() {
		defer func() { program.Send(tea.Quit()) }()
		for {
			select {
			case size, there := <-resized:
				if !there { // the link may stay without its terminal
					return
				}
				program.Send(tea.WindowSizeMsg{Width: size.Width, Height: size.Height})
			case <-over.Done():
				return
			}
		}
	}()
	_, _ = program.Run() // a fault ends it alone
	if over.Err() != nil {
		wish.Println(session, s.t(text.RemoteParted))
		s.mu.Lock()
		back := l.back // the device may have gone by itself as it was sent away
		s.mu.Unlock()
		if back != "" {
			wish.Println(session, s.t(text.RemoteReturn.With(back)))
		}
	}
}

// newest passes on the last size of a terminal until that closes. A link stands still while a size waits for somebody to take it,
// and does not even notice that it was cut.
func newest(sizes <-chan ssh.Window) <-chan ssh.Window {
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

// filter keeps a device from having more drawn than a terminal has or pasting more than it may, and the program from being suspended.
func filter(_ tea.Model, msg tea.Msg) tea.Msg {
	switch msg := msg.(type) {
	case tea.SuspendMsg:
		return tea.ResumeMsg{}
	case tea.PasteMsg:
		if len(msg.Content) > mostInput || strings.HasSuffix(msg.Content, tooMuch) {
			return request.Error{Err: text.ErrTooMuch}
		}
	case tea.WindowSizeMsg:
		return tea.WindowSizeMsg{Width: min(msg.Width, maxWidth), Height: min(msg.Height, maxHeight)}
	}
	return msg
}

// admit waits for the secretary's word, where she has not given it to this device before.
func (s *Server) admit(g *Guest, session ssh.Session, l *link) bool {
	host := hostOf(session.RemoteAddr().String())
	s.mu.Lock()
	if !slices.Contains(s.guests, g) || g.door != nil { // dismissed since the code was typed, or another waits already
		s.mu.Unlock()
		return false
	}
	g.From = widget.Truncate(name.Normalize(session.User()), longestUser) + ", " + host
	known := g.known == host && g.link == nil // nobody takes a seat from who sits there unless she says so
	if known {
		g.link = l
	} else {
		g.door, g.Here, g.let = l, Waiting, make(chan struct{})
	}
	let := g.let
	s.tell()
	s.mu.Unlock()
	if !known {
		wish.Println(session, s.t(text.RemoteWait))
		select {
		case <-let:
		case <-l.over.Done():
			return false
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if g.door == l {
		if g.link != nil {
			g.link.part("")
		}
		g.link, g.door = l, nil
	}
	if g.link != l {
		return false
	}
	g.Here, g.known, g.until = Present, host, time.Time{} // the code is for a cut link now
	s.tell()
	return true
}
