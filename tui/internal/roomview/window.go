package roomview

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/terminal"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/widget"
)

// WindowOptions are what the command line decides for the hall's window.
type WindowOptions struct {
	Lang     lang.Lang // until the program says another
	KeepLang bool      // or also then
	Waits    string    // the file that is waited for, where the user has named one
	Theme    theme.Name
	Now      func() time.Time
	After    func(time.Duration, func(time.Time) tea.Msg) tea.Cmd
}

// Window is the hall's own window (thuky room): it shows the picture of the meeting that the running program holds, and takes no keys
// but those that close it.
type Window struct {
	terminal.Terminal
	feed     Feed
	opts     WindowOptions
	follower Follower
	turn     Turn
}

// NewWindow makes the hall's window.
func NewWindow(feed Feed, opts WindowOptions) *Window {
	return &Window{feed: feed, opts: opts, Terminal: terminal.New(opts.Theme)}
}

// RunWindow shows the hall's window on this terminal until it is closed.
func RunWindow(feed Feed, opts WindowOptions) error {
	opts.Now, opts.After = time.Now, tea.Tick
	return terminal.Run(NewWindow(feed, opts))
}

// Init begins to listen, and starts the clock.
func (w *Window) Init() tea.Cmd {
	return tea.Batch(w.listen(false), w.tick(), tea.RequestBackgroundColor)
}

type tickMsg struct{}

func (w *Window) listen(again bool) tea.Cmd {
	feed := w.feed
	return func() tea.Msg {
		n, err := feed(again)
		if err != nil {
			return tea.Quit()
		}
		return n
	}
}

func (w *Window) tick() tea.Cmd {
	if w.opts.After == nil {
		return nil
	}
	return w.opts.After(time.Second, func(time.Time) tea.Msg { return tickMsg{} })
}

// Update takes the news.
func (w *Window) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if cmd, done := w.Hear(msg); done {
		return w, cmd
	}
	switch msg := msg.(type) {
	case tickMsg:
		if s := w.follower.State(w.opts.Now()); Seated(s.M, s.Now) {
			terminal.StayAwake()
		}
		return w, w.tick()
	case News:
		again := w.follower.Learn(msg)
		s := w.follower.State(w.opts.Now())
		w.turn.To(s.M, s.Choice, w.opts.Now())
		return w, w.listen(again)
	case tea.KeyPressMsg:
		if key := msg.String(); key == "ctrl+c" || key == "ctrl+q" {
			return w, tea.Quit
		}
		return w, terminal.Repaint // somebody else may have written on the wall
	}
	return w, nil
}

func (w *Window) lang() lang.Lang {
	if w.opts.KeepLang {
		return w.opts.Lang
	}
	return w.follower.Lang(w.opts.Lang)
}

// Picture is what the window shows.
func (w *Window) Picture() Picture {
	p := w.follower.Picture(w.lang(), w.opts.Now())
	if p.State == "waiting" {
		p.Then = filled(append(p.Then, name.Normalize(w.opts.Waits))...)
	}
	return p
}

// View draws it.
func (w *Window) View() tea.View {
	return w.Show(widget.Block(Draw(w.In(w.lang()), w.Picture(), w.opts.Now().Sub(w.turn.Since)), w.W, w.H), nil)
}
