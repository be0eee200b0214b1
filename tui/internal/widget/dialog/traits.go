package dialog

import (
	"slices"

	"thuky/meeting"

	tea "charm.land/bubbletea/v2"
)

// Traits say how a dialog takes keys, and what the application may do while it is open. The zero value
// describes a box that has only commands, and survives the menu and a restart.
type Traits struct {
	Typing Typing
	// EnterAnswers is true if Enter answers a dialog of [Fields], instead of moving to the next field.
	EnterAnswers bool
	// RecordsAtOnce, if not nil, reports whether the named key changes the meeting while the dialog stays
	// open. Such a key does nothing while a slide hides the dialog.
	RecordsAtOnce func(key string) bool
	// ForwardsKeys is true if an unused key closes the dialog and goes to whatever is below it.
	ForwardsKeys bool
	// StopsTyping is true for a question during which nothing can be written in the minutes.
	StopsTyping bool

	// NameBox is set if a doubtful line becomes a [meeting.NameLine].
	NameBox meeting.NameBox

	TakesRows     bool // a paste may be the rows of a spreadsheet
	TakesNames    bool // the focus is on one line for a name, or for several
	TakesFreeText bool // a list also accepts text that is none of its rows
	WatchesPastes bool // it must know of a paste that the terminal sends as key presses

	IsForm     bool // F1 lists the keys of a form
	IsList     bool // Enter chooses a row
	IsMenu     bool // the rows are commands
	IsQuestion bool // its answer confirms something, and so is never confirmed again
	IsHelp     bool // typing searches its topics
	IsStop     bool // only Esc closes it

	// CollectsAnswers is true for a form or a preview, whose input the start screen saves.
	CollectsAnswers bool
	// BlocksCommands is true if no command of the menu may run first, unless it has a [Content.Reopen].
	BlocksCommands bool
	// MayBeOutdated is true if any event could make it wrong, as it could the rows of a list.
	MayBeOutdated bool
	// IsOneOff is true if a restart must not open it again by repeating its keys.
	IsOneOff bool
	// LapsesOnRestart is like IsOneOff, but applies only while nothing is typed in it.
	LapsesOnRestart bool
	// IsAside is true if it does not inherit the Skip button of the dialog that it replaces.
	IsAside bool
	// IsNeverRedacted is true if the control strip shows it even in a closed session.
	IsNeverRedacted bool
}

// Typing says what characters do in a dialog.
type Typing int

// The uses of characters. From OneLine on, they edit the dialog's input.
const (
	Commands    Typing = iota // each is a command, or is ignored
	Search                    // they narrow a list, and are no answer
	OneLine                   // they edit one line
	Fields                    // they edit a field or a cell; Tab, Enter and the arrows move to another
	Text                      // they edit a text, in which Enter starts a line
	PrivateText               // they edit a private note, which Enter ends
)

// TraitsOf returns the traits of d, or the zero Traits if d is nil.
func TraitsOf(d Dialog) Traits {
	if d == nil {
		return Traits{}
	}
	return d.Traits()
}

// TakesText reports whether characters and pastes edit the dialog's input.
func (t Traits) TakesText() bool { return t.Typing >= OneLine }

// IsEditor reports whether the whole dialog is one text.
func (t Traits) IsEditor() bool { return t.Typing >= Text }

// IsPrivateNote reports whether the dialog is a private note, which only interrupts whatever is below it.
func (t Traits) IsPrivateNote() bool { return t.Typing == PrivateText }

// Types reports whether msg types in the dialog without answering it.
func (t Traits) Types(msg tea.Msg) bool {
	if t.Typing < Fields {
		return t.TakesText() && editsText(msg)
	}
	key, _ := msg.(tea.KeyPressMsg)
	return IsTyping(msg) && (key.Code != tea.KeyEnter || !t.EnterAnswers)
}

// IsTyping reports whether msg is part of typing several lines of text.
func IsTyping(msg tea.Msg) bool {
	key, _ := msg.(tea.KeyPressMsg)
	return editsText(msg) || slices.Contains([]rune{tea.KeyEnter, tea.KeyTab, tea.KeyUp, tea.KeyDown}, key.Code)
}
