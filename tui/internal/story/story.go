// Package story opens the program on a meeting as it stands, presses keys and reads the screen. The tests of every screen are told by it.
package story

import (
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/roster"
	"thuky/meeting/seeded"
	"thuky/tui"
	"thuky/tui/internal/teatest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// Story is somebody at the keyboard: a program, a desk under it and a clock on the wall.
type Story struct {
	*teatest.Program
	T    testing.TB
	App  *tui.App
	Desk *Desk
	*Watch

	Presses, Letters int // so far

	later []tea.Msg // what was to be sent after a while
}

// On opens the program on a desk on which this has happened.
func On(t testing.TB, bodies []meeting.Body, options ...func(*tui.Options)) *Story {
	t.Helper()
	s := &Story{T: t, Desk: NewDesk(), Watch: &Watch{}}
	s.Desk.Shelve(t, s.Watch, bodies...)
	s.Restart(options...)
	return s
}

// Speaking is on, with a program that speaks a language and finds lists of units in it.
func Speaking(t testing.TB, l lang.Lang, bodies []meeting.Body, options ...func(*tui.Options)) *Story {
	t.Helper()
	s := On(t, bodies, append(options, func(o *tui.Options) { o.Lang = l })...)
	if l == lang.English {
		s.Desk.Rosters = englishFiles()
	}
	return s
}

// Restart kills the program as the power does, and starts it on the same desk.
func (s *Story) Restart(options ...func(*tui.Options)) {
	s.T.Helper()
	opts := tui.Options{Now: s.Now, Theme: "dark"}
	if s.Desk.Only() {
		opts.Meeting = ID
	}
	for _, o := range options {
		o(&opts)
	}
	s.Run(s.Desk, opts)
}

// Run runs the program on what it reads and writes.
func (s *Story) Run(backend tui.Backend, opts tui.Options) {
	s.T.Helper()
	app, err := tui.New(backend, opts)
	if err != nil {
		s.T.Fatal(err)
	}
	s.App, s.Program = app, teatest.Start(s.T, app, 80, 24)
	s.LargeText = func() string {
		if p, covers := app.Picture(); covers {
			return "\n" + p.String()
		}
		return ""
	}
}

// WithLater gives the program a clock whose alarms the story rings itself.
func (s *Story) WithLater(o *tui.Options) {
	o.After = func(_ time.Duration, msg func(time.Time) tea.Msg) tea.Cmd {
		s.later = append(s.later, msg(s.Now()))
		return nil
	}
}

// Alarms takes what was to be sent after a while.
func (s *Story) Alarms() []tea.Msg {
	out := s.later
	s.later = nil
	return out
}

// Ring sends what was to be sent after a while.
func (s *Story) Ring() {
	s.T.Helper()
	for _, msg := range s.Alarms() {
		s.Send(msg)
	}
}

// Press is a person's, who has seen the screen before each key, a second ago. Some of what a key does depends on that. What is no key is a
// text to type.
func (s *Story) Press(keys ...string) *Story {
	s.T.Helper()
	for _, k := range keys {
		if _, named := teatest.NamedKeys[k]; !named && len([]rune(k)) > 1 && !strings.HasPrefix(k, "ctrl+") && !strings.HasPrefix(k, "shift+") {
			s.Type(k)
			continue
		}
		s.Wait(1)
		s.Presses++
		s.Program.Press(k)
	}
	return s
}

// Type counts the letters.
func (s *Story) Type(words string) {
	s.T.Helper()
	s.Letters += len([]rune(words))
	s.Program.Type(words)
}

// First goes to the first field of a form, from wherever it stands: above that is the edge of the box, or a free line.
func (s *Story) First() {
	s.T.Helper()
	for {
		lines := strings.Split(s.Screen(), "\n")
		row := slices.IndexFunc(lines, func(l string) bool { return strings.Contains(l, "│ ▸ ") })
		if row < 0 && strings.Contains(s.Screen(), "Ctrl+S") { // it is typed in the body
			return
		}
		s.That(row > 0, "there is no form")
		if above := strings.Trim(lines[row-1], " │"); above == "" || strings.Contains(above, "╭─") {
			return
		}
		s.Press("shift+tab")
	}
}

// Fill types values into a form, a field each, in place of what they say at first, and saves it. It begins with the first
// field, or with the one that is refused.
func (s *Story) Fill(values ...string) {
	s.T.Helper()
	if !strings.Contains(s.Screen(), "│ ! ") {
		s.First()
	}
	for i, v := range values {
		if i > 0 {
			s.Press("tab")
		}
		if v == AsItIs {
			continue
		}
		s.Press("ctrl+u")
		s.Type(v)
	}
	s.Press("ctrl+s")
}

// Make makes a new meeting, of which all else is as it is proposed.
func (s *Story) Make(name, cluster string) {
	s.T.Helper()
	s.Press("enter", "enter")
	s.Fill(cluster, name)
}

// AsItIs leaves a field of a form as it is.
const AsItIs = "\x00"

// Find runs the command that this text finds in the palette.
func (s *Story) Find(words string) {
	s.T.Helper()
	s.Press("f2")
	s.Type(words)
	s.Press("enter")
}

// M is the meeting as it is on disk.
func (s *Story) M() *meeting.Meeting { s.T.Helper(); return s.Desk.Fold(s.T, ID) }

// Says wants words on the screen, in Vietnamese, whatever they are; arguments fill the one word given.
func (s *Story) Says(w lang.Text, args ...any) {
	s.T.Helper()
	s.Want(w.In(lang.Vietnamese, args...))
}

// Explains wants the reason why something cannot be, as much of it as fits a line.
func (s *Story) Explains(why error, details ...any) {
	s.T.Helper()
	if len(details) > 0 {
		why = &meeting.Refusal{Why: why, Details: details}
	}
	s.Want(Cut(text.Explain(lang.Vietnamese, why), 24))
}

// Refuses wants a key to put nothing on disk, and the reason.
func (s *Story) Refuses(key string, why error, details ...any) {
	s.T.Helper()
	s.Unchanged(func() { s.Press(key) })
	s.Explains(why, details...)
}

// Cut gives the first letters of words, as many as there are or n.
func Cut(words string, n int) string {
	letters := []rune(words)
	return string(letters[:min(len(letters), n)])
}

// Unchanged fails the test where do puts something on disk.
func (s *Story) Unchanged(do func()) {
	s.T.Helper()
	before := s.Desk.Count()
	do()
	if n := s.Desk.Count(); n != before {
		s.T.Errorf("the record grew by %d events", n-before)
	}
}

// That fails the test where a fact does not hold.
func (s *Story) That(ok bool, format string, args ...any) {
	s.T.Helper()
	if !ok {
		s.T.Fatalf(format+"\n%s", append(args, s.Screen())...)
	}
}

// Line is the line of the screen on which something stands, but for the one that proposes what to do with it.
func (s *Story) Line(of string) string {
	s.T.Helper()
	for _, l := range strings.Split(s.Screen(), "\n") {
		if l = strings.Replace(l, text.AllSaved[lang.Vietnamese], "", 1); strings.Contains(l, of) && !strings.Contains(l, "F4  ") {
			return l
		}
	}
	s.T.Fatalf("the screen does not show %q\n%s", of, s.Screen())
	return ""
}

// Row wants all of these parts on the line of the screen that has of.
func (s *Story) Row(of string, parts ...string) {
	s.T.Helper()
	l := s.Line(of)
	for _, p := range parts {
		if !strings.Contains(l, p) {
			s.T.Fatalf("the line of %q does not show %q\n%s", of, p, s.Screen())
		}
	}
}

// MinutesRead is what the minutes' screen says from its first line to its last, its white space made one.
func (s *Story) MinutesRead() string {
	s.T.Helper()
	s.Find(text.ScreenGo.With(text.MinutesName)[lang.Vietnamese])
	s.Resize(109, 250) // in one column
	read := strings.Join(strings.Fields(s.Screen()), " ")
	s.Resize(80, 24)
	return read
}

// Minute wants sentences in the minutes.
func (s *Story) Minute(sentences ...string) {
	s.T.Helper()
	read := s.MinutesRead()
	for _, want := range sentences {
		if !strings.Contains(read, want) {
			s.T.Fatalf("the minutes do not say %q\n%s", want, read)
		}
	}
}

// Enter marks a paper by the numbers of the names and seals it.
func (s *Story) Enter(papers ...string) {
	s.T.Helper()
	for _, p := range papers {
		for _, n := range p {
			s.Press(string(n))
		}
		s.Press("enter")
	}
}

// Issue opens the first vote, in which nobody votes in writing, and says how many papers are issued.
func (s *Story) Issue(papers string) {
	s.T.Helper()
	s.Press("5", "enter", "ctrl+s", "enter")
	s.Fill(papers)
}

// Hands counts them, and declares the result.
func (s *Story) Hands(votes string) {
	s.T.Helper()
	s.Type(votes)
	s.Press("enter", "enter", "enter", "enter")
}

// Ids are the meetings on the desk.
func (s *Story) Ids() []string {
	ids, _ := s.Desk.IDs() // never fails
	return ids
}

// Unnamed opens the list of meetings.
func Unnamed(o *tui.Options) { o.Meeting = "" }

// WithFile puts a file where people keep theirs.
func (s *Story) WithFile(path string, r roster.Roster) {
	s.Desk.Rosters = map[string]roster.Roster{path: r}
}

// Long is given where there is time.
var Long = seeded.Long

// Times is how often a random test repeats itself.
func Times(short, longer uint64) uint64 {
	if *Long {
		return longer
	}
	return short
}

// Unless gives all there is with -long, and a few of them else.
func Unless[T any](few, all []T) []T {
	if *Long {
		return all
	}
	return few
}

// Clock wants these large digits on the screen.
func (s *Story) Clock(digits string) {
	s.T.Helper()
	for _, l := range widget.BigDigits(digits, 2) {
		s.Want(strings.TrimRight(l, " "))
	}
}

// Declare opens the round's result and announces it.
func (s *Story) Declare() { s.Press("ctrl+r", "enter", "enter") }

// Part wants a part of the screen to be the one that is shown.
func (s *Story) Part(name string) {
	s.T.Helper()
	begin, _, _ := strings.Cut(s.App.Theme.Tab.Render(" "+name), name)
	s.That(strings.Contains(s.App.View().Content, begin+name), "the part that is shown is not %s", name)
}

// Keys are the two lines that name them.
func (s *Story) Keys() string { return strings.Join(s.last(2), "\n") }

// Next is the line that names what comes next.
func (s *Story) Next() string { return s.last(3)[0] }

func (s *Story) last(n int) []string {
	lines := strings.Split(ansi.Strip(s.App.View().Content), "\n")
	return lines[len(lines)-n:]
}
