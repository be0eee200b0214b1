package ui

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/due"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
	"thuky/tui/internal/widget/request"
)

// An Action is a command that the user can run with a key, or by name from the
// menu.
type Action struct {
	Keys    []string      // as Bubble Tea names them; empty for a menu command
	Command *text.Command // nil for a key that is listed nowhere
	// Row is the name of the selected row, for an action that changes or
	// removes it. Every action for the Del or - key on a list sets it, so that
	// the menu does not start there, and can report which row was affected.
	Row string
	// RowKind is the type of that row, if the action is one of those that all lists share.
	RowKind *text.RowKind
	// NeedsRow is true if the action concerns the selected row of a list. The menu asks for
	// the row instead; see [RowList].
	NeedsRow bool
	// Step is the suggested step that the action performs, if any. A nil field
	// matches any value. The footer omits the action while F4 offers that step.
	Step due.Step
	// Form identifies the form that the action opens, if a correction needs to find it.
	Form EntryForm

	// Do runs the action and returns a request for the application, or nil.
	Do func() request.Request
	// DoKey, if set, replaces Do for an action whose keys differ in meaning,
	// such as digits.
	DoKey func(key string) request.Request
	// DisabledReason returns why the action cannot run now, or nil if it can.
	// It is called only when needed. If it is nil, the action can always run.
	DisabledReason func() error

	// HideFromHelp omits the action from the help line and the menu. It is
	// set for navigation keys.
	HideFromHelp bool
	// FooterOnly marks a shortcut that the footer names. The menu omits it, because another command does its job.
	FooterOnly bool
	// Rare omits the action from the footer only. The help and the menu list it.
	Rare bool
	// LeadsMenu puts the action at the top of the menu, because a message tells the user
	// to press F2 for it.
	LeadsMenu bool
	// SearchOnly omits the action from the menu's lists. Its keys and a search still run it.
	SearchOnly bool
	// ShowsScreen marks an action that only switches to a screen.
	ShowsScreen bool
	// RecordsAtOnce marks an action that records an event without confirmation.
	RecordsAtOnce bool
	// TakesText marks an action that opens a text input. If the action is
	// disabled, a dialog gives the reason. The dialog absorbs any text that the
	// user types ahead, which would otherwise run commands.
	TakesText bool
	// OpensField marks an action whose character is the start of an answer, and which only leads to
	// the place for the rest. It needs no Enter, even while the meeting is open.
	OpensField bool
	// Marks marks an action that only changes an unfinished ballot paper or the selected card, so that
	// a line can try it on a copy of the screen.
	Marks bool
	// Variants lists the options of an action that starts by offering a choice.
	// The menu lists only the action, but a search also finds them.
	Variants []Action

	isAboutChoice bool // see ActionsAbout
}

// An Answer is the meaning of a line that the secretary has typed on a screen.
type Answer struct {
	Action // what Enter does
	// KeepMarks, if set, returns the request that puts the line's marks on the screen without recording
	// them. The key that ended the line then acts as usual.
	KeepMarks func() request.Request
}

// An AnswerScreen is a screen on which an answer can have several characters. It draws [Context.Line].
type AnswerScreen interface {
	// Answer returns the meaning of typed, and reports whether the screen accepts it. It has no effects.
	Answer(c *Context, typed string) (Answer, bool)
}

// FindAction returns the first action that is bound to the given key, and
// reports whether there is one.
func FindAction(actions []Action, key string) (Action, bool) {
	if IsLetter(key) {
		key = AnyLetter
	}
	i := slices.IndexFunc(actions, func(a Action) bool { return slices.Contains(a.Keys, key) })
	if i < 0 {
		return Action{}, false
	}
	return actions[i], true
}

// FindCommand returns the first action of the given command, and reports whether there is one.
func FindCommand(actions []Action, command *text.Command) (Action, bool) {
	if i := slices.IndexFunc(actions, func(a Action) bool { return a.Command == command }); i >= 0 {
		return actions[i], true
	}
	return Action{}, false
}

// Label returns the label of the action's command, or the empty text if it has none.
func (a Action) Label() lang.Text { return a.suited(OrZero(a.Command).Label) }

// ShortLabel is like [Action.Label] for a footer that is full. It returns the empty text if there is no shorter label.
func (a Action) ShortLabel() lang.Text { return a.suited(OrZero(a.Command).Short) }

func (a Action) suited(label lang.Text) lang.Text {
	if a.isAboutChoice {
		return text.ForChoice(label)
	}
	return label
}

// Press runs the action as if the user had pressed the given key, and returns
// its request. It does not check whether the action is disabled.
func (a Action) Press(key string) request.Request {
	if a.DoKey != nil {
		return a.DoKey(key)
	}
	return a.Do()
}

// Err returns the reason why the action is disabled, or nil if it is enabled.
func (a Action) Err() error {
	if a.DisabledReason == nil {
		return nil
	}
	return a.DisabledReason()
}

// OnRow returns a copy of the action with [Action.Row] set to the name of the
// row that it affects.
func (a Action) OnRow(row string) Action {
	a.Row = row
	return a.OnSelection()
}

// OnRowOf is like [Action.OnRow] for Edit, Remove or Move, whose names do not give the type of row.
func (a Action) OnRowOf(kind *text.RowKind, row string) Action {
	a.RowKind = kind
	return a.OnRow(row)
}

// OnSelection returns a copy of the action with [Action.NeedsRow] set.
func (a Action) OnSelection() Action {
	a.NeedsRow = true
	return a
}

// AsStep returns a copy of the action with [Action.Step] set to the suggested
// step that it performs.
func (a Action) AsStep(step due.Step) Action {
	a.Step = step
	return a
}

// Repeats reports whether this action duplicates the given one, which is the
// action of F4, the key that performs the suggested next step.
func (a Action) Repeats(next Action) bool {
	if a.Step.Duty == "" || a.Step.Duty != next.Step.Duty {
		return strings.EqualFold(a.Label()[lang.English], next.Label()[lang.English])
	}
	return MatchesStep(a.Step, next.Step)
}

// MatchesStep reports whether x and y are the same suggested next step. A nil
// field of x matches any value in y.
func MatchesStep(x, y due.Step) bool {
	if x.Duty != y.Duty {
		return false
	}
	// A combined ballot paper is a copy of its first vote, so compare IDs.
	sameRound := x.Round == nil || x.Round.ID == OrZero(y.Round).ID
	return sameRound && nilOrSame(x.Item, y.Item) && nilOrSame(x.Election, y.Election) && nilOrSame(x.Speech, y.Speech)
}

// nilOrSame reports whether x is nil or points to the same value as y.
func nilOrSame[T any](x, y *T) bool { return x == nil || x == y }

// FixedReason returns an [Action.DisabledReason] function that always returns
// err.
func FixedReason(err error) func() error { return func() error { return err } }

// FirstReason combines [Action.DisabledReason] functions. The result calls them
// in order and returns the first error.
func FirstReason(reasons ...func() error) func() error {
	return func() error {
		for _, reason := range reasons {
			if err := reason(); err != nil {
				return err
			}
		}
		return nil
	}
}

// RecordAction returns an action that records b as soon as its key is pressed.
// The action is disabled if the meeting would reject b.
func (c *Context) RecordAction(keys []string, name *text.Command, b meeting.Body) Action {
	return Action{
		Keys:           keys,
		Command:        name,
		DisabledReason: c.CheckFunc(b),
		RecordsAtOnce:  true,
		Do:             func() request.Request { return RecordOf(b) },
	}
}

// BulkRecordAction is like [Context.RecordAction] for an event that changes n
// things. The action is also disabled if n is 0.
func (c *Context) BulkRecordAction(n int, keys []string, name *text.Command, b meeting.Body) Action {
	a := c.RecordAction(keys, name, b)
	if n == 0 {
		a.DisabledReason = FixedReason(&meeting.Refusal{Why: meeting.ErrNoChange})
	}
	return a
}

// RequestAction returns an action that makes the fixed request r.
func RequestAction(name *text.Command, r request.Request, keys ...string) Action {
	return Action{Keys: keys, Command: name, Do: func() request.Request { return r }}
}

// DialogAction returns an action that builds a dialog and opens it.
// disabledReason may be nil.
func DialogAction(keys []string, name *text.Command, disabledReason func() error, build func() dialog.Dialog) Action {
	return Action{
		Keys:           keys,
		Command:        name,
		DisabledReason: disabledReason,
		Do:             func() request.Request { return OpenDialog{build()} },
	}
}

// ChoiceAction returns an action that asks which of the variants to run. It is disabled if all
// of them are. There must be at least one.
func (c *Context) ChoiceAction(label *text.Command, variants ...Action) Action {
	disabledReason := func() error {
		if slices.ContainsFunc(variants, func(v Action) bool { return v.Err() == nil }) {
			return nil
		}
		return variants[0].Err()
	}
	act := DialogAction(nil, label, disabledReason, func() dialog.Dialog {
		var options []dialog.Option
		for _, v := range variants {
			if v.Err() == nil {
				run := WithContext(func(*Context) request.Request { return v.Do() })
				options = append(options, dialog.Option{Label: name.Capitalise(c.T(v.Label())), Result: run})
			}
		}
		return dialog.NewPick(name.Capitalise(c.T(label.Label)), options, nil)
	})
	act.Variants = variants
	return act
}
