// Package request defines [Request], the type of everything that a screen, a
// dialog or a background command can ask the application to do.
//
// It also declares the general requests, such as [Batch] and [Background].
// Those that concern a meeting or a screen are in package ui. This package
// imports only Bubble Tea, so that every part of the UI can use it.
//
// Its tests are in tui/handle_test.go.
package request

import tea "charm.land/bubbletea/v2"

// A Request asks the application to do something. A nil Request asks for
// nothing.
//
// The set of requests is closed: each type that implements Request needs a row
// in the application's table of handlers. A test in package tui checks that.
type Request interface {
	// IsRequest marks the type as a request and does nothing. It is exported
	// because several packages declare requests.
	IsRequest()
}

// Batch is a list of requests to handle in order. It may contain nil.
type Batch []Request

// Error is a request to show Err in the status line. It has no effect if Err is
// nil.
type Error struct{ Err error }

// Background is a request to run a Bubble Tea command outside the event loop.
// The command may be nil. If it returns a Request, that is handled in turn.
type Background tea.Cmd

// Await is like [Background] for a command whose result decides where the next key
// goes, such as a read that opens a dialog. Later input waits for that result.
type Await tea.Cmd

// Read is like [Await] for a command that changes nothing. A restart may run it again,
// to return to the dialog that it opened.
type Read tea.Cmd

// UnlessReplaying is a request to call the function and handle its result. A restart that replays input
// skips it, as it does [Background] and [Await]. Use it to change state together with starting such work.
type UnlessReplaying func() Request

// Run is a request to call the function in the event loop, where it may change
// the application's state, and then to start the command that it returns.
type Run func() tea.Cmd

// Call is like [Run] for a function that returns no command.
type Call func()

// ForwardKey is a request to handle a key again after the dialog that received
// it has closed, because the key was meant for the screen or dialog beneath.
type ForwardKey struct {
	Key tea.Msg // a key press, or a paste

	// FollowsIgnoredEnter is true if the dialog ignored an earlier Enter, which may
	// have been meant for the screen too.
	FollowsIgnoredEnter bool
}

// Copy is a request to put Text in the clipboard.
type Copy struct{ Text string }

// Try returns a request that runs the given function in the background and
// shows any error in the status line.
func Try(do func() error) Background {
	return func() tea.Msg {
		if err := do(); err != nil {
			return Error{err}
		}
		return nil
	}
}

// IsRequest implements [Request].
func (Batch) IsRequest() {}

// IsRequest implements [Request].
func (Error) IsRequest() {}

// IsRequest implements [Request].
func (Background) IsRequest() {}

// IsRequest implements [Request].
func (Await) IsRequest() {}

// IsRequest implements [Request].
func (Read) IsRequest() {}

// IsRequest implements [Request].
func (UnlessReplaying) IsRequest() {}

// IsRequest implements [Request].
func (Run) IsRequest() {}

// IsRequest implements [Request].
func (Call) IsRequest() {}

// IsRequest implements [Request].
func (ForwardKey) IsRequest() {}

// IsRequest implements [Request].
func (Copy) IsRequest() {}
