//go:build !linux

package etcdtest

import "os/exec"

// start starts a server. One whose test is killed has to be ended by hand.
func start(server *exec.Cmd) error { return server.Start() }
