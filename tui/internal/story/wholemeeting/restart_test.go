package wholemeeting_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
	"thuky/tui/internal/story/storytest"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget/dialog"
)

var kills = flag.Int("kills", 20, "number of keys at which to kill each meeting, unless -long takes all")

// finishesEvery says how many runs there are for each that finishes its meeting. The others end once the
// next item has begun, because finishing from every key would take half an hour.
const finishesEvery = 20

// A point is the moment after a key, at which the program may be killed.
type point struct {
	next      int            // the index of the step that follows
	backend   *story.Backend // as the kill leaves it
	now       time.Time
	nextStep  string // the label of F4
	isClosing bool   // the question whether to close the meeting is open
}

// A baseline is the course of a meeting that is never interrupted.
type baseline struct {
	sample   sample
	steps    []step
	points   []point        // one for each key, once the meeting exists
	outcomes map[int]string // before each check, by the index of its step, and after the last step
}

// After each kill, the secretary presses the same keys as if nothing had happened. She must get the same
// documents.
func TestRestart_SameKeysGiveSameDocuments(t *testing.T) {
	for _, m := range samples {
		t.Run(m.name, func(t *testing.T) {
			t.Parallel()
			b := m.baseline(t)
			order := rand.New(rand.NewPCG(1, 1)).Perm(len(b.points))
			if !*seeded.Long {
				order = order[:min(*kills, len(order))]
			}

			for run, i := range order {
				end := b.checkAfter(b.points[i])
				if run%finishesEvery == 0 {
					end = len(b.steps)
				}
				b.killAt(t, b.points[i], end)
			}
		})
	}
}

// baseline holds the meeting m, and notes what a kill would leave after each key.
func (m sample) baseline(t *testing.T) baseline {
	t.Helper()
	b := baseline{sample: m, steps: m.steps(t), outcomes: map[int]string{}}
	s := m.start(t, story.NewBackend(), m.arrive)
	for i, next := range b.steps {
		s.take(next)
		switch {
		case next.kind == seeText:
			b.outcomes[i] = s.outcome()
		case next.kind != waitUntil && len(s.Backend.Order) > 0:
			c := s.App.Controls()
			isClosing := dialog.TraitsOf(c.Dialog()).LapsesOnRestart
			b.points = append(b.points, point{i + 1, s.Backend.Clone(), s.Now(), c.NextStep(), isClosing})
		}
	}

	b.outcomes[len(b.steps)] = s.outcome()
	return b
}

// checkAfter returns the index of the first check that some key separates from p, or else the number of steps.
func (b baseline) checkAfter(p point) int {
	for i := p.next + 1; i < len(b.steps); i++ {
		if b.steps[i].kind == seeText {
			return i
		}
	}
	return len(b.steps)
}

// killAt starts the program again at p, and takes the steps before the index end. It fails unless
// the outcome is that of the baseline.
func (b baseline) killAt(t *testing.T, p point, end int) {
	t.Run(fmt.Sprint(p.next), func(t *testing.T) {
		s := b.sample.start(t, p.backend.Clone(), p.now)
		if *showScreens {
			t.Logf("after the restart:\n%s", s.Screen())
		}

		s.skipOfficersAgain(p)
		if p.isClosing && s.App.Controls().Dialog() == nil { // a restart does not ask this again
			s.Program.Press("f8")
		}
		if strings.HasSuffix(b.steps[p.next-1].where, "line chon doan") && s.App.Controls().Dialog() == nil {
			s.Program.Press("f7") // it leads to a guarded question
			s.Program.Type("chon doan")
			s.Program.Press("enter")
		}
		if b.isAtGuardedQuestion(p) && s.App.Controls().Dialog() == nil { // nor does it repeat a guarded question
			s.Program.Press("f4")
		}
		for _, next := range b.steps[p.next:end] {
			s.take(next)
		}

		if got, want := s.outcome(), b.outcomes[end]; got != want {
			last := b.steps[p.next-1]
			t.Errorf("killed after %q of %s\n%s", story.Truncate(last.text, 20), last.where, firstDifference(got, want))
		}
	})
}

// isAtGuardedQuestion reports whether the key before or after p answers "Which majority applies?", whether
// p lies between a casting vote and its declaration, or whether the next key skips an offer to seat members.
func (b baseline) isAtGuardedQuestion(p point) bool {
	around := b.steps[p.next-1 : min(p.next+1, len(b.steps))]
	followsCastingVote := strings.HasSuffix(around[0].where, "line +") && around[len(around)-1].text == "ctrl+y"
	skipsOffer := slices.Contains(text.SeatCoOpted[:], p.nextStep) && around[len(around)-1].text == "f3"
	answersMajority := slices.ContainsFunc(around, func(s step) bool { return s.text == "ctrl+t" })
	return followsCastingVote || skipsOffer || answersMajority
}

// skipOfficersAgain skips any officer that the secretary had skipped before p. Until a meeting begins,
// F4 asks for them each time that it is opened.
func (s sitting) skipOfficersAgain(p point) {
	controls := s.App.Controls()
	if controls.Dialog() == nil && controls.NextStep() != p.nextStep && s.meeting().Phase() == meeting.Planned {
		s.Program.Press("f4", "f3")
	}
}

func (s sitting) meeting() *meeting.Meeting { return storytest.LastMeeting(s.Story) }

// outcome returns the recorded text, verdicts, decisions, actions and scores, as the documents give them.
func (s sitting) outcome() string {
	m := s.meeting()
	var documents []paper.Document
	for _, kind := range paper.Kinds() {
		if slices.Contains([]string{"minutes", "conclusions", "follow-ups", "scores", "pledge"}, kind.Name) {
			documents = append(documents, kind.Build(m)...)
		}
	}
	return markdown(s.T, documents...)
}

// firstDifference describes the first line in which got and want differ.
func firstDifference(got, want string) string {
	gotLines, wantLines := strings.Split(got+"\n(end)", "\n"), strings.Split(want+"\n(end)", "\n")
	at := 0
	for gotLines[at] == wantLines[at] {
		at++
	}
	return fmt.Sprintf("got  %s\nwant %s", gotLines[at], wantLines[at])
}
