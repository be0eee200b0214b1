package walktest_test

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"maps"
	"path"
	"regexp"
	"runtime"
	"runtime/debug"
	"runtime/pprof"
	"slices"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"thuky/meeting/lang"
	"thuky/meeting/slice"
	"thuky/tui"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/teadriver"
	"thuky/tui/internal/widget/dialog"
)

var (
	slowestCount = flag.Int("slowest", 10, "the number of steps that the benchmark prints")
	onlyCommands = flag.String("commands", "", "time only the commands that match")
	grownPart    = flag.String("grow", "", "compare the congress with four times these parts, such as members,words")
)

// BenchmarkEveryCommand runs every command of the menu, types in and answers its dialogs, and undoes it.
// It also runs the longInputs. It does so in a usual meeting and in a congress, and prints the slowest
// steps of the congress, one for each command.
//
// A step is one key. Its time is the processor time of Update and View, for the key and for each message
// that follows from it. The target is 100 ms. Background commands do not count, although later keys
// may wait for them, so the longest are printed apart. The backend writes no files, and
// garbage is collected more often than in the real program, whose heap has a floor.
// With a flag such as -benchtime 5x, each time is the median of that many runs.
//
// To time one language and state, use a pattern such as -bench EveryCommand/en/closed. In a
// profile, the labels "command", "key" and "size" mark the timed work; see -tagfocus in go tool pprof.
func BenchmarkEveryCommand(b *testing.B) {
	useIdleEditor(b)
	defer debug.SetGCPercent(debug.SetGCPercent(100)) // the default, which package seeded raises for tests

	small, large := usualSize, congressSize
	if *grownPart != "" {
		small, large = congressSize, congressSize.grown(b, *grownPart)
	}

	var steps []comparedStep
	for _, language := range []struct {
		name string
		lang lang.Lang
	}{{"en", lang.English}, {"vi", lang.Vietnamese}} {
		b.Run(language.name, func(b *testing.B) {
			usual, congress := prepareMeetings(b, language.lang, small), prepareMeetings(b, language.lang, large)
			for _, state := range meetingStates {
				b.Run(state, func(b *testing.B) {
					sc := scenario{name: language.name + "/" + state, lang: language.lang}
					if state == "home" {
						sc.option = story.StartAtHome
					}
					steps = append(steps, compareMeetings(b, sc, usual[state], congress[state])...)
				})
			}
		})
	}

	isKey := func(s comparedStep) bool { return s.key != inBackground }
	isBackground := func(s comparedStep) bool { return !isKey(s) }
	printSlowest(slices.DeleteFunc(slices.Clone(steps), isBackground), *slowestCount)
	printSlowest(slices.DeleteFunc(steps, isKey), *slowestCount/2)
}

// A timedStep identifies the presses of one key during one command. All characters count as one key.
type timedStep struct{ command, key string }

// A comparedStep has the longest time that a step took in each meeting.
type comparedStep struct {
	timedStep
	scenario        string
	usual, congress time.Duration // usual is 0 if only the congress has the step
}

// compareMeetings times every command in both meetings, and returns the steps of the congress.
func compareMeetings(b *testing.B, sc scenario, usual, congress preparedMeeting) (steps []comparedStep) {
	var usualRuns, congressRuns []map[timedStep]time.Duration
	for b.Loop() {
		usualRuns = append(usualRuns, timeCommands(b, sc, usual))
		congressRuns = append(congressRuns, timeCommands(b, sc, congress))
	}
	inUsual, inCongress := medians(usualRuns), medians(congressRuns)

	for step, took := range inCongress {
		steps = append(steps, comparedStep{step, sc.name, inUsual[step], took})
	}
	b.ReportMetric(float64(len(steps)), "steps")
	maps.DeleteFunc(inCongress, func(s timedStep, _ time.Duration) bool { return s.key == inBackground })
	b.ReportMetric(milliseconds(slices.Max(slices.Collect(maps.Values(inCongress)))), "ms/slowest-step")
	return steps
}

// medians returns the median time of each step in the runs that have it.
func medians(runs []map[timedStep]time.Duration) map[timedStep]time.Duration {
	all := map[timedStep][]time.Duration{}
	for _, run := range runs {
		for step, took := range run {
			all[step] = append(all[step], took)
		}
	}

	middle := map[timedStep]time.Duration{}
	for step, times := range all {
		slices.Sort(times)
		middle[step] = times[len(times)/2]
	}
	return middle
}

func milliseconds(d time.Duration) float64 { return d.Seconds() * 1000 }

// printSlowest prints the slowest step of each of the n slowest commands, and then the sum of the steps
// that both meetings have.
func printSlowest(steps []comparedStep, n int) {
	slices.SortFunc(steps, func(a, b comparedStep) int { return cmp.Compare(b.congress, a.congress) })
	fmt.Printf("%11s %10s %6s  %-11s  %s\n", "larger", "smaller", "growth", "meeting", "command: key")

	isPrinted := map[string]bool{}
	for _, s := range steps {
		if isPrinted[s.command] || len(isPrinted) == n {
			continue
		}
		isPrinted[s.command] = true
		s.print()
	}

	sum := comparedStep{command: "all steps", key: "sum"}
	for _, s := range steps {
		if s.usual > 0 {
			sum.usual, sum.congress = sum.usual+s.usual, sum.congress+s.congress
		}
	}
	sum.print()
}

func (s comparedStep) print() {
	growth := "–"
	if s.usual > 0 {
		growth = fmt.Sprintf("×%.1f", s.congress.Seconds()/s.usual.Seconds())
	}
	fmt.Printf("%8.0f ms %7.1f ms %6s  %-11s  %s: %s\n",
		milliseconds(s.congress), milliseconds(s.usual), growth, s.scenario, s.command, s.key)
}

// A stopwatch is a Bubble Tea model that times the program. Like Bubble Tea, it draws after each message.
type stopwatch struct {
	*tui.App
	view    tea.View
	step    timedStep
	elapsed time.Duration // since the key of step
	longest map[timedStep]time.Duration
	size    meetingSize
}

// measure returns the processor time of work. In a profile, it has the labels of step and of the meeting.
func (s *stopwatch) measure(step timedStep, work func()) (took time.Duration) {
	labels := pprof.Labels("command", step.command, "key", step.key, "size", fmt.Sprint(s.size))
	pprof.Do(context.Background(), labels, func(context.Context) {
		start := threadTime()
		work()
		took = threadTime() - start
	})
	return took
}

// inBackground stands for the key in a step that times a background command.
const inBackground = "in the background"

// measureInBackground notes the time of work, which the named command needs but no key does.
func (s *stopwatch) measureInBackground(command string, work func()) {
	step := timedStep{command, inBackground}
	s.longest[step] = max(s.longest[step], s.measure(step, work))
}

// timed returns a command that runs cmd, and notes its time and that of any commands in its result.
func (s *stopwatch) timed(cmd tea.Cmd) tea.Cmd {
	if cmd == nil {
		return nil
	}

	command := s.step.command
	return func() (msg tea.Msg) {
		s.measureInBackground(command, func() { msg = cmd() })
		if batch, ok := msg.(tea.BatchMsg); ok {
			return tea.BatchMsg(slice.Map(batch, s.timed))
		}
		return msg
	}
}

func (s *stopwatch) View() tea.View { return s.view }

func (s *stopwatch) Update(msg tea.Msg) (_ tea.Model, cmd tea.Cmd) {
	switch msg := msg.(type) {
	case tea.KeyPressMsg:
		s.step.key, s.elapsed = msg.String(), 0
		if msg.Text != "" {
			s.step.key = "typing"
		}
	case tea.PasteMsg:
		s.step.key, s.elapsed = "paste", 0
	}

	s.elapsed += s.measure(s.step, func() {
		_, cmd = s.App.Update(msg)
		s.view = s.App.View()
	})
	s.longest[s.step] = max(s.longest[s.step], s.elapsed)
	return s, s.timed(cmd)
}

// A timedWalker gives commands in a prepared meeting. A restart replays the record, so it restarts
// the program only after a command that has changed something.
type timedWalker struct {
	*walker
	b        *testing.B
	prepared preparedMeeting
	watch    stopwatch
	atStart  string // see situation
}

// timeCommands returns the longest time of each step of each command in the prepared meeting.
func timeCommands(b *testing.B, sc scenario, prepared preparedMeeting) map[timedStep]time.Duration {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()

	w := &timedWalker{walker: &walker{route: route{scenario: sc}}, b: b, prepared: prepared}
	w.watch.longest = map[timedStep]time.Duration{}
	w.restart()
	isWanted := regexp.MustCompile(*onlyCommands).MatchString
	for _, m := range w.allMoves() {
		if isWanted(m.command) {
			w.timeTask(m.tab, m.command, func() { w.give(m) })
		}
	}
	for _, in := range longInputs {
		if isWanted(in.name) && slices.Contains(in.states, path.Base(sc.name)) {
			w.timeTask(in.screen+1, in.name, func() { in.give(w, prepared.source) })
			w.restart()
		}
	}

	for _, f := range w.faults {
		b.Errorf("%s\n%s", f.summary, f.detail)
	}
	return w.watch.longest
}

// restart starts the program on a new copy of the prepared meeting.
func (w *timedWalker) restart() {
	tb, clock := walkTB{w.b, w.walker}, w.prepared.clock
	w.Story = &story.Story{T: tb, Backend: w.prepared.backend.Clone(), Clock: &clock}
	options := tui.Options{Now: clock.Now, Theme: "dark", OnPanic: teadriver.FailOnPanic(tb)}
	w.route.inLanguage(&options)
	if w.route.option != nil {
		w.route.option(&options)
	}

	opening := timedStep{"(open)", "first frames"}
	w.watch = stopwatch{step: opening, longest: w.watch.longest, size: w.prepared.source.size}
	var err error
	w.watch.measureInBackground("(open)", func() { w.watch.App, err = tui.New(w.Backend, options) })
	if err != nil {
		w.b.Fatal(err)
	}

	w.App, w.Program, w.replayed = w.watch.App, teadriver.Start(tb, &w.watch, 120, 36), w.prepared.meeting
	w.KeepProjectorOn()
	w.atStart = w.situation()
}

// situation summarises the state that a command may leave behind, apart from the selection.
func (w *timedWalker) situation() string {
	c := w.controls()
	choice, isCovered := c.RoomState()
	return fmt.Sprint(len(w.events()), w.Backend.Order, c.NextStep(), len(c.Dialogs()), c.Gathered(), isCovered,
		choice.ForceSlide, w.Backend.Settings)
}

// allMoves returns each command of the menu, on the first tab that has it. It adds typing on every tab.
func (w *timedWalker) allMoves() (moves []move) {
	isListed := map[string]bool{}
	for tab := 1; tab <= len(ui.ScreenNames); tab++ {
		w.goTo(tab)
		if w.controls().Screen() != tab-1 { // the meeting lacks this tab
			continue
		}
		for _, command := range w.commands() {
			if !isListed[command] || command == typeWords {
				isListed[command], moves = true, append(moves, move{tab: tab, command: command})
			}
		}
	}
	return moves
}

func (w *timedWalker) goTo(tab int) {
	w.watch.step.command = "(change tab)"
	w.aim(move{tab: tab})
}

// timeTask begins the named task on a tab, and answers the dialogs that follow. It then undoes
// whatever the task has recorded.
func (w *timedWalker) timeTask(tab int, task string, begin func()) {
	defer func() {
		if cause := recover(); cause != nil && cause != (stopWalk{}) {
			panic(cause)
		}
		if w.Ended() || w.situation() != w.atStart {
			w.restart()
		}
	}()

	w.goTo(tab)
	w.doing, w.watch.step.command = task, particulars.ReplaceAllString(task, "…")
	events := len(w.events())
	begin()

	const mostDialogs = 6
	for n := 0; n < mostDialogs && !w.Ended() && w.dialog() != nil; n++ {
		w.typeAndAnswer(w.dialog())
	}
	if !w.Ended() && w.dialog() == nil && w.controls().IsInEditor() {
		w.write("An")
		w.press("esc")
	}
	if !w.Ended() && w.dialog() == nil && len(w.events()) > events {
		w.press("ctrl+z")
	}
}

// give runs the command of m, without answering its dialogs.
func (w *timedWalker) give(m move) {
	switch m.command {
	case typeWords:
		w.watch.step.command = "(keys on " + ui.ScreenNames[m.tab-1][lang.English] + ")"
		w.press("down", "up")
		w.write("An 12")
		w.press("enter")
	case nextStepKey:
		w.watch.step.command = nextStepKey
		w.press("f4")
	default:
		w.chooseFromMenu(m.command)
	}
}

// typeAndAnswer answers d. If d is a list, it first searches it, which the generic answer does not.
func (w *timedWalker) typeAndAnswer(d dialog.Dialog) {
	switch d.(type) {
	case *dialog.Pick, *dialog.Checks:
		w.press("a", "n", "backspace", "backspace")
	}
	if w.dialog() == d {
		w.answer(d, true)
	}
}
