package theme

import (
	"testing"

	"github.com/charmbracelet/colorprofile"
)

// Text has a contrast of at least 7:1 (WCAG 2.1, level AAA) and graphics at
// least 3:1, both in true colour and in the nearest of 256 colours.
func TestContrast_MeetsWCAG(t *testing.T) {
	for _, n := range append(Names(), Ceremony) {
		for _, dark := range []bool{true, false} {
			for _, d := range []Depth{TrueColour, Colours256} {
				p := themePalette(n, dark)
				for _, x := range p.textColourPairs() {
					if c := contrastRatio(d.displayedColour(x.fg), d.displayedColour(x.bg)); c < 7 {
						t.Errorf("%s, dark %v, depth %d: %s has a contrast of only %.1f:1", n, dark, d, x.name, c)
					}
				}
				for name, drawn := range map[string]string{"rule": p.rule, "bar": p.bar} {
					if c := contrastRatio(d.displayedColour(drawn), d.displayedColour(p.back)); c < 3 {
						t.Errorf("%s, dark %v, depth %d: a %s has a contrast of only %.1f:1", n, dark, d, name, c)
					}
				}
				if LowestContrast(n, dark, d) < 7 {
					t.Errorf("%s, dark %v, depth %d: the minimum contrast is %.1f", n, dark, d,
						LowestContrast(n, dark, d))
				}
			}
		}
	}
	// Auto keeps the terminal's background, so check the common ones too.
	for _, back := range []string{"#000000", "#1E1E1E", "#0C0C0C", "#300A24"} {
		for _, d := range []Depth{TrueColour, Colours256} {
			for _, x := range themePalette(Auto, true).textColourPairs()[:8] {
				if c := contrastRatio(d.displayedColour(x.fg), parseColour(back)); c < 7 {
					t.Errorf("on %s, %s has a contrast of only %.1f:1", back, x.name, c)
				}
			}
		}
	}
}

// The terminal defines the 16 colours. The ones in use must be legible on black
// and on white as xterm, the Linux console and Windows Terminal define them.
// Green on white, for example, reaches only 2:1.
func TestContrast_SixteenColours(t *testing.T) {
	defined := map[string]map[string]string{
		"xterm":   {"4": "#0000EE", "7": "#E5E5E5", "8": "#7F7F7F", "10": "#00FF00", "11": "#FFFF00", "14": "#00FFFF", "15": "#FFFFFF"},
		"console": {"4": "#0000AA", "7": "#AAAAAA", "8": "#555555", "10": "#55FF55", "11": "#FFFF55", "14": "#55FFFF", "15": "#FFFFFF"},
		"windows": {"4": "#0037DA", "7": "#CCCCCC", "8": "#767676", "10": "#16C60C", "11": "#F9F1A5", "14": "#61D6D6", "15": "#F2F2F2"},
	}
	for terminal, colours := range defined {
		for back, p := range map[string]palette{
			"#000000": sixteenColourPalette(false), "#FFFFFF": sixteenColourPalette(true),
		} {
			for _, x := range p.textColourPairs()[:8] {
				if x.fg == "" {
					continue
				}
				c, ok := colours[x.fg]
				if !ok {
					t.Fatalf("%s: the test has no value for colour %s", x.name, x.fg)
				}
				if c := contrastRatio(parseColour(c), parseColour(back)); c < 7 {
					t.Errorf("%s on %s: %s has a contrast of only %.1f:1", terminal, back, x.name, c)
				}
			}
		}
	}
}

// Titles, keys, success, errors, warnings and bars have different colours in
// every theme.
func TestPalette_OneMeaningPerColour(t *testing.T) {
	for _, n := range Names() {
		for _, dark := range []bool{true, false} {
			for depth, p := range map[string]palette{
				"full": themePalette(n, dark), "sixteen": sixteenColourPalette(!dark),
			} {
				meanings := map[string]string{}
				for meaning, c := range map[string]string{
					"title": p.accent, "key": p.key, "good": p.good, "bad": p.bad, "warn": p.warn, "bar": p.bar,
				} {
					if c == "" {
						continue // shown by bold and a symbol instead
					}
					if other, ok := meanings[c]; ok {
						t.Errorf("%s, %s: %s is the colour of %s and of %s", n, depth, c, meaning, other)
					}
					meanings[c] = meaning
				}
			}
		}
	}
}

// With few or no colours, the cursor row, the tab and badges use reverse video.
func TestNew_FewOrNoColours(t *testing.T) {
	for p, want := range map[colorprofile.Profile]Depth{
		colorprofile.TrueColor: TrueColour,
		colorprofile.ANSI256:   Colours256,
		colorprofile.ANSI:      Colours16,
		colorprofile.ASCII:     NoColour,
		colorprofile.NoTTY:     NoColour,
	} {
		if got := DepthOf(p); got != want {
			t.Errorf("%v is %v", p, got)
		}
	}
	for _, d := range []Depth{Colours16, NoColour} {
		for _, n := range Names() {
			th := New(n, true, d)
			for name, s := range map[string]Style{"selected": th.Selected, "tab": th.Tab, "badge": th.Badge} {
				if !s.GetReverse() {
					t.Errorf("%s at depth %d: %s is not inverted", n, d, name)
				}
			}
			thinBadge, lipglossBadge := th.Badge.Bold(false), th.Badge.Style.Bold(false)
			keyDiffers := th.Key.Render("F4 á") != th.Key.Style.Render("F4 á")
			if keyDiffers || thinBadge.Render("") != lipglossBadge.Render("") {
				t.Errorf("%s at depth %d is not drawn as Lip Gloss draws it", n, d)
			}
			if th.Background != nil {
				t.Errorf("%s at depth %d paints the background", n, d)
			}
		}
	}
	if th := New(Light, true, TrueColour); th.Background == nil {
		t.Error("the light theme keeps a dark terminal background")
	}
}
