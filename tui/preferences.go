package tui

import (
	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/theme"
)

// The console's language and theme are the user's preferences, which are saved
// for the next start. The room view uses the meeting's language instead.

// switchLanguage switches the console to the other language.
func (a *App) switchLanguage() tea.Cmd {
	a.opts.Lang = lang.Lang((int(a.opts.Lang) + 1) % len(lang.Codes()))
	return a.savePreferences()
}

// chooseTheme opens a list of the colour themes.
func (a *App) chooseTheme() tea.Cmd {
	var options []dialog.Option
	for _, n := range theme.Names() {
		o := dialog.Option{Label: text.Capitalise(a.t(theme.Labels[n])), Result: request.Run(func() tea.Cmd {
			a.SetTheme(n)
			return a.savePreferences()
		})}
		if n == a.ThemeName {
			o.Detail = "✓"
		}
		options = append(options, o)
	}
	a.dialogs.Open(dialog.NewPick(text.Capitalise(a.t(text.ThemeName)), options, nil))
	return nil
}

// savePreferences saves the language and theme in the background. Only one save
// runs at a time, so that the latest choice is written last.
func (a *App) savePreferences() tea.Cmd {
	if a.opts.SavePreferences == nil || a.savingPreferences {
		return nil
	}
	a.savingPreferences = true
	l, t, write := a.opts.Lang, a.ThemeName, a.opts.SavePreferences
	return func() tea.Msg {
		err := write(l, t)
		return request.Run(func() tea.Cmd { return a.finishPreferencesSave(l, t, err) })
	}
}

// finishPreferencesSave reports any error from saving l and t, and saves again
// if the preferences have changed meanwhile.
func (a *App) finishPreferencesSave(l lang.Lang, t theme.Name, err error) tea.Cmd {
	a.savingPreferences = false
	a.showError(err)
	if l != a.opts.Lang || t != a.ThemeName {
		return a.savePreferences()
	}
	return nil
}
