package killtest

import (
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"charm.land/cvt"
	"golang.org/x/sys/unix"

	"thuky/data/fixture"
)

const width, height = 120, 36

// timeout is how long a test waits for the program before it fails.
const timeout = fixture.Timeout

// A terminal is a process on a pseudo-terminal, with an emulator that renders
// its output.
type terminal struct {
	t   *testing.T
	cmd *exec.Cmd
	pty *os.File

	mu         sync.Mutex
	emulator   *cvt.Emulator
	lastOutput time.Time
	outputDone chan struct{}
}

// startOnTerminal runs a program on a new pseudo-terminal. The program is
// killed when the test ends, if it is still running.
func startOnTerminal(t *testing.T, name string, args ...string) *terminal {
	t.Helper()
	return startInSession(t, &syscall.SysProcAttr{Setsid: true, Setctty: true}, name, args...)
}

// startInSession is like startOnTerminal, but session decides whether the
// terminal sends signals to the program.
func startInSession(t *testing.T, session *syscall.SysProcAttr, name string, args ...string) *terminal {
	t.Helper()
	pty, tty := openPTY(t)
	cmd := exec.Command(name, args...)
	cmd.Env = append(os.Environ(), "THUKY_LANG=vi")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = tty, tty, tty
	cmd.SysProcAttr = session
	must(t, cmd.Start())
	must(t, tty.Close())
	x := &terminal{t: t, cmd: cmd, pty: pty, emulator: cvt.NewEmulator(width, height), outputDone: make(chan struct{})}
	go x.copyOutput()
	go x.copyReplies()
	t.Cleanup(x.kill)
	return x
}

func openPTY(t *testing.T) (pty, tty *os.File) {
	t.Helper()
	pty, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Skipf("there are no pseudo-terminals here: %v", err)
	}
	fd := int(pty.Fd())
	must(t, unix.IoctlSetPointerInt(fd, unix.TIOCSPTLCK, 0))
	n, err := unix.IoctlGetInt(fd, unix.TIOCGPTN)
	must(t, err)
	must(t, unix.IoctlSetWinsize(fd, unix.TIOCSWINSZ, &unix.Winsize{Row: height, Col: width}))
	tty, err = os.OpenFile("/dev/pts/"+strconv.Itoa(n), os.O_RDWR|unix.O_NOCTTY, 0)
	must(t, err)
	return pty, tty
}

// copyOutput feeds the program's output to the emulator until the program
// exits.
func (x *terminal) copyOutput() {
	defer close(x.outputDone)
	buf := make([]byte, 64<<10)
	for {
		n, err := x.pty.Read(buf)
		x.mu.Lock()
		_, _ = x.emulator.Write(buf[:n])
		x.lastOutput = time.Now()
		x.mu.Unlock()
		if err != nil {
			return
		}
	}
}

// copyReplies sends the emulator's answers to terminal queries back to the
// program.
func (x *terminal) copyReplies() {
	buf := make([]byte, 4096)
	for {
		n, err := x.emulator.Read(buf)
		if err != nil {
			return
		}
		_, _ = x.pty.Write(buf[:n]) // fails only if the program has exited
	}
}

func (x *terminal) screen() string {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.emulator.String()
}

// logScreenOnFailure logs the last screen when the test ends, if it has failed.
func (x *terminal) logScreenOnFailure() {
	x.t.Cleanup(func() {
		if x.t.Failed() {
			x.t.Logf("the last screen of process %d:\n%s", x.cmd.Process.Pid, x.screen())
		}
	})
}

// press sends keys to the program as raw bytes.
func (x *terminal) press(keys string) {
	x.t.Helper()
	_, err := x.pty.WriteString(keys)
	must(x.t, err)
}

// await returns the screen once ok accepts it and the output has paused. what
// describes the screen in the failure message.
func (x *terminal) await(what string, ok func(screen string) bool) string {
	x.t.Helper()
	for deadline := time.Now().Add(timeout); time.Now().Before(deadline); time.Sleep(2 * time.Millisecond) {
		x.mu.Lock()
		screen, quiet := x.emulator.String(), time.Since(x.lastOutput) > 30*time.Millisecond
		x.mu.Unlock()
		if quiet && ok(screen) {
			return screen
		}
	}
	x.t.Fatalf("timed out waiting for %s:\n%s", what, x.screen())
	return ""
}

// awaitText waits until the screen contains text.
func (x *terminal) awaitText(text string) {
	x.t.Helper()
	x.await(text, func(screen string) bool { return strings.Contains(screen, text) })
}

// kill stops the program with SIGKILL, which gives it no chance to clean up.
func (x *terminal) kill() {
	if x.cmd.ProcessState != nil {
		return
	}
	_ = x.cmd.Process.Signal(syscall.SIGKILL) // it may have exited already
	_ = x.cmd.Wait()                          // the error only reports the signal
	<-x.outputDone
	_ = x.pty.Close()
}

// hangUp closes the terminal, as a closed window or a lost connection does.
func (x *terminal) hangUp() { _ = x.pty.Close() }

// resize changes the terminal's size to w columns and h rows.
func (x *terminal) resize(w, h int) {
	x.t.Helper()
	x.mu.Lock()
	x.emulator.Resize(w, h)
	x.mu.Unlock()
	must(x.t, unix.IoctlSetWinsize(int(x.pty.Fd()), unix.TIOCSWINSZ, &unix.Winsize{Row: uint16(h), Col: uint16(w)}))
}
