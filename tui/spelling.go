package tui

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/editor"
	"thuky/tui/internal/editor/spelling"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/screen/writing"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// spellingState holds the spelling check for the open meeting.
type spellingState struct {
	checker   spelling.Checker
	language  meeting.Language // the language that checker has, or is waiting for
	lacksList bool             // no word list was found for language
}

// restoreAddedWords reads the words that the user has added. If that fails, they
// are underlined again.
func (a *App) restoreAddedWords() {
	saved, _ := a.backend.Setting(spelling.AddedWordsSetting)
	for word := range strings.FieldsSeq(string(saved)) {
		a.spelling.checker.Add(word)
	}
}

// followMeetingLanguage makes the spelling check use the language of the open
// meeting. English is not checked until the returned command has read its words.
func (a *App) followMeetingLanguage() tea.Cmd {
	if a.ledger.M == nil {
		return nil
	}
	language := a.ledger.M.Info.Locale.Language
	if language.Lang() == lang.Vietnamese {
		language = meeting.Vietnam
	}
	if language == a.spelling.language {
		return nil
	}
	a.spelling.language, a.spelling.lacksList = language, false
	if language == meeting.Vietnam {
		a.spelling.checker.SetLanguage(spelling.Vietnamese)
		return nil
	}
	a.spelling.checker.SetLanguage(nil)
	return a.loadWordList(func(string) request.Request { return nil })
}

// loadWordList returns a command that reads the word list for the open meeting.
// It then handles the result of done, which gets the path of the list.
func (a *App) loadWordList(done func(path string) request.Request) tea.Cmd {
	read, language := a.opts.WordList, a.spelling.language
	if read == nil {
		return nil
	}
	return func() tea.Msg {
		words, path := read(language)
		var english spelling.Language
		if words != "" {
			english = spelling.English(words)
		}
		return request.Run(func() tea.Cmd {
			if language != a.spelling.language {
				return nil
			}
			a.spelling.checker.SetLanguage(english)
			a.spelling.lacksList = words == ""
			return a.handle(done(path))
		})
	}
}

// reportMissingWordList warns once on each page that its spelling is not checked. It waits
// until the status line is free.
func (a *App) reportMissingWordList() {
	const intro = "spelling"
	if !a.spelling.lacksList || !a.isEditingMinutes() || slices.Contains(a.intro.seen, intro) {
		return
	}
	isEnglish := a.ledger.M.Info.Locale.Lang() == lang.English
	if isEnglish && a.isPageHome() && a.status.text == "" && !a.status.hasNotice(a.opts.Now()) {
		a.intro.seen = append(a.intro.seen, intro)
		a.status.show(a.t(text.PageWithoutSpelling))
	}
}

// spellingActions returns the commands of the spelling check.
func (a *App) spellingActions(c *ui.Context) []ui.Action {
	check := writing.SpellingAction(c)
	check.Rare = true
	if len(a.spelling.checker.Added()) == 0 {
		return []ui.Action{check}
	}
	return []ui.Action{check, ui.DialogAction(nil, text.SpellingRemove, nil, a.addedWordsPicker)}
}

// checkSpelling offers corrections for an unknown word, and opens the editor there
// unless it is open.
func (a *App) checkSpelling() tea.Cmd {
	c := a.screenContext()
	if !c.Spelling.HasLanguage() {
		return a.checkSpellingOnceLoaded()
	}
	opens := !a.minutes.IsEditing() || a.currentEditorScreen() == nil
	if opens && editor.CountUnknownWords(c.Entries(), c.Spelling) == 0 {
		return a.handle(ui.Notify{Text: c.T(text.SpellingNothing)})
	}
	if opens {
		a.startEditingMinutes(ui.EditMinutes{Entry: meeting.HeadingKey(meeting.HeadSection)})
	}
	if !a.minutes.IsEditing() {
		return nil
	}
	return a.handle(a.minutes.OfferCorrections(a.screenContext(), opens))
}

// checkSpellingOnceLoaded looks for a word list again. It then checks the spelling,
// or reports where to put a list.
func (a *App) checkSpellingOnceLoaded() tea.Cmd {
	id := a.ledger.ID
	return a.loadWordList(func(path string) request.Request {
		return ui.Reply{MeetingID: id, Do: func(c *ui.Context) request.Request {
			if c.Spelling.HasLanguage() {
				return ui.CheckSpelling{}
			}
			return ui.OpenDialog{Dialog: dialog.NewMessage(c.T(text.SpellingNoList), c.T(text.SpellingPutList, path))}
		}}
	})
}

// addWord makes the spelling check accept a word, in this and later sessions.
func (a *App) addWord(r ui.AddWord) tea.Cmd {
	a.spelling.checker.Add(r.Word)
	return a.saveAddedWords()
}

func (a *App) saveAddedWords() tea.Cmd {
	return a.saveSetting(spelling.AddedWordsSetting, strings.Join(a.spelling.checker.Added(), "\n"))
}

// addedWordsPicker returns a dialog that removes a word that the user has added.
func (a *App) addedWordsPicker() dialog.Dialog {
	var options []dialog.Option
	for _, word := range a.spelling.checker.Added() {
		options = append(options, dialog.Option{Label: word, Result: request.Run(func() tea.Cmd {
			a.spelling.checker.Remove(word)
			a.status.show(a.t(text.SpellingRemoved))
			return a.saveAddedWords()
		})})
	}
	return dialog.NewPick(text.Capitalise(a.t(text.SpellingRemove)), options, nil).Private()
}
