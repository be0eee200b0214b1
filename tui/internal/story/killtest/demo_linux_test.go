package killtest

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/demo"
	"thuky/data/fixture"
	"thuky/meeting/lang"
)

// conferenceKind is the value of --kind for the demo that these tests use.
var conferenceKind = demo.Kinds(lang.Vietnamese)[0]

// On a terminal, both demos are offered, starting with the one that suits the
// language. A demo in progress is resumed.
func TestDemo_OffersBothAndResumes(t *testing.T) {
	t.Parallel()
	const club = "Annual General Meeting 2026"
	program, db := testBinary(t), filepath.Join(t.TempDir(), "thuky.db")
	inOrder := func(language, first, second string) *terminal {
		x := startOnTerminal(t, program, "--db", db, "--lang", language, "demo")
		x.await("both demos", func(screen string) bool {
			_, rest, _ := strings.Cut(screen, "▸")
			selected, rest, _ := strings.Cut(rest, "\n")
			return strings.Contains(selected, first) && strings.Contains(rest, second)
		})
		return x
	}
	inOrder("vi", "Hội nghị tổng kết", club).kill()
	x := inOrder("en", club, "2020 Emulation Conference")
	x.press("\r")
	x.awaitText("Not yet opened") // the start screen already shows the agenda
	x.press("\r")                 // the first item
	x.awaitText("Is there a projector?")
	x.press("no pro\r")
	x.awaitText("F4  Mark all")
	x.kill()
	startOnTerminal(t, program, "--db", db, "--lang", "en", "demo").awaitText("▶ 1 · Attendance")
}

// The hint is for a person, so the test needs a terminal.
func TestExport_SaysHowToGetListOfDelegates(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	program, db := testBinary(t), filepath.Join(t.TempDir(), "thuky.db")
	must(t, exec.Command(program, "--db", db, "--lang", "vi", "demo", "--finished").Run())
	args := []string{"--db", db, "--lang", "en", "export", "--out", t.TempDir(), "--format", "md"}
	const hint = "add --paper delegates"
	x := startOnTerminal(t, program, args...)
	x.await("the hint", func(screen string) bool {
		return strings.Contains(strings.Join(strings.Fields(screen), ""), strings.ReplaceAll(hint, " ", ""))
	})
	x.kill()
	if out, err := exec.Command(program, args...).CombinedOutput(); err != nil || strings.Contains(string(out), hint) {
		t.Errorf("a script gets %v and\n%s", err, out)
	}
}
