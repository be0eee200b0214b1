package projector

import (
	"cmp"
	"path/filepath"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// pictureOptions returns the choices that set and remove the pictures on slides.
func (p *Projector) pictureOptions(c *ui.Context) []dialog.Option {
	opts := p.opts.Slides
	if opts.SaveEmblem == nil {
		return nil
	}
	remove := p.changePictures(c, func() error { return cmp.Or(opts.SaveEmblem(""), opts.SaveBackground("")) })
	return []dialog.Option{
		{
			ID: text.PictureOption, Label: name.Capitalise(c.T(text.PictureChoose)), Result: ui.OpenFile{
				As: ui.PictureFile,
			},
		},
		{ID: text.NoPictureOption, Label: name.Capitalise(c.T(text.PictureRemove)), Result: remove},
	}
}

// AskWhatPictureIs returns a request that offers the picture at path as the emblem or the
// background of slides, and then as any of the other answers.
func (p *Projector) AskWhatPictureIs(c *ui.Context, path string, others ...dialog.Option) request.Request {
	opts := p.opts.Slides
	if opts.SaveEmblem == nil {
		return nil
	}
	option := func(label, note lang.Text, save func(string) error) dialog.Option {
		change := p.changePictures(c, func() error { return save(path) })
		return dialog.Option{Label: c.T(label), Note: c.T(note), Result: change}
	}
	question := c.T(text.FileQuestion, name.Normalize(filepath.Base(strings.Trim(path, `'" `))))
	return ui.OpenDialog{Dialog: dialog.NewPick(question, append([]dialog.Option{
		option(text.PictureEmblem, text.PictureEmblemNote, opts.SaveEmblem),
		option(text.PictureBackground, text.PictureBackgroundNote, opts.SaveBackground),
	}, others...), nil)}
}

// changePictures returns a request that runs change in the background, and then has every
// display read the pictures again.
func (p *Projector) changePictures(c *ui.Context, change func() error) request.Request {
	reload := request.Run(func() tea.Cmd {
		p.artworkChosen = max(p.artworkChosen+1, c.Now.Unix()) // also differs from that of an earlier run
		return p.slides.LoadArtwork()
	})
	done := request.Batch{reload, ui.Notify{Text: c.T(text.PictureSaved)}}
	return request.Await(func() tea.Msg {
		if err := change(); err != nil {
			return request.Error{Err: err}
		}
		return done
	})
}
