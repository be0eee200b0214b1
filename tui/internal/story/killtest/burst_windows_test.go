package killtest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
	"unicode/utf16"
	"unsafe"

	"golang.org/x/sys/windows"
)

// A Vietnamese input method corrects a syllable with a burst of Backspaces and
// letters. A paste is a longer burst.
func TestConsole_BurstsOfKeysReachTheMinutes(t *testing.T) {
	exe := os.Getenv("THUKY_EXE")
	if exe == "" {
		t.Skip("needs Wine, and the path of thuky.exe in THUKY_EXE")
	}
	if os.Getenv(ownConsoleVariable) == "" {
		rerunInOwnConsole(t)
		return
	}
	t.Chdir(t.TempDir())
	t.Setenv("THUKY_LANG", "en")
	t.Setenv("THUKY_CONSOLE", "none") // a burst must count as typing, however quick it is
	c := startOnConsole(t, exec.Command(exe, "--db", "x.db"))
	c.waitForText("F1")        // it ends the frame, whose start Wine scrolls away
	c.press("\x0e")            // Ctrl+N
	c.waitForText("\x1b[?25h") // the editor shows the cursor
	want := slices.Concat(c.typeLines(), c.pasteLines())
	c.quit()

	got := slices.DeleteFunc(exportedLines(t, exe), func(line string) bool { return !strings.Contains(line, "việc") })
	if !slices.Equal(got, want) {
		strange := slices.DeleteFunc(slices.Clone(got), func(line string) bool { return slices.Contains(want, line) })
		t.Errorf("the minutes have %d lines, want %d; nobody typed %q", len(got), len(want), strange)
	}
}

const ownConsoleVariable = "THUKY_TEST_OWN_CONSOLE"

// rerunInOwnConsole runs the test t in a process that has a hidden console to itself.
func rerunInOwnConsole(t *testing.T) {
	t.Helper()
	cmd := exec.Command(os.Args[0], "-test.run", t.Name())
	cmd.Env = append(os.Environ(), ownConsoleVariable+"=1")
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: windows.CREATE_NO_WINDOW}
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
}

// exportedLines returns the lines of the draft minutes.
func exportedLines(t *testing.T, exe string) []string {
	t.Helper()
	out, err := exec.Command(exe, "--db", "x.db", "export", "--paper", "minutes-draft", "--format", "md").Output()
	if err != nil {
		t.Fatal(err)
	}
	minutes, err := os.ReadFile(filepath.Clean(strings.TrimSpace(string(out))))
	if err != nil {
		t.Fatal(err)
	}
	return strings.Split(string(minutes), "\n")
}

// A console types into a program that shares the console of the test.
type console struct {
	t       *testing.T
	in, out *os.File
	exited  chan struct{}
}

var (
	kernel32   = windows.NewLazySystemDLL("kernel32.dll")
	writeInput = kernel32.NewProc("WriteConsoleInputW")
	readOutput = kernel32.NewProc("ReadConsoleOutputCharacterW")
)

func startOnConsole(t *testing.T, cmd *exec.Cmd) *console {
	t.Helper()
	open := func(name string) *os.File {
		f, err := os.OpenFile(name, os.O_RDWR, 0)
		if err != nil {
			t.Fatal(err)
		}
		return f
	}
	c := &console{t: t, in: open("CONIN$"), out: open("CONOUT$"), exited: make(chan struct{})}
	cmd.Stdin, cmd.Stdout, cmd.Stderr = c.in, c.out, c.out
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		_ = cmd.Wait() // the minutes show whether it worked
		close(c.exited)
	}()
	t.Cleanup(func() {
		_ = cmd.Process.Kill() // it has usually quit
		<-c.exited
	})
	return c
}

// typeLines types 100 words as UniKey sends them, and returns the intended lines.
func (c *console) typeLines() (lines []string) {
	const words = 10
	for n := range 10 {
		for _, key := range fmt.Sprint(strings.Repeat("vie\bêc\b\bệc ", words), n, "\r") {
			c.press(string(key))
		}
		lines = append(lines, fmt.Sprint(strings.Repeat("việc ", words), n))
	}
	return lines
}

// pasteLines pastes more text than one read of the console takes, and returns its lines.
func (c *console) pasteLines() (lines []string) {
	for n := range 100 {
		lines = append(lines, fmt.Sprintf("Những việc đã được giao cho đơn vị thứ %d.", n))
	}
	for _, part := range []string{"\x1b[200~", strings.Join(lines, "\r"), "\x1b[201~"} {
		c.waitFor("the keys to be read", time.Millisecond, func() bool { // so that no read splits a marker
			var unread uint32
			return windows.GetNumberOfConsoleInputEvents(windows.Handle(c.in.Fd()), &unread) == nil && unread == 0
		})
		c.press(part)
	}
	return lines
}

// quit presses Ctrl+Q, and then Enter until the question accepts it.
func (c *console) quit() {
	c.press("\x11")
	c.waitFor("the program to quit", 500*time.Millisecond, func() bool {
		select {
		case <-c.exited:
			return true
		default:
			c.press("\r")
			return false
		}
	})
}

// keyRecord is the INPUT_RECORD of a key.
type keyRecord struct {
	eventType, _       uint16
	down               int32
	repeat, _, _, char uint16
	_                  uint32
}

// press adds keys to the console's input in one write.
func (c *console) press(keys string) {
	var records []keyRecord
	for _, char := range utf16.Encode([]rune(keys)) {
		records = append(records, keyRecord{eventType: windows.KEY_EVENT, down: 1, repeat: 1, char: char})
	}
	var n uint32
	ok, _, err := writeInput.Call(c.in.Fd(), uintptr(unsafe.Pointer(&records[0])), uintptr(len(records)),
		uintptr(unsafe.Pointer(&n)))
	if ok == 0 {
		c.t.Fatal(err)
	}
}

// screen returns the text of the console. Wine leaves escape sequences in it.
func (c *console) screen() string {
	cells := make([]uint16, 1<<15)
	var n uint32
	ok, _, err := readOutput.Call(c.out.Fd(), uintptr(unsafe.Pointer(&cells[0])), uintptr(len(cells)), 0,
		uintptr(unsafe.Pointer(&n)))
	if ok == 0 {
		c.t.Fatal(err)
	}
	return strings.Join(strings.Fields(string(utf16.Decode(cells[:n]))), " ")
}

func (c *console) waitForText(text string) {
	c.waitFor(text, 20*time.Millisecond, func() bool { return strings.Contains(c.screen(), text) })
}

// waitFor calls done at the given interval until it returns true.
func (c *console) waitFor(goal string, interval time.Duration, done func() bool) {
	ticks, timeout := time.Tick(interval), time.After(2*time.Minute)
	for !done() {
		select {
		case <-ticks:
		case <-timeout:
			c.t.Fatalf("gave up waiting for %s; the console has %q", goal, c.screen())
		}
	}
}
