package walktest_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/meeting/lang"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

// A visit is a moment of a walk at which a dialog is open.
type visit struct {
	scenario
	name   string               // distinguishes dialogs by their titles and buttons
	inputs []func(*story.Story) // everything that led to the moment
	source source
	step   string // the label of F4, if that key has just opened the dialog and recorded nothing

	labels      []lang.Text // see [dialog.Labels]
	exits       [][]string  // see exitsOf
	isForm      bool
	isFilled    bool // the walk has given generic answers in the dialog
	isInMeeting bool // false on the start screen
}

// again returns a new story that has reached v.
func (v visit) again(t *testing.T) *story.Story {
	s := v.open(t)
	for _, input := range v.inputs {
		input(s)
	}
	s.Pause(keyInterval)
	return s
}

// follow replays the inputs of v in w, which has just started from the scenario of v.
func (v visit) follow(w *walker) {
	for _, input := range v.inputs {
		w.input(input)
	}
}

// input gives the story an input, and keeps it for [visit.again].
func (w *walker) input(do func(*story.Story)) {
	w.inputs = append(w.inputs, do)
	do(w.Story)
}

// watchForDialog returns a function that notes a visit if a dialog is open after the given key.
func (w *walker) watchForDialog(key string) func() {
	if !w.notesVisits || w.Ended() {
		return func() {}
	}

	step, recorded := "", len(w.events())
	if key == "f4" && w.dialog() == nil {
		step = w.controls().NextStep()
	}

	return func() {
		if w.Ended() || w.dialog() == nil || w.showsCurtain() {
			return
		}
		review := w.controls().Frame().T(text.CorrectingReview.Label)
		hasCorrected := step != review && w.controls().NextStep() == review // a correction is recorded later
		if len(w.events()) != recorded || hasCorrected {
			step = ""
		}
		typed := dialog.Describe(w.dialog()).Typed
		name := fmt.Sprintf("%s step=%t mirrored=%t", w.nameOfDialog(), step != "", w.route.mirrored)
		w.visits = append(w.visits, visit{
			scenario: w.route.scenario, name: name, inputs: slices.Clip(w.inputs), source: sourceOf(w.dialog()),
			exits: exitsOf(w.dialog()), step: step, isForm: dialog.FormIn(w.dialog()) != nil,
			labels: dialog.Labels(w.dialog()), isFilled: typed != "", isInMeeting: w.controls().NextStep() != "",
		})
	}
}

// hasField reports whether the dialog of v has a field with the given English label.
func (v visit) hasField(english string) bool {
	return slices.ContainsFunc(v.labels, func(label lang.Text) bool { return label[lang.English] == english })
}

// nameOfDialog returns the title of the open dialog, without names and numbers, and its buttons.
func (w *walker) nameOfDialog() string {
	f := w.controls().Frame()
	name := fmt.Sprintf("%T %s", w.dialog(), general(dialog.ControlStripFor(w.dialog(), f).Title))
	for _, b := range w.controls().Buttons() {
		name += " " + b.Name + "=" + general(f.T(b.Description))
	}
	return strings.TrimPrefix(name, "*")
}

// visitsFrom returns the visits of a walk that gives some seeded commands, and then closes the meeting.
func visitsFrom(t *testing.T, sc scenario, seed uint64) []visit {
	random := rand.New(rand.NewPCG(seed, 4))
	return walk(t, route{scenario: sc}, func(w *walker) {
		w.notesVisits = true
		for range seeded.SampleSize(4) {
			m := move{tab: random.IntN(7)}
			w.aim(m)
			names := w.commands()
			m.command = names[random.IntN(len(names))]
			w.give(m)
		}
		w.finish()
	}).visits
}

func TestDialogs_AnswerKeysAlike(t *testing.T) {
	var visits []visit
	isKnown, all := map[string]bool{}, chosenScenarios()
	const stride = 7 // spreads a few walks over the meetings and both views
	for seed := range story.Repeats(8, 4*uint64(len(all))) {
		for _, v := range visitsFrom(t, all[seed*stride%uint64(len(all))], seed) {
			if !isKnown[v.name] && v.isInMeeting {
				isKnown[v.name], visits = true, append(visits, v)
			}
		}
	}
	if len(visits) == 0 {
		t.Fatal("the walks reach no dialog")
	}

	t.Logf("%d dialogs", len(visits))
	for _, v := range seeded.Sample(visits) {
		t.Run(v.scenario.name+" "+v.name, func(t *testing.T) {
			v.checkButtons(t)
			v.checkEnter(t)
			v.checkAcceptingKeys(t)
			v.checkNextStep(t)
			v.checkSentence(t)
		})
	}
}
