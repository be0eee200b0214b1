package projector

import (
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// writingAction returns the command that shows or hides the secretary's current line.
func (p *Projector) writingAction() ui.Action {
	name, report := text.WritingShow, text.WritingShown
	if p.privacy.ShowsWriting {
		name, report = text.WritingHide, text.WritingHidden
	}
	return ui.RequestAction(name, ui.WithContext(func(c *ui.Context) request.Request {
		p.privacy.ShowsWriting = !p.privacy.ShowsWriting
		return ui.Notify{Text: c.T(report)}
	}))
}

func writingNote() lang.Text {
	return text.WithInputMethodWarning.With(text.ProjectorMirrorWritingNote)
}

// mirrorAndShowWriting returns a request that sets up a mirrored projector whose audience may
// read the secretary's writing.
func (p *Projector) mirrorAndShowWriting() request.Request {
	return request.Batch{p.choose(mirrored), ui.WithContext(func(c *ui.Context) request.Request {
		p.privacy.ShowsWriting = true
		return ui.Notify{Text: c.T(text.WritingShown)}
	})}
}

// ApplyWritingChoice makes the input in, which may be nil, public if it has the secretary's writing
// and the audience may read that. Otherwise it removes any lines of an editor.
func (p *Projector) ApplyWritingChoice(in *widget.StripInput) {
	switch {
	case in == nil || (in.DrawEditor == nil && !in.IsWriting):
	case p.IsMirrored() && p.privacy.ShowsWriting:
		in.Private = false
	default:
		in.DrawEditor = nil
	}
}
