// Package testcard implements "thuky check-screen", a test card for checking
// before a meeting that a projector is legible from the back of the room.
//
// [Run] shows a [Card] on the terminal. Of the UI packages it may import
// roomview, render, terminal, text, theme and widget.
package testcard

import (
	"io"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"
	uv "github.com/charmbracelet/ultraviolet"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/terminal"
	"thuky/tui/internal/widget/theme"
)

// A Card is the Bubble Tea model of the test card. Its keys cycle through the
// themes, and turn to the test slide.
type Card struct {
	lang       lang.Lang
	themes     []theme.Name
	themeIndex int // index of the current theme
	now        func() time.Time

	slides         *render.Renderer
	showsSlide     bool // the test slide replaces the card
	askedForImages bool
	slidesErr      error // from saving the choice of letters

	terminal.Terminal
	out        io.Writer       // the terminal's output
	probeSent  time.Time       // when the last latency probe was sent
	roundTrips []time.Duration // round-trip time of each probe
}

// probeCount is the number of latency probes to send. A single one may be slow
// by chance.
const probeCount = 5

// New returns a Card that starts with the given theme. out must write to the
// terminal that shows the card.
func New(lang lang.Lang, first theme.Name, slides render.RendererOptions, now func() time.Time, out io.Writer) *Card {
	c := &Card{lang: lang, now: now, Terminal: terminal.New(first), themes: []theme.Name{first}, out: out}
	c.slides = render.NewRenderer(slides)
	for _, n := range append(theme.Names(), theme.Ceremony) {
		if n != first {
			c.themes = append(c.themes, n)
		}
	}
	return c
}

// Run shows the test card on this terminal until it is closed.
func Run(lang lang.Lang, first theme.Name, slides render.RendererOptions) error {
	return terminal.Run(New(lang, first, slides, time.Now, os.Stdout))
}

// Init requests the terminal's background colour and starts measuring its
// latency.
func (c *Card) Init() tea.Cmd { return tea.Batch(tea.RequestBackgroundColor, c.sendProbe()) }

// sendProbe sends a query that every terminal answers. The round trip is a
// lower bound on the delay before a key press is seen. The query is written
// directly, because Bubble Tea would hold it until the next frame and add its
// own delay.
func (c *Card) sendProbe() tea.Cmd {
	c.probeSent = c.now()
	return func() tea.Msg {
		_, _ = io.WriteString(c.out, ansi.RequestPrimaryDeviceAttributes) // after a failure the card keeps waiting
		return nil
	}
}

// recordProbeReply records the round-trip time of a probe, and sends another
// until there are enough. It then asks whether the terminal shows images, which
// it could not do earlier because the answer looks like that to a probe.
func (c *Card) recordProbeReply() tea.Cmd {
	if len(c.roundTrips) == probeCount {
		return nil
	}
	c.roundTrips = append(c.roundTrips, c.now().Sub(c.probeSent))
	switch {
	case len(c.roundTrips) < probeCount:
		return c.sendProbe()
	case c.askedForImages:
		return nil
	}
	c.askedForImages = true
	return c.slides.Init(c.NewFrame(c.lang))
}

// medianLatency returns the median round-trip time of the probes.
func (c *Card) medianLatency() time.Duration {
	sorted := slices.Sorted(slices.Values(c.roundTrips))
	return sorted[len(sorted)/2]
}

// Update handles probe replies and the card's keys.
func (c *Card) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if cmd, handled := c.HandleTerminalMsg(msg); handled {
		return c, cmd
	}
	if err := render.ErrorIn(msg); err != nil {
		c.slidesErr = err
	}
	if cmd, handled := c.slides.Update(msg); handled {
		return c, cmd
	}

	switch msg := msg.(type) {
	case uv.PrimaryDeviceAttributesEvent:
		return c, c.recordProbeReply()
	case tea.KeyPressMsg:
		switch msg.String() {
		case "esc", "ctrl+c", "ctrl+q":
			return c, tea.Quit
		case "space", "right", "down", "enter":
			return c, c.cycleTheme(1)
		case "left", "up":
			return c, c.cycleTheme(-1)
		case "pgdown", "pgup":
			c.showsSlide = !c.showsSlide
		case render.SwitchKey:
			if c.showsSlide && c.slides.CanUseRealType(c.NewFrame(c.lang)) {
				c.slidesErr = nil
				return c, c.slides.SwitchLetters()
			}
		}
	}
	return c, nil
}

// cycleTheme moves forwards or backwards through the themes by the given number
// of places, and measures the terminal's latency again.
func (c *Card) cycleTheme(step int) tea.Cmd {
	c.themeIndex = (c.themeIndex + step + len(c.themes)) % len(c.themes)
	c.SetTheme(c.themes[c.themeIndex])
	if len(c.roundTrips) < probeCount { // a measurement is already in progress
		return nil
	}
	c.roundTrips = nil
	return c.sendProbe()
}

// View draws the card, with a margin if the window is large enough.
func (c *Card) View() tea.View {
	f := c.NewFrame(c.lang)
	if c.showsSlide {
		return c.slideView(f)
	}
	margin := max(0, (f.W-80)/20)
	lines := c.draw(f.WithSize(f.W-2*margin, f.H-min(margin, 1)))
	for i := range lines {
		lines[i] = strings.Repeat(" ", margin) + lines[i]
	}
	return c.NewView(widget.FitBlock(append(make([]string, min(margin, 1)), lines...), c.W, c.H), nil)
}

// slideView draws the test slide above a few lines of advice. They are ordinary
// text, so they are legible even if the terminal fails to show images.
func (c *Card) slideView(f widget.Frame) tea.View {
	advice := c.slides.Advice(f)
	if c.slidesErr != nil {
		advice = text.Explain(f, c.slidesErr)
	}
	notes := widget.StyleLines(f.Theme.Text, widget.Wrap(advice, max(1, f.W-2)))
	notes = widget.Indent(append(notes, f.Theme.Dim.Render(f.T(text.CardSlideKeys))), 1)
	rows := max(0, f.H-len(notes))
	slide := c.slides.DrawAbove(f.WithSize(f.W, rows), roomview.TestSlide(c.lang, ""), 0, rows)
	view := c.NewView(widget.FitBlock(slices.Concat(slide.Lines, notes), f.W, f.H), nil)
	return c.slides.WithImages(view, slide.Images)
}

func (c *Card) draw(f widget.Frame) []string {
	t := f.Theme
	title := t.Title.Render(f.T(text.CardTitle)) + "  " + t.Dim.Render(f.T(text.CardKeys))
	top := append([]string{title}, c.terminalReport(f)...)
	parts := []struct {
		label lang.Text
		lines []string
	}{{text.CardLetters, sampleLetters(f)}, {text.CardBars, sampleBars(f, 1)}, {text.CardColours, c.sampleStyles(f)}}
	const minSampleHeight = 6 // for the sample of large letters
	minHeight := len(top) + 1 + minSampleHeight
	for _, p := range parts {
		minHeight += 1 + len(p.lines)
	}
	var gap []string // a blank line before each part, if there is space
	if minHeight+len(parts)+1 <= f.H {
		gap, minHeight = []string{""}, minHeight+len(parts)+1
	}
	if thick := sampleBars(f, 2); minHeight+len(thick)-len(parts[1].lines) <= f.H {
		parts[1].lines = thick
	}
	lines := top
	for _, p := range parts {
		lines = append(append(append(lines, gap...), widget.Divider(f, f.T(p.label))), p.lines...)
	}
	lines = append(append(lines, gap...), widget.Divider(f, f.T(text.CardRoom)))
	sample := roomview.Picture{State: "decided", Names: []string{f.T(text.CardSample)}}
	return append(lines, render.Draw(f.WithSize(f.W, max(0, f.H-len(lines))+1), sample, 0)...)
}

// sampleBars draws bars of several lengths, each height lines high, without
// their empty parts.
func sampleBars(f widget.Frame, height int) []string {
	var out []string
	for i, n := range []int{1, 4, 9, 13} {
		bar := f.Theme.Bar.Render(strings.TrimRight(widget.ThickBar(n, 13, max(1, f.W-8)), "·"))
		if i > 0 {
			out = append(out, make([]string, height-1)...)
		}
		out = append(out, widget.FitRight(strconv.Itoa(n), 3)+" "+bar)
		for range height - 1 {
			out = append(out, "    "+bar)
		}
	}
	return out
}

// terminalReport describes the terminal: its size and whether that is enough,
// its colours and its latency.
func (c *Card) terminalReport(f widget.Frame) []string {
	t := f.Theme
	enough, style := f.T(text.CardGood), t.Good
	if c.W < terminal.MinWidth || c.H < terminal.MinHeight {
		enough, style = f.T(text.CardTooSmall, terminal.MinWidth, terminal.MinHeight), t.Bad
	}

	latency, speed := f.T(text.CardWaiting), t.Dim
	if len(c.roundTrips) == probeCount {
		ms := float64(c.medianLatency().Microseconds()) / 1000
		latency, speed = f.T(text.CardLatency, text.FormatDecimal(f.Lang, ms)), t.Good
		if c.medianLatency() > 100*time.Millisecond {
			latency, speed = latency+" "+f.T(text.CardSlow), t.Warn
		}
	}

	colours := map[theme.Depth]lang.Text{
		theme.TrueColour: text.CardFull,
		theme.Colours256: text.CardIndexed,
		theme.Colours16:  text.CardSixteen,
		theme.NoColour:   text.CardNone,
	}[c.Depth]

	var out []string
	for _, l := range []struct {
		style theme.Style
		s     string
	}{
		{style, f.T(text.CardSize, c.W, c.H) + enough},
		{t.Text, f.T(text.CardTheme, c.themeLabel(f)) + " · " + f.T(colours) + c.contrastLabel(f)},
		{speed, latency},
	} {
		out = append(out, widget.StyleLines(l.style, widget.Wrap(l.s, f.W))...)
	}
	return out
}

// themeLabel returns the name of the theme. For Auto it names the theme that
// suits the background.
func (c *Card) themeLabel(f widget.Frame) string {
	if resolved := c.ThemeName.Resolve(c.DarkBackground); resolved != c.ThemeName {
		return f.T(text.CardBecame, theme.Labels[resolved])
	}
	return f.T(theme.Labels[c.ThemeName])
}

// contrastLabel returns the theme's lowest contrast ratio as text, or a note if
// the terminal defines the colours.
func (c *Card) contrastLabel(f widget.Frame) string {
	switch ratio := theme.LowestContrast(c.ThemeName, c.DarkBackground, c.Depth); {
	case ratio > 0:
		return " · " + f.T(text.CardContrast, text.FormatDecimal(f.Lang, ratio))
	case c.Depth == theme.Colours16:
		return " · " + f.T(text.CardOwnColours)
	}
	return ""
}

// sampleLetters draws all Vietnamese letters above a row of digits, to show
// whether each letter takes exactly one cell.
func sampleLetters(f widget.Frame) []string {
	const all = "aàảãáạăằẳẵắặâầẩẫấậeèẻẽéẹêềểễếệiìỉĩíịoòỏõóọôồổỗốộơờởỡớợuùủũúụưừửữứựyỳỷỹýỵđ"
	rows := [][]rune{[]rune(strings.ToUpper(all)), []rune(all), nil}
	for i := range rows[0] {
		rows[2] = append(rows[2], rune('0'+(i+1)%10))
	}
	var out []string
	for from := 0; from < len(rows[0]); from += max(1, f.W) {
		for _, r := range rows {
			out = append(out, f.Theme.Strong.Render(string(r[from:min(len(r), from+max(1, f.W))])))
		}
	}
	return out
}

// sampleStyles draws the name of each style in that style, with the symbol that
// identifies it without colour.
func (c *Card) sampleStyles(f widget.Frame) []string {
	t := f.Theme
	var out []string
	line := ""
	for _, s := range []struct {
		style theme.Style
		label lang.Text
	}{
		{t.Title, text.CardTitleStyle},
		{t.Text, text.CardText},
		{t.Strong, text.CardStrong},
		{t.Dim, text.CardDim},
		{t.Key, text.CardKey},
		{t.Good, text.CardGoodStyle},
		{t.Warn, text.CardWarn},
		{t.Bad, text.CardBad},
		{t.Selected, text.CardSelected},
		{t.Badge, text.CardBadge},
	} {
		part := s.style.Render(f.T(s.label))
		if line != "" && widget.Width(line)+widget.Width(part)+2 > f.W {
			out, line = append(out, line), ""
		}
		line += part + "  "
	}
	return append(out, line)
}
