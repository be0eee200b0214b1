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
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/text"
)

// plugIn has the count's database keep the running meeting on a stick.
func (c *count) plugIn() {
	c.t.Helper()
	c.stick = c.t.TempDir()
	store, err := data.Open(c.db)
	must(c.t, err)
	must(c.t, store.SaveSetting(backup.SecondPlace, []byte(c.stick)))
	must(c.t, backup.Keep(store).Backup(backup.Placing))
	must(c.t, store.Close())
}

// standby reads what the stick holds: whole, and the beginning of what is on the disk. It is nil where nothing was written yet.
func (c *count) standby() *meeting.Meeting {
	c.t.Helper()
	files, err := filepath.Glob(filepath.Join(c.stick, "*.thuky"))
	must(c.t, err)
	if len(files) == 0 {
		return nil
	}
	there, err := archive.ReadFile(files[0])
	must(c.t, err)
	_, err = archive.Verify(demo.ID, there.Events)
	must(c.t, err)
	m, err := meeting.Fold(there.Events)
	must(c.t, err)
	if trail := c.meeting().Trail(); len(files) > 1 || m.Head().Hash != trail[m.Head().Seq-1].Event.Hash {
		c.t.Fatalf("%q: event %d there is not that on the disk", files, m.Head().Seq)
	}
	return m
}

// A laptop dies in the middle of the count. Another one, with nothing installed, goes on at the next paper: the program is started from
// the stick, and Enter. When the first one is back, the file there brings what was counted since.
func TestTheNextLaptopGoesOn(t *testing.T) {
	t.Parallel()
	first, second := t.TempDir(), t.TempDir()
	at := func(home string) string { return filepath.Join(home, "thuky", "thuky.db") }
	must(t, os.Mkdir(filepath.Dir(at(first)), 0o700))
	c := &count{t: t, program: self(t), db: at(first)}
	c.prepare()
	c.plugIn()
	on := func(home string, command ...string) *terminal {
		return start(t, "env", append([]string{"XDG_DATA_HOME=" + home}, command...)...)
	}
	count := func(x *terminal, from, to int) {
		x.await("the paper in hand", func(screen string) bool {
			return c.draws(screen) && c.place(screen) == place{papers: from}
		})
		x.press(strings.Join(pile[from:to], "\r") + "\r")
		x.await("the next paper", func(screen string) bool { return c.place(screen) == place{papers: to} })
		for shown := time.Now(); len(c.standby().OpenRounds()[0].Papers) < to; time.Sleep(time.Millisecond) {
			if time.Since(shown) > 10*time.Second {
				t.Fatal("the stick does not have what is shown")
			}
		}
	}
	x := on(first, c.program)
	x.awaitText(c.title)
	x.press("5\r")
	count(x, 0, 3)
	x.kill()

	files, err := filepath.Glob(filepath.Join(c.stick, "*.thuky"))
	must(t, err)
	goOn := func(last, home string, command ...string) *terminal {
		x := on(home, command...)
		x.awaitText(last)
		time.Sleep(300 * time.Millisecond) // a question takes no key at once
		x.press("\r")
		x.awaitText("▶")
		return x
	}
	c.db = at(second)
	brought := filepath.Join(c.stick, "thuky.exe")
	must(t, os.Link(c.program, brought))
	x = goOn("phiếu 3: "+c.title, second, brought)
	count(x, 3, 6)
	x.press("\x11")
	x.awaitText(text.QuitQuestion[lang.Vietnamese])
	x.kill()

	c.db = at(first)
	goOn("phiếu 6: "+c.title, first, c.program, files[0]).kill()
	if n := len(c.opened().Papers); n != 6 {
		t.Errorf("%d papers came back", n)
	}
}
