package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/atotto/clipboard"

	"thuky/tui/internal/terminal"
)

// Next is what the program is to do after the screen has closed.
type Next int

// What can come next.
const (
	Quit     Next = iota
	OpenDemo      // the demo, in its own database
	OpenOwn       // the user's own meetings, from the demo
)

// Run shows the screen on this terminal until the user leaves it, or the terminal goes away. Its clock ticks; where
// opts has no Now it shows the time of day. Errors are those of New, a *terminal.Crash, and of a terminal that cannot be used.
func Run(backend Backend, opts Options) (Next, error) {
	if opts.Now == nil {
		opts.Now = time.Now
	}
	opts.After, opts.Clipboard = tea.Tick, clipboard.ReadAll
	app, err := New(backend, opts)
	if err != nil {
		return Quit, err
	}
	err = terminal.Run(app) // first: it decides what comes next
	return app.Next(), err
}
