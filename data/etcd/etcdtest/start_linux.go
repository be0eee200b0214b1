package etcdtest

import (
	"os/exec"
	"runtime"
	"syscall"
)

// startRequests carries the functions that start servers to one thread, which
// lives as long as the process. This is needed because Linux sends a child its
// Pdeathsig signal when the thread that started it exits. Without that signal,
// a server would outlive a killed test and keep its ports and inherited files.
var startRequests = make(chan func())

func init() {
	go func() {
		runtime.LockOSThread()
		for start := range startRequests {
			start()
		}
	}()
}

// startProcess starts a server that is killed when this process exits, for any
// reason.
func startProcess(server *exec.Cmd) error {
	server.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	done := make(chan error)
	startRequests <- func() { done <- server.Start() }
	return <-done
}
