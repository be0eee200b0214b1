//go:build !windows

package terminal

import (
	"os/exec"

	tea "charm.land/bubbletea/v2"
)

// openInput returns no options, because Bubble Tea's own reader works here.
func openInput() (options []tea.ProgramOption, restore func()) { return nil, func() {} }

// execProcess returns a command that lends the terminal to cmd until it exits.
func execProcess(cmd *exec.Cmd, done tea.ExecCallback) tea.Cmd { return tea.ExecProcess(cmd, done) }
