package killtest

import (
	"path/filepath"
	"strings"
	"testing"

	"thuky/data/demo"
	"thuky/meeting/lang"
)

// conference is the kind of the demo with which these tests count.
var conference = demo.Kinds(lang.Vietnamese)[0]

// On a terminal both demos are offered, first the one that a speaker of the language knows. One that runs is gone on with.
func TestBothDemosAreOffered(t *testing.T) {
	t.Parallel()
	const club = "Annual General Meeting 2026"
	program, db := self(t), filepath.Join(t.TempDir(), "thuky.db")
	inOrder := func(language, first, second string) *terminal {
		x := start(t, program, "--db", db, "--lang", language, "demo")
		x.await("both demos", func(screen string) bool {
			_, rest, _ := strings.Cut(screen, "▸ "+first)
			return strings.Contains(rest, second)
		})
		return x
	}
	inOrder("vi", "Hội nghị tổng kết", club).kill()
	x := inOrder("en", club, "2020 Emulation Conference")
	x.press("\r")
	x.awaitText("Attendance and apologies")
	x.press("\r") // the first item
	x.awaitText("Does the room see this screen?")
	x.press("only\r")
	x.awaitText("Ctrl+Z")
	x.kill()
	start(t, program, "--db", db, "--lang", "en", "demo").awaitText("▶ 1 · Attendance")
}
