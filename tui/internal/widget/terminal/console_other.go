//go:build !windows

package terminal

func hasConsoleWindow() bool { return false }

// StayAwake does nothing. Only Windows has a single call that prevents sleep.
func StayAwake() {}
