//go:build !unix

package terminal

import tea "charm.land/bubbletea/v2"

// restoreOnResume does nothing, because processes cannot be suspended on this
// system.
func restoreOnResume(*tea.Program) (stop func()) { return func() {} }
