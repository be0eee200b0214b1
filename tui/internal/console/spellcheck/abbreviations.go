package spellcheck

import (
	tea "charm.land/bubbletea/v2"

	"thuky/meeting/name"
	"thuky/tui/internal/editor/abbreviation"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// Abbreviations returns the secretary's abbreviations, for the screens' context.
func (d *Dictionary) Abbreviations() *abbreviation.List { return d.abbreviations }

// SetAbbreviations replaces the abbreviations, and returns a request that saves them for later sessions. It
// returns nil if l has the same entries, unless they have failed to save.
func (d *Dictionary) SetAbbreviations(settings Settings, l *abbreviation.List) request.Request {
	lines := l.String()
	if lines == d.abbreviations.String() && !d.areAbbreviationsUnsaved {
		return nil
	}

	d.abbreviations, d.areAbbreviationsUnsaved = l, false
	return request.Background(func() tea.Msg {
		if err := settings.SaveSetting(abbreviation.Setting, []byte(lines)); err != nil {
			return request.Batch{request.Call(func() { d.areAbbreviationsUnsaved = true }), request.Error{Err: err}}
		}
		return nil
	})
}

// abbreviationsForm returns a form that edits the abbreviations as lines of text.
func (d *Dictionary) abbreviationsForm(c *ui.Context) dialog.Dialog {
	field := dialog.Field{
		Label: text.AbbreviationsField, Value: d.abbreviations.String(), Hint: c.T(text.AbbreviationsHint),
		Private: true, TextBox: dialog.TextBox{Lines: 10, Tabular: true},
	}
	submit := func(lines string) (request.Request, error) {
		list, err := abbreviation.Parse(lines)
		return request.Batch{ui.Notify{Text: c.T(text.AbbreviationsSaved)}, ui.SaveAbbreviations{List: list}}, err
	}
	return c.FieldForm(name.Capitalise(c.T(text.AbbreviationsName.Label)), field, submit).StartOnNewLine()
}
