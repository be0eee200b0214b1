//go:build unix

package etcdtest

import "syscall"

// Pause suspends server i, leaving its connections open, as if it had hung.
func (c *Cluster) Pause(i int) { _ = c.members[i].process.Process.Signal(syscall.SIGSTOP) }

// Resume continues server i after Pause.
func (c *Cluster) Resume(i int) { _ = c.members[i].process.Process.Signal(syscall.SIGCONT) }
