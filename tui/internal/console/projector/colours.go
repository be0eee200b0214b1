package projector

import (
	"slices"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/theme"
)

// Colours returns the colour theme for the open meeting's slides. If the
// secretary has chosen a theme for slides, it returns her choice. Otherwise the
// slides match her own screen.
//
// A Vietnamese meeting defaults to [theme.Ceremony] instead, as does a conference
// that signs a pledge in any language, unless her screen is light or high-contrast.
// Those two themes are kept because they are chosen for a bright room or a weak projector.
func (p *Projector) Colours(c Context) theme.Name {
	if slices.Contains(theme.SlideNames(), p.colours) {
		return p.colours
	}
	forLegibility := c.Theme == theme.Light || c.Theme == theme.Contrast
	isCeremonial := c.Meeting.Info.Locale.Lang() == lang.Vietnamese ||
		slices.ContainsFunc(c.Meeting.Items, func(it *meeting.Item) bool { return it.Type == meeting.Pledging })
	if isCeremonial && !forLegibility {
		return theme.Ceremony
	}
	return c.Theme.Resolve(c.DarkBackground)
}

// chooseLook opens a list of the colours and pictures for slides.
func (p *Projector) chooseLook(c *ui.Context) request.Request {
	option := func(n theme.Name, label, note string) dialog.Option {
		choose := request.Batch{request.Call(func() { p.colours = n }), p.save(themeSetting, string(n))}
		o := dialog.Option{Label: label, Note: note, Result: choose}
		if n == p.colours {
			o.Detail = "✓"
		}
		return o
	}
	options := []dialog.Option{option("", c.T(text.SlideThemeAuto), c.T(text.SlideThemeAutoNote))}
	for _, n := range theme.SlideNames() {
		options = append(options, option(n, name.Capitalise(c.T(theme.Labels[n])), ""))
	}
	options = append(options, p.pictureOptions(c)...)
	return openDialog(dialog.NewPick(name.Capitalise(c.T(text.SlideLookName.Label)), options, nil))
}
