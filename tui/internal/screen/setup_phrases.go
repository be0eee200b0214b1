package screen

import (
	"path/filepath"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/phrase"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/text"
)

// Phrases are where the office's own words for the papers are kept: see tui.Backend.
type Phrases interface {
	Phrases() (own phrase.Set, path string, made bool, err error)
	Open(path string) error
}

// PhrasesAction takes the office's own words for the papers from their file into the meeting. Where there is no file yet one is made,
// with the standard words, to be edited.
func PhrasesAction(c *Context, from Phrases) Action {
	read := func() tea.Msg {
		own, path, made, err := from.Phrases()
		return func(now *Context) tea.Msg {
			switch {
			case now.ID != c.ID: // it was left meanwhile
				return nil
			case err != nil:
				return Open{dialog.NewMessage(now.T(text.Failed), text.Explain(now, err))}
			case made:
				folder := filepath.Dir(path)
				show := Try(func() error { return from.Open(folder) })
				return Open{
					dialog.NewConfirm(now.Clock, now.T(text.PhrasesMade), []string{path, "", now.T(text.PhrasesHow)},
						now.T(text.OpenFolder), show),
				}
			}
			return now.takePhrases(own)
		}
	}
	return Action{Name: text.PhrasesName, Do: func() tea.Msg { return tea.Cmd(read) }}
}

// takePhrases puts them on the papers; once the minutes are signed as an amendment, with a reason.
func (c *Context) takePhrases(own phrase.Set) tea.Msg {
	if c.M.Signing.IsZero() {
		return Record{Body: meeting.PhrasesSet{Phrases: own}, Then: Tell{Text: c.T(text.PhrasesTaken, len(own))}}
	}
	if err := c.M.Check(meeting.PhrasesAmended{Phrases: own, Reason: "?", By: "?"}, c.Now); err != nil {
		return err
	}
	return Open{c.form(c.T(text.PhrasesAmend), amendingFields, func(v []string) (meeting.Body, error) {
		return meeting.PhrasesAmended{Phrases: own, Reason: v[0], By: v[1]}, amending(0, v[0], v[1])
	})}
}
