package command

import (
	"errors"

	"thuky/data/archive"
	"thuky/data/ballots"
	"thuky/data/export"
	"thuky/data/fault"
	"thuky/data/templates"
	"thuky/meeting"
	"thuky/meeting/roster"
)

// The exit statuses, as the help of the program tells them.
const (
	exitDone     = 0
	exitFailed   = 1
	exitBadInput = 2
	exitNotHeld  = 3
	exitInUse    = 4
	exitPartial  = 5
)

// How a command ends that did what it was asked to.
var (
	errCheck = errors.New("did not hold") // a check, or not all was taken
	errSaid  = errors.New("said already") // the answer itself was printed: the status alone tells
)

// exitStatus is the exit status of a command that ended with err.
func exitStatus(err error) int {
	var unknown *export.UnknownError
	var file *export.FileError
	switch {
	case err == nil:
		return exitDone
	case errors.Is(err, errCheck):
		return exitNotHeld
	case errors.Is(err, fault.ErrInUse):
		return exitInUse
	case archive.Partial(err):
		return exitPartial
	case errors.Is(err, errUse), errors.As(err, &unknown), errors.As(err, &file) && file.InTheWay(),
		errors.Is(err, ballots.ErrInput), errors.Is(err, roster.ErrInput), errors.Is(err, templates.ErrInput),
		errors.Is(err, meeting.ErrNotHeld),
		fault.Misused(err):
		return exitBadInput
	}
	return exitFailed
}
