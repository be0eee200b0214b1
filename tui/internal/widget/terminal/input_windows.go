package terminal

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"sync"
	"time"
	"unicode/utf16"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"github.com/charmbracelet/x/term"
	xwindows "github.com/charmbracelet/x/windows"
	"golang.org/x/sys/windows"
)

// A consoleInput reads the console's events as the bytes that a terminal sends.
//
// It replaces Bubble Tea's console reader, which garbles bursts of keys because
// it refills a buffer that is still being parsed (streamData in ultraviolet's
// terminal_reader_windows.go, as of 248a43a2084f). Remove it, with openInput and
// execProcess, once streamData sends a copy of its buffer. The test of bursts in
// package killtest shows whether it does.
type consoleInput struct {
	// Fd lets Bubble Tea switch raw mode on and off. There must be no Name
	// method, or it would recognise standard input and use its own reader.
	term.File

	mu        sync.Mutex // at exit, Bubble Tea reads from two goroutines
	unread    bytes.Buffer
	firstHalf rune          // of a surrogate pair
	size      windows.Coord // as last reported
}

// longestWait limits a Read, because Bubble Tea can stop reading only between
// two calls. It must exceed the 50 ms of silence that identify the Esc key, and
// stay below the 500 ms for which Bubble Tea waits before it starts an editor.
const longestWait = 250 * time.Millisecond

// openInput returns the options that make a program read the console, and a
// function to call after the program has ended.
func openInput() (options []tea.ProgramOption, restore func()) {
	in := &consoleInput{File: os.Stdin}
	state, err := term.GetState(in.Fd())
	if err != nil || in.reset() != nil {
		return nil, func() {} // Bubble Tea finds a console itself, or reports the error
	}
	return []tea.ProgramOption{tea.WithInput(in)}, func() {
		_ = term.Restore(in.Fd(), state) // fails if the window was closed
	}
}

func (in *consoleInput) handle() windows.Handle { return windows.Handle(in.Fd()) }

// reset discards earlier input, asks for resize events, and turns off Quick
// Edit, which would keep clicks from the program. Bubble Tea adds raw and VT
// mode, in which special keys and the mouse arrive as characters.
func (in *consoleInput) reset() error {
	in.mu.Lock()
	defer in.mu.Unlock()
	in.unread.Reset()
	in.firstHalf, in.size = 0, windows.Coord{}
	if err := windows.FlushConsoleInputBuffer(in.handle()); err != nil {
		return err
	}
	const cooked = windows.ENABLE_PROCESSED_INPUT | windows.ENABLE_LINE_INPUT | windows.ENABLE_ECHO_INPUT
	return windows.SetConsoleMode(in.handle(), cooked|windows.ENABLE_WINDOW_INPUT|windows.ENABLE_EXTENDED_FLAGS)
}

// Read returns the input that has arrived. If there is none, it waits for some
// but leaves it for the next call. A Read that Bubble Tea has abandoned thus
// takes no key from the editor or the shell.
func (in *consoleInput) Read(p []byte) (int, error) {
	if n, err := in.readArrived(p); !errors.Is(err, io.EOF) {
		return n, err
	}
	result, err := windows.WaitForSingleObject(in.handle(), uint32(longestWait.Milliseconds()))
	if err != nil || result != windows.WAIT_OBJECT_0 {
		return 0, err
	}
	count, err := in.countEvents()
	if count == 0 {
		time.Sleep(10 * time.Millisecond) // do not spin if an empty console stays signalled
	}
	return 0, err
}

func (in *consoleInput) countEvents() (count uint32, err error) {
	err = windows.GetNumberOfConsoleInputEvents(in.handle(), &count)
	return count, err
}

// readArrived reads without waiting. It returns io.EOF if there is no input.
func (in *consoleInput) readArrived(p []byte) (int, error) {
	in.mu.Lock()
	defer in.mu.Unlock()
	count, err := in.countEvents()
	if err != nil {
		return 0, err
	}
	if count > 0 {
		const mostEvents = 1024 // their text fits Bubble Tea's p, so no letter is split
		events := make([]xwindows.InputRecord, min(count, mostEvents))
		if err := xwindows.ReadConsoleInput(in.handle(), &events[0], min(count, mostEvents), &count); err != nil {
			return 0, err
		}
		for _, event := range events[:count] {
			in.unread.WriteString(in.translate(event))
		}
	}
	return in.unread.Read(p)
}

// translate returns what a terminal would send for event.
func (in *consoleInput) translate(event xwindows.InputRecord) string {
	switch event.EventType {
	case windows.KEY_EVENT:
		// A character entered by its Alt code comes with the release of Alt. The
		// Windows 10 console pastes some characters that way.
		if key := event.KeyEvent(); key.KeyDown || (key.VirtualKeyCode == windows.VK_MENU && key.Char != 0) {
			return in.decode(key.Char)
		}
	case windows.WINDOW_BUFFER_SIZE_EVENT:
		if size := event.WindowBufferSizeEvent().Size; size != in.size {
			in.size = size
			return fmt.Sprintf("\x1b[8;%d;%dt", size.Y, size.X)
		}
	case windows.FOCUS_EVENT:
		if event.FocusEvent().SetFocus {
			return ansi.Focus
		}
		return ansi.Blur
	}
	return ""
}

// decode returns the character that a UTF-16 code unit completes, if any.
func (in *consoleInput) decode(unit rune) string {
	const lowestSecondHalf = 0xDC00
	switch {
	case !utf16.IsSurrogate(unit):
		return string(unit)
	case unit < lowestSecondHalf:
		in.firstHalf = unit
		return ""
	}
	char := utf16.DecodeRune(in.firstHalf, unit)
	in.firstHalf = 0
	return string(char)
}

// execProcess returns a command that lends the console to cmd until it exits.
// tea.ExecProcess would connect cmd to the consoleInput through a pipe.
func execProcess(cmd *exec.Cmd, done tea.ExecCallback) tea.Cmd {
	return tea.Exec(&consoleProcess{cmd}, done)
}

// A consoleProcess is a tea.ExecCommand that reads the console itself.
type consoleProcess struct{ cmd *exec.Cmd }

func (c *consoleProcess) SetStdin(r io.Reader)  { c.cmd.Stdin = r }
func (c *consoleProcess) SetStdout(w io.Writer) { c.cmd.Stdout = w }
func (c *consoleProcess) SetStderr(w io.Writer) { c.cmd.Stderr = w }

// Run runs the process, and discards the keys that it left unread.
func (c *consoleProcess) Run() error {
	if in, ok := c.cmd.Stdin.(*consoleInput); ok {
		c.cmd.Stdin = in.File
		defer func() { _ = in.reset() }() // an error here must not lose the edited text
	}
	return c.cmd.Run()
}
