//go:build unix

package etcdtest

import "syscall"

// Pause has a server stop in the middle of whatever it does, its lines still open; Resume has it go on.
func (c *Cluster) Pause(i int) { _ = c.members[i].process.Process.Signal(syscall.SIGSTOP) }

// Resume has a paused server go on.
func (c *Cluster) Resume(i int) { _ = c.members[i].process.Process.Signal(syscall.SIGCONT) }
