package teadriver

import (
	"bytes"
	"io"
	"runtime"
	"strings"
	"sync"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"charm.land/cvt"
	"github.com/charmbracelet/colorprofile"
	"github.com/charmbracelet/x/ansi"
)

// A Terminal is an in-memory xterm, for testing a program's output bytes. Its
// waiting methods wake up on each write.
type Terminal struct {
	t       testing.TB
	program *tea.Program
	keys    chan string
	ended   chan error

	mu      sync.Mutex
	screen  *cvt.Emulator
	changed chan struct{} // closed by the next write
	written []byte
}

// waitTimeout limits how long a test waits for concurrent work. Only a failing
// test waits that long.
const waitTimeout = 2 * time.Minute

// NewTerminal returns a terminal with no program running on it. A program reads
// the typed keys from it and writes its output to it.
func NewTerminal(t testing.TB, width, height int) *Terminal {
	x := &Terminal{
		t:       t,
		keys:    make(chan string, 100),
		ended:   make(chan error, 1),
		screen:  cvt.NewEmulator(width, height),
		changed: make(chan struct{}),
	}
	t.Cleanup(func() { _ = x.screen.Close() })
	go func() { // forward the emulator's replies to queries as input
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

// Run starts model on the terminal and returns immediately. options are added to
// those that connect the program to the terminal.
func (x *Terminal) Run(model tea.Model, options ...tea.ProgramOption) {
	// Except on Windows, Bubble Tea expects a line feed to start a new line.
	if runtime.GOOS != "windows" {
		_, _ = x.screen.WriteString(ansi.SetModeLineFeedNewLine)
	}
	options = append(options, tea.WithContext(x.t.Context()), tea.WithInput(x), tea.WithOutput(x),
		tea.WithoutSignalHandler(),
		tea.WithWindowSize(x.screen.Width(), x.screen.Height()), tea.WithColorProfile(colorprofile.TrueColor),
		tea.WithEnvironment([]string{"TERM=xterm-256color", "COLORTERM=truecolor"}))
	x.program = tea.NewProgram(model, options...)
	go func() {
		_, err := x.program.Run()
		x.ended <- err
		_, _ = x.Write(nil) // wake up WaitUntil
	}()
}

// Type sends keys to the program in a single read.
func (x *Terminal) Type(keys string) { x.keys <- keys }

// Read returns typed keys and the terminal's replies to queries.
func (x *Terminal) Read(p []byte) (int, error) {
	select {
	case keys := <-x.keys:
		return copy(p, keys), nil
	case <-x.t.Context().Done():
		return 0, io.EOF
	}
}

// Write displays p on the terminal. Tests may call it to simulate another
// program's output.
func (x *Terminal) Write(p []byte) (int, error) {
	x.mu.Lock()
	defer x.mu.Unlock()
	defer func() { close(x.changed); x.changed = make(chan struct{}) }()
	x.written = append(x.written, p...)
	return x.screen.Write(p)
}

// Send sends msg to the program.
func (x *Terminal) Send(msg tea.Msg) { x.program.Send(msg) }

// Resize changes the size of the terminal and notifies the program.
func (x *Terminal) Resize(width, height int) {
	x.mu.Lock()
	x.screen.Resize(width, height)
	x.mu.Unlock()
	x.Send(tea.WindowSizeMsg{Width: width, Height: height})
}

// Screen returns the terminal's contents without colours or trailing spaces.
func (x *Terminal) Screen() string {
	x.mu.Lock()
	defer x.mu.Unlock()
	return trimTrailingSpaces(x.screen.String())
}

// BytesWritten returns the number of bytes written to the terminal.
func (x *Terminal) BytesWritten() int {
	x.mu.Lock()
	defer x.mu.Unlock()
	return len(x.written)
}

// ImagesWritten returns the number of sixel images written to the terminal, which
// does not display them.
func (x *Terminal) ImagesWritten() int {
	x.mu.Lock()
	defer x.mu.Unlock()
	return bytes.Count(x.written, []byte("\x1bP0;1q"))
}

// ChangedSettings returns the names of the modes and colours that differ from
// those of a new terminal.
func (x *Terminal) ChangedSettings() (names []string) {
	x.mu.Lock()
	defer x.mu.Unlock()
	defaults := emulatorSettings(cvt.NewEmulator(1, 1))
	for name, value := range emulatorSettings(x.screen) {
		if value != defaults[name] {
			names = append(names, name)
		}
	}
	pasteOn := bytes.LastIndex(x.written, []byte(ansi.SetModeBracketedPaste))
	pasteOff := bytes.LastIndex(x.written, []byte(ansi.ResetModeBracketedPaste))
	if pasteOn > pasteOff {
		names = append(names, "bracketed paste")
	}
	return names
}

func emulatorSettings(e *cvt.Emulator) map[string]any {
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

// WaitUntil waits until condition is true, checking it after each write. After
// a timeout it fails the test with description.
func (x *Terminal) WaitUntil(condition func() bool, description string) {
	x.t.Helper()
	for timeout := time.After(waitTimeout); ; {
		x.mu.Lock()
		changed := x.changed
		x.mu.Unlock()
		if condition() {
			return
		}
		select {
		case <-changed:
		case <-timeout:
			x.t.Fatalf("timed out waiting for %s\n%s", description, x.Screen())
		}
	}
}

// Want waits until each text is on the screen.
func (x *Terminal) Want(texts ...string) {
	x.t.Helper()
	for _, text := range texts {
		x.WaitUntil(func() bool { return strings.Contains(x.Screen(), text) }, text)
	}
}

// WaitForExit waits until the program has ended and returns its error.
func (x *Terminal) WaitForExit() error {
	x.t.Helper()
	x.WaitUntil(func() bool { return len(x.ended) > 0 }, "the program to end")
	return <-x.ended
}
