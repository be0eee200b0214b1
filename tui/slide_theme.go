package tui

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/theme"
)

// slideThemeSetting is the key of the setting that holds the colours which the
// secretary chose for slides. It is empty for the default.
const slideThemeSetting = "slide-theme"

// slideTheme returns the colour theme for the open meeting's slides. If the
// secretary has chosen a theme for slides, it returns her choice. Otherwise the
// slides match her own screen.
//
// A Vietnamese meeting defaults to [theme.Ceremony] instead, unless her screen
// is light or high-contrast. Those two themes are kept because they are chosen
// for a bright room or a weak projector.
func (a *App) slideTheme() theme.Name {
	if slices.Contains(theme.SlideNames(), a.room.slideChoice) {
		return a.room.slideChoice
	}
	forLegibility := a.ThemeName == theme.Light || a.ThemeName == theme.Contrast
	if a.ledger.M.Info.Locale.Lang() == lang.Vietnamese && !forLegibility {
		return theme.Ceremony
	}
	return a.ThemeName.Resolve(a.DarkBackground)
}

// chooseSlideTheme opens a list of the themes for slides.
func (a *App) chooseSlideTheme() tea.Cmd {
	option := func(n theme.Name, label, note string) dialog.Option {
		o := dialog.Option{Label: label, Note: note, Result: request.Run(func() tea.Cmd {
			a.room.slideChoice = n
			return a.saveSetting(slideThemeSetting, string(n))
		})}
		if n == a.room.slideChoice {
			o.Detail = "✓"
		}
		return o
	}
	options := []dialog.Option{option("", a.t(text.SlideThemeAuto), a.t(text.SlideThemeAutoNote))}
	for _, n := range theme.SlideNames() {
		options = append(options, option(n, text.Capitalise(a.t(theme.Labels[n])), ""))
	}
	a.dialogs.Open(dialog.NewPick(text.Capitalise(a.t(text.SlideThemeName)), options, nil))
	return nil
}
