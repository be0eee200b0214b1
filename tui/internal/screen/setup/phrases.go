package setup

import (
	"path/filepath"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/phrase"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// PhraseStore manages the file in which an organisation customises the wording
// of its documents. tui.Backend implements it.
type PhraseStore interface {
	// Phrases reads the file and returns its wording and path. created is true
	// if the file did not exist and has been written with the standard wording.
	Phrases() (own phrase.Set, path string, created bool, err error)
	// Open opens path in the system's default application.
	Open(path string) error
}

// PhrasesAction returns the action that imports the file in which an
// organisation customises the wording of its documents. If the file does not
// exist, the action creates it with the standard wording for the user to edit.
func PhrasesAction(c *ui.Context, store PhraseStore) ui.Action {
	read := func() tea.Msg {
		own, path, created, err := store.Phrases()
		return ui.WithContext(func(current *ui.Context) request.Request {
			switch {
			case current.MeetingID != c.MeetingID: // the user has since left the meeting
				return nil
			case err != nil:
				return ui.OpenDialog{Dialog: dialog.NewMessage(current.T(text.Failed), text.Explain(current, err))}
			case created:
				folder := filepath.Dir(path)
				openFolder := request.Try(func() error { return store.Open(folder) })
				lines := []string{path, "", current.T(text.PhrasesHow)}
				return ui.OpenDialog{Dialog: dialog.NewConfirm(
					current.T(text.PhrasesMade), lines, current.T(text.OpenFolder), openFolder,
				)}
			}
			return importPhrases(current, own)
		})
	}
	return ui.Action{Command: text.PhrasesName, Do: func() request.Request { return request.Await(read) }}
}

// importPhrases returns the request that applies the organisation's custom
// wording to the meeting's documents. Once the minutes are signed, that is an
// amendment, so the request opens a form for its reason and author.
func importPhrases(c *ui.Context, own phrase.Set) request.Request {
	if c.Meeting.Signing.IsZero() {
		return ui.RecordOf(meeting.PhrasesSet{Phrases: own}).
			AndThen(ui.Notify{Text: c.T(text.PhrasesImported, len(own))})
	}
	if err := c.Meeting.Check(meeting.PhrasesCorrected{Phrases: own, Reason: "?", By: "?"}, c.Now); err != nil {
		return request.Error{Err: err}
	}
	questions, check := formalCorrectionQuestions()
	return ui.OpenDialog{Dialog: ui.EventForm(c, c.T(text.PhrasesAmend), questions, meeting.FormalCorrection{},
		func(a meeting.FormalCorrection) (meeting.Body, error) {
			return meeting.PhrasesCorrected{Phrases: own, Reason: a.Reason, By: a.By}, check(a)
		})}
}
