package testcard

import (
	"image/color"
	"io"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"
	uv "github.com/charmbracelet/ultraviolet"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting/lang"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/theme"
)

// start is the fixed time of the tests' clock.
var start = time.Date(2020, 12, 18, 14, 0, 0, 0, time.UTC)

func TestCard_Golden(t *testing.T) {
	for _, lang := range []lang.Lang{lang.Vietnamese, lang.English} {
		t.Run(lang.String(), func(t *testing.T) {
			now := func() time.Time { return start }
			card := teadriver.Start(t, New(lang, theme.Auto, render.RendererOptions{}, now, io.Discard), 80, 24)
			for range 5 {
				card.Send(uv.PrimaryDeviceAttributesEvent{})
			}
			card.Want(text.CardLatency.In(lang, text.FormatDecimal(lang, 0))) // the test's clock does not advance
			card.Golden("80x24")
			card.Resize(160, 45)
			card.Golden("160x45")
			for _, look := range []theme.Name{theme.Dark, theme.Light, theme.Contrast, theme.Ceremony, theme.Auto} {
				card.Press("space")
				card.Want(text.CardTheme.In(lang, theme.Labels[look.Resolve(true)]))
			}
			card.Resize(59, 17)
			card.Want("60×18")
			card.Press("esc")
			if !card.Ended() {
				t.Error("Esc did not close the card")
			}
		})
	}
}

// The card reports the median of five probes, because one reply may be late by
// chance.
func TestCard_ReportsMedianLatency(t *testing.T) {
	now := start
	c := New(lang.Vietnamese, theme.Dark, render.RendererOptions{}, func() time.Time { return now }, io.Discard)
	c.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	c.Init()
	for _, ms := range []time.Duration{90, 3, 5, 4, 6} {
		now = now.Add(ms * time.Millisecond)
		c.Update(uv.PrimaryDeviceAttributesEvent{})
	}
	want, all := text.CardLatency.In(lang.Vietnamese, "5,0"), ansi.Strip(c.View().Content)
	if !strings.Contains(all, want) {
		t.Errorf("the card does not show %q:\n%s", want, all)
	}
}

// The reported contrast is that of the colours actually shown. They differ with
// 256 colours, and with 16 the terminal defines them.
func TestCard_ReportsDisplayedContrast(t *testing.T) {
	for p, want := range map[colorprofile.Profile]string{
		colorprofile.TrueColor: text.CardContrast.In(lang.Vietnamese,
			text.FormatDecimal(lang.Vietnamese, theme.LowestContrast(theme.Light, false, theme.TrueColour))),
		colorprofile.ANSI256: text.CardContrast.In(lang.Vietnamese,
			text.FormatDecimal(lang.Vietnamese, theme.LowestContrast(theme.Light, false, theme.Colours256))),
		colorprofile.ANSI: text.CardOwnColours[lang.Vietnamese],
	} {
		c := New(lang.Vietnamese, theme.Auto, render.RendererOptions{}, time.Now, io.Discard)
		for _, m := range []tea.Msg{
			tea.WindowSizeMsg{Width: 120, Height: 36},
			tea.BackgroundColorMsg{Color: color.White},
			tea.ColorProfileMsg{Profile: p},
		} {
			c.Update(m)
		}
		all := ansi.Strip(c.View().Content)
		for _, want := range []string{want, text.CardBecame.In(lang.Vietnamese, theme.Labels[theme.Light])} {
			if !strings.Contains(all, want) {
				t.Errorf("%v: the card does not show %q:\n%s", p, want, all)
			}
		}
	}
}

// The card is well formed at every size, and shows every Vietnamese letter at
// 80×24.
func TestCard_FitsEverySize(t *testing.T) {
	c := New(lang.Vietnamese, theme.Contrast, render.RendererOptions{}, time.Now, io.Discard)
	for _, w := range []int{20, 59, 60, 61, 80, 99, 119, 120, 160, 240} {
		for _, h := range []int{8, 17, 18, 24, 36, 70} {
			c.Update(tea.WindowSizeMsg{Width: w, Height: h})
			if err := teadriver.CheckFrame(strings.Split(c.View().Content, "\n"), w, h); err != nil {
				t.Fatalf("%d×%d: %v", w, h, err)
			}
		}
	}
	c.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	all := ansi.Strip(c.View().Content)
	for _, letter := range "ăâđêôơưĂÂĐÊÔƠƯằẵặấẩẫậếểễệốổỗộớởỡợứửữựỷỹỵẰẴẶẤẨẪẬẾỂỄỆỐỔỖỘỚỞỠỢỨỬỮỰỶỸỴ" {
		if !strings.ContainsRune(all, letter) {
			t.Errorf("%c is not on the card", letter)
		}
	}
}

func TestCard_ShowsTestSlideAndSavesLetters(t *testing.T) {
	blockLetters := false
	slides := render.RendererOptions{SaveBlockLetters: func(on bool) error { blockLetters = on; return nil }}
	card := teadriver.Start(t, New(lang.English, theme.Dark, slides, time.Now, io.Discard), 120, 30)
	card.Press("pgdown")
	card.Want("enlarge the letters")
	card.Resize(68, 18)
	card.Want(text.FontIsRight[lang.English])
	card.Resize(120, 30)
	card.Send(tea.ImageSupportMsg{Protocol: tea.ImageProtocolSixel, CellWidth: 10, CellHeight: 20})
	card.Want(text.InRealType[lang.English])
	before := card.View().Images
	card.Press("tab")
	if before == nil || card.View().Images != nil || !blockLetters {
		t.Errorf("%d images before Tab and %d after it; saved: %v", len(before), len(card.View().Images), blockLetters)
	}
	card.Press("pgup")
	card.Want(text.CardTitle[lang.English])
}
