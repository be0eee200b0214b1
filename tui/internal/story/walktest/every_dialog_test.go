package walktest_test

import (
	"fmt"
	"slices"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/widget/dialog"
)

// A tour collects the shortest way to each dialog that it reaches.
type tour struct {
	t       *testing.T
	sites   []site
	labels  map[string]string // see findLabels
	visits  []visit
	isTried map[string]bool // by the label of a command
	reached map[site]bool
}

// explore takes the next steps of sc, and gives each command that no earlier scenario had. It then
// takes each way out of every new dialog.
func (to *tour) explore(sc scenario) {
	known := len(to.visits)
	var moves []move
	to.walk(sc, func(w *walker) {
		w.watchForDialog("")()
		w.answerDialogs()
		for range seeded.SampleSize(sc.steps) {
			w.give(move{command: nextStepKey})
		}
	})
	walk(to.t, route{scenario: sc}, func(w *walker) { moves = to.newMoves(w) })

	for _, m := range seeded.Sample(moves) {
		to.walk(sc, func(w *walker) {
			w.aim(m)
			w.chooseFromMenu(m.command)
			if picker, ok := w.dialog().(*dialog.Pick); ok && w.asksForRow(picker) {
				w.pick(picker)
			}
		})
	}
	for i := known; i < len(to.visits) && seeded.Exhaustive(); i++ {
		to.branch(to.visits[i])
	}
}

// newMoves returns the commands of w that have not been tried, and marks them as tried. If the keys of
// its scenario lead somewhere, it looks only there.
func (to *tour) newMoves(w *walker) (moves []move) {
	for tab := range seeded.SampleSize(ui.ChecklistScreen + 1) {
		if tab > 0 && len(w.route.keys) > 0 {
			break
		}
		w.aim(move{tab: tab})
		for _, e := range w.EnabledCommands() {
			if !to.isTried[e.Label] {
				to.isTried[e.Label], moves = true, append(moves, move{tab: tab, command: e.Label})
			}
		}
	}
	return moves
}

// branch answers the dialog of v, and returns to it for each of its exits. It gives up once several
// have led to nothing new, as the rows of a list of people do.
func (to *tour) branch(v visit) {
	const mostInVain = 4
	leave := func(do func(*walker)) (isNew bool) {
		known := len(to.visits)
		to.walk(v.scenario, func(w *walker) {
			v.follow(w)
			do(w)
		})
		return len(to.visits) > known
	}

	leave(func(w *walker) { w.answerOnce(w.dialog(), true) })
	inVain := 0
	for _, keys := range v.exits {
		inVain++
		if leave(func(w *walker) { w.press(keys...) }) {
			inVain = 0
		}
		if inVain == mostInVain {
			return
		}
	}
}

// exitsOf returns the keys for each command of d, and for each of its rows but the first.
func exitsOf(d dialog.Dialog) (exits [][]string) {
	picker, isPicker := d.(*dialog.Pick)
	if isPicker && picker.IsMenu() {
		return nil
	}

	_, keys := d.Keys()
	for _, k := range keys {
		switch {
		case isPicker && k.Name == "tab":
			exits = append(exits, []string{"down", "tab"})
		case len(k.Name) == 1:
			exits = append(exits, []string{k.Name, "enter"})
		case k.Press().Code != 0 && !slices.Contains([]string{"enter", "esc", "ctrl+s", dialog.YesKey}, k.Name):
			exits = append(exits, []string{k.Name})
		}
	}

	for row := 1; isPicker && row < len(picker.Listed()); row++ {
		exits = append(exits, append(slices.Repeat([]string{"down"}, max(0, row-picker.SelectedRow())), "enter"))
	}
	return exits
}

// walk keeps the dialogs of a walk. Other tests report its faults.
func (to *tour) walk(sc scenario, then func(*walker)) {
	w := walk(to.t, route{scenario: sc}, func(w *walker) {
		w.notesVisits = true
		then(w)
	})

	for _, v := range w.visits {
		to.keep(v)
	}
}

// keep adds v to the tour if it has a new dialog or a new field. It also keeps a shorter way to a known one.
func (to *tour) keep(v visit) {
	for _, s := range v.source.sitesAmong(to.sites) {
		to.reached[s] = true
		v.name = fmt.Sprintf("%s:%d step=%t form=%t", s.name, s.first, v.step != "", v.isForm)
	}
	if !v.isInMeeting && v.isForm { // each type of meeting has its own fields
		v.name += " " + v.scenario.name
	}

	isNamed := func(known visit) bool { return known.name == v.name }
	isSame := func(known visit) bool { return isNamed(known) && slices.Equal(known.labels, v.labels) }
	switch at := slices.IndexFunc(to.visits, isSame); {
	case !slices.ContainsFunc(to.visits, isNamed), !v.isFilled && to.hasNewField(v):
		to.visits = append(to.visits, v)
	case at >= 0 && !v.isFilled && len(v.inputs) < len(to.visits[at].inputs):
		to.visits[at] = v
	}
}

// hasNewField reports whether v has a field that no earlier visit to its dialog had. A field that is
// named after a candidate or a member does not count.
func (to *tour) hasNewField(v visit) bool {
	return slices.ContainsFunc(v.labels, func(label lang.Text) bool {
		english := label[lang.English]
		isName := english == label[lang.Vietnamese] && to.labels[english] == ""
		isKnown := func(known visit) bool { return known.name == v.name && known.hasField(english) }
		return !isName && !slices.ContainsFunc(to.visits, isKnown)
	})
}

// checkReach fails for each dialog or field that the tour has missed.
func (to *tour) checkReach(t *testing.T) {
	t.Logf("%d dialogs, from %d of %d places in the source", len(to.visits), len(to.reached), len(to.sites))
	for _, s := range to.sites {
		if !to.reached[s] {
			t.Errorf("no walk reaches the dialog of %s (%s:%d); add it to errands", s.name, s.file, s.first)
		}
	}

	for english, place := range to.labels {
		if !slices.ContainsFunc(to.visits, func(v visit) bool { return v.hasField(english) }) {
			t.Errorf("no walk reaches the field %q (%s); add it to errands", english, place)
		}
	}
}

// At each field, row and cell of each dialog:
//
//  1. Enter does what the screen offers. It may still point at an empty or faulty field, or find nothing changed.
//  2. Enter and the arrows change no value, and Enter passes no field.
//  3. A line that starts with a figure stays in a field for figures.
//  4. The dialog accepts what it proposes, and values as the documents print them.
//  5. Text, motions and elections go under the item that the screen names.
//  6. A draft belongs to its item, and a restart brings it back or says that it could not.
func TestEveryDialog_DoesWhatItShows(t *testing.T) {
	useIdleEditor(t)
	to := &tour{t: t, isTried: map[string]bool{}, reached: map[site]bool{}}
	scenarios := tourScenarios(t)[:1]
	if seeded.Exhaustive() {
		files := readSource(t)
		scenarios, to.sites, to.labels = chosenAmong(tourScenarios(t)), findSites(files), findLabels(files)
	}

	for _, sc := range scenarios {
		to.explore(sc)
	}
	if seeded.Exhaustive() {
		for _, sc := range chosenAmong(errands(t)) {
			t.Run("to "+sc.name, func(t *testing.T) { to.runErrand(t, sc) })
		}
	}
	if len(to.visits) == 0 {
		t.Fatal("the walks reach no dialog")
	}
	if seeded.Exhaustive() && *only == "" {
		t.Run("reach", to.checkReach)
	}

	for _, v := range seeded.Sample(to.visits) {
		t.Run(v.name, v.checkPromises)
	}
}
