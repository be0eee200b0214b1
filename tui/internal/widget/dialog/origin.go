package dialog

import "runtime"

// TracesOrigins makes each dialog of this package remember the calls that built it. Only tests set it,
// to find the dialogs that they have not reached.
var TracesOrigins bool

// An origin is the stack of calls that built a dialog, as [runtime.Callers] returns it.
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

// Origins returns the calls that built each part of d that has the focus, such as a [Preview] and its
// [Reader]. The stacks are empty unless [TracesOrigins] was set. It returns nil for a type that has no origin.
func Origins(d Dialog) [][]uintptr {
	if d, ok := focusedIn(d).(interface{ origins() [][]uintptr }); ok {
		return d.origins()
	}
	return nil
}

func (o origin) origins() [][]uintptr { return [][]uintptr{o} }

func (d *Preview) origins() [][]uintptr { return [][]uintptr{d.reader.origin, d.origin} }

func (c *Confirm) origins() [][]uintptr {
	if c.form == nil {
		return c.origin.origins()
	}
	return [][]uintptr{c.origin, c.form.origin}
}
