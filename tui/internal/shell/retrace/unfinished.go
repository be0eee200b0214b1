package retrace

import (
	"encoding/json"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// The dialogs of the start screen have no meeting that could hold their path, and a restart does not
// open them again. This file saves their answers instead, so that the next start can quote them.

// UnfinishedKey is the key of the setting that holds those answers.
const UnfinishedKey = "unfinished"

// Settings stores the values that belong to no meeting. It is a subset of tui.Backend.
type Settings interface {
	Setting(key string) ([]byte, error)
	SaveSetting(key string, value []byte) error
}

// An answer is the input of one dialog. Its JSON is stored.
type answer struct {
	title string // tells the dialog from the others; empty if an earlier run left the answer
	Typed string `json:"typed,omitempty"` // empty if the input cannot be quoted
}

// Unfinished keeps the answers that the secretary has given since a dialog opened on the start screen.
type Unfinished struct {
	settings Settings

	answers  []answer
	saved    []answer // as they were last sent to the settings
	isSaving bool
}

// LoadUnfinished returns an Unfinished that saves to settings. It also returns a message with the given
// title about the answers that the last run left, or nil if it left none. On the start screen, they stay
// in the settings until that message has been closed.
func LoadUnfinished(settings Settings, title string) (*Unfinished, dialog.Dialog) {
	u := &Unfinished{settings: settings}
	stored, _ := settings.Setting(UnfinishedKey) // a damaged setting holds no answers
	if json.Unmarshal(stored, &u.saved) != nil || len(u.saved) == 0 {
		return u, nil
	}

	lost := u.saved
	u.answers = slices.Clone(lost)
	return u, dialog.NewReader(title, func(f widget.Frame) []string { return describe(f, lost) })
}

// describe returns the lines that report the lost answers. They quote none if the audience can see them.
func describe(f widget.Frame, lost []answer) []string {
	paragraphs := []string{f.T(text.AnswerNotRestored)}
	for _, a := range lost {
		if a.Typed != "" && !f.HidesNotes {
			paragraphs = append(paragraphs, a.Typed)
		}
	}
	return widget.StyleLines(f.Theme.Text, widget.Wrap(strings.Join(paragraphs, "\n\n"), f.W))
}

// Follow notes the input of the dialogs that are open on the start screen. It keeps that of a dialog
// which has led to another, as the agenda of a new meeting leads to its details. It forgets all answers
// if no dialog is open.
func (u *Unfinished) Follow(open []dialog.Dialog) {
	if len(open) == 0 {
		u.answers = nil
	}

	for _, d := range open {
		u.note(d)
	}
}

// note replaces the answer of d with its present input, or removes that answer if d has none.
func (u *Unfinished) note(d dialog.Dialog) {
	title, typed := dialog.Describe(d)
	at := slices.IndexFunc(u.answers, func(a answer) bool { return a.title == title })
	switch hasInput := dialog.HasUndraftedInput(d) || dialog.HasUnquotedInput(d); {
	case hasInput && at >= 0:
		u.answers[at].Typed = typed
	case hasInput:
		u.answers = append(u.answers, answer{title, typed})
	case at >= 0:
		u.answers = slices.Delete(u.answers, at, at+1)
	}
}

// Save returns the command that saves the answers, or nil if they are unchanged or a save is under way.
func (u *Unfinished) Save() tea.Cmd {
	if u.isSaving || slices.Equal(u.answers, u.saved) {
		return nil
	}

	var value []byte
	if len(u.answers) > 0 {
		value, _ = json.Marshal(u.answers) // strings cannot fail
	}
	u.saved, u.isSaving = slices.Clone(u.answers), true
	return func() tea.Msg {
		_ = u.settings.SaveSetting(UnfinishedKey, value) // if the disk fails, saving the dialog reports that
		return request.Call(func() { u.isSaving = false })
	}
}
