package randomtest

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A session is a secretary who holds one meeting, and notes what she types.
type session struct {
	*story.Story
	model
	dice
	seed    uint64
	plan    plan
	covered *sync.Map // the names of the table rows that any meeting has used

	record    *meeting.Meeting // the saved events, replayed
	documents []parsedDocument // written once the meeting has closed
	trail     []string         // all inputs so far
	runs      [][]input        // the inputs before each start of the program
	reported  map[string]bool  // the formats of the violations so far

	mayBeRefused bool // the current keys are a deliberate mistake
	keyTrials    keyTrials
}

// An input is a key, a text that is typed or pasted, or the events of another computer.
type input struct {
	duringSpeech bool // somebody is speaking when it is sent

	key, typed, pasted string
	events             []meeting.Event
	after              time.Duration // since the previous input
}

func (in input) sendTo(s *story.Story) {
	s.Advance(in.after)
	switch {
	case in.key != "":
		s.Program.Press(in.key)
	case in.typed != "":
		s.Type(in.typed)
	case in.pasted != "":
		s.Paste(in.pasted)
	default:
		s.Backend.Records[story.MeetingID] = append(s.Backend.Records[story.MeetingID], in.events...)
		s.Screen() // the program catches up
	}
	if in.after >= time.Second { // she is in no hurry
		s.FireTimers()
	}
}

func (in input) String() string {
	if in.key != "" {
		return in.key
	}
	if in.events != nil {
		return "(second computer)"
	}
	return strconv.Quote(in.typed + in.pasted)
}

func newSession(t *testing.T, seed uint64, covered *sync.Map) *session {
	s := &session{
		item: -1, confidential: map[int]bool{},
		dice: dice{rand.New(rand.NewPCG(seed, 0))}, seed: seed, covered: covered,
		record: &meeting.Meeting{}, reported: map[string]bool{}, keyTrials: newKeyTrials(seed),
		Story: &story.Story{T: t, Backend: story.NewBackend(), Clock: &story.Clock{}},
	}
	s.Backend.AddMeetings(t, s.Clock, s.prepare()...)
	s.Backend.Settings["one-screen"] = []byte(s.plan.projector)
	s.restart()
	if s.plan.showsWriting {
		s.command(text.WritingShow.Label)
	}
	return s
}

// start starts the program of the story on, as the plan says.
func (s *session) start(on *story.Story, options ...func(*tui.Options)) {
	on.TakeTimers() // those of the killed program
	on.Restart(func(o *tui.Options) {
		o.Lang = s.plan.lang
		if s.plan.shared {
			o.Peers = computer{on.Backend, "desk"}
		}
		if s.plan.holdsEnter { // the program needs timers to recognise that
			on.ManualTimers(o)
		}
		for _, option := range options {
			option(o)
		}
	})
	on.Resize(s.plan.width, s.plan.height)
}

// restart kills the program and starts it again.
func (s *session) restart() {
	s.trail = append(s.trail, "(start)")
	s.runs = append(s.runs, s.keyTrials.inputs)
	s.keyTrials.rememberStart(s.Story)
	s.shownResult = nil
	s.start(s.Story)
	s.afterInput()
	if strings.Contains(s.Screen(), s.say(text.PrivateNoteAsk)) { // her note is complete
		s.press("esc")
	}
}

func (s *session) controls() tui.Controls { return s.App.Controls() }

func (s *session) dialog() dialog.Dialog { return s.controls().Dialog() }

func (s *session) cover(row string) { s.covered.Store(row, true) }

// say returns t as the secretary's screen words it.
func (s *session) say(t lang.Text, args ...any) string { return s.controls().Frame().T(t, args...) }

func (s *session) send(in input) {
	in.duringSpeech = s.record.Speaking() != nil
	s.trail = append(s.trail, in.String())
	s.keyTrials.inputs = append(s.keyTrials.inputs, in)
	s.shownResult = nil
	in.sendTo(s.Story)
	s.afterInput()
}

func (s *session) afterInput() {
	for _, e := range s.Backend.Records[story.MeetingID][s.record.Head().Seq:] {
		err := s.record.Apply(e)
		s.require(err == nil, rightResults, "the record does not replay: %v", err)
		s.checkNotesUnrecorded(e)
	}
	s.runChecks(func(c check) func(*session) { return c.afterKey })
}

// press presses each key after enough time to read the screen.
func (s *session) press(keys ...string) {
	for _, key := range keys {
		s.send(input{key: key, after: 5 * time.Second})
	}
}

// answer presses key, and then Enter if the line is waiting for that.
func (s *session) answer(key string) {
	s.press(key)
	if s.controls().Gathered() != "" {
		s.press("enter")
	}
}

func (s *session) write(format string, args ...any) {
	s.send(input{typed: fmt.Sprintf(format, args...), after: time.Second})
}

// report notes that the program has broken the promise p, and lets the meeting
// go on. It reports only the first violation with each format.
func (s *session) report(p property, format string, args ...any) {
	if s.reported[format] {
		return
	}
	s.reported[format] = true
	message := fmt.Sprintf("%s: %s", p, fmt.Sprintf(format, args...))
	s.T.Errorf("seed %d, %s\nmeeting: %s\nreplay: go test ./tui/internal/story/randomtest -v -seed %d\nkeys: %s\n%s",
		s.seed, message, s.plan, s.seed, strings.Join(s.trail, " "), s.Screen())
}

// expect reports a violation of p unless ok is true.
func (s *session) expect(ok bool, p property, format string, args ...any) {
	if !ok {
		s.report(p, format, args...)
	}
}

// require is like expect, but ends the meeting, whose model no longer fits.
func (s *session) require(ok bool, p property, format string, args ...any) {
	if !ok {
		s.report(p, format, args...)
		s.T.FailNow()
	}
}

// isOpen reports whether the top dialog has the type D.
func isOpen[D dialog.Dialog](s *session) bool {
	_, ok := s.dialog().(D)
	return ok
}

func (s *session) closeDialogs() {
	for presses := 0; s.dialog() != nil; presses++ {
		s.require(presses < 6, workingKeys, "Esc does not close the dialog")
		s.press("esc")
	}
}

// stopEditing leaves the editor if it has the focus, as it still does after a restart.
func (s *session) stopEditing() {
	if s.controls().TakesDigitsAsText() {
		s.press("esc")
	}
}

// goTo shows the screen with the given index.
func (s *session) goTo(screen int) {
	s.stopEditing()
	if s.controls().Screen() == ui.VoteScreen { // a count takes the digits
		s.press("tab")
	}
	s.answer(strconv.Itoa(screen + 1))
	s.require(s.controls().Screen() == screen, workingKeys, "%d does not show its screen", screen+1)
}

// selectItem shows the agenda, with the item at the given index selected.
func (s *session) selectItem(item int) {
	s.goTo(ui.AgendaScreen)
	s.stopEditing() // the editor resumes if a vote interrupted it
	s.press(story.KeysToItem(s.record, item)...)
}

// selectRow moves the cursor to the row of the current list with the given index.
func (s *session) selectRow(row int) {
	s.press("home")
	s.press(slices.Repeat([]string{"down"}, row)...)
}

// pick chooses the first match for query in the open picker.
func (s *session) pick(query string) {
	s.require(isOpen[*dialog.Pick](s), workingKeys, "there is no list to choose %q from", query)
	s.paste(query)
	s.press("enter")
}

// command opens the dialog of the menu's first match for query. Finding a
// command must not change the record.
func (s *session) command(query lang.Text) {
	events := s.Backend.EventCount()
	s.press("f2")
	s.pick(s.say(query))
	s.require(s.Backend.EventCount() == events, keptSecrets, "F2 %q records %s without a question",
		query[lang.English], s.Backend.Records[story.MeetingID][s.Backend.EventCount()-1].Kind)
}

func (s *session) form() *dialog.Form {
	form, ok := s.dialog().(*dialog.Form)
	s.require(ok, workingKeys, "there is no form")
	return form
}

// focus moves to the field of the open form that has the given label, and
// reports whether there is one.
func (s *session) focus(label lang.Text) bool {
	form := s.form()
	first, field := form.Focused()
	for at := -1; field.Label != label; {
		if at == first {
			return false
		}
		s.press("tab")
		at, field = form.Focused()
	}
	return true
}

// focusedValue returns the value of the form's current field. The earlier fields
// must have one line each.
func (s *session) focusedValue() string {
	at, _ := s.form().Focused()
	return strings.Split(s.form().AllText(), "\n")[at]
}

// set types or chooses the value of the field with the given label.
func (s *session) set(label lang.Text, value string) {
	s.require(s.focus(label), workingKeys, "the form has no field %q", label[lang.English])
	_, field := s.form().Focused()
	if field.Choice.Options == nil {
		s.press("ctrl+u")
		s.write("%s", value)
		return
	}
	s.require(slices.Contains(field.Choice.Options, value), workingKeys, "%q is not among %q", value,
		field.Choice.Options)
	for s.focusedValue() != value {
		s.press("right")
	}
}

// choose selects a choice of the field with the given label by its index. A
// negative index counts from the end.
func (s *session) choose(label lang.Text, index int) {
	s.require(s.focus(label), workingKeys, "the form has no field %q", label[lang.English])
	_, field := s.form().Focused()
	s.set(label, field.Choice.Options[(index+len(field.Choice.Options))%len(field.Choice.Options)])
}

// save saves the open form with either key.
func (s *session) save() {
	if next, _ := s.form().Keys(); next.Name == "ctrl+s" && s.chance(50) {
		s.press("f4")
		return
	}
	s.press("ctrl+s")
}

// confirmIfAsked answers any open questions with yes.
func (s *session) confirmIfAsked() {
	for n := 0; isOpen[*dialog.Confirm](s); n++ {
		s.require(n < 3, workingKeys, "its key does not answer the question")
		_, answers := s.dialog().Keys()
		s.press(answers[0].Name)
	}
}

// keeps sometimes undoes the action that the last keys recorded, and then
// sometimes redoes it. It reports whether the action is in force, in which case
// the caller adds it to the model.
func (s *session) keeps() bool {
	if !s.chance(12) {
		return true
	}
	s.closeDialogs()
	s.pressToRecord("ctrl+z", meeting.Undone{})
	if s.chance(50) {
		return false
	}
	s.pressToRecord("ctrl+y", meeting.Redone{})
	return true
}

// pressToRecord presses key, which must record an event of the same type as want.
func (s *session) pressToRecord(key string, want meeting.Body) {
	events := s.Backend.EventCount()
	s.answer(key)
	s.require(s.hasRecorded(events, want), workingKeys, "%s does not record %T", key, want)
}

// hasRecorded reports whether an event after the first n has the type of want.
func (s *session) hasRecorded(n int, want meeting.Body) bool {
	name, _, _ := strings.Cut(want.Kind(), "/")
	return slices.ContainsFunc(s.Backend.Records[story.MeetingID][n:], func(e meeting.Event) bool {
		return strings.HasPrefix(e.Kind, name+"/")
	})
}

var (
	verbPattern = regexp.MustCompile(`%(\\\[\d\\\])?[sdv]`)
	patterns    sync.Map // by format
)

// match returns the arguments with which format gives s, and reports whether
// there are any. If whole is false, s may have other text around the match.
func match(format, s string, whole bool) (args []string, ok bool) {
	key := format + strconv.FormatBool(whole)
	pattern, cached := patterns.Load(key)
	if !cached {
		source := verbPattern.ReplaceAllString(regexp.QuoteMeta(format), "(.*?)")
		if whole {
			source = "^" + source + "$"
		}
		pattern = regexp.MustCompile("(?i)" + strings.ReplaceAll(source, `\(s\)`, "s?"))
		patterns.Store(key, pattern)
	}
	groups := pattern.(*regexp.Regexp).FindStringSubmatch(s) //nolint:forcetypeassert // stored above
	if groups == nil {
		return nil, false
	}
	return groups[1:], true
}
