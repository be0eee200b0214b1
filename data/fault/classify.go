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

// The operations during which the system or bbolt can fail.
const (
	opening = iota // opening a database
	reading        // reading another file
	saving         // writing any file
)

// classifications maps system and bbolt errors to a sentinel for each
// operation. The first row that matches and has a non-nil sentinel applies.
var classifications = []struct {
	matches   func(error) bool
	sentinels [saving + 1]error
}{
	{matchesAny(regular.ErrFolder, regular.ErrNotFile), [...]error{ErrNotDatabase, ErrNotFile, nil}},
	{matchesAny(berrors.ErrTimeout), [...]error{ErrInUse, nil, nil}},
	{IsUnavailable, [...]error{nil, ErrUnavailable, nil}},
	{matchesAny(fs.ErrNotExist), [...]error{ErrNoDatabase, ErrNoFile, nil}},
	{matchesAny(syscall.ENAMETOOLONG), [...]error{ErrLongName, ErrNoFile, nil}},
	{matchesAny(syscall.ENOTDIR), [...]error{ErrNoFolder, ErrNoFile, nil}}, // part of the path is a file
	{matchesAny(fs.ErrInvalid), [...]error{ErrNoFolder, nil, nil}},
	{matchesAny(fs.ErrPermission), [...]error{ErrNoPermission, ErrNoPermission, nil}},
	{isDiskFull, [...]error{ErrFull, nil, ErrFull}},
	{matchesAny(berrors.ErrMaxSizeReached), [...]error{nil, nil, ErrFull}},
	{matchesAny(readOnlyMedium), [...]error{ErrReadOnly, nil, ErrReadOnly}},
	{matchesAny(berrors.ErrDatabaseReadOnly), [...]error{nil, nil, ErrReadOnly}},
	{matchesAny(berrors.ErrChecksum), [...]error{ErrDamaged, nil, nil}},
	{matchesAny(berrors.ErrInvalid, berrors.ErrVersionMismatch), [...]error{ErrNotDatabase, nil, nil}},
}

// matchesAny returns a function that reports whether an error is any of
// targets.
func matchesAny(targets ...error) func(error) bool {
	return func(err error) bool {
		return slices.ContainsFunc(targets, func(kind error) bool { return errors.Is(err, kind) })
	}
}

// isDiskFull reports whether err means that the disk or quota is full. It also
// compares messages, because bbolt keeps only the text of some errors.
func isDiskFull(err error) bool {
	return slices.ContainsFunc(diskFull, func(full error) bool {
		return errors.Is(err, full) || strings.Contains(err.Error(), full.Error())
	})
}

// IsUnavailable reports whether err comes from a file that another program holds, or that is only
// online. Pass such an error to [Reading], whatever else the reader made of the file.
func IsUnavailable(err error) bool { return matchesAny(unavailable...)(err) }

// classify returns the sentinel for err during the given operation, or fallback
// if there is none.
func classify(err error, operation int, fallback error) error {
	for _, k := range classifications {
		if k.sentinels[operation] != nil && k.matches(err) {
			return k.sentinels[operation]
		}
	}
	return fallback
}

// Opening converts an error from opening the database at path to an [*Error].
// It returns err unchanged if it already is one, and only adds the path if it
// does not recognise err.
func Opening(path string, err error) error {
	if errors.As(err, new(*Error)) {
		return err
	}
	kind := classify(err, opening, nil)
	if kind == nil {
		return fmt.Errorf("data: %q: %w", path, err)
	}
	if errors.Is(kind, ErrNoFolder) {
		path = filepath.Dir(path)
	}
	return &Error{Kind: kind, Path: path, Cause: err}
}

// Saving converts an error from writing to the database at path to an [*Error].
// Its Kind is [ErrNotSaved] unless a more specific one applies.
func Saving(path string, err error) error {
	return &Error{Kind: classify(err, saving, ErrNotSaved), Path: path, Cause: err}
}

// Reading converts an error from reading a file other than the database to an
// [*Error]. The fallback argument becomes its Kind unless a more specific one
// applies.
func Reading(path string, err, fallback error) error {
	return &Error{Kind: classify(err, reading, fallback), Path: path, Cause: err}
}

// Writing converts an error from writing a command's output file to an
// [*Error]. It returns err unchanged if it is nil, is [ErrNoMeeting], or is an
// *Error that already has a path.
func Writing(path string, err error) error { return outputError(path, err, ErrNotSaved) }

// MakingFolder converts an error from creating the folder at path to an
// [*Error], as [Writing] does for a file. Its default Kind is [ErrNoFolder].
func MakingFolder(path string, err error) error { return outputError(path, err, ErrNoFolder) }

// outputError converts an error from writing a file or folder to an *Error, for
// Writing and MakingFolder. The fallback argument becomes its Kind unless a
// more specific one applies.
func outputError(path string, err, fallback error) error {
	detailed, ok := errors.AsType[*Error](err)
	hasPath := ok && detailed.Path != ""
	if err == nil || errors.Is(err, ErrNoMeeting) || hasPath {
		return err
	}
	if errors.Is(err, fs.ErrPermission) {
		fallback = ErrNoPermission
	}
	return &Error{Kind: classify(err, saving, fallback), Path: path, Output: true, Cause: err}
}

// Occupied returns an error which reports that the file at path cannot be
// replaced because of err. Its Kind is [ErrInUse] or [ErrNoPermission] if err
// is one of those, and [ErrOccupied] otherwise. It returns nil if err is nil.
func Occupied(path string, err error) error {
	if err == nil {
		return nil
	}
	kind := ErrOccupied
	for _, specific := range []error{ErrInUse, ErrNoPermission} {
		if errors.Is(err, specific) {
			kind = specific
		}
	}
	return &Error{Kind: kind, Path: path, Output: true, Cause: err}
}
