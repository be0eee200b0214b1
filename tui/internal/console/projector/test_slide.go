package projector

import (
	"image"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/roomview/render"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// A testSlideDialog asks whether the room can read the test slide, which covers
// the console while the dialog is on top. The dialog is ordinary text in the
// control strip, so it is legible even if the terminal fails to show images.
type testSlideDialog struct {
	slides *render.Renderer
	frame  widget.Frame
	window *image.Point // the present size of the terminal
}

// Update implements [dialog.Dialog]. The dialog stays open after a switch of
// letters, to show the result.
func (d *testSlideDialog) Update(f widget.Frame, msg tea.Msg) (done bool, result request.Request) {
	key, _ := msg.(tea.KeyPressMsg)
	if key.String() == render.SwitchKey && d.slides.CanUseRealType(f) {
		return false, request.Run(d.slides.SwitchLetters)
	}
	return key.Code == tea.KeyEnter || key.Code == tea.KeyEscape, nil
}

// View implements [dialog.Dialog]. Only the control strip shows the dialog, so the
// box is empty.
func (d *testSlideDialog) View(widget.Frame) (box string, cursor *tea.Cursor) { return "", nil }

// Keys implements [dialog.Dialog].
func (d *testSlideDialog) Keys() (next dialog.Key, all []dialog.Key) {
	if !d.slides.CanUseRealType(d.frame) {
		return dialog.CloseKey, []dialog.Key{dialog.CloseKey}
	}
	next = dialog.Key{Name: "enter", Description: text.TestSlideKeep}
	return next, []dialog.Key{next, {Name: render.SwitchKey, Description: d.slides.SwitchLabel(d.frame)}}
}

// Traits implements [dialog.Dialog].
func (*testSlideDialog) Traits() dialog.Traits { return dialog.Traits{} }

// Line implements [dialog.Dialog]. Characters are ignored.
func (*testSlideDialog) Line(bool) (dialog.Line, bool) { return dialog.Line{}, false }

// Describe implements [dialog.Dialog].
func (*testSlideDialog) Describe() dialog.Content {
	return dialog.Content{Title: dialog.OtherTitle}
}

// ToControlStrip implements [dialog.StripDialog].
func (d *testSlideDialog) ToControlStrip(f widget.Frame) widget.ControlStrip {
	s := widget.ControlStrip{Title: f.T(text.TestSlideHeading)}
	if advice := d.slides.Advice(f.WithSize(d.window.X, d.window.Y)); widget.Width(advice) > f.W {
		s.Message = []widget.Span{widget.Plain.Span(advice)}
	} else {
		s.Line = f.RenderTone(widget.Plain, advice)
	}
	return s
}

// showTestSlide covers the console with the test slide. It reads the logo and the
// background again, which the secretary may just have added.
func (p *Projector) showTestSlide(c *ui.Context) request.Request {
	d := &testSlideDialog{slides: p.slides, frame: c.Frame, window: &p.window}
	return request.Batch{openDialog(d), request.Run(p.slides.LoadArtwork)}
}

func isTestSlide(d dialog.Dialog) bool {
	_, is := d.(*testSlideDialog)
	return is
}
