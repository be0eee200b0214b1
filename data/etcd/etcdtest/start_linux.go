package etcdtest

import (
	"os/exec"
	"runtime"
	"syscall"
)

// startRequests passes server starts to one thread that lives as long as the
// process, because Linux sends Pdeathsig when the starting thread exits. A
// server that outlived a killed test would keep its ports and inherited files.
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
