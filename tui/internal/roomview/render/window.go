package render

import (
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/terminal"
	"thuky/tui/internal/widget/theme"
)

// WindowOptions holds the command-line settings of a Window.
type WindowOptions struct {
	Lang        lang.Lang  // used until the main program sends its language
	KeepLang    bool       // ignore the main program's language
	AwaitedFile string     // shown while waiting, if the user named a file
	Theme       theme.Name // used until the main program sends the colours of its slides
	KeepTheme   bool       // ignore the main program's colours
	Slides      RendererOptions
	Now         func() time.Time
	After       func(time.Duration, func(time.Time) tea.Msg) tea.Cmd
}

// A Window is the Bubble Tea model of "thuky room". It shows the room view of
// the meeting that is open in the main program. Its only commands are
// [SwitchKey], the key for the test slide, and the keys that close it.
type Window struct {
	terminal.Terminal
	feed      roomview.Feed
	opts      WindowOptions
	follower  roomview.Follower
	pageTimer roomview.PageTimer
	slides    *Renderer
	err       error // from the renderer; shown for as long as the hint
	hintTicks int   // for how many more seconds the window names SwitchKey, or advises on the font
	isTesting bool  // the test slide is shown, until the next key
}

// testSlideKey shows the test slide in a Window. Nobody presses it while typing in the wrong window.
const testSlideKey = "ctrl+t"

// NewWindow returns a Window that shows the updates from feed.
func NewWindow(feed roomview.Feed, opts WindowOptions) *Window {
	return &Window{
		feed: feed, opts: opts, Terminal: terminal.New(opts.Theme),
		slides: NewRenderer(opts.Slides), hintTicks: hintTime,
	}
}

// hintTime is the number of seconds for which a Window names [SwitchKey] or advises on the
// font, after it opens and after each key or change of size.
const hintTime = 10

// RunWindow runs a Window on this terminal until it is closed.
func RunWindow(feed roomview.Feed, opts WindowOptions) error {
	opts.Now, opts.After = time.Now, tea.Tick
	return terminal.Run(NewWindow(feed, opts))
}

// Init starts reading the feed, starts the clock and asks about the terminal.
func (w *Window) Init() tea.Cmd {
	askForImages := w.slides.Init(w.NewFrame(w.lang()))
	return tea.Batch(w.readFeed(false), w.scheduleTick(), tea.RequestBackgroundColor, askForImages)
}

type tickMsg struct{}

func (w *Window) readFeed(resend bool) tea.Cmd {
	feed := w.feed
	return func() tea.Msg {
		item, err := feed(resend)
		if err != nil {
			return tea.Quit()
		}
		return item
	}
}

func (w *Window) scheduleTick() tea.Cmd {
	if w.opts.After == nil {
		return nil
	}
	return w.opts.After(time.Second, func(time.Time) tea.Msg { return tickMsg{} })
}

// Update handles feed items, clock ticks and keys.
func (w *Window) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	cmd := w.handle(msg)
	if w.opts.Slides.Pages == nil {
		return w, cmd
	}
	f := w.NewFrame(w.lang())
	return w, tea.Batch(cmd, w.slides.LoadPages(f.WithSize(f.W, max(0, f.H-1)), w.Picture())) // see slideKey.isAlone
}

func (w *Window) handle(msg tea.Msg) tea.Cmd {
	if size, ok := msg.(tea.WindowSizeMsg); ok && (size.Width != w.W || size.Height != w.H) {
		w.hintTicks = hintTime
	}
	if cmd, handled := w.HandleTerminalMsg(msg); handled {
		return cmd
	}
	if err := ErrorIn(msg); err != nil {
		w.err, w.hintTicks = err, hintTime
	}
	if cmd, handled := w.slides.Update(msg); handled {
		return cmd
	}

	switch msg := msg.(type) {
	case tickMsg:
		w.hintTicks = max(0, w.hintTicks-1)
		terminal.StayAwake()
		return w.scheduleTick()
	case roomview.FeedItem:
		artwork := w.follower.ViewState.ArtworkChosen
		resend := w.follower.Apply(msg)
		w.follower.UpdateTimer(&w.pageTimer, w.opts.Now())
		if artwork != w.follower.ViewState.ArtworkChosen {
			return tea.Batch(w.slides.LoadArtwork(), w.readFeed(resend))
		}
		return w.readFeed(resend)
	case tea.KeyPressMsg:
		if key := msg.String(); key == "ctrl+c" || key == "ctrl+q" {
			return tea.Quit
		}
		w.hintTicks = hintTime
		if msg.String() == SwitchKey && w.slides.CanUseRealType(w.NewFrame(w.lang())) {
			return w.slides.SwitchLetters()
		}
		w.isTesting = !w.isTesting && msg.String() == testSlideKey
		return terminal.Repaint // another program may have written to the terminal
	}
	return nil
}

func (w *Window) lang() lang.Lang {
	if w.opts.KeepLang {
		return w.opts.Lang
	}
	return w.follower.Lang(w.opts.Lang)
}

// Picture returns the picture that the window currently shows.
func (w *Window) Picture() roomview.Picture {
	p := w.follower.Picture(w.lang(), w.opts.Now())
	if w.isTesting {
		p = roomview.TestSlide(w.lang(), p.Colours)
	}
	if p.State == "waiting" {
		p.Details = roomview.NonBlank(append(p.Details, name.Normalize(w.opts.AwaitedFile))...)
	}
	if !w.opts.KeepTheme {
		p.Colours = w.follower.ViewState.Theme
	}
	return p
}

// View draws the current picture. If that panics, the window is blank until the slide changes.
func (w *Window) View() (view tea.View) {
	defer func() {
		if recover() != nil {
			view = w.NewView("", nil)
		}
	}()
	p, f := w.Picture(), w.NewFrame(w.lang())
	if w.hintTicks > 0 && w.slides.CanUseRealType(f) {
		p.Footer.CoveredHint = "Tab: " + f.T(w.slides.SwitchLabel(f))
	}

	advice := w.adviceLines(f)
	slide := w.slides.Draw(f.WithSize(f.W, max(0, f.H-len(advice))), p, w.opts.Now().Sub(w.pageTimer.Since))
	slide.Lines = slices.Concat(slide.Lines, advice)
	if w.err != nil && w.hintTicks > 0 {
		message := append(widget.Wrap(text.Explain(f, w.err), max(1, f.W)), p.Footer.CoveredHint)
		slide = slide.above(max(0, f.H-len(message)))
		slide.Lines = slices.Concat(slide.Lines, message)
	}

	view = w.slides.WithImages(w.NewView(widget.FitBlock(slide.Lines, w.W, w.H), nil), slide.Images)
	view.BackgroundColor = w.Theme.ForSlides(p.Colours).Background // also colours the window's margins
	return view
}

// adviceLines returns the advice on the font, which appears below a slide without images. It returns nil
// once its time is up, except below the test slide.
func (w *Window) adviceLines(f widget.Frame) []string {
	hasChosenBlockLetters := w.slides.CanUseRealType(f) && !w.slides.UsesRealType(f)
	isPlain := w.slides.LacksRealType(f) || hasChosenBlockLetters
	if (w.hintTicks == 0 && !w.isTesting) || !isPlain {
		return nil
	}
	return widget.Indent(widget.Wrap(w.slides.fontAdvice(f)+" "+f.T(text.TestSlideKey), max(1, f.W-2)), 1)
}
