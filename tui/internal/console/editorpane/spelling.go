package editorpane

import (
	"slices"
	"strings"

	"thuky/tui/internal/editor"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// SpellingAction returns the command that offers corrections for an unknown word.
func SpellingAction(c *ui.Context) ui.Action {
	return ui.Action{
		Keys: []string{"shift+f7"}, Command: text.SpellingName, DisabledReason: c.CheckMinutesEditable,
		Do: func() request.Request { return ui.CheckSpelling{} },
	}
}

// withSpellingHint returns actions with [SpellingAction] in second place if a word
// is underlined in the cursor's line, so that the footer shows the key.
func (e *Editor) withSpellingHint(c *ui.Context, actions []ui.Action) []ui.Action {
	if !e.buffer.HasUnderlineAtCursor() {
		return actions
	}
	return slices.Insert(actions, 1, SpellingAction(c))
}

// OfferCorrections returns a request that offers corrections for the unknown word
// at or before the cursor. The cursor stays where the secretary is typing, unless
// goThere is true. The editor must be in edit mode.
func (e *Editor) OfferCorrections(c *ui.Context, goThere bool) request.Request {
	e.reloadMinutes(&c.Snapshot)
	e.buffer.CheckSpellingWith(c.Spelling)
	words := e.buffer.UnknownWords()
	if len(words) == 0 {
		return ui.Notify{Text: c.T(text.SpellingNothing)}
	}
	if goThere {
		e.buffer.GoToWord(words[0])
	}
	return e.pickCorrection(c, words, spellingProgress{})
}

// CorrectionsAt returns a request that offers corrections for the underlined word to
// which p points, or nil if there is none. The cursor stays where it is.
func (e *Editor) CorrectionsAt(p editor.Pointer) request.Request {
	w, found := e.buffer.UnderlinedWordAt(p)
	if !found {
		return nil
	}
	return ui.WithContext(func(c *ui.Context) request.Request {
		e.reloadMinutes(&c.Snapshot)
		if words := e.buffer.UnknownWordsFrom(w); len(words) > 0 {
			return e.pickCorrection(c, words, spellingProgress{})
		}
		return nil
	})
}

// spellingProgress counts the words that one spelling check has dealt with.
type spellingProgress struct{ settled, skipped int }

// pickCorrection returns a request that opens the choices for the first of words, which
// are all the unknown words.
func (e *Editor) pickCorrection(c *ui.Context, words []editor.UnknownWord, p spellingProgress) request.Request {
	w := words[0]
	goOn := e.continueSpelling(w, spellingProgress{p.settled + 1, p.skipped})
	var options []dialog.Option
	offer := func(label string, result request.Request) {
		options = append(options, dialog.Option{Label: label, Note: excerpt(w), Result: result})
	}
	for _, correction := range c.Spelling.Corrections(w.Word) {
		offer(correction, ui.WithContext(func(c *ui.Context) request.Request {
			return e.correct(c, w, correction, goOn)
		}))
	}
	offer(c.T(text.SpellingGoTo), request.Call(func() { e.buffer.GoToWord(w) }))
	offer(c.T(text.SpellingAdd), request.Batch{
		ui.AddWord{Word: w.Word}, e.reportUnknownWords(c.T(text.SpellingAdded)), goOn,
	})
	if len(words) > 1 {
		offer(c.T(text.SpellingNext), e.continueSpelling(w, spellingProgress{p.settled, (p.skipped + 1) % len(words)}))
	}
	title := c.T(text.SpellingTitle, w.Word, p.settled+p.skipped+1, p.settled+len(words))
	return ui.OpenDialog{Dialog: dialog.NewPick(title, options, nil).Private()}
}

// continueSpelling returns a request that opens the choices for the unknown word after w,
// unless only skipped words remain.
func (e *Editor) continueSpelling(w editor.UnknownWord, p spellingProgress) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		e.reloadMinutes(&c.Snapshot)
		if words := e.buffer.UnknownWordsAfter(w); len(words) > p.skipped {
			return e.pickCorrection(c, words, p)
		}
		return nil
	})
}

// excerpt returns w in brackets, with a few words on each side.
func excerpt(w editor.UnknownWord) string {
	const wordsAround = 5
	before, after := w.Around()
	if parts := strings.Split(before, " "); len(parts) > wordsAround+1 {
		before = "… " + strings.Join(parts[len(parts)-wordsAround-1:], " ")
	}
	if parts := strings.Split(after, " "); len(parts) > wordsAround+1 {
		after = strings.Join(parts[:wordsAround+1], " ") + " …"
	}
	return before + "[" + w.Word + "]" + after
}

// correct replaces w with correction, and returns a request that saves the minutes
// and then handles next.
func (e *Editor) correct(c *ui.Context, w editor.UnknownWord, correction string, next request.Request) request.Request {
	return e.editAskingToPublish(c, func() request.Request {
		reworded, ok := e.buffer.Correct(w, correction)
		if !ok {
			return ui.Remark(c.T(text.SpellingLocked))
		}
		outcome := c.T(text.SpellingCorrected)
		if reworded {
			outcome = c.T(text.SpellingReworded)
		}
		return e.saveLatestTextRequest(request.Batch{e.reportUnknownWords(outcome), next})
	})
}

// reportUnknownWords returns a request that shows outcome, followed by the number of
// unknown words that remain, if any do.
func (e *Editor) reportUnknownWords(outcome string) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		if n := len(e.buffer.UnknownWords()); n > 0 {
			return ui.Notify{Text: outcome + " " + c.T(text.SpellingRemain, n)}
		}
		return ui.Notify{Text: outcome}
	})
}
