//go:build unix

package terminal

import (
	"io"
	"os"
	"os/signal"
	"syscall"

	tea "charm.land/bubbletea/v2"
)

// restoreOnResume sets up and redraws the terminal each time the process
// continues after being suspended, until stop is called. Another program may
// have changed the terminal in the meantime. Running an empty external command
// makes Bubble Tea do this.
func restoreOnResume(p *tea.Program) (stop func()) {
	resumed := make(chan os.Signal, 1)
	signal.Notify(resumed, syscall.SIGCONT)
	go func() {
		for range resumed {
			p.Send(tea.Exec(noopCommand{}, nil)())
		}
	}()
	return func() {
		signal.Stop(resumed)
		close(resumed)
	}
}

// noopCommand is a tea.ExecCommand that returns immediately.
type noopCommand struct{}

func (noopCommand) Run() error          { return nil }
func (noopCommand) SetStdin(io.Reader)  {}
func (noopCommand) SetStdout(io.Writer) {}
func (noopCommand) SetStderr(io.Writer) {}
