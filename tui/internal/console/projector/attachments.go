package projector

import (
	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// attachmentOptions returns a choice for each attachment that the room may see.
func attachmentOptions(c *ui.Context) (options []dialog.Option) {
	for _, a := range roomview.ShowableAttachments(c.Meeting) {
		options = append(options, dialog.Option{
			Label:  name.Capitalise(c.T(text.SceneFile)) + " · " + a.Title,
			Result: ui.ShowText{Scene: roomview.FileScene(a.ID)},
		})
	}
	return options
}

// LoadPages returns a command that draws in the background any page of an attachment that the slide needs, or
// will need next. It does so even if only a browser shows the pages, so that the secretary learns of any failure.
// f is the frame of the whole terminal. Call LoadPages after each update.
func (p *Projector) LoadPages(f widget.Frame, m *meeting.Meeting) tea.Cmd {
	var slide roomview.Picture
	if m != nil && len(m.Attachments) > 0 {
		slide = roomview.PartsToDraw(m, p.Choice())
	}
	return p.slides.LoadPages(f.WithSize(f.W, max(0, f.H-widget.StripHeight)), slide)
}

// offerToOpen returns a request that offers to open the attachment of a scene in another program, if no
// display can show its pages. Otherwise it returns nil.
func (p *Projector) offerToOpen(c *ui.Context, scene roomview.Scene) request.Request {
	a, isFile := c.Meeting.Attachment(scene.ID)
	hasViewers := p.opts.HasViewers != nil && p.opts.HasViewers()
	if !isFile || p.slides.UsesRealType(c.Frame) || p.IsShownElsewhere() || hasViewers {
		return nil
	}

	open := request.Try(func() error { return p.opts.OpenAttachment(a) })
	question := dialog.NewConfirm(a.Title, []string{c.T(text.ShowLacksPictures)}, c.T(text.ShowByOpening), open)
	return ui.OpenDialog{Dialog: question.Guarded().CanWait()} // the other program would take whatever is typed next
}
