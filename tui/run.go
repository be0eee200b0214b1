package tui

import (
	"runtime"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/atotto/clipboard"

	"thuky/tui/internal/widget/terminal"
)

// An ExitAction tells the caller how to continue after the interface closes.
type ExitAction int

// The exit actions.
const (
	Quit     ExitAction = iota
	OpenDemo            // open the demo, which has its own database
	OpenOwn             // return from the demo to the user's own meetings
)

// Run shows the interface on this terminal until the user quits or the terminal
// closes. It sets the options for timers, the clipboard and $EDITOR. opts.Now
// defaults to [time.Now]. It returns an error from [New], a [*terminal.Crash],
// or an error if the terminal cannot be used.
func Run(backend Backend, opts Options) (ExitAction, error) {
	if opts.Now == nil {
		opts.Now = time.Now
	}

	// A key in a congress may allocate several times the live heap, and so start as many collections.
	// This memory counts as live, which spaces them out. It is never touched.
	const heapFloor = 32 << 20
	defer runtime.KeepAlive(make([]byte, heapFloor))

	opts.After, opts.ExternalEditor = tea.Tick, true
	opts.Clipboard, opts.WriteClipboard = clipboard.ReadAll, clipboard.WriteAll
	app, err := New(backend, opts)
	if err != nil {
		return Quit, err
	}
	err = terminal.Run(app) // must run before the exit action is read
	return app.ExitAction(), err
}
