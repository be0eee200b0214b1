// Package screen holds the screens, a file each. A screen tells of a meeting in a page, which others draw, and says what its keys mean; it changes
// nothing itself: what it wants done it returns as a message.
package screen

import (
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/countview"
	"thuky/tui/internal/dialog"
	"thuky/tui/internal/roomview"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Context is what a screen sees.
type Context struct {
	widget.Frame
	ID       string            // of the meeting; empty while none is open
	Machine  string            // at which this program runs; empty where one machine holds the record
	Here     meeting.ID        // the round whose papers are entered here although somebody does so elsewhere
	Helpers  map[string]string // at other devices, by their seats
	Seat     string            // at which somebody helps, as its events name it; empty at the secretary's
	M        *meeting.Meeting
	Now      time.Time
	Public   bool                     // the hall sees this screen too: no notes on it, no overtime
	Choice   roomview.Choice          // what the secretary has chosen for the hall
	Sight    roomview.Sight           // and last, of a secret count
	Motion   countview.Motion         // of the bars, on their way to what was counted last
	Clock    func() time.Time         // for questions that measure how long they have been open
	NewID    func() meeting.ID        // the identity of a new thing
	Draft    func(key string) string  // what was saved beside the record
	Profiles func() []meeting.Profile // rules to take over, the user's own first
	Unsaid   []meeting.Topic          // what nobody has looked at yet of a new meeting
}

// The screens, by their number.
const (
	AgendaScreen = iota
	AttendanceScreen
	SpeakersScreen
	NominationsScreen
	VoteScreen
	DecisionsScreen
	MinutesScreen
	ScoresScreen
)

// Names are the screens' names, as their tabs have them.
var Names = [...]lang.Text{
	AgendaScreen:      text.AgendaName,
	AttendanceScreen:  text.AttendanceName,
	SpeakersScreen:    text.SpeakersName,
	NominationsScreen: text.NominationsName,
	VoteScreen:        text.VoteName,
	DecisionsScreen:   text.DecisionsName,
	MinutesScreen:     text.MinutesName,
	ScoresScreen:      text.ScoresName,
}

// Intros say what each is for.
var Intros = [...]lang.Text{
	AgendaScreen:      text.AgendaIntro,
	AttendanceScreen:  text.AttendanceIntro,
	SpeakersScreen:    text.SpeakersIntro,
	NominationsScreen: text.NominationsIntro,
	VoteScreen:        text.VoteIntro,
	DecisionsScreen:   text.DecisionsIntro,
	MinutesScreen:     text.MinutesIntro,
	ScoresScreen:      text.ScoresIntro,
}

// Shown reports whether a meeting has any use for a screen.
func Shown(m *meeting.Meeting, at int) bool { return at != ScoresScreen || m.About(meeting.Scores) }

// Screen is one part of the meeting on the screen.
type Screen interface {
	// Refresh puts its cursors where the record has taken their rows. It is called after all that may have changed; the others only read.
	Refresh(*Context)
	// Actions are the screen's keys as things stand, the most used first.
	Actions(*Context) []Action
	// Page is what the screen has to say.
	Page(*Context) widget.Page
}

// Action is something that can be done: by its keys, or by its name from the palette.
type Action struct {
	Keys  []string
	Name  lang.Text
	Why   func() error // why it cannot be done now, asked only once that matters; nil: it always can
	Do    func() tea.Msg
	Each  func(key string) tea.Msg // in place of Do, where each of its keys means something else: digits
	Quiet bool                     // not in the help line: moving about
	// Decides says that it records something as soon as its key is pressed: one that is held down, or was meant for what stood there
	// before, does not do it.
	Decides bool
	Sorts   []Action // by which it is found in its place, where it begins with a choice
	Typed   bool     // words are typed after its keys: where it is refused, they must not act on the screen
}

// letters stands for every one among the keys of an action.
const letters = "a…z"

// IsLetter reports whether a key is one.
func IsLetter(key string) bool {
	r, size := utf8.DecodeRuneInString(strings.TrimPrefix(key, "shift+"))
	return size == len(strings.TrimPrefix(key, "shift+")) && unicode.IsLetter(r)
}

// ByKey finds the action of a key.
func ByKey(actions []Action, key string) (Action, bool) {
	if IsLetter(key) {
		key = letters
	}
	i := slices.IndexFunc(actions, func(a Action) bool { return slices.Contains(a.Keys, key) })
	if i < 0 {
		return Action{}, false
	}
	return actions[i], true
}

// Press does what one of its keys means.
func (a Action) Press(key string) tea.Msg {
	if a.Each != nil {
		return a.Each(key)
	}
	return a.Do()
}

// Refused says why an action cannot be done now, or nil.
func (a Action) Refused() error {
	if a.Why == nil {
		return nil
	}
	return a.Why()
}

// Because refuses an action for a reason that is known.
func Because(err error) func() error { return func() error { return err } }

// orElse refuses an action for the first reason there is.
func orElse(whys ...func() error) func() error {
	return func() error {
		for _, why := range whys {
			if err := why(); err != nil {
				return err
			}
		}
		return nil
	}
}

// May asks the meeting whether a body may be recorded.
func (c *Context) May(b meeting.Body) func() error {
	return orElse(func() error { return meeting.MayEnter(c.Seat, b) }, func() error { return c.M.Check(b, c.Now) })
}

// Messages from a screen to the program.
type (
	// Record asks that something be decided, saved and applied.
	Record struct {
		Body  meeting.Body
		Then  tea.Msg // handled once that has been saved; may be nil
		Seat  string  // who enters it; empty: the secretary
		Draft string  // the draft of which it is made, and which is deleted with the same save; may be empty

		// Anew says what is to be recorded where another machine was faster, on what the record has become; nil: the same.
		Anew func(*meeting.Meeting) (meeting.Body, error)
	}
	// Open opens a dialog over the screen.
	Open struct{ Dialog dialog.Dialog }
	// Close closes a dialog that does not close itself.
	Close struct{ Dialog dialog.Dialog }
	// Build opens a dialog that is made only when it is wanted: of one for each of thousands of units, the one chosen.
	Build func() dialog.Dialog
	// RecordAll asks that several bodies be saved together: all of them, or none. Then is handled after that.
	RecordAll struct {
		Bodies []meeting.Body
		Then   tea.Msg
	}
	// Make makes a new meeting of its first events. Asks is what is left to be said of it, or looked at.
	Make struct {
		Bodies []meeting.Body
		Then   tea.Msg
		Asks   []meeting.Topic
	}
	// Start asks who meets, when and where, and makes that meeting.
	Start struct{ Beginning }
	// Reply is what a command brings back. Do is done in its turn, with what is to be seen then, unless something else was opened
	// meanwhile: another meeting, or a dialog. Over is the one that must still be there; nil: there must be none.
	Reply struct {
		Meeting string // its ID; empty: none is open
		Over    dialog.Dialog
		Do      func(*Context) tea.Msg
	}
	// Report tells what has come of something done beside the program: in a dialog, or where somebody types in a line, since the
	// next key is not meant for a dialog then; without a dialog always so.
	Report struct {
		Line   string
		Bad    bool
		Dialog dialog.Dialog
	}
	// Save keeps a draft beside the record; an empty value deletes it.
	Save struct{ Key, Value string }
	// Go shows another screen, by its number from 0, and on that a round, or the list of a title.
	Go struct {
		Screen int
		Part   int // of the screen, from 1; 0: the one that was shown there last
		Round  meeting.ID
		Title  meeting.ID
		Count  bool   // and opens what the hands for and against are entered in
		Press  string // and presses this key there
		Type   string // and types this digit where that has led
	}
	// Show has the hall see a picture, and of a result so many winners; without a picture the hall follows the meeting. Then, if
	// given, is handled after it.
	Show struct {
		Scene roomview.Scene
		Read  int
		Then  tea.Msg
	}
	// KeepProfile asks that a rule be kept for other meetings.
	KeepProfile struct{ Profile meeting.Profile }
	// LoadRules reads the rules to choose from anew: others have come.
	LoadRules struct{}
	// TakeRoster asks for a file with units and scores.
	TakeRoster struct{}
	// FollowLists shows the list of nominees that the next step is about.
	FollowLists struct{}
	// PassOver skips the step whose dialog the next-step key opened last.
	PassOver struct{}
	// GoOn does what naturally comes next.
	GoOn struct{}
	// Palette asks which command is wanted.
	Palette struct{}
	// Tell shows a line of text until the next key.
	Tell struct{ Text string }
	// Retract takes a line away that no longer holds, unless another has taken its place.
	Retract struct{ Text string }
)

// Try has something done beside the program, which says in passing where it could not be.
func Try(do func() error) tea.Cmd { return func() tea.Msg { return do() } }

// record is an action that does nothing but record a body; it knows by itself whether it may.
func (c *Context) record(keys []string, name lang.Text, b meeting.Body) Action {
	return Action{Keys: keys, Name: name, Why: c.May(b), Decides: true, Do: func() tea.Msg { return Record{Body: b} }}
}

// recordAll is record for n things at once; with none of them nothing would change.
func (c *Context) recordAll(n int, keys []string, name lang.Text, b meeting.Body) Action {
	a := c.record(keys, name, b)
	if n == 0 {
		a.Why = Because(&meeting.Refusal{Why: meeting.ErrNoChange})
	}
	return a
}

// open is an action that opens a dialog.
func open(keys []string, name lang.Text, why func() error, build func() dialog.Dialog) Action {
	return Action{Keys: keys, Name: name, Why: why, Do: func() tea.Msg { return Open{build()} }}
}

func (c *Context) explain(err error) string { return text.Explain(c, err) }

// form makes a form whose values become a body; what the meeting refuses is shown in the form. then, if given, is
// handled once the body has been saved.
func (c *Context) form(
	title string, fields []dialog.Field, body func([]string) (meeting.Body, error), then ...tea.Msg,
) *dialog.Form {
	return dialog.NewForm(title, fields, c.explain, func(values []string) (tea.Msg, error) {
		b, err := body(values)
		if err != nil {
			return nil, err
		}
		return c.decided(b, then...)
	})
}

// decided records a body that the meeting does not refuse.
func (c *Context) decided(b meeting.Body, then ...tea.Msg) (tea.Msg, error) {
	if _, err := meeting.EncodeBody(b); err != nil {
		return nil, err
	}
	now := c.Clock()
	if last := c.M.Head().At; now.Before(last) {
		now = last
	}
	if err := c.M.Check(b, now); err != nil {
		return nil, err
	}
	r := Record{Body: b}
	if len(then) > 0 {
		r.Then = then[0]
	}
	return r, nil
}

// noteKey is under which a note about a thing is saved while it is typed.
func noteKey(id meeting.ID) string { return "note/" + string(id) }

// note asks for what the minutes are to say of a thing, beginning with what is said; what is typed survives the end of the program.
func (c *Context) note(
	title string, id meeting.ID, said dialog.Field, body func(string) (meeting.Body, error),
) *dialog.Form {
	value := said.Value
	said.Label, said.Lines, said.Hint = text.Note, 8, c.T(text.NoteHint)
	form := c.form(title, []dialog.Field{said}, func(v []string) (meeting.Body, error) { return body(v[0]) })
	draft := c.Draft(noteKey(id))
	shared := c.Machine != "" || c.Helpers[meeting.NotesSeat] != ""
	if shared && draft != "" && !strings.Contains(draft, value) { // another machine has written there since: neither text is lost
		draft = value + "\n" + draft
	}
	return form.Keep(noteKey(id), draft)
}

// NoteKeys are all the keys under which notes may be half typed.
func NoteKeys(m *meeting.Meeting) []string {
	keys := []string{newDirectiveKey, listKey, agendaKey}
	for _, it := range m.Items {
		keys = append(keys, noteKey(it.ID))
	}
	for _, s := range m.Speeches {
		keys = append(keys, noteKey(s.ID))
	}
	return keys
}

// sections are the parts of a screen, switched with the left and right arrows.
type sections struct{ at int }

// moves go from part to part; one without a name is passed over.
func (s *sections) moves(names []lang.Text) []Action {
	step := func(key string, name lang.Text, by int) Action {
		return Action{Keys: []string{key}, Name: name, Quiet: true, Do: func() tea.Msg {
			for range names {
				if s.at = (s.at + by + len(names)) % len(names); names[s.at] != (lang.Text{}) {
					break
				}
			}
			return nil
		}}
	}
	return []Action{step("left", text.SectionBack, -1), step("right", text.SectionOn, 1)}
}

// Tabbed is implemented by screens that have a fixed set of tabs.
type Tabbed interface {
	// SelectTab shows the tab with the given index, counted from 0.
	SelectTab(index int)
	// AllActions returns the actions of every tab, for the command palette.
	AllActions(*Context) []Action
}

// Turn shows the tab of s with the given index, counted from 0. It does nothing
// if s is not [Tabbed].
func Turn(s Screen, index int) {
	if tabbed, ok := s.(Tabbed); ok {
		tabbed.SelectTab(index)
	}
}

// all gives the actions of every section, each of which shows its own when it is done.
func (s *sections) all(parts ...[]Action) []Action {
	var out []Action
	for i, part := range parts {
		for _, act := range part {
			do := act.Do
			act.Do = func() tea.Msg { s.at = i; return do() }
			out = append(out, act)
		}
	}
	return out
}

// All gives what can be done on a screen, in whatever part of it.
func All(s Screen, c *Context) []Action {
	if tabbed, ok := s.(Tabbed); ok {
		return tabbed.AllActions(c)
	}
	return s.Actions(c)
}

// private is a note where only the secretary reads it, and that there is one where the hall does.
func (c *Context) private(note string) string {
	if c.Public && note != "" {
		return c.T(text.NoteKept)
	}
	return note
}

// page is one with the sections' names; count says how many each has.
func (s *sections) page(c *Context, names []lang.Text, count ...int) widget.Page {
	p := widget.Page{Tab: s.at}
	for i, name := range names {
		tab := c.T(name)
		if tab != "" && i < len(count) && count[i] > 0 {
			tab += " " + strconv.Itoa(count[i])
		}
		p.Tabs = append(p.Tabs, tab)
	}
	return p
}

// empty is a page on which nothing stands yet: one sentence says what will.
func (c *Context) empty(p widget.Page, what lang.Text, args ...any) widget.Page {
	p.Head = append(p.Head, widget.Told(widget.Plain.Say(c.T(what, args...))))
	return p
}

// cue is what the chair says, to be read out. The hall is not shown the chair's script.
func (c *Context) cue(words string) widget.Passage {
	if c.Public || c.Seat != "" || c.M.Phase() == meeting.Ended {
		return widget.Passage{}
	}
	return widget.Passage{Title: c.T(text.ChairSays), Aloud: words}
}

// ordinal is a column for the numbers of n rows.
func ordinal(n int) widget.Column {
	return widget.Column{Width: max(2, len(strconv.Itoa(n))), Right: true}
}

// sign is a column for what stands before a name.
var sign = widget.Column{Width: 1}
