//go:build !linux

package etcdtest

import "os/exec"

// startProcess starts a server. If the test is killed, the server must be
// stopped by hand.
func startProcess(server *exec.Cmd) error { return server.Start() }
