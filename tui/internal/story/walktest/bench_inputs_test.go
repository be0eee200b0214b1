package walktest_test

import (
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/name"
	"thuky/tui/internal/screen/ui"
)

// A longInput is a task whose cost depends on what is typed, so that a generic answer does not time it.
// Its text grows with the meeting.
type longInput struct {
	name   string
	states []string // those of meetingStates in which it is possible
	screen int
	give   func(*timedWalker, *generator)
}

var editableStates = []string{"running", "counting", "closed"}

var longInputs = []longInput{
	{"(replace a common word)", editableStates, ui.MinutesScreen, func(w *timedWalker, g *generator) {
		w.replaceAll(g.commonWord, "xyz")
	}},
	{"(replace a common name)", editableStates, ui.MinutesScreen, func(w *timedWalker, g *generator) {
		w.replaceAll(g.commonName(), "Xyz")
	}},
	{"(replace a name with another)", editableStates, ui.MinutesScreen, func(w *timedWalker, g *generator) {
		w.replaceAll(g.commonName(), g.otherCommonName())
	}},
	{"(replace a term)", editableStates, ui.MinutesScreen, func(w *timedWalker, g *generator) {
		w.replaceAll(g.term, "Forum")
	}},
	{"(paste a report)", append(editableStates, "mirrored"), ui.MinutesScreen, func(w *timedWalker, g *generator) {
		w.write("An ")
		w.pasteLines(g.size.words/200, func(int) string { return g.paragraph() })
	}},
	{"(paste an agenda)", []string{"planned"}, ui.AgendaScreen, func(w *timedWalker, g *generator) {
		w.pasteLines(g.size.items*4, func(i int) string {
			return fmt.Sprintf("%d. %s (%s)", i+1, name.Capitalise(g.phrase(6)), g.anyMember().Name)
		})
		w.moveInDialog()
	}},
	{"(paste members)", []string{"planned"}, ui.AttendanceScreen, func(w *timedWalker, g *generator) {
		w.write("+")
		w.pasteLines(g.size.members, func(i int) string {
			return fmt.Sprintf("%d\t%s Xyz\t%s", i+1, g.setup.Units[i].Name, name.Capitalise(g.phrase(4)))
		})
		w.moveInDialog()
	}},
	{"(type a full paper)", []string{"counting", "mirrored"}, ui.VoteScreen, func(w *timedWalker, g *generator) {
		events := len(w.events())
		for i := range g.size.seats() {
			w.write(fmt.Sprint(i+1, " "))
		}
		w.press("enter")
		if len(w.events()) == events {
			w.stop("the ballot paper is not recorded")
		}
	}},
}

// moveInDialog moves the cursor of the dialog that a long input must have opened.
func (w *timedWalker) moveInDialog() {
	if w.dialog() == nil {
		w.stop(w.doing + " opens no dialog")
	}
	w.press("down", "down", "up")
}

// replaceAll opens the preview of Replace all, and moves in it.
func (w *timedWalker) replaceAll(old, with string) {
	w.press("ctrl+f")
	w.write(old)
	w.press("ctrl+r")
	w.write(with)
	w.press("ctrl+a")
	w.moveInDialog()
}

// pasteLines pastes n lines, which the given function makes.
func (w *timedWalker) pasteLines(n int, line func(i int) string) {
	lines := make([]string, n)
	for i := range lines {
		lines[i] = line(i)
	}
	w.send(tea.PasteMsg{Content: strings.Join(lines, "\n")})
}
