package projector

import (
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// RevealKey shows private text to the room: the line that is being typed in the strip, or
// a mirrored screen that a notice hides.
const RevealKey = "ctrl+r"

// CoversConsole reports whether this terminal shows a slide. top is the top dialog, or nil.
func (p *Projector) CoversConsole(top dialog.Dialog) bool {
	return p.privacy.CoversConsole(p.IsShownElsewhere()) || isTestSlide(top)
}

// FillsTerminal reports whether the title slide fills this terminal, without a strip.
func (p *Projector) FillsTerminal() bool { return p.privacy.ShowsSlide(p.IsShownElsewhere()) }

// HasRefusedInput reports whether the last input was ignored because of that slide.
func (p *Projector) HasRefusedInput() bool { return p.privacy.InputRefused && p.FillsTerminal() }

// ToggleCover switches this terminal between the slide and the console.
func (p *Projector) ToggleCover() {
	p.strip.Wake(p.opts.Now())
	p.privacy.ToggleCover(p.IsShownElsewhere())
}

// TakesKey reports whether key is for [Projector.HandleKey]. While the title slide fills this
// terminal, every key is.
func (p *Projector) TakesKey(key string) bool {
	return key == "f9" || key == "ctrl+g" || key == "f12" || p.FillsTerminal()
}

// HandleKey handles F9 and F12, which switch the audience's view, and refuses any other key.
// F9 also ends the test slide.
func (p *Projector) HandleKey(key string, top dialog.Dialog) (r request.Request) {
	switch key {
	case "f9", "ctrl+g":
		if isTestSlide(top) {
			r = ui.CloseDialog{Dialog: top}
		}
		if p.CoversConsole(top) == p.CoversConsole(nil) {
			p.ToggleCover()
		}
	case "f12":
		p.privacy.ToggleSlide(p.IsShownElsewhere())
	default:
		p.privacy.RefuseInput(p.IsShownElsewhere())
	}
	return r
}

// HidesSecrets reports whether a notice must hide a console that has confidential text.
func (p *Projector) HidesSecrets() bool { return p.IsMirrored() && !p.open.showsSecrets }

// HiddenPreview returns the open dialog that would show private text of a file to the room,
// or nil if there is none.
func (p *Projector) HiddenPreview(open []dialog.Dialog) dialog.Dialog {
	for _, d := range open {
		preview, ok := d.(ui.FilePreview)
		if ok && p.IsMirrored() && d != p.open.shownPreview && preview.HasPrivateText() {
			return d
		}
	}
	return nil
}

// LiftNotice shows the room the hidden preview among the open dialogs, or else the console
// until a slide next covers it.
func (p *Projector) LiftNotice(open []dialog.Dialog) {
	if preview := p.HiddenPreview(open); preview != nil {
		p.open.shownPreview = preview
	} else {
		p.open.showsSecrets = true
	}
}

// mirroringNote returns the description of a mirrored projector, with the reasons to prefer
// a second screen. The secretary reads it before she chooses, because afterwards the room would.
func (p *Projector) mirroringNote(c *ui.Context) lang.Text {
	if p.slides.LacksRealType(c.Frame) {
		return text.WithInputMethodWarning.With(text.ProjectorMirrorSmallNote)
	}
	return text.WithInputMethodWarning.With(text.ProjectorMirrorNote)
}
