package retrace

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/desk/newmeeting"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// The dialogs of the start screen have no meeting that could hold their path, and a restart does not
// open them again. This file saves their answers instead, so that the next start can quote them,
// and can give an agenda back to its box.

// UnfinishedKey is the key of the setting that holds those answers.
const UnfinishedKey = "unfinished"

// wizardKey is the key of the setting in which earlier versions saved the answers to their
// new-meeting wizard.
const wizardKey = "new-meeting"

// Settings stores the values that belong to no meeting. It is a subset of tui.Backend.
type Settings interface {
	Setting(key string) ([]byte, error)
	SaveSetting(key string, value []byte) error
}

// An answer is the input of one dialog. Its JSON is stored.
type answer struct {
	title string // tells the dialog from the others; empty if an earlier run left the answer
	Typed string `json:"typed,omitempty"` // empty if the input cannot be quoted

	Agenda string `json:"agenda,omitempty"` // the text of a new meeting's agenda, if the dialog has it
	// IsReported is true if the answer only keeps an Agenda from an earlier run, and needs no message.
	IsReported bool `json:"reported,omitempty"`
}

// Unfinished keeps the answers that the secretary has given since a dialog opened on the start screen.
// It also keeps those that an earlier run left, until she has closed the message about them.
type Unfinished struct {
	settings Settings

	answers []answer // in the order in which their dialogs opened
	lost    []answer
	message dialog.Dialog // about lost; nil until it is shown
	agenda  string        // of an earlier run, until a box takes it

	saved    []answer // as they were last sent to the settings
	isSaving bool

	hasWizardAnswer bool // a save moves it from wizardKey to UnfinishedKey
}

// LoadUnfinished returns an Unfinished with the answers that the last run left in settings.
func LoadUnfinished(settings Settings) *Unfinished {
	u := &Unfinished{settings: settings}
	stored, _ := settings.Setting(UnfinishedKey)
	if json.Unmarshal(stored, &u.saved) != nil { // it is missing or damaged
		u.saved = nil
	}

	for _, a := range u.saved {
		u.agenda = cmp.Or(a.Agenda, u.agenda) // a preview follows its box, and has all of its text
		if !a.IsReported {
			u.lost = append(u.lost, answer{Typed: a.Typed})
		}
	}

	if typed := typedInWizard(settings); typed != "" {
		u.lost, u.hasWizardAnswer = append(u.lost, answer{Typed: typed}), true
	}
	return u
}

// typedInWizard returns the fields that are saved under wizardKey, one below the other.
func typedInWizard(settings Settings) string {
	var wizard struct {
		Steps [][]string `json:"typed"`
	}
	stored, _ := settings.Setting(wizardKey)
	if json.Unmarshal(stored, &wizard) != nil { // it is missing or damaged
		return ""
	}

	fields := slices.DeleteFunc(slices.Concat(wizard.Steps...), func(field string) bool { return field == "" })
	return strings.Join(fields, "\n")
}

// TakeAgenda returns the agenda of a new meeting that an earlier run left, and forgets it. It returns "" if
// there is none.
func (u *Unfinished) TakeAgenda() (agenda string) {
	agenda, u.agenda = u.agenda, ""
	return agenda
}

// TakeMessage returns a dialog that reports the answers of the last run, and quotes those that it can.
// It returns nil if there are none, or if it has returned that dialog before.
func (u *Unfinished) TakeMessage(f widget.Frame) dialog.Dialog {
	if len(u.lost) == 0 || u.message != nil {
		return nil
	}

	paragraphs := []string{f.T(text.StartScreenUnfinished)}
	if u.agenda != "" {
		paragraphs[0] = f.T(text.AgendaKept)
	}
	for _, a := range u.lost {
		if a.Typed != "" {
			paragraphs = append(paragraphs, a.Typed)
		}
	}
	u.message = dialog.NewMessage(f.T(text.Attention), strings.Join(paragraphs, "\n\n"))
	return u.message
}

// Follow notes the input of the forms and previews that are open on the start screen. It keeps that of a
// closed one while another is open, because the details of a new meeting follow its agenda.
func (u *Unfinished) Follow(dialogs *dialog.Stack) {
	open := dialogs.AllWithSuspended()
	if u.message != nil && !slices.Contains(open, u.message) {
		u.lost = nil
	}

	// A picker holds no more than the name of a file, and may follow an answer that has been saved.
	forms := slices.DeleteFunc(open, func(d dialog.Dialog) bool { return !d.Traits().CollectsAnswers })
	if len(forms) == 0 {
		u.answers = nil
	}
	for _, d := range forms {
		u.note(d)
	}
	if at := u.indexOf(dialogs.Top()); at >= 0 { // the secretary has gone back from any later dialogs
		u.answers = u.answers[:at+1]
	}
}

// note replaces the answer of d with its present input, or removes that answer if d has none.
func (u *Unfinished) note(d dialog.Dialog) {
	c := d.Describe()
	present := answer{title: identify(d), Typed: c.Typed, Agenda: newmeeting.AgendaIn(d)}
	switch at, hasInput := u.indexOf(d), c.HasUndraftedInput; {
	case hasInput && at >= 0:
		u.answers[at] = present
	case hasInput:
		u.answers = append(u.answers, present)
	case at >= 0:
		u.answers = slices.Delete(u.answers, at, at+1)
	}
}

// indexOf returns the index of the answer of d, or -1 if there is none. d may be nil.
func (u *Unfinished) indexOf(d dialog.Dialog) int {
	title := identify(d)
	return slices.IndexFunc(u.answers, func(a answer) bool { return a.title == title })
}

// identify returns a text that tells d from the other open dialogs. It is never stored.
func identify(d dialog.Dialog) string { return fmt.Sprintf("%T %s", d, dialog.Describe(d).Title) }

// Save returns the command that saves the answers, or nil if they are unchanged or a save is under way.
func (u *Unfinished) Save() tea.Cmd {
	all := slices.Concat(u.lost, u.answers)
	if u.agenda != "" {
		all = slices.Insert(all, 0, answer{Agenda: u.agenda, IsReported: true})
	}
	if u.isSaving || slices.Equal(all, u.saved) {
		return nil
	}

	var value []byte
	if len(all) > 0 {
		value, _ = json.Marshal(all) // strings cannot fail
	}
	u.saved, u.isSaving = all, true
	return func() tea.Msg {
		// If the disk fails, saving the dialog reports that.
		if err := u.settings.SaveSetting(UnfinishedKey, value); err == nil && u.hasWizardAnswer {
			_ = u.settings.SaveSetting(wizardKey, nil)
		}
		return request.Call(func() { u.isSaving = false })
	}
}
