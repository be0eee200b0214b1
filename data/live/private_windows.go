package live

import "golang.org/x/sys/windows"

// errNoUnixSockets is the system error for missing Unix socket support.
const errNoUnixSockets = windows.WSAEAFNOSUPPORT

// checkPrivate does nothing, because folders in a user's profile are private.
func checkPrivate(string) error { return nil }
