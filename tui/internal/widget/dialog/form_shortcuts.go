package dialog

import (
	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/widget/request"
)

// formKeys holds the keys and pastes that a caller has added to a [Form].
type formKeys struct {
	alternatives map[string]request.Request                   // by key, results that discard the values
	handovers    map[string]func([]string) request.Request    // by key, results that take the unsaved values
	afterEnter   func(result request.Request) request.Request // extends the result if Enter saves; may be nil
	commands     []Key                                        // the shortcuts that the menu lists
	footerKeys   []Key                                        // those that the footer names too
	saveKey      saveKey
	jumpKey      jumpKey
	keyFromStep  tea.KeyPressMsg // opens the form from the dialog of the next step

	attachment *Attachment     // takes a long paste or a file; may be nil
	onPaste    func()          // called for each paste; may be nil
	locale     *meeting.Locale // of the typed text; nil for that of the open meeting
}

// WithAlternative adds a shortcut that switches to another way of entering the
// same data. Pressing the key closes the form, with the given request as its
// result. If that would lose changes that are not autosaved, the key has its
// usual effect instead. WithAlternative returns fm.
func (fm *Form) WithAlternative(key string, alternative request.Request) *Form {
	if fm.alternatives == nil {
		fm.alternatives = map[string]request.Request{}
	}
	fm.alternatives[key] = alternative
	return fm
}

// WithCommand offers a shortcut in the form's menu. [Form.WithAlternative],
// [Form.WithHandover] or [Form.WithJumpKey] gives the shortcut its effect. WithCommand
// returns fm.
func (fm *Form) WithCommand(key string, name lang.Text) *Form {
	fm.commands = append(fm.commands, Key{Name: key, Description: name})
	return fm
}

// WithFooterKey is like [Form.WithCommand], but the footer names the key, and the menu lists it last.
func (fm *Form) WithFooterKey(key string, name lang.Text) *Form {
	fm.footerKeys = append(fm.footerKeys, Key{Name: key, Description: name, InFooter: true})
	return fm
}

// WithHandover adds a shortcut that closes the form without submitting it. The result
// is that of the given function, which is responsible for the values. They have passed
// only the Check of each field. WithHandover returns fm.
func (fm *Form) WithHandover(key string, result func(values []string) request.Request) *Form {
	if fm.handovers == nil {
		fm.handovers = map[string]func([]string) request.Request{}
	}
	fm.handovers[key] = result
	return fm
}

// handOver closes the form with the result of the handover for key, unless the Check
// of a field fails.
func (fm *Form) handOver(key string) (bool, request.Request) {
	if err := fm.checkFields(); err != nil {
		fm.showError(err)
		return false, nil
	}
	return true, fm.handovers[key](fm.values())
}

// A saveKey is a further key that saves a form, with a different result.
type saveKey struct {
	Key
	extend func(result request.Request) request.Request
}

// WithSaveKey adds a key that saves the form, and lists it among the form's keys. The
// given function receives the form's result and returns the request to use instead.
// WithSaveKey returns fm.
func (fm *Form) WithSaveKey(key Key, extend func(result request.Request) request.Request) *Form {
	fm.saveKey = saveKey{key, extend}
	return fm
}

// pressSaveKey carries out the key that was given to [Form.WithSaveKey].
func (fm *Form) pressSaveKey() (bool, request.Request) {
	saved, result := fm.trySubmit()
	if !saved {
		return false, nil
	}
	return true, fm.saveKey.extend(result)
}

// WithResultOfEnter passes the form's result through extend if Enter, and no other key, submits it.
// It returns fm.
func (fm *Form) WithResultOfEnter(extend func(result request.Request) request.Request) *Form {
	fm.afterEnter = extend
	return fm
}

// submitByEnter is like trySubmit, but applies the function of [Form.WithResultOfEnter].
func (fm *Form) submitByEnter() (bool, request.Request) {
	saved, result := fm.trySubmit()
	if saved && fm.afterEnter != nil {
		result = fm.afterEnter(result)
	}
	return saved, result
}

// WithSaveLabel sets the hint for the keys that submit the form.
func (fm *Form) WithSaveLabel(label lang.Text) *Form {
	return fm.WithSaveLabelFunc(func([]string) lang.Text { return label })
}

// WithSaveLabelFunc is like [Form.WithSaveLabel] for a label that depends on the values.
func (fm *Form) WithSaveLabelFunc(label func(values []string) lang.Text) *Form {
	fm.saveLabel = label
	return fm
}

// A jumpKey is a key that moves the focus to one field from any other.
type jumpKey struct {
	key   string
	field int
}

// WithJumpKey makes a key move the focus to the field with the given index. If the
// form's first field is still empty, the focus goes there instead. It returns fm.
func (fm *Form) WithJumpKey(key string, field int) *Form {
	fm.jumpKey = jumpKey{key, field}
	return fm
}

// pressJumpKey carries out the key that was given to [Form.WithJumpKey].
func (fm *Form) pressJumpKey() {
	fm.acceptAutomaticSuggestion()
	if fm.values()[0] == "" {
		fm.focusField(0)
		return
	}
	fm.focusField(fm.jumpKey.field)
}
