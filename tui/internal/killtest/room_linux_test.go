package killtest

import (
	"path/filepath"
	"strings"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/demo"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// TestTheRoomSurvivesTheRestartOfEitherSide: a second process in a terminal of its own shows what the running program has
// saved, keeps its picture while that program is down, and finds it again; started anew itself it shows the same.
func TestTheRoomSurvivesTheRestartOfEitherSide(t *testing.T) {
	t.Parallel()
	program, db := self(t), filepath.Join(t.TempDir(), "thuky.db")
	window := start(t, program, "--db", db, "room") // before there is anything to show
	window.resize(100, 5)                           // too low for letters of dots
	window.awaitText(text.RoomDisconnected[lang.Vietnamese])
	console := start(t, program, "--db", db, "demo", "--kind", conference)
	console.awaitText("Ổn định tổ chức")
	window.awaitText("Cụm thi đua số 1")
	console.press("\r") // the first item
	window.awaitText(text.RoomItem.In(lang.Vietnamese, "1", 13))
	console.press("2\x01") // all are here
	window.awaitText("13 trên 13")

	console.kill()
	time.Sleep(300 * time.Millisecond) // longer than it takes the window to notice
	if screen := window.screen(); !strings.Contains(screen, "13 trên 13") {
		t.Fatalf("the picture is gone with the program:\n%s", screen)
	}
	console = start(t, program, "--db", db, "demo", "--kind", conference)
	console.awaitText(text.RoomSees.In(lang.Vietnamese, text.SceneRoll[lang.Vietnamese]))
	console.press("1\x1b[B\r") // the next item
	window.awaitText(text.RoomItem.In(lang.Vietnamese, "2", 13))

	window.kill()
	window = start(t, program, "--db", db, "room", "2020")
	window.resize(100, 5) // too low for letters of dots
	window.awaitText(text.RoomItem.In(lang.Vietnamese, "2", 13))
	window.press("\x11") // Ctrl+Q closes it
	waitEnded(t, window)
}

// TestATerminalThatGoesAwayLosesNothing: the window is closed, or the connection lost, in the middle of a paper. The
// program ends in order, and on a new terminal goes on from there.
func TestATerminalThatGoesAwayLosesNothing(t *testing.T) {
	t.Parallel()
	program, db := self(t), filepath.Join(t.TempDir(), "thuky.db")
	x := start(t, program, "--db", db, "demo", "--kind", conference)
	x.awaitText("Ổn định tổ chức")
	x.press("\r")
	x.awaitText(text.MirrorAsk[lang.Vietnamese])
	x.press("chi toi\r")
	x.awaitText("▶ 1 · Ổn định")
	x.press("2\x01")
	x.awaitText("13 trên 13")
	x.press("1 ")
	x.awaitText(text.NoteHint[lang.Vietnamese][:20])
	x.press("Đại biểu đến đủ")
	x.awaitText("Đại biểu đến đủ")
	x.hangUp()
	waitEnded(t, x)
	if code := x.cmd.ProcessState.ExitCode(); code != 0 {
		t.Errorf("it ended with status %d", code)
	}
	store, err := data.Open(db) // nobody holds it
	must(t, err)
	events, err := store.Events(demo.ID)
	must(t, err)
	m, err := meeting.Fold(events)
	must(t, err)
	must(t, store.Close())
	if m.Present() != 13 {
		t.Errorf("%d units are present", m.Present())
	}
	x = start(t, program, "--db", db, "demo", "--kind", conference)
	x.awaitText("Ổn định tổ chức")
	x.press("1 ")
	x.awaitText("Đại biểu đến đủ")
}

// TestManyResizesEndWellDrawn: a storm of new sizes, and then the picture of the last.
func TestManyResizesEndWellDrawn(t *testing.T) {
	t.Parallel()
	program, db := self(t), filepath.Join(t.TempDir(), "thuky.db")
	x := start(t, program, "--db", db, "demo", "--kind", conference)
	x.awaitText("Ổn định tổ chức")
	for i := range 300 {
		x.resize(20+i*7%200, 8+i*5%60)
	}
	x.resize(width, height)
	x.await("the last size", func(screen string) bool {
		return strings.Contains(screen, "Thông qua biên bản, bế mạc") && strings.Contains(screen, "F2 tìm lệnh")
	})
}

// waitEnded waits for a program to end by itself.
func waitEnded(t *testing.T, x *terminal) {
	t.Helper()
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = x.cmd.Wait() // how it ended is for the test to look at
	}()
	select {
	case <-done:
	case <-time.After(patience):
		t.Fatalf("it does not end:\n%s", x.screen())
	}
}
