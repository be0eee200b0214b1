package walktest_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/widget/dialog"
)

// interruptedScenarios returns meetings in which the secretary is in the middle of something.
func interruptedScenarios() []scenario {
	board := standardMeeting("board", 4)
	return []scenario{
		{name: "sentence", lang: lang.English, events: board, keys: []string{"Quotes were sought", "left", "left"}},
		{name: "motion", lang: lang.English, events: board, keys: []string{"f5", "That we buy"}},
		{name: "people", lang: lang.English, events: board, keys: []string{story.Show(ui.AttendanceScreen), "down"}},
		{name: "nominee", lang: lang.English, events: storytest.OpenNominations(2), keys: []string{"f4", "than"}},
		{name: "paper", lang: lang.English, events: story.Counting(5, 5, 3, "aa-"), keys: []string{"f4", "1"}},
		{
			name: "roll-call", lang: lang.English, events: storytest.OpenMotionBy(meeting.RollCallVote),
			keys: []string{"f4", "f4", "enter"},
		},
	}
}

// A position is where the secretary is, and what she has not finished typing.
type position struct {
	screen   int
	inEditor bool
	dialogs  int
	input    string
}

func (w *walker) position() position {
	p := position{
		screen: w.controls().Screen(), inEditor: w.controls().IsInEditor(), dialogs: len(w.controls().Dialogs()),
	}
	if picker, ok := w.dialog().(*dialog.Pick); ok {
		p.input = picker.FilterText()
	} else if form := dialog.FormIn(w.dialog()); form != nil {
		p.input = form.AllText()
	}
	return p
}

// progress summarises how far the meeting has come.
func (w *walker) progress() string {
	m := w.meeting()
	return fmt.Sprint(m.Phase(), ui.OrZero(m.RunningItem()).ID, len(m.OpenRounds()), len(m.Rounds), m.Speaking() != nil)
}

// answersGiven returns the number of ballot papers and answers in all votes.
func (w *walker) answersGiven() (n int) {
	for _, r := range w.meeting().Rounds {
		n += len(r.Papers) + len(r.Votes)
	}
	return n
}

// checkCancelling chooses the named command, and leaves its dialogs with Esc. It does nothing more if the
// command asks nothing.
func (w *walker) checkCancelling(name string) {
	w.press("f2", "esc") // the menu saves her text, and clears any message
	before, own, count := w.position(), w.dialog(), len(w.events())
	pane, cursor := w.MainPane(), w.View().Cursor

	w.chooseFromMenu(name)
	if w.Ended() || w.dialog() == nil || w.dialog() == own || len(w.events()) != count {
		return
	}
	for n := 0; w.dialog() != nil && w.dialog() != own && n < 4; n++ {
		w.press("esc")
	}
	if len(w.events()) != count { // Esc has saved a note
		return
	}

	now := w.View().Cursor
	isSameCursor := (now == nil) == (cursor == nil) && (now == nil || now.Position == cursor.Position)
	if w.position() != before || w.dialog() != own || w.MainPane() != pane || !isSameCursor {
		w.report("cancelling "+general(name)+" loses the place in "+w.route.name,
			pane+"\n"+w.Framed())
	}
}

// checkFinishing gives the named command with the default answers, and then presses Enter once more.
func (w *walker) checkFinishing(name string) {
	w.press("f2", "esc")
	before, own, count := w.position(), w.dialog(), len(w.events())
	progress, step := w.progress(), w.controls().NextStep()

	w.chooseFromMenu(name)
	isAsking := func() bool { return !w.Ended() && w.dialog() != nil && w.dialog() != own }
	for n := 0; isAsking() && len(w.events()) == count && n < 5; n++ {
		w.answerOnce(w.dialog(), true)
	}
	for n := 0; isAsking() && w.position() != before && n < 4; n++ { // the command reports, or asks for more
		w.press("esc")
	}

	isRecorded := !w.Ended() && len(w.events()) > count && len(w.MeetingIDs()) == 1
	if !isRecorded || w.progress() != progress || w.controls().NextStep() != step {
		return
	}
	if now := w.position(); now != before {
		w.report(general(name)+" loses the place in "+w.route.name,
			fmt.Sprintf("%+v, not %+v\n%s", now, before, w.Framed()))
	}

	answers := w.answersGiven()
	w.press("enter")
	if w.answersGiven() > answers {
		w.report("Enter after "+general(name)+" casts a vote in "+w.route.name, w.Framed())
	}
}

func TestCommands_ReturnToInterruptedWork(t *testing.T) {
	s := newSurvey(t)
	for i, sc := range interruptedScenarios() {
		var names []string
		walk(t, route{scenario: sc}, func(w *walker) { names = story.CommandNames(w.EnabledCommands()) })
		slices.Sort(names)
		names = slices.Compact(names)
		random := rand.New(rand.NewPCG(uint64(i), 5))
		random.Shuffle(len(names), func(a, b int) { names[a], names[b] = names[b], names[a] })

		for _, name := range names[:min(len(names), int(story.Repeats(20, uint64(len(names)))))] {
			s.walk(route{scenario: sc}, func(w *walker) { w.doing = name; w.checkCancelling(name) })
			s.walk(route{scenario: sc}, func(w *walker) { w.doing = name; w.checkFinishing(name) })
		}
	}
}
