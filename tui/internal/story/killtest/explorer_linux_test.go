package killtest

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/fixture"
)

// buildDoubleClickProgram builds a thuky that behaves as if Explorer had
// started it, and returns its path. A build overlay adds a file that replaces
// startedByDoubleClick.
func buildDoubleClickProgram(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	source, overlay := filepath.Join(dir, "doubleclick.go"), filepath.Join(dir, "overlay.json")
	const code = "package command\n\nfunc init() { startedByDoubleClick = func() bool { return true } }\n"
	must(t, os.WriteFile(source, []byte(code), 0o600))
	added, err := filepath.Abs("../../../command/doubleclick.go")
	must(t, err)
	replace, err := json.Marshal(map[string]map[string]string{"Replace": {added: source}})
	must(t, err)
	must(t, os.WriteFile(overlay, replace, 0o600))
	program := filepath.Join(dir, "thuky")
	build := exec.Command("go", "build", "-overlay", overlay, "-o", program, "thuky")
	build.Env = fixture.GoEnviron(t)
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return program
}

// The first double click opens the program, and the second opens the room view.
// An error stays visible until the user presses Enter. From a shell, a second
// start fails without waiting.
func TestDoubleClick_OpensProgramThenRoomView(t *testing.T) {
	fixture.Slow(t, "it builds a program of its own")
	t.Parallel()
	program, db := buildDoubleClickProgram(t), filepath.Join(t.TempDir(), "thuky.db")
	console := startOnTerminal(t, program, "--db", db, "demo", "--kind", conferenceKind)
	console.awaitText("Ổn định tổ chức")
	window := startOnTerminal(t, program, "--db", db)
	window.resize(100, 5) // too short for large letters
	window.awaitText("Cụm thi đua số 1")
	console.press("\r") // the first item
	console.awaitText("▶ 1")
	console.press("2\r\x01") // mark everyone present
	window.awaitText("13/13")
	window.press("\x11") // Ctrl+Q closes it
	wantExitStatus(t, window, 0)

	misused := startOnTerminal(t, program, "nope")
	misused.awaitText("Nhấn Enter để đóng cửa sổ này.")
	select {
	case <-misused.outputDone:
		t.Error("the window closes before it can be read")
	default:
	}
	misused.press("\r")
	wantExitStatus(t, misused, 2)

	fromShell := startOnTerminal(t, testBinary(t), "--db", db)
	fromShell.awaitText("đang được một phần mềm khác mở")
	wantExitStatus(t, fromShell, 4)
	if screen := fromShell.screen(); strings.Contains(screen, "Enter") {
		t.Errorf("a start from the shell waits for Enter:\n%s", screen)
	}
}

// wantExitStatus waits for the program to exit and checks its status.
func wantExitStatus(t *testing.T, x *terminal, status int) {
	t.Helper()
	waitForExit(t, x)
	if got := x.cmd.ProcessState.ExitCode(); got != status {
		t.Errorf("exit status %d, not %d:\n%s", got, status, x.screen())
	}
}
