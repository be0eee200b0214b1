package story

import (
	"maps"
	"os"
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
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A Story is one user's session with the program, on a fake backend and a fake
// clock.
type Story struct {
	*teadriver.Program
	T       testing.TB
	App     *tui.App
	Backend *Backend
	*Clock

	Presses, Letters int // keys pressed and characters typed so far

	// Outside names the functions whose commands wait for something external; see [teadriver.Start].
	// It applies from the next start of the program.
	Outside []string

	timers []tea.Msg // messages of the timers that have not fired; see ManualTimers
	alarms []alarm   // in the order in which they fall due; see ClockTimers
}

// Open records the given events on a new Backend, and starts the program on
// that Backend.
func Open(t testing.TB, bodies []meeting.Body, options ...func(*tui.Options)) *Story {
	t.Helper()
	s := &Story{T: t, Backend: NewBackend(), Clock: &Clock{}}
	s.Backend.AddMeetings(t, s.Clock, bodies...)
	s.Restart(options...)
	return s
}

// OpenIn is like [Open], but sets the language of the UI. In English, the
// member lists to import are English too.
func OpenIn(t testing.TB, l lang.Lang, bodies []meeting.Body, options ...func(*tui.Options)) *Story {
	t.Helper()
	s := Open(t, bodies, append(options, func(o *tui.Options) { o.Lang = l })...)
	if l == lang.English {
		s.Backend.Rosters = maps.Clone(englishRosters())
	}
	return s
}

// Restart abandons the running program without warning, as a power cut would,
// and starts a new one on the same Backend.
func (s *Story) Restart(options ...func(*tui.Options)) {
	s.T.Helper()
	opts := tui.Options{Now: s.Now, Theme: "dark"}
	if s.Backend.HasOnlyFixture() {
		opts.MeetingID = MeetingID
	}
	for _, o := range options {
		o(&opts)
	}
	s.Run(s.Backend, opts)
}

// Run starts the program on backend, in a window of 80 by 24 cells.
func (s *Story) Run(backend tui.Backend, opts tui.Options) {
	s.T.Helper()
	opts.OnUnhandled = teadriver.FailOnMessage(s.T)
	if opts.OnPanic == nil {
		opts.OnPanic = teadriver.FailOnPanic(s.T)
	}
	app, err := tui.New(backend, opts)
	if err != nil {
		s.T.Fatal(err)
	}
	s.App, s.Program = app, teadriver.Start(s.T, app, 80, 24, s.Outside...)
	s.DrawsAlways = os.Getenv("THUKY_DRAW_ALWAYS") != ""
	s.LargeText = func() string {
		if p, covers := app.RoomPicture(); covers {
			return "\n" + p.String()
		}
		return ""
	}
}

// ManualTimers is an option for Restart that collects the program's timers, so
// that the test can fire them with FireTimers.
func (s *Story) ManualTimers(o *tui.Options) {
	o.After = func(_ time.Duration, msg func(time.Time) tea.Msg) tea.Cmd {
		s.timers = append(s.timers, msg(s.Now()))
		return nil
	}
}

// TakeTimers removes the pending timers and returns their messages.
func (s *Story) TakeTimers() []tea.Msg {
	msgs := s.timers
	s.timers = nil
	return msgs
}

// FireTimers sends the messages of all pending timers to the program.
func (s *Story) FireTimers() {
	s.T.Helper()
	for _, msg := range s.TakeTimers() {
		s.Send(msg)
	}
}

// Press presses each named key, such as "enter" or "ctrl+s". It advances the
// clock by a second before each. An argument that is not a key name is typed as
// text.
func (s *Story) Press(keys ...string) *Story {
	s.T.Helper()
	for _, k := range keys {
		if s.pressIntent(k) {
			continue
		}
		_, named := teadriver.NamedKeys[k]
		modified := strings.HasPrefix(k, "ctrl+") || strings.HasPrefix(k, "shift+")
		if !named && !modified && len([]rune(k)) > 1 {
			s.Type(k)
			continue
		}
		s.Pause(time.Second)
		s.Presses++
		s.Program.Press(k)
	}
	return s
}

// Type types input without advancing the clock, and adds its length to Letters.
func (s *Story) Type(input string) {
	s.T.Helper()
	s.Letters += len([]rune(input))
	s.Program.Type(input)
}

// FirstField moves the focus to the first field of the open form. It recognises
// the fields above the focus by their indent.
func (s *Story) FirstField() {
	s.T.Helper()
	for presses := 0; ; presses++ {
		s.Assert(presses < 100, "the dialog has no first field")
		lines := strings.Split(s.Screen(), "\n")
		row := slices.IndexFunc(lines, func(l string) bool { return strings.Contains(l, "│ ▸ ") })
		if row < 0 && s.App.Controls().Dialog() != nil { // a text area, or a form within the page, has the focus
			return
		}
		s.Assert(row > 0, "there is no form")
		box := s.App.DialogBounds()
		isField := func(line string) bool {
			inside := ansi.Cut(line, box.Min.X+1, box.Max.X-1)
			return strings.HasPrefix(inside, "   ") && strings.TrimSpace(inside) != ""
		}
		if !slices.ContainsFunc(lines[min(row, box.Min.Y):row], isField) {
			return
		}
		s.Press("shift+tab")
	}
}

// Fill types the given values into successive form fields, replacing their
// text, and then submits the form. It starts at the first field, or at the
// invalid one if the form shows an error. Pass [Keep] to leave a field
// unchanged.
func (s *Story) Fill(values ...string) {
	s.T.Helper()
	if !strings.Contains(s.Screen(), "│ ! ") {
		s.FirstField()
	}
	for i, v := range values {
		if i > 0 {
			s.Press("tab")
		}
		if v == Keep {
			continue
		}
		s.Press("ctrl+u")
		s.Type(v)
	}
	s.Press("ctrl+s")
}

// CreateMeeting creates a meeting from the start screen, with the default for
// everything except its title and organisation.
func (s *Story) CreateMeeting(title, organisation string) {
	s.T.Helper()
	s.Press("+", "enter", "f4")
	s.Fill(organisation, title)
}

// Keep is the value that makes [Story.Fill] leave a field unchanged.
const Keep = "\x00"

// Find searches the menu for query and runs the first match.
func (s *Story) Find(query string) {
	s.T.Helper()
	s.Press("f2")
	s.Letters += len([]rune(query))
	s.Paste(query) // typing would filter the menu again for each letter
	s.Press("enter")
}

// M returns the meeting [MeetingID], rebuilt from its saved events.
func (s *Story) M() *meeting.Meeting { s.T.Helper(); return s.Backend.Replay(s.T, MeetingID) }

// ItemText returns the saved text of the minutes for the agenda item at the
// given index.
func (s *Story) ItemText(index int) string {
	s.T.Helper()
	m := s.M()
	return m.ItemText(m.Items[index])
}

// WantText fails the test unless the screen shows the Vietnamese form of w,
// formatted with args.
func (s *Story) WantText(w lang.Text, args ...any) {
	s.T.Helper()
	s.Want(w.In(lang.Vietnamese, args...))
}

// WantError fails the test unless the screen shows the Vietnamese message for
// err, formatted with details. It checks only the first 24 characters, because
// the rest may be wrapped.
func (s *Story) WantError(err error, details ...any) {
	s.T.Helper()
	if len(details) > 0 {
		err = &meeting.Refusal{Why: err, Details: details}
	}
	f := s.App.Controls().Frame()
	f.Lang, f.Settings = lang.Vietnamese, meeting.Settings{}
	s.Want(Truncate(text.Explain(f, err), 24))
}

// WantRefused presses key, and fails the test unless the program saves no event
// and shows the message for err.
func (s *Story) WantRefused(key string, err error, details ...any) {
	s.T.Helper()
	s.WantNoEvents(func() { s.Press(key) })
	s.WantError(err, details...)
}

// Truncate returns the first n runes of s, or all of s if it is shorter.
func Truncate(s string, n int) string {
	runes := []rune(s)
	return string(runes[:min(len(runes), n)])
}

// WantNoEvents calls do, and fails the test if that saves an event.
func (s *Story) WantNoEvents(do func()) {
	s.T.Helper()
	before := s.Backend.EventCount()
	do()
	if n := s.Backend.EventCount(); n != before {
		s.T.Errorf("the record grew by %d events", n-before)
	}
}

// Assert stops the test if ok is false. It prints the formatted message and the
// screen.
func (s *Story) Assert(ok bool, format string, args ...any) {
	s.T.Helper()
	if !ok {
		s.T.Fatalf(format+"\n%s", append(args, s.Screen())...)
	}
}

// LineWith returns the first line of the screen that contains substr, and fails
// the test if there is none. If a dialog is open, the search starts there.
// Otherwise it skips the top line, which repeats the current agenda item. It
// ignores the F4 suggestion, which often repeats the text of a row, and the
// "all saved" indicator.
func (s *Story) LineWith(substr string) string {
	s.T.Helper()
	lines := strings.Split(s.Screen(), "\n")
	first := max(1, slices.IndexFunc(lines, func(l string) bool { return strings.Contains(l, "╭─") }))
	for _, line := range slices.Concat(lines[first:], lines[:first]) {
		line = strings.Replace(line, text.AllSaved[lang.Vietnamese], "", 1)
		if strings.Contains(line, substr) && !strings.Contains(line, "F4  ") {
			return line
		}
	}
	s.T.Fatalf("the screen does not show %q\n%s", substr, s.Screen())
	return ""
}

// WantRow finds the first line of the screen that contains the label, and fails
// the test unless that line also contains all of the other strings.
func (s *Story) WantRow(label string, parts ...string) {
	s.T.Helper()
	line := s.LineWith(label)
	for _, part := range parts {
		if !strings.Contains(line, part) {
			s.T.Fatalf("the line with %q does not show %q\n%s", label, part, s.Screen())
		}
	}
}

// MinutesText opens the minutes screen and returns its whole text, with each
// run of white space replaced by one space. The UI must be in Vietnamese. The
// window is 80 by 24 cells afterwards.
func (s *Story) MinutesText() string {
	s.T.Helper()
	s.Find(text.ScreenGo.Label.With(text.MinutesName)[lang.Vietnamese])
	s.Resize(109, 250) // narrow enough for a single column
	minutes := s.ScreenAsProse()
	s.Resize(80, 24)
	return minutes
}

// ScreenAsProse returns the text of the screen on one line, with single spaces, and without the
// bar beside decisions and actions.
func (s *Story) ScreenAsProse() string {
	var words []string
	for line := range strings.Lines(s.Screen()) {
		words = append(words, strings.Fields(strings.TrimPrefix(strings.TrimSpace(line), "│"))...)
	}
	return strings.Join(words, " ")
}

// WantMinutes opens the minutes screen, and fails the test unless the minutes
// contain all of the given sentences.
func (s *Story) WantMinutes(sentences ...string) {
	s.T.Helper()
	minutes := s.MinutesText()
	for _, want := range sentences {
		if !strings.Contains(minutes, want) {
			s.T.Fatalf("the minutes do not contain %q\n%s", want, minutes)
		}
	}
}

// EnterPapers enters ballot papers in the open count. Each string lists the
// numbers of the marked candidates, so "13" marks the first and the third.
func (s *Story) EnterPapers(papers ...string) {
	s.T.Helper()
	for _, p := range papers {
		for _, n := range p {
			s.Press(string(n))
		}
		s.Press("enter")
	}
}

// IssuePapers opens the first vote with no absentee voters, and types the given
// number of ballot papers issued.
func (s *Story) IssuePapers(count string) {
	s.T.Helper()
	s.Show(ui.VoteScreen).Press("enter").Answer(text.IssuedLabel, count).Press("ctrl+s")
}

// CountHands enters the votes of a show of hands, such as "4 1" for four in
// favour and one against, and declares the result.
func (s *Story) CountHands(votes string) {
	s.T.Helper()
	s.Type(votes)
	s.Press("ctrl+s").Declare()
}

// MeetingIDs returns the IDs of all saved meetings, oldest first.
func (s *Story) MeetingIDs() []string {
	ids, _ := s.Backend.IDs() // never fails
	return ids
}

// UseSecondScreen restarts the program as if the secretary had answered that
// the projector is a second screen. It returns s.
func (s *Story) UseSecondScreen(options ...func(*tui.Options)) *Story {
	s.T.Helper()
	if err := s.Backend.SaveSetting("one-screen", []byte("second")); err != nil {
		s.T.Fatal(err)
	}
	s.Restart(options...)
	return s
}

// StartAtHome is an option that shows the start screen instead of opening a
// meeting.
func StartAtHome(o *tui.Options) { o.MeetingID = "" }

// SetRosterFile makes r, at path, the only member list that can be imported.
func (s *Story) SetRosterFile(path string, r roster.Roster) {
	s.Backend.Rosters = map[string]roster.Roster{path: r}
}

// Long is the -long flag, which enables the slow versions of tests.
var Long = seeded.Long

// Repeats returns how many times to repeat a random test. It returns the long
// count if the -long flag is set, and otherwise the [seeded.SampleSize] of the
// short count.
func Repeats(short, long uint64) uint64 {
	if *Long {
		return long
	}
	return seeded.SampleSize(short)
}

// Cases returns the cases to test. It returns the full list if the -long flag
// is set, and otherwise the short list.
func Cases[T any](few, all []T) []T {
	if *Long {
		return all
	}
	return few
}

// WantClock fails the test unless the screen shows digits, such as "05:00", in
// large type.
func (s *Story) WantClock(digits string) {
	s.T.Helper()
	for _, l := range widget.BigDigits(digits, 2) {
		s.Want(strings.TrimRight(l, " "))
	}
}

// WantTab fails the test unless the tab with this name is selected.
func (s *Story) WantTab(name string) {
	s.T.Helper()
	style, _, _ := strings.Cut(s.App.Theme.Title.Render(name), name)
	_, body, _ := strings.Cut(s.App.View().Content, "╭")
	s.Assert(strings.Contains(body, style+name), "the selected tab is not %s", name)
}

// KeyHints returns the last line of the screen, which lists the keys.
func (s *Story) KeyHints() string { return s.lastLines(1)[0] }

// NextStepLine returns the line of the screen that names the next step, F4.
func (s *Story) NextStepLine() string {
	if strip := s.Strip(); !strings.Contains(strip, "\n") { // it is at rest
		return strip
	}
	return s.lastLines(2)[0]
}

// Footer returns both rows of the footer.
func (s *Story) Footer() string { return strings.Join(s.lastLines(2), "\n") }

// WantMessage fails the test unless the footer shows message, which may continue
// from its first row to its second.
func (s *Story) WantMessage(message string) {
	s.T.Helper()
	footer := strings.Join(s.lastLines(4), "\n") // a long message is above its two rows
	s.Assert(strings.Contains(strings.Join(strings.Fields(footer), " "), message), "the footer lacks %q", message)
}

// lastLines returns the last n lines of the screen, without colours.
func (s *Story) lastLines(n int) []string {
	lines := strings.Split(ansi.Strip(s.App.View().Content), "\n")
	return lines[len(lines)-n:]
}
