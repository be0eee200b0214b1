package spellcheck

import (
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
// returns nil if l has the same entries.
func (d *Dictionary) SetAbbreviations(settings Settings, l *abbreviation.List) request.Request {
	lines := l.String()
	if lines == d.abbreviations.String() {
		return nil
	}

	d.abbreviations = l
	return request.Try(func() error { return settings.SaveSetting(abbreviation.Setting, []byte(lines)) })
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
