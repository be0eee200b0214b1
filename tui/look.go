package tui

import (
	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/theme"
)

// The language and the look of the console are the user's own, and kept for the next start. The hall has those of its meeting.

// language goes on in the other language.
func (a *App) language() tea.Cmd {
	a.opts.Lang = lang.Lang((int(a.opts.Lang) + 1) % len(lang.Codes()))
	return a.keepLook()
}

// chooseTheme offers the themes.
func (a *App) chooseTheme() tea.Cmd {
	var options []dialog.Option
	for _, n := range theme.Names() {
		o := dialog.Option{Label: text.Capitalise(a.t(text.Themes[n])), Out: request.Run(func() tea.Cmd {
			a.SetTheme(n)
			return a.keepLook()
		})}
		if n == a.ThemeName {
			o.Detail = "✓"
		}
		options = append(options, o)
	}
	a.dialogs.Open(dialog.NewPick(text.Capitalise(a.t(text.ThemeName)), options, nil))
	return nil
}

// keepLook keeps what is chosen now. There is one save at a time: the last one kept is the last one chosen.
func (a *App) keepLook() tea.Cmd {
	if a.opts.Choose == nil || a.choosing {
		return nil
	}
	a.choosing = true
	l, t, choose := a.opts.Lang, a.ThemeName, a.opts.Choose
	return func() tea.Msg {
		err := choose(l, t)
		return request.Run(func() tea.Cmd { return a.lookKept(l, t, err) })
	}
}

func (a *App) lookKept(l lang.Lang, t theme.Name, err error) tea.Cmd {
	a.choosing = false
	a.complain(err)
	if l != a.opts.Lang || t != a.ThemeName {
		return a.keepLook()
	}
	return nil
}
