package killtest

import (
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// The room view, in a second process, shows what the main program has saved. It
// keeps its picture while that program is down, and reconnects when it returns.
// After its own restart, it shows the same picture.
func TestRoomView_SurvivesRestartOfEitherProcess(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	program, db := testBinary(t), filepath.Join(t.TempDir(), "thuky.db")
	window := startOnTerminal(t, program, "--db", db, "room") // before there is anything to show
	window.resize(100, 5)                                     // too short for large letters
	window.awaitText(text.RoomDisconnected[lang.Vietnamese])
	console := startOnTerminal(t, program, "--db", db, "demo", "--kind", conferenceKind)
	console.awaitText("Ổn định tổ chức")
	window.awaitText("Cụm thi đua số 1")
	console.press("\r") // the first item
	console.awaitText("▶ 1")
	console.press("2\r\x01") // mark everyone present
	window.awaitText("13/13")

	console.kill()
	time.Sleep(300 * time.Millisecond) // longer than it takes the window to notice
	if screen := window.screen(); !strings.Contains(screen, "13/13") {
		t.Fatalf("the room view lost its picture when the program died:\n%s", screen)
	}
	console = startOnTerminal(t, program, "--db", db, "demo", "--kind", conferenceKind)
	console.awaitText(text.RoomSees.In(lang.Vietnamese, text.SceneRoll[lang.Vietnamese]))
	console.press("1\r\x1b[B\r") // the next item
	window.awaitText("Tuyên bố lý do")

	window.kill()
	window = startOnTerminal(t, program, "--db", db, "room", "2020")
	window.resize(100, 5) // too short for large letters
	window.awaitText("Tuyên bố lý do")
	window.press("\x11") // Ctrl+Q closes it
	waitForExit(t, window)
}

// The window closes, or the connection drops, while the user types a note. The
// program must exit cleanly, and resume the note on a new terminal.
func TestHangUp_LosesNothing(t *testing.T) {
	t.Parallel()
	program, db := testBinary(t), filepath.Join(t.TempDir(), "thuky.db")
	x := startOnTerminal(t, program, "--db", db, "demo", "--kind", conferenceKind)
	x.awaitText("Ổn định tổ chức")
	x.press("\r")
	x.awaitText(text.ProjectorAsk[lang.Vietnamese])
	x.press("khong co\r")
	x.awaitText("▶ 1 · Ổn định")
	x.press("2\r\x01")
	x.awaitText("13/13")
	x.press("1\r ")
	x.awaitText("Ctrl+D")
	x.press("Đại biểu đến đủ")
	x.awaitText("Đại biểu đến đủ")
	x.hangUp()
	waitForExit(t, x)
	if code := x.cmd.ProcessState.ExitCode(); code != 0 {
		t.Errorf("it ended with status %d", code)
	}
	store, err := data.Open(db) // the program has released it
	must(t, err)
	events, err := store.Events(demo.ID)
	must(t, err)
	m, err := meeting.Fold(events)
	must(t, err)
	must(t, store.Close())
	if m.Present() != 13 {
		t.Errorf("%d members are present, want 13", m.Present())
	}
	x = startOnTerminal(t, program, "--db", db, "demo", "--kind", conferenceKind)
	x.awaitText("Ổn định tổ chức")
	x.awaitText("khôi phục")
	x.awaitText("Đại biểu đến đủ")
}

// The program can find that its terminal is gone before the signal says so. Here
// the terminal sends no signal, so that the program always does.
func TestLostTerminal_IsNoErrorBeforeSignal(t *testing.T) {
	t.Parallel()
	program, db := testBinary(t), filepath.Join(t.TempDir(), "thuky.db")
	x := startInSession(t, &syscall.SysProcAttr{Setsid: true}, program, "--db", db, "demo", "--kind", conferenceKind)
	x.awaitText("Ổn định tổ chức")
	x.hangUp()
	<-x.outputDone
	_ = x.cmd.Process.Signal(syscall.SIGTERM) // it may have exited already
	waitForExit(t, x)
	if code := x.cmd.ProcessState.ExitCode(); code != 0 {
		t.Errorf("it ended with status %d", code)
	}
}

// After a burst of size changes, the screen must be drawn for the last size.
func TestResize_DrawsLastOfManySizes(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	program, db := testBinary(t), filepath.Join(t.TempDir(), "thuky.db")
	x := startOnTerminal(t, program, "--db", db, "demo", "--kind", conferenceKind)
	x.awaitText("Ổn định tổ chức")
	for i := range 300 {
		x.resize(20+i*7%200, 8+i*5%60)
	}
	x.resize(width, height)
	x.await("the last size", func(screen string) bool {
		return strings.Contains(screen, "Thông qua biên bản, bế mạc") && strings.Contains(screen, "F2 bảng lệnh")
	})
}

// waitForExit waits for the program to exit by itself.
func waitForExit(t *testing.T, x *terminal) {
	t.Helper()
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = x.cmd.Wait() // the caller checks the exit status
	}()
	select {
	case <-done:
	case <-time.After(timeout):
		t.Fatalf("the program did not exit:\n%s", x.screen())
	}
}
