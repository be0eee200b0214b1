package fault

import (
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	berrors "go.etcd.io/bbolt/errors"

	"thuky/data/regular"
)

// What a program was at when the system, or bbolt, refused.
const (
	opening = iota // a database
	reading        // another file
	saving         // whatever it is
)

// refusals tell what a refusal means: the first row that fits, by what the program was at. No kind is no news.
var refusals = []struct {
	refused func(error) bool
	means   [saving + 1]error
}{
	{one(regular.ErrFolder, regular.ErrNotFile), [...]error{ErrNotDatabase, ErrNotFile, nil}},
	{one(berrors.ErrTimeout), [...]error{ErrInUse, nil, nil}},
	{one(fs.ErrNotExist), [...]error{ErrNoDatabase, ErrNoFile, nil}},
	{one(syscall.ENAMETOOLONG), [...]error{ErrLongName, ErrNoFile, nil}},
	{one(syscall.ENOTDIR), [...]error{ErrNoFolder, ErrNoFile, nil}}, // a file on the way to it
	{one(fs.ErrInvalid), [...]error{ErrNoFolder, nil, nil}},
	{one(fs.ErrPermission), [...]error{ErrNoPermission, ErrNoPermission, nil}},
	{isDiskFull, [...]error{ErrFull, nil, ErrFull}},
	{one(berrors.ErrMaxSizeReached), [...]error{nil, nil, ErrFull}},
	{one(readOnlyMedium), [...]error{ErrReadOnly, nil, ErrReadOnly}},
	{one(berrors.ErrDatabaseReadOnly), [...]error{nil, nil, ErrReadOnly}},
	{one(berrors.ErrChecksum), [...]error{ErrDamaged, nil, nil}},
	{one(berrors.ErrInvalid, berrors.ErrVersionMismatch), [...]error{ErrNotDatabase, nil, nil}},
}

func one(of ...error) func(error) bool {
	return func(err error) bool {
		return slices.ContainsFunc(of, func(kind error) bool { return errors.Is(err, kind) })
	}
}

// isDiskFull reports whether err says that no more can be written. bbolt keeps only the text of some errors.
func isDiskFull(err error) bool {
	return slices.ContainsFunc(diskFull, func(full error) bool {
		return errors.Is(err, full) || strings.Contains(err.Error(), full.Error())
	})
}

// kindOf is what err means at something, or else another kind.
func kindOf(err error, at int, otherwise error) error {
	for _, k := range refusals {
		if k.means[at] != nil && k.refused(err) {
			return k.means[at]
		}
	}
	return otherwise
}

// Opening gives what the system or bbolt said at opening a database its kind.
func Opening(path string, err error) error {
	if errors.As(err, new(*Error)) {
		return err
	}
	kind := kindOf(err, opening, nil)
	if kind == nil {
		return fmt.Errorf("data: %q: %w", path, err)
	}
	if errors.Is(kind, ErrNoFolder) {
		path = filepath.Dir(path)
	}
	return &Error{Kind: kind, Path: path, Cause: err}
}

// Saving gives what the system or bbolt said at saving in a database its kind.
func Saving(path string, err error) error {
	return &Error{Kind: kindOf(err, saving, ErrNotSaved), Path: path, Cause: err}
}

// Reading gives what the system said at opening a file that is no database its kind, where it has one.
func Reading(path string, err, otherwise error) error {
	return &Error{Kind: kindOf(err, reading, otherwise), Path: path, Cause: err}
}

// Writing gives what the system said at writing a file that a command was told to write its kind. What is known already
// stays.
func Writing(path string, err error) error { return outputError(path, err, ErrNotSaved) }

// MakingFolder is Writing for a folder that is to be made.
func MakingFolder(path string, err error) error { return outputError(path, err, ErrNoFolder) }

func outputError(path string, err, otherwise error) error {
	known, ok := errors.AsType[*Error](err)
	if err == nil || errors.Is(err, ErrNoMeeting) || ok && known.Path != "" {
		return err
	}
	if errors.Is(err, fs.ErrPermission) {
		otherwise = ErrNoPermission
	}
	return &Error{Kind: kindOf(err, saving, otherwise), Path: path, Output: true, Cause: err}
}

// Occupied says why what stands at path must stay: because of err, if that is not nil.
func Occupied(path string, err error) error {
	if err == nil {
		return nil
	}
	kind := ErrOccupied
	for _, passing := range []error{ErrInUse, ErrNoPermission} {
		if errors.Is(err, passing) {
			kind = passing
		}
	}
	return &Error{Kind: kind, Path: path, Output: true, Cause: err}
}
