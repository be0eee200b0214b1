package killtest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"thuky/data"
	"thuky/data/archive"
	"thuky/data/backup"
	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// attachStick sets a temporary folder as the second backup location, to which
// the program copies the running meeting.
func (c *countFixture) attachStick() {
	c.t.Helper()
	c.stick = c.t.TempDir()
	store, err := data.Open(c.db)
	must(c.t, err)
	must(c.t, store.SaveSetting(backup.SecondLocation, []byte(c.stick)))
	must(c.t, backup.NewKeeper(store).Backup(backup.Placing))
	must(c.t, store.Close())
}

// checkStickCopy returns the meeting on the stick, or nil if there is none yet.
// It checks that the copy is valid and is a prefix of the record in the
// database.
func (c *countFixture) checkStickCopy() *meeting.Meeting {
	c.t.Helper()
	files, err := filepath.Glob(filepath.Join(c.stick, "*.thuky"))
	must(c.t, err)
	if len(files) == 0 {
		return nil
	}
	copied, err := archive.ReadFile(files[0])
	must(c.t, err)
	_, err = archive.Verify(demo.ID, copied.Events)
	must(c.t, err)
	m, err := meeting.Fold(copied.Events)
	must(c.t, err)
	if trail := c.savedMeeting().Trail(); len(files) > 1 || m.Head().Hash != trail[m.Head().Seq-1].Event.Hash {
		c.t.Fatalf("%q: event %d on the stick differs from the database", files, m.Head().Seq)
	}
	return m
}

// A laptop dies in the middle of the count. On a second laptop with nothing
// installed, starting the program from the stick and pressing Enter resumes at
// the next ballot paper. Back on the first laptop, opening the file on the
// stick imports the papers counted since.
func TestStick_AnotherLaptopResumesCount(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	first, second := t.TempDir(), t.TempDir()
	dbPath := func(home string) string { return filepath.Join(home, "thuky", "thuky.db") }
	must(t, os.Mkdir(filepath.Dir(dbPath(first)), 0o700))
	c := &countFixture{t: t, program: testBinary(t), db: dbPath(first)}
	c.prepareDatabase()
	c.attachStick()
	startLaptop := func(home string, command ...string) *terminal {
		return startOnTerminal(t, "env", append([]string{"XDG_DATA_HOME=" + home}, command...)...)
	}
	enterPapers := func(x *terminal, from, to int) {
		x.await("the paper in hand", func(screen string) bool {
			return c.showsBallotPaper(screen) && c.readPosition(screen) == position{papers: from}
		})
		x.press(strings.Join(pile[from:to], "\r") + "\r")
		x.await("the next paper", func(screen string) bool { return c.readPosition(screen) == position{papers: to} })
		for shown := time.Now(); len(c.checkStickCopy().OpenRounds()[0].Papers) < to; time.Sleep(time.Millisecond) {
			if time.Since(shown) > timeout {
				t.Fatal("the stick does not have what is shown")
			}
		}
	}
	x := startLaptop(first, c.program)
	x.awaitText(c.title)
	x.press("5\r\r")
	enterPapers(x, 0, 3)
	x.kill()

	files, err := filepath.Glob(filepath.Join(c.stick, "*.thuky"))
	must(t, err)
	takeOver := func(last, home string, command ...string) *terminal {
		x := startLaptop(home, command...)
		x.awaitText(last)
		time.Sleep(300 * time.Millisecond) // a dialog ignores keys just after it opens
		x.press("\r")
		x.awaitText("▶")
		return x
	}
	c.db = dbPath(second)
	programOnStick := filepath.Join(c.stick, "thuky.exe")
	must(t, os.Link(c.program, programOnStick))
	x = takeOver("phiếu 3: "+c.title, second, programOnStick)
	enterPapers(x, 3, 6)
	x.press("\x11")
	x.awaitText(text.QuitQuestion[lang.Vietnamese])
	x.kill()

	c.db = dbPath(first)
	takeOver("phiếu 6: "+c.title, first, c.program, files[0]).kill()
	if n := len(c.verifiedRound().Papers); n != 6 {
		t.Errorf("%d papers came back", n)
	}
}
