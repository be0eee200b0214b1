package ui

import "thuky/tui/internal/widget/request"

// An UnconfirmedError from [Record.Rebuild] reports that another device's events have made the
// change doubtful. The application asks about it instead of showing the error.
type UnconfirmedError struct {
	Err error
	Ask request.Request // opens the question, whose answer records the change
}

// Error implements the error interface.
func (e *UnconfirmedError) Error() string { return e.Err.Error() }

// Unwrap returns the reason for the question.
func (e *UnconfirmedError) Unwrap() error { return e.Err }
