package editorpane

import (
	"thuky/meeting/lang"
	"thuky/tui/internal/editor/abbreviation"
	"thuky/tui/internal/parse/who"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// askAboutAbbreviations returns a request that asks what the unexplained abbreviations of Vietnamese minutes
// stand for, and remembers the answers. It then handles the result of next, which gets those answers. If the
// room can see the screen, it first shows only their number.
func askAboutAbbreviations(next func(answers []abbreviation.Entry) ui.Calculate) ui.Calculate {
	return func(c *ui.Snapshot) request.Request {
		words := unexplainedWords(c)
		if words == nil {
			return next(nil)(c)
		}

		form := ui.OpenDialog{Dialog: explanationForm(c, words, next)}
		if !c.HidesNotes {
			return form
		}
		return ui.OpenDialog{Dialog: dialog.NewPick(c.T(text.AbbreviationsUnexplained, len(words)), []dialog.Option{
			{Label: c.T(text.AbbreviationsLater), Result: next(nil)},
			{Label: c.T(text.AbbreviationsShow), Result: form},
		}, nil)}
	}
}

// unexplainedWords returns the first place of each unexplained abbreviation, outside the confidential items. It
// returns nil unless the minutes are in Vietnamese.
func unexplainedWords(c *ui.Snapshot) (words []shortName) {
	if c.Meeting.Info.Locale.Lang() != lang.Vietnamese {
		return nil
	}

	isAsked := map[string]bool{}
	unexplained := shortNamesIn(c, (*who.Directory).Abbreviations, c.Abbreviations.Unexplained)
	for _, n := range withoutConfidential(c, unexplained) {
		if !isAsked[n.Short] {
			words, isAsked[n.Short] = append(words, n), true
		}
	}
	return words
}

// explanationForm returns a form with an optional field for each of words. next is as for [askAboutAbbreviations].
func explanationForm(c *ui.Snapshot, words []shortName, next func([]abbreviation.Entry) ui.Calculate) *dialog.Form {
	isPrivate := !c.HidesNotes // on a mirrored screen, the secretary has agreed to show the form
	fields := make([]dialog.Field, len(words))
	for i, n := range words {
		fields[i] = dialog.Field{Label: lang.Same(n.Short), Hint: n.excerpt(), Private: isPrivate}
	}

	submit := func(values []string) (request.Request, error) {
		var answers []abbreviation.Entry
		for i, full := range values {
			if full == "" {
				continue
			}
			e, err := abbreviation.NewEntry(words[i].Short, full)
			if err != nil {
				return nil, &dialog.FieldError{Field: i, Err: err}
			}
			answers = append(answers, e)
		}

		// Without answers, this withdraws any that the secretary gave before she came back to the form.
		return request.Batch{ui.SaveAbbreviations{List: c.Abbreviations.With(answers...)}, next(answers)}, nil
	}
	return dialog.NewForm(c.T(text.AbbreviationsAsk), fields, c.Explain, submit).PrivateLabels(isPrivate)
}
