package dialog

import (
	"errors"
	"slices"
	"strings"
	"unicode"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/request"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A Field describes one input of a [Form].
type Field struct {
	Label lang.Text
	Hint  string // shown under the field while it has the focus
	Value string // the initial value
	Lines int    // if above 1, the height of a text area with word wrap

	// KnownNames are suggested after a few letters. Right accepts a suggestion.
	KnownNames []string
	// MembersArePersons is true if members are people, not organisations.
	MembersArePersons bool
	// MemberCount is the number of members at the start of KnownNames. If it is
	// positive, an unambiguous match is accepted without pressing Right.
	MemberCount int
	// MultipleNames allows a list of names, separated by commas.
	MultipleNames bool
	// IsName is true if the value names a member or a person. The form then
	// requires letters and warns about a misspelling of a known name.
	IsName bool

	// Choices, if not nil, makes the field a selection that is changed with the
	// arrow keys. Value is the initial choice.
	Choices []string
	// ChoiceNotes, if not nil, has a note for each choice. The note of the
	// current choice replaces Hint.
	ChoiceNotes []string

	// Private is true if the audience must not read the value, as for a note, a
	// reason, a correction, a telephone number or a pasted list.
	Private bool
	// SkipInitialFocus marks a field that is rarely the reason for opening the
	// form, so the focus does not start there.
	SkipInitialFocus bool
	// Tabular is true if each line has columns. A paste from a spreadsheet then
	// keeps its cells apart.
	Tabular bool
	// Markup is true if the value is text for the minutes, in the grammar of
	// package markup. A paste is converted to that grammar, and a field of one line
	// becomes a text area as soon as it gets a line break.
	Markup bool
	// ValueIsDefault is true if Value is only a proposal. Typing then replaces
	// all of it, even in a text area.
	ValueIsDefault bool
	// Hidden hides the field. It keeps its value in case it is shown again.
	Hidden bool

	// NameWarning, if set, returns a warning about a known name, or nil. Setting
	// it also makes the form warn about a name that is not in KnownNames.
	NameWarning func(name string) error
	// ExtractName, if set, returns the name within a text that may also have an
	// honorific and an office. By default the whole text is the name.
	ExtractName func(typed string) string
	// ShowIf, if set, decides from the values of all fields whether this field
	// is shown. It overrides Hidden.
	ShowIf func(values []string) bool
	// DeriveValue, if set, computes the value from those of the other fields
	// until the user edits this one.
	DeriveValue func(values []string) string
	// FormatRows, if set, converts the lines of a pasted table, with their
	// indentation, to the format of this field. It gets no blank lines. The rows
	// then replace Value if it is unchanged, and otherwise start on a new line. By
	// default a paste is inserted at the cursor.
	FormatRows func(pasted []string) []string
	// Check validates this field against the values of all fields before the
	// form is submitted. It runs only if the user has changed the field.
	Check func(values []string) error
	// Interpret, if set, describes how the value will be understood. A non-empty
	// result replaces Hint.
	Interpret func(value string) string
}

// Form is a dialog with one or more fields that are submitted together.
type Form struct {
	title   string
	subject string // see WithSubject
	fields  []Field
	submit  func(values []string) (request.Request, error)
	explain func(error) string

	// These slices have one element for each field.
	inputs    []input // nil for a field with choices
	histories []undoHistory
	matchers  []*nameMatcher // nil for a field without known names
	chosen    []int          // an index into the field's choices

	focus         int
	failure       formError // the error or warning being shown
	cancelPending bool      // Esc was pressed once in a changed form
	selected      bool      // the focused value is selected; see replacesSelection
	rejected      bool      // the focused value was just rejected: typing replaces it, but Backspace edits it
	skipLabel     lang.Text // the next-step hint if the initial values cannot be saved

	confirm         func(result request.Request) request.Request // see ConfirmWith
	alternatives    map[string]request.Request                   // see WithAlternative
	privateNumbers  bool                                         // see PrivateNumbers
	required        bool                                         // see Required
	inline          func(InlineState) widget.Page                // see Inline
	acceptUnchanged bool                                         // see AcceptUnchanged
	locale          *meeting.Locale                              // see InLocale
	draftKey        string                                       // see WithDraft
}

// NewForm returns a form with the given fields. The submit function converts
// their normalised values into the dialog's result. If it returns an error, the
// form stays open and shows the error as formatted by the explain function.
//
// The form also calls submit to probe values that the user has not submitted,
// so submit must have no side effects.
func NewForm(
	title string, fields []Field, explain func(error) string, submit func([]string) (request.Request, error),
) *Form {
	fm := &Form{
		title:     title,
		fields:    fields,
		submit:    submit,
		explain:   explain,
		inputs:    make([]input, len(fields)),
		histories: make([]undoHistory, len(fields)),
		matchers:  make([]*nameMatcher, len(fields)),
		chosen:    make([]int, len(fields)),
	}
	for i, fd := range fields {
		if len(fd.KnownNames) > 0 {
			fm.matchers[i] = newNameMatcher(fd)
		}
		if fd.canGrow() && strings.Contains(fd.Value, "\n") {
			fd.Lines, fields[i].Lines = grownHeight, grownHeight
		}
		switch {
		case fd.Choices != nil:
			for j, c := range fd.Choices {
				if c == fd.Value {
					fm.chosen[i] = j
				}
			}
		case fd.Lines > 1:
			fm.inputs[i] = newAreaInput(fd.Value, fd.Lines, fd.Tabular)
		default:
			fm.inputs[i] = newLineInput(fd.Value)
		}
	}
	fm.updateVisibility()
	fm.focusInitialField()
	return fm
}

// updateVisibility shows or hides each field that has a ShowIf function.
func (fm *Form) updateVisibility() {
	for i, fd := range fm.fields {
		if fd.ShowIf != nil {
			fm.fields[i].Hidden = !fd.ShowIf(fm.values())
		}
	}
}

// updateDerivedValues recomputes the fields whose values are calculated from
// other fields, except those that are focused or that the user has edited. It
// then updates which fields are shown.
func (fm *Form) updateDerivedValues() {
	for i, fd := range fm.fields {
		if fd.DeriveValue == nil || i == fm.focus || fm.values()[i] != fd.Value {
			continue
		}
		fm.fields[i].Value = fd.DeriveValue(fm.values())
		if fd.Choices == nil {
			fm.inputs[i].setValue(fm.fields[i].Value)
		} else {
			fm.chosen[i] = max(0, slices.Index(fd.Choices, fm.fields[i].Value))
		}
	}
	fm.updateVisibility()
}

// focusInitialField focuses the first empty field, or the first field if none
// is empty. A form that edits existing data always starts at the first field,
// because its empty fields were left empty on purpose. Fields with Hidden or
// SkipInitialFocus are passed over.
//
// It also sets skipLabel if the initial values cannot be saved.
func (fm *Form) focusInitialField() {
	canStartAt := func(fd Field) bool { return !fd.Hidden && !fd.SkipInitialFocus }
	fm.focusField(max(0, slices.IndexFunc(fm.fields, canStartAt)))
	switch _, err := fm.submit(fm.values()); {
	case errors.Is(err, meeting.ErrNoChange):
		fm.skipLabel = text.KeySaveAndContinue
		return
	case errors.Is(err, meeting.ErrEmpty):
		fm.skipLabel = text.KeyPass
	}
	for i, value := range fm.values() {
		if canStartAt(fm.fields[i]) && value == "" {
			fm.focusField(i)
			return
		}
	}
}

// moveFocus focuses the next (1) or previous (-1) visible field, wrapping
// around.
func (fm *Form) moveFocus(by int) {
	fm.acceptAutomaticSuggestion()
	n := len(fm.fields)
	at := (fm.focus + by + n) % n
	for fm.fields[at].Hidden {
		at = (at + by + n) % n
	}
	fm.focusField(at)
}

// focusField focuses the field at the given index. In a one-line field it
// selects the value, so that typing replaces it. It does the same in a text
// area that still has its default text. In any other text area, typing adds to
// the text.
func (fm *Form) focusField(at int) {
	if in := fm.inputs[fm.focus]; in != nil {
		in.setFocus(false)
	}
	fm.focus, fm.selected, fm.rejected = at, false, false
	if in := fm.inputs[at]; in != nil {
		in.setFocus(true)
		fd := fm.fields[at]
		isDefault := fd.ValueIsDefault && in.value() == fd.Value
		fm.selected = in.value() != "" && (fd.Lines <= 1 || isDefault)
	}
}

// WithDraft makes the application autosave the text of the first field under
// the given key while the user types. saved is the text autosaved from an
// earlier, unfinished form; if it is not empty, it is restored. WithDraft
// returns fm.
func (fm *Form) WithDraft(key, saved string) *Form {
	fm.draftKey = key
	if saved != "" {
		fm.inputs[0].setValue(saved)
		fm.focusField(fm.focus)
	}
	return fm
}

// WithSubject shows subject above the fields and returns fm.
func (fm *Form) WithSubject(subject string) *Form {
	fm.subject = subject
	return fm
}

// InLocale sets the locale of the text in the form. Use it for a meeting that
// does not exist yet; other forms follow the open meeting.
func (fm *Form) InLocale(locale meeting.Locale) *Form {
	fm.locale = &locale
	return fm
}

// ConfirmWith makes the form ask for confirmation after a successful submit.
// The given function receives the form's result and returns the request to use
// instead, which usually opens a [Confirm]. ConfirmWith returns fm.
func (fm *Form) ConfirmWith(confirm func(result request.Request) request.Request) *Form {
	fm.confirm = confirm
	return fm
}

// AcceptUnchanged sets whether the user may save the form without changing it.
// The form then closes with a result that does nothing, instead of showing
// [meeting.ErrNoChange]. It returns fm.
func (fm *Form) AcceptUnchanged(accept bool) *Form {
	fm.acceptUnchanged = accept
	return fm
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

// Draft implements [Drafter]. It returns the key given to [Form.WithDraft] and
// the text of the first field, which is empty if that field is unchanged.
func (fm *Form) Draft() (key, text string) {
	text = fm.values()[0]
	if text == fm.fields[0].Value {
		text = ""
	}
	return fm.draftKey, text
}

// AllText returns the current values of all fields, joined by line breaks.
func (fm *Form) AllText() string { return strings.Join(fm.values(), "\n") }

// Focused returns the index and the definition of the field with the focus.
func (fm *Form) Focused() (int, Field) { return fm.focus, fm.fields[fm.focus] }

// Failed reports whether the last attempt to save the form was refused.
func (fm *Form) Failed() bool { return fm.failure.message != "" }

func (fm *Form) values() []string {
	out := make([]string, len(fm.fields))
	for i, fd := range fm.fields {
		if in := fm.inputs[i]; in != nil {
			out[i] = in.value()
		} else {
			out[i] = fd.Choices[fm.chosen[i]]
		}
	}
	return out
}

// enterSubmits reports whether Enter submits the form, which it does in the
// last field unless that is a text area.
func (fm *Form) enterSubmits() bool { return fm.onLastField() && fm.fields[fm.focus].Lines <= 1 }

// onLastField reports whether no visible field follows the focused one.
func (fm *Form) onLastField() bool {
	return !slices.ContainsFunc(fm.fields[fm.focus+1:], func(fd Field) bool { return !fd.Hidden })
}

// enterLeavesTable reports whether Enter moves to the next field instead of
// adding a line. It does so on an empty line of a tabular field.
func (fm *Form) enterLeavesTable() bool {
	return fm.fields[fm.focus].Tabular && !fm.onLastField() && fm.inputs[fm.focus].state().cursorLine() == ""
}

func (fm *Form) isChanged() bool {
	return !slices.EqualFunc(fm.values(), fm.fields, func(value string, fd Field) bool { return value == fd.Value })
}

// Update implements [Dialog]. Cancelling a changed form takes two presses of
// Esc.
func (fm *Form) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	if fm.fields[fm.focus].Markup {
		msg = fm.prepareMarkup(msg)
	}
	_, _, inner := fm.layOutLabels(dialogFrame(f, formWidth, f.H))
	if in, ok := fm.inputs[fm.focus].(*areaInput); ok {
		in.resize(inner)
	}
	key, isKey := msg.(tea.KeyPressMsg)
	fm.failure = formError{}
	if !isKey {
		fm.editField(msg)
		return false, nil
	}
	cancelPending := fm.cancelPending
	fm.cancelPending = false
	multiline := fm.fields[fm.focus].Lines > 1
	choices := fm.fields[fm.focus].Choices
	switch k := key.String(); {
	case fm.alternatives[k] != nil && (fm.draftKey != "" || !fm.isChanged()):
		return true, fm.alternatives[k]
	case k == "esc" && (cancelPending || !fm.isChanged()):
		return true, nil
	case k == "esc":
		fm.cancelPending = true
	case k == "enter" && fm.warnAboutName(fm.focus, k):
		// Only Enter warns here. After Tab the user is already typing the next
		// value, so the warning waits until the form is saved.
	case fm.inline != nil && len(fm.fields) == 1 && slices.Contains([]string{"tab", "down", "shift+tab", "up"}, k):
		fm.moveToVoteBox(k == "tab" || k == "down")
	case k == "tab", k == "down" && fm.arrowLeavesField(1):
		fm.moveFocus(1)
	case k == "shift+tab", k == "up" && fm.arrowLeavesField(-1):
		fm.moveFocus(-1)
	case k == "ctrl+s", k == "enter" && fm.enterSubmits():
		return fm.trySubmit()
	case k == "enter" && (!multiline || fm.enterLeavesTable()):
		fm.moveFocus(1)
	case k == "enter":
		fm.acceptAutomaticSuggestion()
		fm.editField(msg)
	case k == "right" && fm.suggestion() != "":
		fm.acceptSuggestion()
	case choices != nil && (k == "left" || k == "-"):
		fm.cycleChoice(-1)
	case choices != nil && (k == "right" || k == "+"):
		fm.cycleChoice(1)
	default:
		fm.editField(msg)
	}
	return false, nil
}

// moveToVoteBox moves the cursor to the next or previous number while the votes
// of a show of hands are typed. The three counts are one text field, but are
// drawn as separate boxes. Moving forward from an empty first box fills it with
// "*", which means all remaining votes.
func (fm *Form) moveToVoteBox(forward bool) {
	state := fm.inputs[0].state()
	numbers := append(strings.Fields(state.value), "")
	if numbers[0] == "" && forward {
		numbers = []string{"*", ""}
	}
	box := len(strings.Fields(string([]rune(state.value)[:state.col])+"x")) - 1
	if forward {
		box = min(box+1, len(numbers)-1, 2)
	} else {
		box = max(box-1, 0)
	}
	col := len([]rune(strings.Join(numbers[:box+1], " ")))
	fm.inputs[0].restore(inputState{value: strings.Join(numbers[:max(box+1, len(numbers)-1)], " "), col: col})
	fm.selected, fm.rejected = false, false
}

// cycleChoice selects the next (1) or previous (-1) choice of the focused
// field, wrapping around.
func (fm *Form) cycleChoice(by int) {
	n := len(fm.fields[fm.focus].Choices)
	fm.chosen[fm.focus] = (fm.chosen[fm.focus] + by + n) % n
	fm.updateVisibility()
}

// arrowLeavesField reports whether Up (-1) or Down (1) moves to another field.
// It does unless the cursor can move that way within a text area.
func (fm *Form) arrowLeavesField(by int) bool {
	in := fm.inputs[fm.focus]
	return in == nil || in.atEdge(by)
}

// editField applies a key or a paste to the focused field and records the
// change for undo.
func (fm *Form) editField(msg tea.Msg) {
	in := fm.inputs[fm.focus]
	if in == nil {
		return
	}
	key, isKey := msg.(tea.KeyPressMsg)
	if isKey && (key.String() == "ctrl+z" || key.String() == "ctrl+y") {
		fm.undoOrRedo(in, key.String() == "ctrl+y")
		return
	}
	// No value starts with a space, so a space must not erase the selection.
	if fm.typingReplacesValue() && isKey && key.Text == " " {
		return
	}
	before := in.state()
	if p, _ := msg.(tea.PasteMsg); fm.fields[fm.focus].FormatRows != nil && hasRowsOrCells(p.Content) {
		msg = fm.prepareRowPaste(p.Content)
	} else if fm.selected && replacesSelection(msg) {
		in.setValue("")
	} else if fm.rejected && insertsText(msg) {
		// In a text area, replace only the line that was rejected.
		in.restore(in.state().withCursorLine(""))
	}
	fm.selected, fm.rejected = false, false
	in.update(msg)
	if in.state().value != before.value {
		fm.histories[fm.focus].record(before, msg)
		fm.updateDerivedValues()
	}
}

// prepareRowPaste converts the non-empty lines of pasted text with the focused
// field's FormatRows, and returns them as a paste message. To make way for the
// rows, it clears the field if it is unchanged, and otherwise moves the cursor
// to an empty line.
func (fm *Form) prepareRowPaste(paste string) tea.PasteMsg {
	fd, in := fm.fields[fm.focus], fm.inputs[fm.focus]
	var rows []string
	if state := in.state(); state.value == fd.Value {
		in.setValue("")
	} else if state.cursorLine() != "" {
		in.restore(inputState{state.withCursorLine(state.cursorLine() + "\n").value, state.row + 1, 0})
	}
	for line := range strings.Lines(cleanPaste(paste)) {
		if strings.TrimSpace(line) != "" {
			rows = append(rows, strings.TrimRightFunc(line, unicode.IsSpace))
		}
	}
	return tea.PasteMsg{Content: strings.Join(fd.FormatRows(rows), "\n")}
}

// typingReplacesValue reports whether the next letter replaces the value of the
// focused field.
func (fm *Form) typingReplacesValue() bool { return fm.selected || fm.rejected }

// replacesSelection reports whether msg overwrites a selected value, as a
// letter, a paste or a deletion does.
func replacesSelection(msg tea.Msg) bool {
	key, _ := msg.(tea.KeyPressMsg)
	return insertsText(msg) || key.Code == tea.KeyBackspace || key.Code == tea.KeyDelete
}

// insertsText reports whether msg is a printable key or a non-empty paste.
func insertsText(msg tea.Msg) bool {
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		return msg.Text != ""
	case tea.PasteMsg:
		return msg.Content != ""
	}
	return false
}

// undoOrRedo undoes or redoes one change in the given input, which belongs to
// the focused field.
func (fm *Form) undoOrRedo(in input, redo bool) {
	step := fm.histories[fm.focus].undoFrom
	if redo {
		step = fm.histories[fm.focus].redoFrom
	}
	if m, ok := step(in.state()); ok {
		in.restore(m)
	}
}

// Keys implements [Dialog]. The next-step key, F4, normally saves the form. It
// skips the form instead if the form is optional, the user has changed nothing,
// and the initial values cannot be saved.
func (fm *Form) Keys() (next Key, all []Key) {
	next, enter := Key{"ctrl+s", text.KeySave}, Key{"enter", text.KeyField}
	switch {
	case fm.enterSubmits():
		enter.Description = text.KeySave
	case fm.fields[fm.focus].Lines > 1 && !fm.enterLeavesTable():
		enter.Description = text.KeyLine
	}
	all = []Key{enter, CancelKey, next}
	if len(fm.fields) > 1 {
		all = append(all, Key{"tab", text.KeyField})
	}
	if fm.fields[fm.focus].canGrow() {
		all = append(all, Key{lineBreakKey, text.KeyLine})
	}
	if fm.skipLabel != (lang.Text{}) && !fm.required && !fm.isChanged() {
		next = Key{"esc", fm.skipLabel}
	}
	return next, all
}

// PrivateNumbers hides the numbers in the form's errors from the audience. Use it
// if they are computed from private fields. It returns fm.
func (fm *Form) PrivateNumbers() *Form {
	fm.privateNumbers = true
	return fm
}

// Required marks the form as mandatory, so that the next-step key, F4, cannot
// skip it. It returns fm.
func (fm *Form) Required() *Form {
	fm.required = true
	return fm
}

// InlineState is the current input of an inline form, from which a screen draws
// it. See [Form.Inline].
type InlineState struct {
	Values       []string
	Focus        int
	BeforeCursor string        // the text before the cursor in the focused field
	Remarks      []widget.Span // the hint, interpretation, warning or error to show
}

// Inline makes the form appear as part of the screen instead of in a box. The
// given function builds the screen's content from the form's current input.
// Inline returns fm.
func (fm *Form) Inline(page func(InlineState) widget.Page) *Form {
	fm.inline = page
	return fm
}

// InlinePage returns the screen body of an inline form. It reports false if the
// form is not inline.
func (fm *Form) InlinePage(f widget.Frame) (p widget.Page, inline bool) {
	if fm.inline == nil {
		return p, false
	}
	remark := widget.Faint.Span(fm.fields[fm.focus].Hint)
	if interpretation := fm.interpretation(); interpretation != "" {
		remark = widget.Warning.Span(interpretation)
	}
	if fm.cancelPending {
		remark = widget.Warning.Span(f.T(text.FormLeave))
	} else if fm.failure.message != "" {
		remark = widget.Bad.Span("! " + fm.failure.format(f))
	}
	state := fm.inputs[fm.focus].state()
	beforeCursor := string([]rune(state.value)[:state.col])
	return fm.inline(InlineState{fm.values(), fm.focus, beforeCursor, []widget.Span{remark}}), true
}

// interpretation returns the result of the focused field's Interpret function,
// or "" if it has none.
func (fm *Form) interpretation() string {
	if interpret := fm.fields[fm.focus].Interpret; interpret != nil {
		return interpret(fm.values()[fm.focus])
	}
	return ""
}

// checkFields returns the first error from the Check of a changed field.
func (fm *Form) checkFields() error {
	values := fm.values()
	for i, field := range fm.fields {
		if field.Check == nil || field.Hidden || values[i] == field.Value {
			continue
		}
		if err := field.Check(values); err != nil {
			return err
		}
	}
	return nil
}

// trySubmit validates and submits the form. Like Update, it returns whether the
// dialog should close and the request to carry out.
func (fm *Form) trySubmit() (bool, request.Request) {
	if fm.warnAboutAnyName() {
		return false, nil
	}
	if err := fm.checkFields(); err != nil {
		fm.showError(err)
		return false, nil
	}
	result, err := fm.submit(fm.values())
	if fm.acceptUnchanged && errors.Is(err, meeting.ErrNoChange) {
		return true, request.Call(func() {}) // A nil result would mean that the user cancelled.
	}
	if err != nil {
		fm.showError(err)
		return false, nil
	}
	if fm.confirm != nil {
		result = fm.confirm(result)
	}
	return true, result
}
