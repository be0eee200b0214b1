package killtest

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/fixture"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// doubleClicked is the program as Explorer starts it: one more file in it says so.
func doubleClicked(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	says, overlay := filepath.Join(dir, "says.go"), filepath.Join(dir, "overlay.json")
	must(t,
		os.WriteFile(says, []byte("package command\n\nfunc init() { byDoubleClick = func() bool { return true } }\n"),
			0o600))
	added, err := filepath.Abs("../../command/says.go")
	must(t, err)
	replace, err := json.Marshal(map[string]map[string]string{"Replace": {added: says}})
	must(t, err)
	must(t, os.WriteFile(overlay, replace, 0o600))
	program := filepath.Join(dir, "thuky")
	if out, err := exec.Command("go", "build", "-overlay", overlay, "-o", program, "thuky").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return program
}

// The first double click opens the program, the second the hall's window, and what goes wrong can be read before the window
// closes. On a command line the second start is an error, which waits for nobody.
func TestADoubleClickOpensTheProgram(t *testing.T) {
	if !*fixture.Long {
		t.Skip("it builds a program of its own: with -long")
	}
	t.Parallel()
	program, db := doubleClicked(t), filepath.Join(t.TempDir(), "thuky.db")
	console := start(t, program, "--db", db, "demo", "--kind", conference)
	console.awaitText("Ổn định tổ chức")
	window := start(t, program, "--db", db)
	window.resize(100, 5) // too low for letters of dots
	window.awaitText("Cụm thi đua số 1")
	console.press("\r") // the first item
	window.awaitText(text.RoomItem.In(lang.Vietnamese, "1", 13))
	window.press("\x11") // Ctrl+Q closes it
	ends(t, window, 0)

	wrong := start(t, program, "nope")
	wrong.awaitText("Nhấn Enter để đóng cửa sổ này.")
	select {
	case <-wrong.ended:
		t.Error("the window closes before it can be read")
	default:
	}
	wrong.press("\r")
	ends(t, wrong, 2)

	typed := start(t, self(t), "--db", db)
	typed.awaitText("đang được một chương trình khác mở")
	ends(t, typed, 4)
	if screen := typed.screen(); strings.Contains(screen, "Enter") {
		t.Errorf("the second start says:\n%s", screen)
	}
}

func ends(t *testing.T, x *terminal, status int) {
	t.Helper()
	waitEnded(t, x)
	if got := x.cmd.ProcessState.ExitCode(); got != status {
		t.Errorf("exit status %d, not %d:\n%s", got, status, x.screen())
	}
}
