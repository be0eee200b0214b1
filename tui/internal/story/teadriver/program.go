// Package teadriver runs Bubble Tea models in tests.
//
// A [Program] needs no terminal: the test drives the event loop, which is fast
// and deterministic. A [Terminal] emulates a real terminal, for behaviour that
// only shows in the output bytes.
//
// The package is for tests only, and imports no other package of this module.
package teadriver

import (
	"errors"
	"image"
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

// A Program runs a model with a synchronous event loop. Send delivers a
// message, runs the resulting commands one at a time, and returns when none is
// left.
type Program struct {
	// LargeText, if set, returns the text that the screen shows in large
	// letters, so that Want and WantNot can search it.
	LargeText func() string
	// OnKey, if set, is called before the model receives each key press.
	OnKey func(tea.KeyPressMsg)
	// DrawsAlways makes the program draw after each message, as Bubble Tea does. Otherwise it draws only
	// when the test reads the screen.
	DrawsAlways bool

	t        testing.TB
	model    tea.Model
	commands []tea.Cmd // queued to run
	blocked  []tea.Cmd // see ErrWouldBlock
	held     []tea.Cmd // see HoldCommands
	holding  bool
	ended    bool

	lastView, lastScreen string // the latest result of Screen, with its source

	outside []string     // see Start
	arrived chan tea.Msg // results of the outside commands
}

// Start starts a model in a window of the given size. The optional parameter
// "outside" names the functions whose commands wait for something external,
// such as another device. Those commands run concurrently with the test; see
// Await.
func Start(t testing.TB, model tea.Model, width, height int, outside ...string) *Program {
	t.Helper()
	p := &Program{t: t, model: model, outside: outside, arrived: make(chan tea.Msg, 100)}
	p.update(tea.BatchMsg{model.Init()})
	p.Send(tea.ColorProfileMsg{Profile: colorprofile.TrueColor}, tea.WindowSizeMsg{Width: width, Height: height})
	return p
}

// ErrWouldBlock is the value that a test fake panics with where the real
// implementation would block waiting for input. Program catches the panic and
// later runs the command again from its start. It retries before each message
// that the test sends, and each time the test reads the screen.
var ErrWouldBlock = errors.New("there are no news")

// Send delivers all of msgs before it runs any resulting command, as happens
// with keys that are read together.
func (p *Program) Send(msgs ...tea.Msg) {
	p.t.Helper()
	if p.ended {
		p.t.Fatalf("the program has ended, and gets %v", msgs)
	}
	p.catchUp()
	for _, msg := range msgs {
		if key, ok := msg.(tea.KeyPressMsg); ok && p.OnKey != nil {
			p.OnKey(key)
		}
		p.update(msg)
	}
	p.runCommands()
}

func (p *Program) update(msg tea.Msg) {
	switch msg := msg.(type) {
	case nil:
	case tea.BatchMsg:
		for _, cmd := range msg {
			p.queueCommand(cmd)
		}
	case tea.QuitMsg:
		p.ended, p.commands, p.blocked, p.held = true, nil, nil, nil
	default:
		if reflect.TypeOf(msg) == execMsgType {
			msg = p.runProcess(msg)
		}
		var cmd tea.Cmd
		p.model, cmd = p.model.Update(msg)
		p.queueCommand(cmd)
		if p.DrawsAlways {
			p.model.View()
		}
	}
}

func (p *Program) queueCommand(cmd tea.Cmd) {
	switch {
	case cmd == nil:
	case p.holding:
		p.held = append(p.held, cmd)
	default:
		p.commands = append(p.commands, cmd)
	}
}

// runCommands runs the queued commands, including any that they produce.
func (p *Program) runCommands() {
	for len(p.commands) > 0 {
		cmd := p.commands[0]
		p.commands = p.commands[1:]
		if len(p.outside) > 0 && slices.Contains(p.outside, maker(cmd)) {
			go func() { p.arrived <- cmd() }()
			continue
		}
		p.update(p.runCommand(cmd))
	}
}

// within matches the suffix that the runtime adds to a function's name for its
// closures and method values.
var within = regexp.MustCompile(`(\.(func)?\d+)+$|-fm$`)

// maker returns the name of the function cmd or, if cmd is a closure, of the
// function that created it. It drops the names of any callers into which the
// compiler inlined that function.
func maker(cmd tea.Cmd) string {
	name := within.ReplaceAllString(runtime.FuncForPC(reflect.ValueOf(cmd).Pointer()).Name(), "")
	return name[strings.LastIndex(name, ".")+1:]
}

// runCommand runs cmd and returns its message. If cmd panics with
// ErrWouldBlock, it is saved for a retry and the result is nil.
func (p *Program) runCommand(cmd tea.Cmd) tea.Msg {
	defer func() {
		if cause := recover(); cause == ErrWouldBlock { //nolint:errorlint // never wrapped
			p.blocked = append(p.blocked, cmd)
		} else if cause != nil {
			panic(cause)
		}
	}()
	return cmd()
}

// catchUp retries the commands that panicked with ErrWouldBlock, and delivers
// the results of commands that run concurrently with the test.
func (p *Program) catchUp() {
	p.commands, p.blocked = append(p.commands, p.blocked...), nil
	p.runCommands()
	for len(p.arrived) > 0 {
		p.update(<-p.arrived)
		p.runCommands()
	}
}

// HoldCommands delays all new commands, to simulate a slow disk. Keys are still
// handled and frames drawn.
func (p *Program) HoldCommands() { p.holding = true }

// AllowNewCommands lets new commands run again. Commands that are already held stay
// held.
func (p *Program) AllowNewCommands() { p.holding = false }

// RunNextHeld runs the oldest held command. It reports whether there was one.
func (p *Program) RunNextHeld() bool {
	for len(p.held) > 0 {
		cmd := p.held[0]
		p.held = p.held[1:]
		msg := p.runCommand(cmd)
		p.update(msg)
		p.runCommands()
		if _, isBatch := msg.(tea.BatchMsg); !isBatch { // a batch does no work itself
			return true
		}
	}
	return false
}

// ReleaseCommands runs all held commands and stops holding new ones.
func (p *Program) ReleaseCommands() {
	p.AllowNewCommands()
	p.commands, p.held = p.held, nil
	p.runCommands()
}

// Ended reports whether the model has quit.
func (p *Program) Ended() bool { return p.ended }

// Press presses keys by their Bubble Tea names. It runs each key's commands
// before it presses the next.
func (p *Program) Press(keys ...string) {
	p.t.Helper()
	for _, name := range keys {
		p.Send(Key(name))
	}
}

// Type types text one rune at a time. A combining mark is a separate key.
func (p *Program) Type(text string) {
	p.t.Helper()
	for _, r := range text {
		p.Send(keyForRune(r))
	}
}

// TypeBurst delivers all keys of text before it runs any command, like an input
// method or a typist who is faster than the disk.
func (p *Program) TypeBurst(text string) {
	p.t.Helper()
	var keys []tea.Msg
	for _, r := range text {
		keys = append(keys, keyForRune(r))
	}
	p.Send(keys...)
}

// Paste pastes text as a terminal does, with its line breaks as carriage
// returns.
func (p *Program) Paste(text string) {
	p.t.Helper()
	p.Send(tea.PasteMsg{Content: strings.NewReplacer("\r\n", "\r", "\n", "\r").Replace(text)})
}

// Resize changes the size of the window.
func (p *Program) Resize(width, height int) {
	p.t.Helper()
	p.Send(tea.WindowSizeMsg{Width: width, Height: height})
}

// View returns the model's current view, with colours and cursor.
func (p *Program) View() tea.View {
	p.catchUp()
	return p.model.View()
}

// LinesAtSize resizes the window and returns the lines of the view, with
// colours.
func (p *Program) LinesAtSize(width, height int) []string {
	p.t.Helper()
	p.Resize(width, height)
	return strings.Split(p.View().Content, "\n")
}

// Screen is like Framed, but has spaces in place of the borders of panes, so that a test
// can read across them. A dialog keeps its border.
func (p *Program) Screen() string {
	if view := p.View().Content; view != p.lastView {
		var dialog image.Rectangle
		if m, ok := p.model.(interface{ DialogBounds() image.Rectangle }); ok {
			dialog = m.DialogBounds()
		}
		p.lastView, p.lastScreen = view, trimTrailingSpaces(withoutPaneBorders(view, dialog))
	}
	return p.lastScreen
}

// Framed returns the current view without colours or trailing spaces.
func (p *Program) Framed() string {
	return trimTrailingSpaces(ansi.Strip(p.View().Content))
}

func trimTrailingSpaces(screen string) string {
	lines := strings.Split(screen, "\n")
	for i, l := range lines {
		lines[i] = strings.TrimRight(l, " ")
	}
	return strings.Join(lines, "\n")
}

// visibleText returns the screen followed by any text that it shows in large
// letters.
func (p *Program) visibleText() string {
	if p.LargeText == nil {
		return p.Screen()
	}
	return p.Screen() + p.LargeText()
}

// Want fails the test unless the screen contains each text. A text may span
// several lines.
func (p *Program) Want(texts ...string) {
	p.t.Helper()
	screen := p.visibleText()
	for _, text := range texts {
		if !strings.Contains(screen, text) {
			p.t.Fatalf("the screen does not show %q\n%s", text, screen)
		}
	}
}

// Await is like Want, but waits for the texts to appear. Use it if they result
// from commands that run concurrently with the test; see [Start].
func (p *Program) Await(texts ...string) {
	p.t.Helper()
	isMissing := func(text string) bool { return !strings.Contains(p.Screen(), text) }
	for timeout := time.After(waitTimeout); slices.ContainsFunc(texts, isMissing); {
		select {
		case msg := <-p.arrived:
			p.update(msg)
			p.runCommands()
		case <-timeout:
			p.Want(texts...)
		}
	}
}

// WantNot fails the test if the screen contains any of the texts.
func (p *Program) WantNot(texts ...string) {
	p.t.Helper()
	screen := p.visibleText()
	if i := slices.IndexFunc(texts, func(text string) bool { return strings.Contains(screen, text) }); i >= 0 {
		p.t.Fatalf("the screen shows %q\n%s", texts[i], screen)
	}
}

// Golden compares the screen with the file testdata/TestName/name.golden. Run
// go test -update to write the file.
func (p *Program) Golden(name string) {
	p.t.Helper()
	golden.RequireEqual(suffixedTest{p.t, name}, p.Framed()+"\n")
}

// suffixedTest adds an element to a test's name, from which package golden
// derives the file name.
type suffixedTest struct {
	testing.TB
	name string
}

func (p suffixedTest) Name() string { return p.TB.Name() + "/" + p.name }

// FailOnMessage returns a function that fails the test, for messages that a model cannot handle.
func FailOnMessage(t testing.TB) func(tea.Msg) {
	return func(msg tea.Msg) { t.Errorf("unhandled message of type %T", msg) }
}

// FailOnPanic returns a function that fails the test, for panics that a model recovers from.
func FailOnPanic(t testing.TB) func(err error, stack []byte) {
	return func(err error, stack []byte) { t.Errorf("%v\n%s", err, stack) }
}
