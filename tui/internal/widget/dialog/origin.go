package dialog

import "runtime"

// TracesOrigins makes each form and picker remember the calls that built it. Only tests set it, to
// find the dialogs that they have not reached.
var TracesOrigins bool

// An origin is the stack of calls that built something, as [runtime.Callers] returns it.
type origin []uintptr

// newOrigin returns the present stack, or nil unless [TracesOrigins] is set.
func newOrigin() origin {
	if !TracesOrigins {
		return nil
	}

	const depth = 16
	callers := make([]uintptr, depth)
	return callers[:runtime.Callers(0, callers)]
}

// Origin returns the calls that built the form or picker that has the focus in d. It returns nil if
// there is none, or [TracesOrigins] was not set.
func Origin(d Dialog) []uintptr {
	switch d := focusedIn(d).(type) {
	case *Form:
		return d.origin
	case *Pick:
		return d.filter.origin
	case *Confirm:
		if d.form != nil {
			return d.form.origin
		}
	}
	return nil
}
