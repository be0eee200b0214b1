package display

import (
	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
	"thuky/tui/internal/widget/terminal"
	"thuky/tui/internal/widget/theme"
)

// Preferences are the console's language and theme.
type Preferences struct {
	Lang lang.Lang

	terminal *terminal.Terminal // has the theme
	write    func(lang.Lang, theme.Name) error
	isSaving bool
}

// NewPreferences returns the preferences of the terminal t. write saves them for the next start, and may be nil.
func NewPreferences(l lang.Lang, t *terminal.Terminal, write func(lang.Lang, theme.Name) error) Preferences {
	return Preferences{Lang: l, terminal: t, write: write}
}

// LanguageAction returns the command that switches to the other language.
func (p *Preferences) LanguageAction() ui.Action {
	return ui.Action{Keys: []string{"ctrl+l"}, Command: text.LanguageName, Do: p.switchLanguage}
}

// ThemeAction returns the command that lists the colour themes.
func (p *Preferences) ThemeAction() ui.Action {
	return ui.Action{Command: text.ThemeName, Do: func() request.Request { return ui.BuildDialog(p.themePicker) }}
}

func (p *Preferences) switchLanguage() request.Request {
	p.Lang = lang.Lang((int(p.Lang) + 1) % len(lang.Codes()))
	return request.Run(p.save)
}

func (p *Preferences) themePicker() dialog.Dialog {
	var options []dialog.Option
	for _, n := range theme.Names() {
		o := dialog.Option{Label: name.Capitalise(theme.Labels[n].In(p.Lang)), Result: request.Run(func() tea.Cmd {
			p.terminal.SetTheme(n)
			return p.save()
		})}
		if n == p.terminal.ThemeName {
			o.Detail = "✓"
		}
		options = append(options, o)
	}
	return dialog.NewPick(name.Capitalise(text.ThemeName.Label.In(p.Lang)), options, nil)
}

// save returns a command that saves the preferences. Only one save runs at a time, so that the
// latest choice is written last.
func (p *Preferences) save() tea.Cmd {
	if p.write == nil || p.isSaving {
		return nil
	}
	p.isSaving = true
	l, t, write := p.Lang, p.terminal.ThemeName, p.write
	return func() tea.Msg {
		err := write(l, t)
		return request.Batch{request.Error{Err: err}, request.Run(func() tea.Cmd { return p.finishSave(l, t) })}
	}
}

// finishSave saves again if the preferences are no longer l and t.
func (p *Preferences) finishSave(l lang.Lang, t theme.Name) tea.Cmd {
	p.isSaving = false
	if l != p.Lang || t != p.terminal.ThemeName {
		return p.save()
	}
	return nil
}
