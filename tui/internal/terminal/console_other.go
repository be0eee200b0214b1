//go:build !windows

package terminal

func hasConsoleWindow() bool { return false }

// StayAwake does nothing: only Windows has one call for it.
func StayAwake() {}
