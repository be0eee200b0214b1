package projector_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/terminal"
)

func TestRealType_ShownWithF9AndF12(t *testing.T) {
	s := story.Open(t, story.Counting(13, 13, 13))
	s.Send(storytest.SixelImages)
	s.Assert(s.View().Images == nil, "the console has images")
	for _, key := range []string{"f9", "f12"} {
		s.Press(key)
		above := strings.Split(s.Screen(), "\n")[:s.App.H-widget.StripHeight]
		s.Assert(s.View().Images != nil && strings.Join(above, "") == "", "after %s, the slide is not an image", key)
	}
	s.Press("x")
	s.Assert(strings.Contains(s.Screen(), "F12"), "the way back is not ordinary text")
	s.Press("f9")
	s.Assert(s.View().Images == nil, "the images stay over the console")
}

func TestRealType_ShownInRoomWindow(t *testing.T) {
	var saved []bool
	opts := render.WindowOptions{Lang: lang.English, Theme: "dark", Now: (&story.Clock{}).Now}
	opts.Slides.SaveBlockLetters = func(on bool) error { saved = append(saved, on); return nil }
	feed := func(bool) (roomview.FeedItem, error) { panic(teadriver.ErrWouldBlock) }
	window := teadriver.Start(t, render.NewWindow(feed, opts), 120, 30)
	window.Send(storytest.SixelImages)
	window.Want("Tab: use block letters")
	before := window.View().Images
	window.Press("tab")
	if before == nil || window.View().Images != nil || !slices.Equal(saved, []bool{true}) {
		t.Errorf("%d images before Tab and %d after it; saved %v", len(before), len(window.View().Images), saved)
	}
}

// onSixelTerminal runs model as the program does, on a virtual terminal of 120×30
// cells that accepts sixel images.
func onSixelTerminal(t testing.TB, model tea.Model, after terminal.Timer) *teadriver.Terminal {
	term := teadriver.NewTerminal(t, 120, 30)
	term.Run(terminal.PaceImages(model, after), tea.WithImageProtocol(tea.ImageProtocolSixel))
	return term
}

// No timer fires until the console has gone from the terminal.
func TestRealType_ConsoleGoesBeforeImagesAreWritten(t *testing.T) {
	s := story.Open(t, story.SpeakersQueued())
	s.Send(storytest.SixelImages)
	s.Press("f5", "zq1x")
	fire := make(chan struct{})
	term := onSixelTerminal(t, s.App, func(_ time.Duration, msg func(time.Time) tea.Msg) tea.Cmd {
		return func() tea.Msg { <-fire; return msg(time.Time{}) }
	})
	term.Want("zq1x")
	term.Type("\x1b[24~") // F12
	term.WaitUntil(func() bool { return !strings.Contains(term.Screen(), "zq1x") }, "the console to go")
	if n := term.ImagesWritten(); n > 0 {
		t.Errorf("the console stayed while %d images were encoded", n)
	}
	close(fire)
	term.WaitUntil(func() bool { return term.ImagesWritten() > 0 }, "the title slide")
}

func TestRealType_RevealedTextGoesBeforeImagesAreEncoded(t *testing.T) {
	s := story.OpenMirrored(t, story.SpeakersQueued())
	s.Send(storytest.SixelImages)
	s.Press("ctrl+n", "ctrl+r", "zq1x").Want("zq1x")
	var timers []tea.Msg
	paced := teadriver.Start(t, terminal.PaceImages(s.App, func(_ time.Duration, msg func(time.Time) tea.Msg) tea.Cmd {
		timers = append(timers, msg(time.Time{}))
		return nil
	}), 80, 24)
	fireTimers := func() {
		for ; len(timers) > 0; timers = timers[1:] {
			paced.Send(timers[0])
		}
	}
	fireTimers()
	before := paced.View().Images
	isNew := func(img tea.Image) bool {
		return !slices.ContainsFunc(before, func(old tea.Image) bool { return old.Key == img.Key })
	}
	paced.Press("f12")
	paced.WantNot("zq1x")
	s.Assert(!slices.ContainsFunc(paced.View().Images, isNew), "the frame that hides the text has new images")
	fireTimers()
	s.Assert(slices.ContainsFunc(paced.View().Images, isNew), "the title slide stays blank")
}

// A steadyTypist advances the clock by a tenth of a second for each key.
type steadyTypist struct {
	tea.Model
	clock *story.Clock
}

func (m steadyTypist) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	if _, isKey := msg.(tea.KeyPressMsg); isKey {
		m.clock.Advance(100 * time.Millisecond)
	}
	_, cmd := m.Model.Update(msg)
	return m, cmd
}

// openCountOf13 opens a count of 13 candidates on a mirrored projector, at its first
// ballot paper. A paper may have four marks.
func openCountOf13(t testing.TB, papers int, options ...func(*tui.Options)) *story.Story {
	election := story.Conference(13).Elections[0]
	election.Rule.Marks, election.Rule.Quota = 4, 4
	bodies := append(story.Nominated(13, 13, 13), meeting.ElectionChanged{NewElection: election},
		meeting.RoundOpened{ID: "r1", Election: election.ID}, meeting.PapersIssued{Round: "r1", Issued: papers})
	return story.OpenMirrored(t, bodies, options...).Show(ui.VoteScreen).Press("end", "up", "enter")
}

// markPaper returns the keys that put four marks on the ballot paper with the given
// index, and the resulting marks.
func markPaper(index int) (keys string, marks tally.Marks) {
	marks = slices.Repeat(tally.Marks{tally.Disagree}, 13)
	for i := range 4 {
		candidate := (index + 3*i) % len(marks)
		keys, marks[candidate] = keys+fmt.Sprint(candidate+1, " "), tally.Agree
	}
	return keys, marks
}

// The keys do not wait for any frame, and every third paper also redraws the whole slide.
func TestRealType_DropsAndReordersNoKey(t *testing.T) {
	fixture.OutsideSample(t)
	const papers, f9 = 12, "\x1b[20~"
	s := openCountOf13(t, papers+1)
	term := onSixelTerminal(t, steadyTypist{s.App, s.Clock}, tea.Tick)
	term.WaitUntil(func() bool { return term.ImagesWritten() > 0 }, "the slide")
	var want []tally.Marks
	for i := range papers {
		keys, marks := markPaper(i)
		want = append(want, marks)
		for _, key := range keys + "\r" {
			term.Type(string(key))
		}
		if i%3 == 0 {
			term.Type(f9 + f9)
		}
	}
	term.Want(fmt.Sprintf("%d/%[1]d", papers+1))
	term.Send(tea.QuitMsg{})
	if err := term.WaitForExit(); err != nil {
		t.Fatal(err)
	}
	got := s.M().Round("r1").Papers
	if !slices.EqualFunc(got, want, func(p meeting.Paper, m tally.Marks) bool { return slices.Equal(p.Marks, m) }) {
		t.Errorf("got the papers %v, want the marks %v", got, want)
	}
}

// The time to show a paper follows the pixels that must be encoded for it.
func TestRealType_CountedPaperHasFewNewPixels(t *testing.T) {
	t.Parallel()
	const papers, maxPixelsEach = 4, 16_000
	s := openCountOf13(t, 14)
	s.Resize(120, 30)
	s.Send(storytest.SixelImages)
	s.Press("1 ", "enter") // the first paper brings up the bars
	pixels := 0
	for paper := range papers {
		keys, _ := markPaper(paper)
		encoded := slices.Clone(s.View().Images)
		for _, tile := range s.Press(keys, "enter").View().Images {
			if !slices.ContainsFunc(encoded, func(old tea.Image) bool { return old.Key == tile.Key }) {
				encoded, pixels = append(encoded, tile), pixels+tile.Image.Bounds().Dx()*tile.Image.Bounds().Dy()
			}
		}
	}
	s.Assert(pixels > 0 && pixels <= papers*maxPixelsEach, "%d papers have %d new pixels", papers, pixels)
}

// BenchmarkCountedPaper measures the time from Enter until the new totals are on a
// virtual terminal of 120×30 cells, with and without images. Each count has 13
// candidates and 13 ballot papers of four marks. The two take turns, so that other
// work on the machine slows both alike.
// The ratio should be at most 2.
func BenchmarkCountedPaper(b *testing.B) {
	const papers, rest = 13, 60 * time.Millisecond // longer than a frame
	var times [2][]time.Duration
	var written [2]int
	for b.Loop() {
		var terms [2]*teadriver.Terminal
		for i := range terms {
			s := openCountOf13(b, papers+1, func(o *tui.Options) { o.Slides.BlockLetters = i == 0 })
			terms[i] = onSixelTerminal(b, steadyTypist{s.App, s.Clock}, tea.Tick)
		}
		time.Sleep(20 * rest) // the first slide is drawn
		for paper := range papers {
			for i, term := range terms {
				keys, _ := markPaper(paper)
				term.Type(keys)
				time.Sleep(rest)
				before, begun := term.BytesWritten(), time.Now()
				term.Type("\r")
				term.Want(fmt.Sprintf("%d/%d", paper+2, papers+1))
				times[i], written[i] = append(times[i], time.Since(begun)), written[i]+term.BytesWritten()-before
			}
		}
	}
	for i, name := range []string{"text", "image"} {
		b.ReportMetric(storytest.PercentileMillis(times[i], 50), name+"-p50-ms")
		b.ReportMetric(float64(written[i])/float64(len(times[i])), name+"-bytes")
	}
	b.ReportMetric(storytest.PercentileMillis(times[1], 50)/storytest.PercentileMillis(times[0], 50), "ratio")
}
