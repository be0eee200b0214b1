package walktest_test

import (
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
)

// A longInput is a task whose cost depends on what is typed, so that a generic answer does not time it.
// What it types grows with the meeting.
type longInput struct {
	name   string
	screen int
	give   func(*timedWalker, *generator)
}

var longInputs = []longInput{
	{"(replace a common word)", ui.MinutesScreen, func(w *timedWalker, g *generator) {
		w.replaceAll(g.commonWord, "xyz")
	}},
	{"(replace a common name)", ui.MinutesScreen, func(w *timedWalker, g *generator) {
		w.replaceAll(strings.Fields(g.setup.Units[0].Name)[0], "Xyz")
	}},
	{"(replace a term)", ui.MinutesScreen, func(w *timedWalker, g *generator) {
		w.replaceAll(g.term, "Forum")
	}},
	{"(paste a report)", ui.MinutesScreen, func(w *timedWalker, g *generator) {
		w.write("An ")
		w.pasteLines(g.size.words/200, func(int) string { return g.paragraph() })
	}},
	{"(paste an agenda)", ui.AgendaScreen, func(w *timedWalker, g *generator) {
		w.pasteLines(g.size.items*4, func(i int) string {
			return fmt.Sprintf("%d. %s (%s)", i+1, name.Capitalise(g.phrase(6)), g.anyMember().Name)
		})
		w.press("down", "down", "up")
	}},
	{"(paste members)", ui.AttendanceScreen, func(w *timedWalker, g *generator) {
		w.write("+")
		if w.dialog() == nil { // in a running meeting, Enter ends the line
			w.press("enter")
		}
		if _, isForm := w.dialog().(*dialog.Form); isForm {
			w.pasteLines(g.size.members, func(i int) string { return g.setup.Units[i].Name + " Xyz" })
			w.press("down", "down", "up")
		}
	}},
	{"(type a full ballot paper)", ui.VoteScreen, func(w *timedWalker, g *generator) {
		for i := range g.size.seats() {
			w.write(fmt.Sprint(i+1, " "))
		}
		w.press("enter")
	}},
	{"(find)", ui.MinutesScreen, func(w *timedWalker, g *generator) {
		w.press("ctrl+f")
		w.write(g.commonWord)
		w.press("enter", "enter", "esc")
	}},
}

// replaceAll opens the preview of Replace all, and moves in it.
func (w *timedWalker) replaceAll(old, with string) {
	w.press("ctrl+f")
	w.write(old)
	w.press("ctrl+r")
	w.write(with)
	w.press("ctrl+a", "down", "up")
}

// pasteLines pastes n lines, which the given function makes.
func (w *timedWalker) pasteLines(n int, line func(i int) string) {
	lines := make([]string, n)
	for i := range lines {
		lines[i] = line(i)
	}
	w.send(tea.PasteMsg{Content: strings.Join(lines, "\n")})
}
