package projector

import (
	"thuky/meeting"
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

// setCovered makes this terminal show the slide above the strip, or else the console.
func (p *Projector) setCovered(covered bool) {
	p.strip.Wake(p.opts.Now())
	p.privacy.SetCovered(covered)
}

// TakesKey reports whether key is for [Projector.HandleKey]. While the title slide fills this
// terminal, every key is.
func (p *Projector) TakesKey(key string) bool {
	return key == "f9" || key == "ctrl+g" || key == "f12" || p.FillsTerminal()
}

// HandleKey handles F9 and F12, which switch the audience's view of m, and refuses any other key.
func (p *Projector) HandleKey(m *meeting.Meeting, key string, top dialog.Dialog) request.Request {
	switch key {
	case "f9", "ctrl+g":
		return p.switchView(m, top)
	case "f12":
		p.privacy.ToggleSlide(p.IsShownElsewhere())
	default:
		p.privacy.RefuseInput(p.IsShownElsewhere())
	}
	return nil
}

// switchView switches this terminal between the slide and the console, and ends any test slide. Once a
// mirrored meeting has closed, it leaves the slide only after [Projector.AskIfOff].
func (p *Projector) switchView(m *meeting.Meeting, top dialog.Dialog) request.Request {
	isCovered := p.CoversConsole(top)
	if isCovered && (isTestSlide(top) || (top != nil && top == p.open.offQuestion)) {
		p.setCovered(false)
		return ui.CloseDialog{Dialog: top}
	}
	if isCovered && p.outlastsMeeting(m) {
		return p.AskIfOff(m, request.Call(func() { p.setCovered(false) }))
	}

	p.setCovered(!isCovered)
	return nil
}

// outlastsMeeting reports whether m has closed, and a projector is still assumed to mirror this terminal.
func (p *Projector) outlastsMeeting(m *meeting.Meeting) bool {
	return p.IsMirrored() && m.Phase() == meeting.Ended
}

// AskIfOff returns a request that asks below the slide whether the mirrored projector is off, or nil
// unless m has closed. Mirroring never ends unasked, because the audience may still be seated.
// ifStillOn may be nil.
func (p *Projector) AskIfOff(m *meeting.Meeting, ifStillOn request.Request) request.Request {
	if !p.outlastsMeeting(m) {
		return nil
	}
	return p.askIfOff(text.ProjectorOffNote, nil, ifStillOn)
}

// AskIfOffBefore returns a request that handles question, which the room must not see, once the secretary has said
// that the mirrored projector is off. If only a slide covers this terminal, the request says how to leave it.
func (p *Projector) AskIfOffBefore(question request.Request) request.Request {
	if !p.IsMirrored() {
		return ui.WithContext(func(c *ui.Context) request.Request { return ui.Notify{Text: c.T(text.QuestionHidden)} })
	}
	return p.askIfOff(text.QuestionWaits, question, nil)
}

// askIfOff returns the request of [Projector.AskIfOff], with the given note. ifOff may be nil too.
func (p *Projector) askIfOff(note lang.Text, ifOff, ifStillOn request.Request) request.Request {
	// The next meeting inherits the answer, and would not ask after one without a projector.
	keepAnswer := request.Call(func() { p.open.Answer = string(mirrored) })
	return ui.WithContext(func(c *ui.Context) request.Request {
		p.setCovered(true)
		p.open.offQuestion = dialog.NewConfirm(c.T(text.ProjectorOffAsk), []string{c.T(note)},
			c.T(text.ProjectorIsOff), request.Batch{p.choose(noProjector), keepAnswer, ifOff}).
			WithNoLabel(text.ProjectorIsOn).OnCancel(ifStillOn).Guarded().NeverRedacted()
		return openDialog(p.open.offQuestion)
	})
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
func mirroringNote() lang.Text { return text.WithInputMethodWarning.With(text.ProjectorMirrorNote) }
