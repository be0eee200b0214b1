package terminal

import (
	"context"
	"errors"
	"os/signal"
	"syscall"

	tea "charm.land/bubbletea/v2"
)

// Run runs a model on this terminal. That the terminal has gone (SIGHUP: a window closed, a connection lost) or that the
// program is told to end (SIGQUIT) is no error: all that was shown is saved, and it ends in order. Windows tells a closed window as SIGTERM, which
// Bubble Tea takes for the wish to quit.
func Run(m tea.Model) error {
	hangUp, stop := signal.NotifyContext(context.Background(), syscall.SIGHUP, syscall.SIGQUIT)
	defer stop()
	p, g := program(m)
	defer context.AfterFunc(hangUp, p.Quit)()
	defer resume(p)()
	_, err := p.Run()
	switch {
	case g.crash != nil:
		return g.crash
	case hangUp.Err() != nil, errors.Is(err, tea.ErrInterrupted):
		return nil
	}
	return err
}

// NewProgram is a program for another terminal than this one. A fault of it ends it alone.
func NewProgram(m tea.Model, options ...tea.ProgramOption) *tea.Program {
	p, _ := program(m, options...)
	return p
}

func program(m tea.Model, options ...tea.ProgramOption) (*tea.Program, *guard) {
	g := &guard{Model: m}
	// Of two keys within a twentieth of a second the second waits for it. Bubble Tea looks thirty times after every change of a
	// running clock else, and the computer hardly sleeps.
	p := tea.NewProgram(g, append(options, tea.WithFPS(20))...)
	g.quit = p.Quit
	return p, g
}
