package setup

import (
	"path/filepath"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/phrase"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
	"thuky/tui/internal/ui"
)

// PhraseStore gives access to the file of the organisation's own wording for
// documents. tui.Backend implements it.
type PhraseStore interface {
	Phrases() (own phrase.Set, path string, made bool, err error)
	Open(path string) error
}

// PhrasesAction returns the action that imports the organisation's own wording
// into the meeting. If its file does not exist, the action creates it with the
// standard wording for the user to edit.
func PhrasesAction(c *ui.Context, from PhraseStore) ui.Action {
	read := func() tea.Msg {
		own, path, made, err := from.Phrases()
		return ui.WithContext(func(now *ui.Context) request.Request {
			switch {
			case now.MeetingID != c.MeetingID: // it was left meanwhile
				return nil
			case err != nil:
				return ui.OpenDialog{Dialog: dialog.NewMessage(now.T(text.Failed), text.Explain(now, err))}
			case made:
				folder := filepath.Dir(path)
				show := request.Try(func() error { return from.Open(folder) })
				return ui.OpenDialog{
					Dialog: dialog.NewConfirm(now.Clock, now.T(text.PhrasesMade),
						[]string{path, "", now.T(text.PhrasesHow)},
						now.T(text.OpenFolder), show),
				}
			}
			return takePhrases(now, own)
		})
	}
	return ui.Action{Name: text.PhrasesName, Do: func() request.Request { return request.Background(read) }}
}

// takePhrases puts them on the papers; once the minutes are signed as an amendment, with a reason.
func takePhrases(c *ui.Context, own phrase.Set) request.Request {
	if c.Meeting.Signing.IsZero() {
		return ui.Record{
			Body: meeting.PhrasesSet{Phrases: own}, Then: ui.Notify{Text: c.T(text.PhrasesImported, len(own))},
		}
	}
	if err := c.Meeting.Check(meeting.PhrasesAmended{Phrases: own, Reason: "?", By: "?"}, c.Now); err != nil {
		return request.Error{Err: err}
	}
	return ui.OpenDialog{Dialog: c.NewForm(c.T(text.PhrasesAmend), amendingFields,
		func(v []string) (meeting.Body, error) {
			return meeting.PhrasesAmended{Phrases: own, Reason: v[0], By: v[1]}, amending(0, v[0], v[1])
		})}
}
