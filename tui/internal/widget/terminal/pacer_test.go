package terminal

import (
	"image"
	"strconv"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
)

// A slideModel shows the keys that it has received. Each key except "p" and "."
// replaces its images, and "p" replaces them with private text.
type slideModel struct {
	typed, slide string
}

const tilesPerSlide, tileSide = 50, 100

func (m *slideModel) Init() tea.Cmd { return nil }

func (m *slideModel) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	key, _ := msg.(tea.KeyPressMsg)
	m.typed += key.Text
	if key.Text != "." {
		m.slide = key.Text
	}
	return m, nil
}

func (m *slideModel) ShowsPrivateText() bool { return m.slide == "p" }

func (m *slideModel) View() tea.View {
	view := tea.NewView(m.typed)
	for i := 0; i < tilesPerSlide && !m.ShowsPrivateText(); i++ {
		tile := tea.Image{Image: image.Rect(0, 0, tileSide, tileSide), Key: m.slide + strconv.Itoa(i)}
		view.Images = append(view.Images, tile)
	}
	return view
}

// A pacedSlides is a paced slideModel whose timers the test fires.
type pacedSlides struct {
	tea.Model
	timers []tea.Msg
}

func newPacedSlides() *pacedSlides {
	p := &pacedSlides{}
	p.Model = PaceImages(&slideModel{}, func(_ time.Duration, msg func(time.Time) tea.Msg) tea.Cmd {
		p.timers = append(p.timers, msg(time.Time{}))
		return nil
	})
	return p
}

func (p *pacedSlides) press(keys string) {
	for _, r := range keys {
		p.Update(tea.KeyPressMsg{Code: r, Text: string(r)})
	}
}

func (p *pacedSlides) fireOldestTimer() {
	msg := p.timers[0]
	p.timers = p.timers[1:]
	p.Update(msg)
}

func TestPaceImages_SpreadsSlideOverFrames(t *testing.T) {
	const perFrame = maxNewPixels / tileSide / tileSide
	p := newPacedSlides()
	p.press("a")
	for want := perFrame; want < tilesPerSlide; want += perFrame {
		p.press(".") // a key brings no further images into the frame
		if got := len(p.View().Images); got != want {
			t.Fatalf("got %d images, want %d", got, want)
		}
		p.fireOldestTimer()
	}
	if got := len(p.View().Images); got != tilesPerSlide || len(p.timers) > 0 {
		t.Errorf("ended with %d images and %d timers", got, len(p.timers))
	}
}

func TestPaceImages_DelaysNoKeyAndKeepsNoOldImage(t *testing.T) {
	p, typed := newPacedSlides(), ""
	for _, key := range "abcdefghij" {
		typed += string(key)
		p.press(string(key))
		for _, img := range p.View().Images {
			if img.Key[0] != byte(key) {
				t.Fatalf("after %q, the image %s is still shown", typed, img.Key)
			}
		}
		if got := p.View().Content; got != typed {
			t.Fatalf("got %q, want %q", got, typed)
		}
		p.fireOldestTimer()
	}
}

func TestPaceImages_RemovesPrivateTextFirst(t *testing.T) {
	p := newPacedSlides()
	p.press("apb")
	p.fireOldestTimer() // it was started for the first slide, and so may fire at once
	if view := p.View(); view.Content != "apb" || len(view.Images) > 0 {
		t.Fatalf("the frame %q has %d images", view.Content, len(view.Images))
	}
	p.fireOldestTimer()
	if len(p.View().Images) == 0 {
		t.Error("the slide stays blank")
	}
}
