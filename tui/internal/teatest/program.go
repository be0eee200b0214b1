// Package teatest runs Bubble Tea models in tests. A [Program] has no terminal: the test is the event loop, which makes it fast
// and the same each time. What only bytes show is seen on a [Terminal].
package teatest

import (
	"errors"
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"
	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/exp/golden"
)

// Program is a model, and the event loop around it: Send gives it a message, runs the commands that come of it one after the other,
// and returns when none is left.
type Program struct {
	// Drawn reads what stands on the screen in letters of dots; nil where nothing ever does.
	Drawn func() string

	t        testing.TB
	model    tea.Model
	commands []tea.Cmd // to be run
	waiting  []tea.Cmd // see ErrNoNews
	held     []tea.Cmd // see Hold
	holding  bool
	ended    bool

	outside []string     // see Start
	arrived chan tea.Msg // from there
}

// Start starts a model in a window of this size. Commands that wait for something outside of the test, such as another device, are named
// by the function that makes them. They run beside the test: see Await.
func Start(t testing.TB, model tea.Model, width, height int, outside ...string) *Program {
	t.Helper()
	p := &Program{t: t, model: model, outside: outside, arrived: make(chan tea.Msg, 100)}
	p.update(tea.BatchMsg{model.Init()})
	p.Send(tea.ColorProfileMsg{Profile: colorprofile.TrueColor}, tea.WindowSizeMsg{Width: width, Height: height})
	return p
}

// ErrNoNews is what a test's stand-in for the outside panics with where a command asks it for news and there are none: a real one would
// wait. The command is run anew, from its beginning, before each message that the test sends and each look at the screen.
var ErrNoNews = errors.New("there are no news")

// Send gives the program messages, all of them before the first command that comes of them: so keys arrive that are read at once.
func (p *Program) Send(msgs ...tea.Msg) {
	p.t.Helper()
	if p.ended {
		p.t.Fatalf("the program has ended, and gets %v", msgs)
	}
	p.catchUp()
	for _, msg := range msgs {
		p.update(msg)
	}
	p.run()
}

func (p *Program) update(msg tea.Msg) {
	switch msg := msg.(type) {
	case nil:
	case tea.BatchMsg:
		for _, cmd := range msg {
			p.add(cmd)
		}
	case tea.QuitMsg:
		p.ended, p.commands, p.waiting, p.held = true, nil, nil, nil
	default:
		var cmd tea.Cmd
		p.model, cmd = p.model.Update(msg)
		p.add(cmd)
	}
}

func (p *Program) add(cmd tea.Cmd) {
	switch {
	case cmd == nil:
	case p.holding:
		p.held = append(p.held, cmd)
	default:
		p.commands = append(p.commands, cmd)
	}
}

// run runs commands, those too that come of them.
func (p *Program) run() {
	for len(p.commands) > 0 {
		cmd := p.commands[0]
		p.commands = p.commands[1:]
		if len(p.outside) > 0 && slices.Contains(p.outside, maker(cmd)) {
			go func() { p.arrived <- cmd() }()
			continue
		}
		p.update(p.result(cmd))
	}
}

// within is what a stack trace adds to the name of a function for those that it makes.
var within = regexp.MustCompile(`(\.(func)?\d+)+$|-fm$`)

// maker names the function that made a command, or is it. Others may stand before it, into which the compiler has put it.
func maker(cmd tea.Cmd) string {
	name := within.ReplaceAllString(runtime.FuncForPC(reflect.ValueOf(cmd).Pointer()).Name(), "")
	return name[strings.LastIndex(name, ".")+1:]
}

// result is what a command brings; nil where that has to wait for news.
func (p *Program) result(cmd tea.Cmd) tea.Msg {
	defer func() {
		if cause := recover(); cause == ErrNoNews { //nolint:errorlint // nobody wraps it
			p.waiting = append(p.waiting, cmd)
		} else if cause != nil {
			panic(cause)
		}
	}()
	return cmd()
}

// catchUp asks again for news, and takes what has arrived from outside.
func (p *Program) catchUp() {
	p.commands, p.waiting = append(p.commands, p.waiting...), nil
	p.run()
	for len(p.arrived) > 0 {
		p.update(<-p.arrived)
		p.run()
	}
}

// Hold holds commands back that come from now on, as a slow disk does: keys are taken and frames drawn meanwhile.
func (p *Program) Hold() { p.holding = true }

// HoldNoMore lets commands run again that come from now on; those that are held back stay so.
func (p *Program) HoldNoMore() { p.holding = false }

// Step runs the command that has been held back the longest; it reports whether there was one.
func (p *Program) Step() bool {
	for len(p.held) > 0 {
		cmd := p.held[0]
		p.held = p.held[1:]
		msg := p.result(cmd)
		p.update(msg)
		p.run()
		if _, group := msg.(tea.BatchMsg); !group { // which does nothing itself
			return true
		}
	}
	return false
}

// Release runs what was held back, and holds nothing back any more.
func (p *Program) Release() {
	p.HoldNoMore()
	p.commands, p.held = p.held, nil
	p.run()
}

// Ended reports whether the program has ended by itself.
func (p *Program) Ended() bool { return p.ended }

// Press presses keys by the names that Bubble Tea gives them, each when all has been done that came of the one before.
func (p *Program) Press(keys ...string) {
	p.t.Helper()
	for _, name := range keys {
		p.Send(Key(name))
	}
}

// Type types a text letter by letter; combining marks are keys of their own.
func (p *Program) Type(text string) {
	p.t.Helper()
	for _, r := range text {
		p.Send(letter(r))
	}
}

// Burst types a text that is read at once, as an input method writes it, or a hand that is faster than the disk.
func (p *Program) Burst(text string) {
	p.t.Helper()
	var keys []tea.Msg
	for _, r := range text {
		keys = append(keys, letter(r))
	}
	p.Send(keys...)
}

// Paste pastes a text as terminals do, which make carriage returns of its line breaks.
func (p *Program) Paste(text string) {
	p.t.Helper()
	p.Send(tea.PasteMsg{Content: strings.NewReplacer("\r\n", "\r", "\n", "\r").Replace(text)})
}

// Resize gives the window another size.
func (p *Program) Resize(width, height int) {
	p.t.Helper()
	p.Send(tea.WindowSizeMsg{Width: width, Height: height})
}

// View is what the program shows, with colours and cursor.
func (p *Program) View() tea.View {
	p.catchUp()
	return p.model.View()
}

// Frame is what is shown in a window of this size, line by line, with colours.
func (p *Program) Frame(width, height int) []string {
	p.t.Helper()
	p.Resize(width, height)
	return strings.Split(p.View().Content, "\n")
}

// Screen is what is shown: its lines without colours, blanks at their ends cut off.
func (p *Program) Screen() string {
	return trimmed(ansi.Strip(p.View().Content))
}

func trimmed(screen string) string {
	lines := strings.Split(screen, "\n")
	for i, l := range lines {
		lines[i] = strings.TrimRight(l, " ")
	}
	return strings.Join(lines, "\n")
}

// read is all that a person reads on the screen.
func (p *Program) read() string {
	if p.Drawn == nil {
		return p.Screen()
	}
	return p.Screen() + p.Drawn()
}

// Want fails the test unless each text is on the screen, within one line or over several.
func (p *Program) Want(texts ...string) {
	p.t.Helper()
	screen := p.read()
	for _, text := range texts {
		if !strings.Contains(screen, text) {
			p.t.Fatalf("the screen does not show %q\n%s", text, screen)
		}
	}
}

// Await is Want for what comes from outside, in its own time.
func (p *Program) Await(texts ...string) {
	p.t.Helper()
	for late := time.After(patience); slices.ContainsFunc(texts, func(text string) bool { return !strings.Contains(p.Screen(), text) }); {
		select {
		case msg := <-p.arrived:
			p.update(msg)
			p.run()
		case <-late:
			p.Want(texts...)
		}
	}
}

// WantNot fails the test if one of the texts is on the screen.
func (p *Program) WantNot(texts ...string) {
	p.t.Helper()
	screen := p.read()
	if i := slices.IndexFunc(texts, func(text string) bool { return strings.Contains(screen, text) }); i >= 0 {
		p.t.Fatalf("the screen shows %q\n%s", texts[i], screen)
	}
}

// Golden compares the screen with the file testdata/TestName/name.golden beside the test, which go test -update writes.
func (p *Program) Golden(name string) {
	p.t.Helper()
	golden.RequireEqual(part{p.t, name}, p.Screen()+"\n")
}

// part is a test with one more part in its name, of which golden makes the name of the file.
type part struct {
	testing.TB
	name string
}

func (p part) Name() string { return p.TB.Name() + "/" + p.name }
