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
	"thuky/tui/internal/parse/agendatext"
)

// Exit statuses. The help of the root command lists them.
const (
	exitOK          = 0
	exitFailed      = 1
	exitBadInput    = 2 // wrong usage or invalid input
	exitCheckFailed = 3 // a check failed, or an import left something out
	exitInUse       = 4 // another program has the database open
	exitPartial     = 5 // a file is a salvaged record with gaps
)

var (
	// errCheckFailed means that a command ran to its end, but a check failed or
	// an import left something out.
	errCheckFailed = errors.New("did not hold")
	// errRefused means that a file cannot be attached.
	errRefused = errors.New("the file was refused")
	// errReported means that the command's output already shows the problem, so
	// Run sets the exit status without printing an error.
	errReported = errors.New("said already")
)

// exitStatus returns the exit status for a command that returned err.
func exitStatus(err error) int {
	var unknown *export.UnknownError
	var file *export.FileError
	switch {
	case err == nil:
		return exitOK
	case errors.Is(err, errCheckFailed):
		return exitCheckFailed
	case errors.Is(err, fault.ErrInUse):
		return exitInUse
	case archive.Partial(err):
		return exitPartial
	case errors.Is(err, errUsage), errors.As(err, &unknown), errors.As(err, &file) && file.InTheWay(),
		errors.Is(err, ballots.ErrInput), errors.Is(err, roster.ErrInput), errors.Is(err, templates.ErrInput),
		errors.Is(err, meeting.ErrNotHeld), errors.Is(err, agendatext.ErrUnusable), errors.Is(err, errRefused),
		fault.Misused(err):
		return exitBadInput
	}
	return exitFailed
}
