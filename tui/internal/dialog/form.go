package dialog

import (
	"errors"
	"slices"
	"strings"

	"thuky/tui/internal/request"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Field is one question of a form.
type Field struct {
	Label   lang.Text
	Hint    string   // shown under the field while it has the focus
	Value   string   // at first
	Lines   int      // above 1: several lines with word wrap
	Known   []string // names that may be meant: offered from a few letters, taken with Right
	Persons bool     // the units are persons
	Units   int      // so many of them, the first, are units: then a name is taken without it where only one can be meant
	Several bool     // more than one of them may stand there, parted by commas
	Who     bool     // a unit or a person is named: a name has letters, and a slip for one of them is asked about
	Choices []string // one of these, chosen with the arrows; Value is the one chosen
	Notes   []string // of the choices: stands under the one that is chosen, in the place of Hint; else nil
	Public  bool     // the hall may read what is typed there
	Aside   bool     // is seldom what a form is opened for: it does not begin there
	Table   bool     // its lines have columns, which a paste from a spreadsheet keeps
	Usual   bool     // Value is only proposed, as a whole: what is typed takes its place in several lines too
	Unasked bool     // is not shown: what was typed in it stays there until it is asked for again
	// Doubt says what speaks against whoever is named, or nil; where there is one, a name that is none of the known is asked about too.
	Doubt func(name string) error
	// Within is the name in what was typed, which may have a title and an office with it; nil: all of it is the name.
	Within func(typed string) string
	// Asked says by the values of all fields whether this one is shown; nil: Unasked does.
	Asked func(values []string) bool
	// Follows proposes a value by those of the other fields, as long as nobody has typed one. Nil: Value stays.
	Follows func(values []string) string
	// Row writes a pasted line as this table has them. Rows that are pasted take the place of Value while that is unchanged, and else
	// begin a line of their own. Nil: they go where the cursor is.
	Row func(pasted string) string
	// Check validates this field against the values of all fields before the
	// form is submitted. It runs only if the user has changed the field.
	Check func(values []string) error
	// Heard says what is understood of the value, in the place of Hint; empty where that is nothing. Nil: never.
	Heard func(value string) string
}

// Form asks for several values at once.
type Form struct {
	title    string
	subject  string // what it is about, said above the fields; may be empty
	fields   []Field
	inputs   []input // nil where the field is a choice
	past     []past
	offers   []*offers // nil where no names are known
	chosen   []int
	focus    int
	submit   func(values []string) (request.Request, error)
	first    func(decided request.Request) request.Request // see Asking
	why      fault                                         // what was wrong when it was last submitted
	explain  func(error) string
	leaving  bool                       // Esc was pressed once with changes
	fresh    bool                       // the value of the field with the focus is selected: see replaces
	asked    bool                       // so is what was just refused or asked about, but for the keys that correct it
	others   map[string]request.Request // see Or
	idle     lang.Text                  // how one goes on from it where it cannot be saved as it was opened
	needed   bool                       // see Needed
	inline   func(Typed) widget.Page    // see Inline
	proposed bool                       // see Proposed
	locale   *meeting.Locale            // see InLocale
	key      string                     // under which the text of the first field is saved while it is typed; empty: it is not
}

// NewForm makes a form. submit turns the values, which are clean, into what is decided; an error is shown by
// explain, and the form stays open.
func NewForm(
	title string, fields []Field, explain func(error) string, submit func([]string) (request.Request, error),
) *Form {
	fm := &Form{
		title:   title,
		fields:  fields,
		submit:  submit,
		explain: explain,
		inputs:  make([]input, len(fields)),
		past:    make([]past, len(fields)),
		offers:  make([]*offers, len(fields)),
		chosen:  make([]int, len(fields)),
	}
	for i, fd := range fields {
		if len(fd.Known) > 0 {
			fm.offers[i] = newOffers(fd)
		}
		switch {
		case fd.Choices != nil:
			for j, c := range fd.Choices {
				if c == fd.Value {
					fm.chosen[i] = j
				}
			}
		case fd.Lines > 1:
			fm.inputs[i] = newArea(fd.Value, fd.Lines, fd.Table)
		default:
			fm.inputs[i] = newLine(fd.Value)
		}
	}
	fm.ask()
	fm.begin()
	return fm
}

// ask shows the fields that what is chosen in others calls for.
func (fm *Form) ask() {
	for i, fd := range fm.fields {
		if fd.Asked != nil {
			fm.fields[i].Unasked = !fd.Asked(fm.values())
		}
	}
}

// follow proposes anew what follows from other fields.
func (fm *Form) follow() {
	for i, fd := range fm.fields {
		if fd.Follows == nil || i == fm.focus || fm.values()[i] != fd.Value {
			continue
		}
		fm.fields[i].Value = fd.Follows(fm.values())
		if fd.Choices == nil {
			fm.inputs[i].set(fm.fields[i].Value)
		} else {
			fm.chosen[i] = max(0, slices.Index(fd.Choices, fm.fields[i].Value))
		}
	}
	fm.ask()
}

// begin goes to the first field in which nothing stands yet. It is the first one of all where none is free, and where
// something that is there is edited: what is free in that was left so.
func (fm *Form) begin() {
	fm.to(max(0, slices.IndexFunc(fm.fields, func(fd Field) bool { return !fd.Unasked && !fd.Aside })))
	switch _, err := fm.submit(fm.values()); {
	case errors.Is(err, meeting.ErrNoChange):
		fm.idle = text.KeySaveAndContinue
		return
	case errors.Is(err, meeting.ErrEmpty):
		fm.idle = text.KeyPass
	}
	for i, value := range fm.values() {
		if fd := fm.fields[i]; !fd.Unasked && !fd.Aside && value == "" {
			fm.to(i)
			return
		}
	}
}

// move goes on to the next field that is asked for, or back.
func (fm *Form) move(by int) {
	fm.settle()
	n := len(fm.fields)
	at := (fm.focus + by + n) % n
	for fm.fields[at].Unasked {
		at = (at + by + n) % n
	}
	fm.to(at)
}

// to goes to a field. What stands in its one line is selected, and what is proposed; another text of several lines is gone on with.
func (fm *Form) to(at int) {
	if in := fm.inputs[fm.focus]; in != nil {
		in.focus(false)
	}
	fm.focus, fm.fresh, fm.asked = at, false, false
	if in := fm.inputs[at]; in != nil {
		in.focus(true)
		fd := fm.fields[at]
		fm.fresh = in.value() != "" && (fd.Lines <= 1 || fd.Usual && in.value() == fd.Value)
	}
}

// Keep has the text of the first field saved under key while it is typed. What was saved there by an earlier form
// that never ended stands in it again.
func (fm *Form) Keep(key, saved string) *Form {
	fm.key = key
	if saved != "" {
		fm.inputs[0].set(saved)
		fm.to(fm.focus)
	}
	return fm
}

// Of has the form say above its fields what they are about.
func (fm *Form) Of(what string) *Form {
	fm.subject = what
	return fm
}

// InLocale sets the locale of the text in the form. Use it for a meeting that
// does not exist yet; other forms follow the open meeting.
func (fm *Form) InLocale(locale meeting.Locale) *Form {
	fm.locale = &locale
	return fm
}

// Asking has a question come before what is decided here is done: first makes what opens it of that.
func (fm *Form) Asking(first func(decided request.Request) request.Request) *Form {
	fm.first = first
	return fm
}

// Proposed has saving the form as it stands accept it, with nothing to record, where another says that nothing has changed.
func (fm *Form) Proposed(is bool) *Form {
	fm.proposed = is
	return fm
}

// Or has a key leave the form for another way to say the same, unless what was typed would be lost.
func (fm *Form) Or(key string, way request.Request) *Form {
	if fm.others == nil {
		fm.others = map[string]request.Request{}
	}
	fm.others[key] = way
	return fm
}

// Draft gives the key of Keep, and the text that is to be saved there: none while nothing has been changed.
func (fm *Form) Draft() (key, text string) {
	if text = fm.values()[0]; text == fm.fields[0].Value {
		text = ""
	}
	return fm.key, text
}

// Said is all that its fields say now.
func (fm *Form) Said() string { return strings.Join(fm.values(), "\n") }

// Discreet reports whether something is written here, which nobody else is to read before it is done.
func (fm *Form) Discreet() bool {
	return slices.ContainsFunc(fm.fields, func(f Field) bool { return f.Choices == nil && !f.Unasked && !f.Public })
}

// HasPrivateText reports whether a field that the audience may not read
// contains text other than a proposal.
func (fm *Form) HasPrivateText() bool {
	for i, value := range fm.values() {
		field := fm.fields[i]
		private := field.Choices == nil && !field.Unasked && !field.Public
		proposed := field.Usual && value == field.Value
		if private && value != "" && !proposed {
			return true
		}
	}
	return false
}

// Focused returns the index and the definition of the field with the focus.
func (fm *Form) Focused() (int, Field) { return fm.focus, fm.fields[fm.focus] }

// Failed reports whether the last attempt to save the form was refused.
func (fm *Form) Failed() bool { return fm.why.said != "" }

// Leaving reports whether Esc was pressed, and waits to be pressed again.
func (fm *Form) Leaving() bool { return fm.leaving }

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

// submits reports whether Enter ends the form: it stands in the last field, which has one line.
func (fm *Form) submits() bool { return fm.last() && fm.fields[fm.focus].Lines <= 1 }

// last reports whether no other field is asked for behind the one with the focus.
func (fm *Form) last() bool {
	return !slices.ContainsFunc(fm.fields[fm.focus+1:], func(fd Field) bool { return !fd.Unasked })
}

// listed reports whether Enter leaves a list, though a line could still follow: the one with the cursor is empty.
func (fm *Form) listed() bool {
	return fm.fields[fm.focus].Table && !fm.last() && fm.inputs[fm.focus].now().line() == ""
}

func (fm *Form) changed() bool {
	return !slices.EqualFunc(fm.values(), fm.fields, func(value string, fd Field) bool { return value == fd.Value })
}

// Update moves between the fields, edits, submits or leaves. Leaving a changed form takes Esc twice.
func (fm *Form) Update(f widget.Frame, msg tea.Msg) (bool, request.Request) {
	_, _, inner := fm.labels(boxed(f, formWidth, f.H))
	if in, ok := fm.inputs[fm.focus].(*areaInput); ok {
		in.fit(inner)
	}
	key, isKey := msg.(tea.KeyPressMsg)
	fm.why = fault{}
	if !isKey {
		fm.edit(msg)
		return false, nil
	}
	leaving := fm.leaving
	fm.leaving = false
	area := fm.fields[fm.focus].Lines > 1
	choice := fm.fields[fm.focus].Choices
	switch k := key.String(); {
	case fm.others[k] != nil && (fm.key != "" || !fm.changed()):
		return true, fm.others[k]
	case k == "esc" && (leaving || !fm.changed()):
		return true, nil
	case k == "esc":
		fm.leaving = true
	case k == "enter" && fm.asks(fm.focus, k): // who goes on by Tab types the next value, and is asked as it is saved
	case fm.inline != nil && len(fm.fields) == 1 && slices.Contains([]string{"tab", "down", "shift+tab", "up"}, k):
		fm.nextBox(k == "tab" || k == "down")
	case k == "tab", k == "down" && fm.leaves(1):
		fm.move(1)
	case k == "shift+tab", k == "up" && fm.leaves(-1):
		fm.move(-1)
	case k == "ctrl+s", k == "enter" && fm.submits():
		return fm.send()
	case k == "enter" && (!area || fm.listed()):
		fm.move(1)
	case k == "enter":
		fm.settle()
		fm.edit(msg)
	case k == "right" && fm.offered() != "":
		fm.complete()
	case choice != nil && (k == "left" || k == "-"):
		fm.choose(-1)
	case choice != nil && (k == "right" || k == "+"):
		fm.choose(1)
	default:
		fm.edit(msg)
	}
	return false, nil
}

// nextBox moves the cursor in a field whose three numbers stand in a box each: to the end of the next, or of the one before. A first
// box that is left empty has the rest, which is a star.
func (fm *Form) nextBox(on bool) {
	now := fm.inputs[0].now()
	numbers := append(strings.Fields(now.value), "")
	if numbers[0] == "" && on {
		numbers = []string{"*", ""}
	}
	box := len(strings.Fields(string([]rune(now.value)[:now.col])+"x")) - 1
	if on {
		box = min(box+1, len(numbers)-1, 2)
	} else {
		box = max(box-1, 0)
	}
	col := len([]rune(strings.Join(numbers[:box+1], " ")))
	fm.inputs[0].restore(moment{value: strings.Join(numbers[:max(box+1, len(numbers)-1)], " "), col: col})
	fm.fresh, fm.asked = false, false
}

func (fm *Form) choose(by int) {
	n := len(fm.fields[fm.focus].Choices)
	fm.chosen[fm.focus] = (fm.chosen[fm.focus] + by + n) % n
	fm.ask()
}

// leaves reports whether an arrow up (-1) or down (1) goes to another field: from every line but one within a text.
func (fm *Form) leaves(by int) bool {
	in := fm.inputs[fm.focus]
	return in == nil || in.edge(by)
}

func (fm *Form) edit(msg tea.Msg) {
	in := fm.inputs[fm.focus]
	if in == nil {
		return
	}
	key, isKey := msg.(tea.KeyPressMsg)
	if isKey && (key.String() == "ctrl+z" || key.String() == "ctrl+y") {
		fm.takeBack(in, key.String() == "ctrl+y")
		return
	}
	if fm.marked() && isKey && key.Text == " " { // no value begins with one: what stands there is not lost by it
		return
	}
	before := in.now()
	if p, _ := msg.(tea.PasteMsg); fm.fields[fm.focus].Row != nil && isRows(p.Content) {
		msg = fm.rows(p.Content)
	} else if fm.fresh && replaces(msg) {
		in.set("")
	} else if fm.asked && writes(msg) { // of several lines the one that was asked about
		in.restore(in.now().with(""))
	}
	fm.fresh, fm.asked = false, false
	in.update(msg)
	if in.now().value != before.value {
		fm.past[fm.focus].before(before, msg)
		fm.follow()
	}
}

// rows makes room for those that are pasted, and gives them as the field has them.
func (fm *Form) rows(paste string) tea.PasteMsg {
	fd, in := fm.fields[fm.focus], fm.inputs[fm.focus]
	var rows []string
	if now := in.now(); now.value == fd.Value {
		in.set("")
	} else if now.line() != "" {
		in.restore(moment{now.with(now.line() + "\n").value, now.row + 1, 0})
	}
	for line := range strings.Lines(pasted(paste)) {
		if line = strings.TrimSpace(line); line != "" {
			rows = append(rows, fd.Row(line))
		}
	}
	return tea.PasteMsg{Content: strings.Join(rows, "\n")}
}

// marked reports whether what is typed takes the place of the value.
func (fm *Form) marked() bool { return fm.fresh || fm.asked }

// replaces reports whether what is selected gives way to a message: to a letter, a paste, or a deletion.
func replaces(msg tea.Msg) bool {
	key, _ := msg.(tea.KeyPressMsg)
	return writes(msg) || key.Code == tea.KeyBackspace || key.Code == tea.KeyDelete
}

// writes reports whether a message is a letter or a paste.
func writes(msg tea.Msg) bool {
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		return msg.Text != ""
	case tea.PasteMsg:
		return msg.Content != ""
	}
	return false
}

// takeBack goes one change back in the field with the focus, or on again.
func (fm *Form) takeBack(in input, again bool) {
	step := fm.past[fm.focus].back
	if again {
		step = fm.past[fm.focus].again
	}
	if m, ok := step(in.now()); ok {
		in.restore(m)
	}
}

// Keys has the key for what comes next save the form, or go on from one in which nothing was typed and nothing could be saved.
func (fm *Form) Keys() (next Key, all []Key) {
	next, enter := Key{"ctrl+s", text.KeySave}, Key{"enter", text.KeyField}
	switch {
	case fm.submits():
		enter.Does = text.KeySave
	case fm.fields[fm.focus].Lines > 1 && !fm.listed():
		enter.Does = text.KeyLine
	}
	all = []Key{enter, Cancel, next}
	if len(fm.fields) > 1 {
		all = append(all, Key{"tab", text.KeyField})
	}
	if fm.idle != (lang.Text{}) && !fm.needed && !fm.changed() {
		next = Key{"esc", fm.idle}
	}
	return next, all
}

// Needed is a form that nothing can go on without.
func (fm *Form) Needed() *Form {
	fm.needed = true
	return fm
}

// Typed is what stands in a form, for one that is typed in the body of a screen.
type Typed struct {
	Values  []string
	Focus   int
	Before  string        // the cursor, in the field with the focus
	Remarks []widget.Span // what is understood of it, or wrong with it
}

// Inline has the form typed in the body of the screen, which page makes of it.
func (fm *Form) Inline(page func(Typed) widget.Page) *Form {
	fm.inline = page
	return fm
}

// Page is that body, if it is such a form.
func (fm *Form) Page(f widget.Frame) (p widget.Page, inline bool) {
	if fm.inline == nil {
		return p, false
	}
	said := widget.Faint.Span(fm.fields[fm.focus].Hint)
	if heard := fm.heard(); heard != "" {
		said = widget.Warning.Span(heard)
	}
	if fm.leaving {
		said = widget.Warning.Span(f.T(text.FormLeave))
	} else if fm.why.said != "" {
		said = widget.Bad.Span("! " + fm.why.in(f))
	}
	now := fm.inputs[fm.focus].now()
	return fm.inline(Typed{fm.values(), fm.focus, string([]rune(now.value)[:now.col]), []widget.Span{said}}), true
}

func (fm *Form) heard() string {
	if heard := fm.fields[fm.focus].Heard; heard != nil {
		return heard(fm.values()[fm.focus])
	}
	return ""
}

// checkFields returns the first error from the Check of a changed field.
func (fm *Form) checkFields() error {
	values := fm.values()
	for i, field := range fm.fields {
		if field.Check == nil || field.Unasked || values[i] == field.Value {
			continue
		}
		if err := field.Check(values); err != nil {
			return err
		}
	}
	return nil
}

func (fm *Form) send() (bool, request.Request) {
	if fm.unclear() {
		return false, nil
	}
	if err := fm.checkFields(); err != nil {
		fm.refuse(err)
		return false, nil
	}
	out, err := fm.submit(fm.values())
	if fm.proposed && errors.Is(err, meeting.ErrNoChange) {
		return true, request.Call(func() {}) // an answer all the same: it was not left
	}
	if err != nil {
		fm.refuse(err)
		return false, nil
	}
	if fm.first != nil {
		out = fm.first(out)
	}
	return true, out
}
