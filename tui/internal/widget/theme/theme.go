// Package theme defines the colours and text styles of the screen.
//
// [New] returns a [Theme], a set of styles named by meaning, for a theme [Name]
// and a colour [Depth]. [LowestContrast] measures how legible a theme is.
//
// The package imports no other package of this module.
package theme

import (
	"cmp"
	"image/color"
	"slices"
	"sync"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/colorprofile"

	"thuky/meeting/lang"
)

// A Theme is a set of styles, each with one meaning. No meaning may be shown by
// colour alone.
type Theme struct {
	Title    Style // names of screens and of the meeting
	Text     Style // ordinary text
	Strong   Style // the most important text
	Dim      Style // secondary text
	Rule     Style // borders and dividers
	Key      Style // names of keys
	Selected Style // the row under the cursor
	Good     Style // present, passed, elected
	Bad      Style // refused, invalid, absent
	Warn     Style // needs attention; rehearsal
	Bar      Style // the filled part of a bar, until it reaches its target
	Badge    Style // a boxed label, such as REHEARSAL or DRAFT
	Tab      Style // the open screen's name
	NextKey  Style // only for the key that performs the next step
	Band     Style // background of the header and footer lines
	Focus    Style // the border of the pane that takes the keys
	Shade    Style // background of the running agenda item
	Field    Style // background of an input; underlining with 16 colours or fewer
	FieldEnd Style // like Field, with a rule beneath it that parts it from the next input
	Track    Style // the empty part of a bar, and dividers within a pane

	// Background and Foreground apply to the whole terminal. They are nil if
	// the terminal keeps its own colours.
	Background, Foreground color.Color

	name      Name // never Auto
	depth     Depth
	unfocused *Theme
}

// A Name identifies a theme.
type Name string

// The themes. Auto follows the terminal's background.
const (
	Auto     Name = "auto"
	Dark     Name = "dark"
	Light    Name = "light"
	Contrast Name = "contrast"
	Ceremony Name = "ceremony" // red and gold; for slides only
)

// Names lists the themes of the working screens.
func Names() []Name { return []Name{Auto, Dark, Light, Contrast} }

// SlideNames lists the themes of the slides.
func SlideNames() []Name { return []Name{Ceremony, Dark, Light, Contrast} }

// Resolve returns Dark or Light for Auto, depending on whether the terminal's
// background is dark. It returns any other name unchanged.
func (n Name) Resolve(dark bool) Name {
	switch {
	case n != Auto:
		return n
	case dark:
		return Dark
	}
	return Light
}

// A Depth is the number of colours that a terminal can show.
type Depth int

// The colour depths. With Colours256 the nearest colour is used. With Colours16
// the terminal defines the colours.
const (
	TrueColour Depth = iota
	Colours256
	Colours16
	NoColour
)

// DepthOf returns the Depth for a colour profile, which the terminal or
// NO_COLOR determines.
func DepthOf(p colorprofile.Profile) Depth {
	switch p {
	case colorprofile.TrueColor, colorprofile.Unknown:
		return TrueColour
	case colorprofile.ANSI256:
		return Colours256
	case colorprofile.ANSI:
		return Colours16
	}
	return NoColour
}

// themeCache holds the themes built so far. New is called again each time a
// terminal reports one of its properties.
var themeCache sync.Map

// New returns the theme n for a terminal of depth d. The dark flag describes
// the terminal's background and matters only for Auto.
func New(n Name, dark bool, d Depth) *Theme {
	key := [...]any{n, dark, d}
	cached, ok := themeCache.Load(key)
	if !ok {
		built := buildTheme(n, dark, d)
		built.name, built.depth = n.Resolve(dark), d
		built.unfocused = built.withoutFocus()
		cached, _ = themeCache.LoadOrStore(key, *built)
	}
	t, _ := cached.(Theme)
	return &t
}

// Unfocused returns the theme for panes that do not take the keys, because a dialog does.
func (t *Theme) Unfocused() *Theme { return cmp.Or(t.unfocused, t) }

// withoutFocus returns a copy of t in which no border, title or cursor has the accent colour.
func (t *Theme) withoutFocus() *Theme {
	quiet := *t
	quiet.Focus, quiet.Title, quiet.Key = t.Rule, t.Strong, t.Dim
	quiet.Selected = newStyle(t.Text.Background(t.Shade.GetBackground()))
	return &quiet
}

// HasColour reports whether the terminal shows any colours.
func (t *Theme) HasColour() bool { return t.depth != NoColour }

// ForSlides returns the theme named n, adapted to the same terminal as t, for
// drawing slides. It returns t itself if n is not one of [SlideNames], or if
// the terminal has 16 colours or fewer and so keeps its own background.
func (t *Theme) ForSlides(n Name) *Theme {
	if t.SlideName(n) == t.name || !t.CanFillSlides() {
		return t
	}
	key := [...]any{n, t.depth}
	cached, ok := themeCache.Load(key)
	if !ok {
		cached, _ = themeCache.LoadOrStore(key, New(n, true, t.depth))
	}
	slides, _ := cached.(*Theme)
	return slides
}

// ForStrip is like ForSlides for the controls below a slide. Their background is band.
func (t *Theme) ForStrip(n Name, band color.RGBA) *Theme {
	if !t.CanFillSlides() {
		return t
	}
	key := [...]any{n, band, t.depth, "strip"}
	cached, ok := themeCache.Load(key)
	if !ok {
		strip := New(n, true, t.depth)
		if n == Ceremony {
			strip.Dim = newStyle(lipgloss.NewStyle().Foreground(parseColour("247"))) // #9E9E9E
		}
		strip.Band = newStyle(lipgloss.NewStyle().Background(band).Foreground(strip.Foreground))
		cached, _ = themeCache.LoadOrStore(key, strip)
	}
	strip, _ := cached.(*Theme)
	return strip
}

// SlideName returns n if it is one of [SlideNames], and otherwise the name of t.
func (t *Theme) SlideName(n Name) Name {
	if slices.Contains(SlideNames(), n) {
		return n
	}
	return t.name
}

// CanFillSlides reports whether the terminal has enough colours to give slides a
// background of their own.
func (t *Theme) CanFillSlides() bool { return t.depth < Colours16 }

func buildTheme(n Name, dark bool, d Depth) *Theme {
	p := themePalette(n, dark)
	switch d {
	case NoColour:
		return monochromeTheme()
	case Colours16:
		return themeFromPalette(sixteenColourPalette(n.Resolve(dark) == Light), func(t *Theme) {
			t.Selected, t.Tab, t.Badge = boldReversed(t.Text), boldReversed(t.Text), boldReversed(t.Warn).Padded(1)
			t.NextKey, t.Band = boldReversed(t.Text).Padded(1), newStyle(lipgloss.NewStyle())
			t.Field, t.FieldEnd = t.Text.Underline(true), t.Text.Underline(true)
			t.Key, t.Bad, t.Warn = t.Key.Underline(true), t.Bad.Bold(true), t.Warn.Bold(true)
		})
	}
	return themeFromPalette(p, func(t *Theme) {
		if n != Auto {
			t.Background, t.Foreground = parseColour(p.back), parseColour(p.text)
		}
	})
}

// A palette holds the colours of a theme. Each is "#RRGGBB", an index into the
// 256 terminal colours (the terminal defines the first 16), or empty for the
// terminal's default. Colours that are redrawn for every ballot paper use an
// index, which takes half as many bytes to send.
//
// The field back is the background, and the field accent is for titles. Each
// hue has one meaning in every theme: titles are blue, keys violet, success
// green, warnings amber and errors red. The Ceremony theme is the exception: it
// has only gold for honours and white for the rest.
type palette struct {
	back, band, shade, track, text, strong, dim, rule, bar, accent, key, good, bad, warn, selFg, selBg, badgeFg string
}

func themePalette(n Name, dark bool) palette {
	switch n.Resolve(dark) {
	case Ceremony:
		const red, gold, white = "88", "220", "231" // #870000, #FFD700 and #FFFFFF
		return palette{
			back:    red,
			band:    red,
			shade:   "52",
			track:   "52",
			text:    white,
			strong:  white,
			dim:     "224", // a pale pink, which sets captions apart from the main text
			rule:    "174",
			bar:     "217",
			accent:  gold,
			key:     white,
			good:    gold,
			bad:     white,
			warn:    gold,
			selFg:   red,
			selBg:   white,
			badgeFg: red,
		}
	case Contrast:
		return palette{
			back:    "#000000",
			band:    "233",
			shade:   "236",
			track:   "240",
			text:    "231",
			strong:  "231",
			dim:     "249",
			rule:    "231",
			bar:     "152",
			accent:  "#66D9FF",
			key:     "#E0B3FF",
			good:    "47",
			bad:     "#FF9999",
			warn:    "#FFD000",
			selFg:   "16",
			selBg:   "#FFFFFF",
			badgeFg: "#000000",
		}
	case Light:
		return palette{
			back:    "#FFFFFF",
			band:    "255",
			shade:   "254",
			track:   "252",
			text:    "234",
			strong:  "16",
			dim:     "239",
			rule:    "245",
			bar:     "67",
			accent:  "#0B2A75",
			key:     "#6A1B78",
			good:    "22",
			bad:     "#9B1010",
			warn:    "#6B2F00",
			selFg:   "16",
			selBg:   "#D5E3F3",
			badgeFg: "#FFFFFF",
		}
	}
	return palette{
		back:    "#0C1117",
		band:    "#141B25",
		shade:   "236",
		track:   "238",
		text:    "254",
		strong:  "231",
		dim:     "248",
		rule:    "242",
		bar:     "67",
		accent:  "#8CC8FF",
		key:     "#D2B8FF",
		good:    "114",
		bad:     "#FF9C8F",
		warn:    "#F2C14E",
		selFg:   "231",
		selBg:   "24",
		badgeFg: "#000000",
	}
}

// sixteenColourPalette returns the palette for 16-colour terminals, which keep
// their own text and background colours. Few of the 16 are legible on white,
// and red is legible on neither background. A meaning without a legible colour
// uses the text colour and relies on bold.
func sixteenColourPalette(light bool) palette {
	if light {
		return palette{track: "8", rule: "8", accent: "4"}
	}
	return palette{track: "8", strong: "15", dim: "7", rule: "8", bar: "6", accent: "14", good: "10", warn: "11"}
}

func themeFromPalette(p palette, finish func(*Theme)) *Theme {
	fg := func(c string) Style { return newStyle(lipgloss.NewStyle().Foreground(parseColour(c))) }
	bg := func(c string) Style { return newStyle(lipgloss.NewStyle().Background(parseColour(c))) }
	boldOn := func(fg, bg string) Style {
		return newStyle(lipgloss.NewStyle().Foreground(parseColour(fg)).Background(parseColour(bg)).Bold(true))
	}
	t := &Theme{
		Title:    fg(p.accent).Bold(true),
		Text:     fg(p.text),
		Strong:   fg(p.strong).Bold(true),
		Dim:      fg(p.dim),
		Rule:     fg(p.rule),
		Key:      fg(p.key).Bold(true),
		Selected: boldOn(p.selFg, p.selBg),
		Good:     fg(p.good),
		Bad:      fg(p.bad),
		Warn:     fg(p.warn),
		Bar:      fg(p.bar),
		Badge:    boldOn(p.badgeFg, p.warn).Padded(1),
		Tab:      boldOn(p.selFg, p.selBg),
		NextKey:  boldOn(p.badgeFg, p.key).Padded(1),
		Band:     bg(p.band),
		Focus:    fg(p.accent),
		Shade:    bg(p.shade),
		Field:    bg(p.shade),
		FieldEnd: newStyle(bg(p.shade).Foreground(parseColour(p.rule)).Underline(true)),
		Track:    fg(p.track),
	}
	finish(t)
	return t
}

// monochromeTheme returns a theme that uses only bold, underlining and reverse
// video.
func monochromeTheme() *Theme {
	text, bold := newStyle(lipgloss.NewStyle()), newStyle(lipgloss.NewStyle().Bold(true))
	return &Theme{
		Title:    bold,
		Text:     text,
		Strong:   bold,
		Dim:      text,
		Rule:     text,
		Key:      bold.Underline(true),
		Selected: boldReversed(text),
		Good:     text,
		Bad:      bold,
		Warn:     bold,
		Bar:      text,
		Badge:    boldReversed(bold).Padded(1),
		Tab:      boldReversed(bold),
		NextKey:  boldReversed(bold).Padded(1),
		Band:     text,
		Focus:    bold,
		Shade:    text,
		Field:    text.Underline(true),
		FieldEnd: text.Underline(true),
		Track:    text,
	}
}

func boldReversed(s Style) Style { return s.Reverse(true).Bold(true) }

func parseColour(c string) color.Color {
	if c == "" {
		return lipgloss.NoColor{}
	}
	return lipgloss.Color(c)
}

// Labels holds the display name of each
var Labels = map[Name]lang.Text{
	Auto:     {"theo nền của cửa sổ", "match the terminal"},
	Dark:     {"tối", "dark"},
	Light:    {"sáng", "light"},
	Ceremony: {"nghi lễ (đỏ và vàng)", "ceremony (red and gold)"},
	Contrast: {"tương phản cao", "high contrast"},
}
