//go:build unix

package terminal

import (
	"io"
	"os"
	"os/signal"
	"syscall"

	tea "charm.land/bubbletea/v2"
)

// resume takes the terminal back when the process goes on after it was stopped, until stop is called: whoever had it
// meanwhile has set it up for himself, and written on it. To Bubble Tea that is a program that it ran in between.
func resume(p *tea.Program) (stop func()) {
	again := make(chan os.Signal, 1)
	signal.Notify(again, syscall.SIGCONT)
	go func() {
		for range again {
			p.Send(tea.Exec(gone{}, nil)())
		}
	}()
	return func() {
		signal.Stop(again)
		close(again)
	}
}

// gone is a program that has ended already.
type gone struct{}

func (gone) Run() error          { return nil }
func (gone) SetStdin(io.Reader)  {}
func (gone) SetStdout(io.Writer) {}
func (gone) SetStderr(io.Writer) {}
