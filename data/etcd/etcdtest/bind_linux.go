package etcdtest

import (
	"os/exec"
	"runtime"
	"syscall"
)

// begun are servers to start. The system ends them with the thread that started them, so one thread starts all, and lives as long as the
// tests: a server that outlives a test that was killed would hold its ports and whatever else it was handed.
var begun = make(chan func())

func init() {
	go func() {
		runtime.LockOSThread()
		for start := range begun {
			start()
		}
	}()
}

// start starts a server that ends with this process, however that ends.
func start(server *exec.Cmd) error {
	server.SysProcAttr = &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
	done := make(chan error)
	begun <- func() { done <- server.Start() }
	return <-done
}
