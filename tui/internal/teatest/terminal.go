package teatest

import (
	"bytes"
	"io"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"
	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/vt"
)

// Terminal is an xterm in memory, for what only bytes show. It is told of each write, and so waits for a screen.
type Terminal struct {
	t       testing.TB
	program *tea.Program
	keys    chan string
	ended   chan error

	mu      sync.Mutex
	screen  *vt.Emulator
	changed chan struct{} // closed by the next write
	written []byte
}

// patience is how long a test waits for what comes from outside: only a failure takes that long.
const patience = 15 * time.Second

// NewTerminal is a terminal on which nothing runs yet; whoever has it reads what is typed, and writes to it.
func NewTerminal(t testing.TB, width, height int) *Terminal {
	x := &Terminal{
		t:       t,
		keys:    make(chan string, 100),
		ended:   make(chan error, 1),
		screen:  vt.NewEmulator(width, height),
		changed: make(chan struct{}),
	}
	t.Cleanup(func() { _ = x.screen.Close() })
	go func() { // its answers to what it is asked
		for answer := make([]byte, 256); ; {
			n, err := x.screen.Read(answer)
			if err != nil {
				return
			}
			x.Type(string(answer[:n]))
		}
	}()
	return x
}

// Run runs a program on the terminal.
func (x *Terminal) Run(model tea.Model) {
	if runtime.GOOS != "windows" { // there alone Bubble Tea does not take it that a line feed leads to a new line
		_, _ = x.screen.WriteString(ansi.SetModeLineFeedNewLine)
	}
	x.program = tea.NewProgram(model, tea.WithContext(x.t.Context()), tea.WithInput(x), tea.WithOutput(x),
		tea.WithoutSignalHandler(),
		tea.WithWindowSize(x.screen.Width(), x.screen.Height()), tea.WithColorProfile(colorprofile.TrueColor),
		tea.WithEnvironment([]string{"TERM=xterm-256color", "COLORTERM=truecolor"}))
	go func() {
		_, err := x.program.Run()
		x.ended <- err
		_, _ = x.Write(nil) // whoever waits looks again
	}()
}

// Type sends keys, all in one.
func (x *Terminal) Type(keys string) { x.keys <- keys }

// Read gives what was typed, and what the terminal answers.
func (x *Terminal) Read(p []byte) (int, error) {
	select {
	case keys := <-x.keys:
		return copy(p, keys), nil
	case <-x.t.Context().Done():
		return 0, io.EOF
	}
}

// Write shows bytes, whoever they are from.
func (x *Terminal) Write(p []byte) (int, error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	defer func() { close(x.changed); x.changed = make(chan struct{}) }()
	x.written = append(x.written, p...)
	return x.screen.Write(p)
}

// Send sends the program a message.
func (x *Terminal) Send(msg tea.Msg) { x.program.Send(msg) }

// Resize gives the terminal another size, and tells the program.
func (x *Terminal) Resize(width, height int) {
	x.mu.Lock()
	x.screen.Resize(width, height)
	x.mu.Unlock()
	x.Send(tea.WindowSizeMsg{Width: width, Height: height})
}

// Screen is what is shown, without colours, blanks at the ends of lines cut off.
func (x *Terminal) Screen() string {
	x.mu.Lock()
	defer x.mu.Unlock()
	return trimmed(x.screen.String())
}

// Written is how many bytes have been written to the terminal.
func (x *Terminal) Written() int {
	x.mu.Lock()
	defer x.mu.Unlock()
	return len(x.written)
}

// Changed names what is not as in a new terminal, but for what stands on it.
func (x *Terminal) Changed() (what []string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	fresh := state(vt.NewEmulator(1, 1))
	for name, now := range state(x.screen) {
		if now != fresh[name] {
			what = append(what, name)
		}
	}
	if bytes.LastIndex(x.written, []byte(ansi.SetModeBracketedPaste)) > bytes.LastIndex(x.written, []byte(ansi.ResetModeBracketedPaste)) {
		what = append(what, "bracketed paste")
	}
	return what
}

func state(e *vt.Emulator) map[string]any {
	shape, blinks := e.CursorStyle()
	return map[string]any{
		"the alternate screen":  e.IsAltScreen(),
		"no cursor":             e.CursorHidden(),
		"the cursor's shape":    [2]any{shape, blinks},
		"the cursor's colour":   e.CursorColor(),
		"the background":        e.BackgroundColor(),
		"the colour of letters": e.ForegroundColor(),
	}
}

// Until waits until something holds, of which it is asked after each write.
func (x *Terminal) Until(holds func() bool, what string) {
	x.t.Helper()
	for late := time.After(patience); ; {
		x.mu.Lock()
		changed := x.changed
		x.mu.Unlock()
		if holds() {
			return
		}
		select {
		case <-changed:
		case <-late:
			x.t.Fatalf("in vain it was waited for %s\n%s", what, x.Screen())
		}
	}
}

// Want waits until each text is on the screen.
func (x *Terminal) Want(texts ...string) {
	x.t.Helper()
	for _, text := range texts {
		x.Until(func() bool { return strings.Contains(x.Screen(), text) }, text)
	}
}

// Ended waits until the program has ended, and gives its error.
func (x *Terminal) Ended() error {
	x.t.Helper()
	x.Until(func() bool { return len(x.ended) > 0 }, "its end")
	return <-x.ended
}
