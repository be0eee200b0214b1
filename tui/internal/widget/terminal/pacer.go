package terminal

import (
	"time"

	tea "charm.land/bubbletea/v2"
)

// Bubble Tea writes nothing of a frame until it has encoded all of the frame's
// new images, and handles no key meanwhile. For a whole slide that takes several
// tenths of a second. The last frame would stay on the screen for that long, and
// keys would arrive in a bunch, like the repeats of a held key.

const (
	// framesPerSecond makes a key wait at most 50 ms to be drawn. At the default
	// rate, Bubble Tea wakes 30 times after each tick of a running clock, and the
	// processor hardly sleeps.
	framesPerSecond = 20
	frameTime       = time.Second / framesPerSecond
	// maxNewPixels is the area of the new images in one frame. Encoding it takes
	// less than the time of a frame.
	maxNewPixels = 120_000
)

// A PrivateModel is a model that sometimes shows text which an audience must not read.
type PrivateModel interface {
	// ShowsPrivateText reports whether the current view may contain such text.
	ShowsPrivateText() bool
}

// A Timer returns a command that waits and then sends a message, as [tea.Tick] does.
type Timer func(time.Duration, func(time.Time) tea.Msg) tea.Cmd

// An imagePacer wraps a model and passes on its new images a few at a time. Text
// and keys are never delayed.
type imagePacer struct {
	model   tea.Model
	after   Timer
	view    *tea.View // the model's view with the images passed on so far; nil before the first update
	private bool      // view may contain private text
	pause   int       // identifies the latest pause
	pausing bool      // no new image may be passed on yet
}

// pauseEndedMsg carries the number of the pause that has ended.
type pauseEndedMsg int

// PaceImages returns a model that behaves like m, but spreads new images over
// several frames. Each image must have a Key. If m is a [PrivateModel], the frame
// that removes private text has no new images, and so is written at once.
func PaceImages(m tea.Model, after Timer) tea.Model { return &imagePacer{model: m, after: after} }

// Init calls the model's Init.
func (p *imagePacer) Init() tea.Cmd { return p.model.Init() }

// Update passes msg to the model, and prepares the next view.
func (p *imagePacer) Update(msg tea.Msg) (_ tea.Model, cmd tea.Cmd) {
	if ended, ok := msg.(pauseEndedMsg); ok {
		p.pausing = p.pausing && int(ended) != p.pause
	} else {
		p.model, cmd = p.model.Update(msg)
	}
	view, wasPrivate := p.model.View(), p.private
	model, ok := p.model.(PrivateModel)
	p.private = ok && model.ShowsPrivateText()
	if wasPrivate && !p.private && len(view.Images) > 0 {
		cmd = tea.Batch(cmd, p.startPause(2*frameTime)) // long enough for a whole frame to pass
	}
	admitted := p.admit(view.Images)
	if len(admitted) < len(view.Images) && !p.pausing {
		cmd = tea.Batch(cmd, p.startPause(frameTime))
	}
	view.Images = admitted
	p.view = &view
	return p, cmd
}

// startPause keeps new images back, and returns the command that ends the pause
// after the given time.
func (p *imagePacer) startPause(d time.Duration) tea.Cmd {
	p.pause++
	p.pausing = true
	ended := pauseEndedMsg(p.pause)
	return p.after(d, func(time.Time) tea.Msg { return ended })
}

// admit returns the wanted images that the last view had, and as many new ones as
// one frame may carry.
func (p *imagePacer) admit(wanted []tea.Image) (admitted []tea.Image) {
	encoded := map[string]bool{}
	if p.view != nil {
		for _, img := range p.view.Images {
			encoded[img.Key] = true
		}
	}
	pixels := 0
	for _, img := range wanted {
		if !encoded[img.Key] && !p.pausing && pixels < maxNewPixels {
			size := img.Image.Bounds().Size()
			encoded[img.Key], pixels = true, pixels+size.X*size.Y
		}
		if encoded[img.Key] {
			admitted = append(admitted, img)
		}
	}
	return admitted
}

// View returns the view that the last update prepared.
func (p *imagePacer) View() tea.View {
	if p.view == nil {
		return p.model.View()
	}
	return *p.view
}
