// Package testcard is the test card for a projector (thuky check-screen): what must be seen well from the back of the hall
// before the meeting begins.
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
	"thuky/tui/internal/terminal"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
	"thuky/tui/internal/widget"
)

// Card is a program of its own: a page, and keys that lead through the themes.
type Card struct {
	lang   lang.Lang
	themes []theme.Name
	at     int
	now    func() time.Time

	terminal.Terminal
	out     io.Writer       // to the terminal
	asked   time.Time       // when the terminal was asked something
	answers []time.Duration // how long it took, each time
}

// asks is how often the terminal is asked how fast it is: once may be by chance.
const asks = 5

// New makes the test card for the terminal behind out; it begins with a theme, the others follow.
func New(lang lang.Lang, first theme.Name, now func() time.Time, out io.Writer) *Card {
	c := &Card{lang: lang, now: now, Terminal: terminal.New(first), themes: []theme.Name{first}, out: out}
	for _, n := range theme.Names() {
		if n != first {
			c.themes = append(c.themes, n)
		}
	}
	return c
}

// Run shows the test card on this terminal until it is closed.
func Run(lang lang.Lang, first theme.Name) error {
	return terminal.Run(New(lang, first, time.Now, os.Stdout))
}

// Init asks for the terminal's background, and how fast it answers.
func (c *Card) Init() tea.Cmd { return tea.Batch(tea.RequestBackgroundColor, c.ask()) }

// ask asks the terminal what every one of them answers: the time it takes is the least that a key takes to be seen. Bubble Tea
// would send the question with the next frame, and that time would be its own.
func (c *Card) ask() tea.Cmd {
	c.asked = c.now()
	return func() tea.Msg {
		_, _ = io.WriteString(c.out, ansi.RequestPrimaryDeviceAttributes) // where it fails, no answer comes
		return nil
	}
}

// heard takes down how long an answer took, and asks again until it is known well enough.
func (c *Card) heard() tea.Cmd {
	if len(c.answers) == asks {
		return nil
	}
	if c.answers = append(c.answers, c.now().Sub(c.asked)); len(c.answers) == asks {
		return nil
	}
	return c.ask()
}

// latency is the median of the answers.
func (c *Card) latency() time.Duration {
	sorted := slices.Sorted(slices.Values(c.answers))
	return sorted[len(sorted)/2]
}

// Update turns to the next theme, measures anew, or closes.
func (c *Card) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if cmd, done := c.Hear(msg); done {
		return c, cmd
	}
	switch msg := msg.(type) {
	case uv.PrimaryDeviceAttributesEvent:
		return c, c.heard()
	case tea.KeyPressMsg:
		switch msg.String() {
		case "esc", "ctrl+c", "ctrl+q":
			return c, tea.Quit
		case "space", "right", "down", "enter":
			return c, c.turn(1)
		case "left", "up":
			return c, c.turn(-1)
		}
	}
	return c, nil
}

// turn goes to another theme.
func (c *Card) turn(by int) tea.Cmd {
	c.at = (c.at + by + len(c.themes)) % len(c.themes)
	c.SetTheme(c.themes[c.at])
	if len(c.answers) < asks { // it is being asked already
		return nil
	}
	c.answers = nil
	return c.ask()
}

// View draws the card, with a margin where there is room for one.
func (c *Card) View() tea.View {
	f := c.In(c.lang)
	margin := max(0, (f.W-80)/20)
	lines := c.draw(f.Inner(f.W-2*margin, f.H-min(margin, 1)))
	for i := range lines {
		lines[i] = strings.Repeat(" ", margin) + lines[i]
	}
	return c.Show(widget.Block(append(make([]string, min(margin, 1)), lines...), c.W, c.H), nil)
}

func (c *Card) draw(f widget.Frame) []string {
	t := f.Theme
	top := append([]string{t.Title.Render(f.T(text.CardTitle)) + "  " + t.Dim.Render(f.T(text.CardKeys))}, c.facts(f)...)
	parts := []struct {
		word  lang.Text
		lines []string
	}{{text.CardLetters, letters(f)}, {text.CardBars, bars(f, 1)}, {text.CardColours, c.colours(f)}}
	const smallest = 6 // lines of the hall's letters
	least := len(top) + 1 + smallest
	for _, p := range parts {
		least += 1 + len(p.lines)
	}
	var gap []string // before each part, where there is room
	if least+len(parts)+1 <= f.H {
		gap, least = []string{""}, least+len(parts)+1
	}
	if thick := bars(f, 2); least+len(thick)-len(parts[1].lines) <= f.H {
		parts[1].lines = thick
	}
	lines := top
	for _, p := range parts {
		lines = append(append(append(lines, gap...), widget.Rule(f, f.T(p.word))), p.lines...)
	}
	lines = append(append(lines, gap...), widget.Rule(f, f.T(text.CardHall)))
	return append(lines,
		roomview.Draw(f.Inner(f.W, max(0, f.H-len(lines))+1), roomview.Picture{Names: []string{f.T(text.CardSample)}},
			0)...)
}

// bars are bars of several lengths, each so many lines high, without what is missing of them.
func bars(f widget.Frame, high int) []string {
	var out []string
	for i, n := range []int{1, 4, 9, 13} {
		bar := f.Theme.Bar.Render(strings.TrimRight(widget.ThickBar(n, 13, max(1, f.W-8)), "·"))
		if i > 0 {
			out = append(out, make([]string, high-1)...)
		}
		out = append(out, widget.FitRight(strconv.Itoa(n), 3)+" "+bar)
		for range high - 1 {
			out = append(out, "    "+bar)
		}
	}
	return out
}

// facts say how large the screen is and what that is enough for, how many colours there are, and how fast it answers.
func (c *Card) facts(f widget.Frame) []string {
	t := f.Theme
	enough, style := f.T(text.CardGood), t.Good
	switch {
	case c.W < terminal.MinWidth || c.H < terminal.MinHeight:
		enough, style = f.T(text.CardTooSmall, terminal.MinWidth, terminal.MinHeight), t.Bad
	case c.W < 80 || c.H < 24:
		enough, style = f.T(text.CardSmall), t.Warn
	}
	latency, speed := f.T(text.CardWaiting), t.Dim
	if len(c.answers) == asks {
		ms := float64(c.latency().Microseconds()) / 1000
		latency, speed = f.T(text.CardLatency, text.Decimal(f.Lang, ms)), t.Good
		if c.latency() > 100*time.Millisecond {
			latency, speed = latency+" "+f.T(text.CardSlow), t.Warn
		}
	}
	colours := map[theme.Depth]lang.Text{
		theme.Full:    text.CardFull,
		theme.Indexed: text.CardIndexed,
		theme.Sixteen: text.CardSixteen,
		theme.None:    text.CardNone,
	}[c.Depth]
	var out []string
	for _, l := range []struct {
		style theme.Style
		s     string
	}{
		{style, f.T(text.CardSize, c.W, c.H) + enough},
		{t.Text, f.T(text.CardTheme, c.shown(f)) + " · " + f.T(colours) + c.contrast(f)},
		{speed, latency},
	} {
		out = append(out, widget.Styled(l.style, widget.Wrap(l.s, f.W))...)
	}
	return out
}

// shown names the theme, and what it has become on this background.
func (c *Card) shown(f widget.Frame) string {
	if on := c.Look.On(c.Dark); on != c.Look {
		return f.T(text.CardBecame, text.Themes[on])
	}
	return f.T(text.Themes[c.Look])
}

// contrast says by how much the least visible text stands out, where the program chooses its colours itself.
func (c *Card) contrast(f widget.Frame) string {
	switch least := theme.Least(c.Look, c.Dark, c.Depth); {
	case least > 0:
		return " · " + f.T(text.CardContrast, text.Decimal(f.Lang, least))
	case c.Depth == theme.Sixteen:
		return " · " + f.T(text.CardOwnColours)
	}
	return ""
}

// letters are all the Vietnamese letters: a row in which every letter is as wide as the figure under it.
func letters(f widget.Frame) []string {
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

// colours name each meaning in its own style, with the sign that tells it without colour.
func (c *Card) colours(f widget.Frame) []string {
	t := f.Theme
	var out []string
	line := ""
	for _, s := range []struct {
		style theme.Style
		word  lang.Text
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
		part := s.style.Render(f.T(s.word))
		if line != "" && widget.Width(line)+widget.Width(part)+2 > f.W {
			out, line = append(out, line), ""
		}
		line += part + "  "
	}
	return append(out, line)
}
