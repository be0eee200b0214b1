package typing_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
)

// A sentenceStyle is one way of typing a sentence that ends with "lit.".
type sentenceStyle struct {
	name string
	keys []string
	// isHarmless is true if the keys must not stop the answers where [votingMethod.isCalm].
	isHarmless bool
	// isForPapers limits isHarmless to ballot papers.
	isForPapers bool
}

var sentenceStyles = []sentenceStyle{
	{name: "plain", keys: []string{"We lit.", "enter"}, isHarmless: true},
	{name: "blank line", keys: []string{"We lit.", "enter", "enter"}, isHarmless: true},
	{name: "indent", keys: []string{"So.", "enter", "space", "space", "We lit.", "enter"}},
	{name: "retyped", keys: []string{"Thw", "ctrl+a", "delete", "delete", "We lit.", "enter"}, isHarmless: true},
	{
		name: "edited", isHarmless: true,
		keys: []string{"We lt", "left", "i", "home", "right", "end", " xx", "ctrl+w", "backspace", ".", "enter"},
	},
	{name: "erased", keys: []string{"Te", "backspace", "backspace", "backspace", "We lit.", "enter"}, isHarmless: true},
	{name: "Telex", keys: []string{"D", "backspace", "Đe", "backspace", "èn lit.", "enter"}, isHarmless: true},
	{name: "bullet", keys: []string{"- We lit.", "enter", "enter"}, isHarmless: true},
	{name: "Ctrl+N", keys: []string{"We lit.", "ctrl+n", "enter"}, isHarmless: true},
	{name: "Up", keys: []string{"We lit.", "up", "enter"}, isHarmless: true, isForPapers: true},
	{name: "figure", keys: []string{"2 we lit.", "enter"}},
	{name: "Ctrl+X", keys: []string{"We lit.", "ctrl+x", "enter"}},
	{name: "undone", keys: []string{"So.", "enter", "ctrl+z", "We lit.", "enter"}},
	{name: "note and Enter", keys: []string{"We lit. // ask why", "enter", "enter"}},
}

// An interruption is a sentence in front of one key of a vote.
type interruption struct {
	method votingMethod
	style  sentenceStyle
	at     int // the index of the key, among those of all answers
}

// interruptions returns a sentence before every key of every method. Each key gets a few styles in
// rotation, or all of them with -long.
func interruptions() (all []interruption) {
	const stylesPerKey = 3
	turn := 0
	for _, method := range votingMethods() {
		for at := range strings.Fields(strings.Join(method.answers, " ")) {
			for range story.Cases(sentenceStyles[:stylesPerKey], sentenceStyles) {
				all = append(all, interruption{method, sentenceStyles[turn%len(sentenceStyles)], at})
				turn++
			}
		}
	}
	return all
}

// mustNotStop reports whether i is a harmless sentence between two answers of a calm method.
func (i interruption) mustNotStop() bool {
	isPapers := strings.Contains(i.method.name, "papers")
	if !i.method.isCalm || !i.style.isHarmless || (i.style.isForPapers && !isPapers) {
		return false
	}

	start := 0
	for _, answer := range i.method.answers {
		if start == i.at {
			return true
		}
		start += len(strings.Fields(answer))
	}
	return false
}

// check fails the test unless the interrupted vote has the events want, or the first of them and the stop.
func (i interruption) check(t *testing.T, want []meeting.Body) {
	t.Helper()
	keys := strings.Fields(strings.Join(i.method.answers, " "))
	s := i.method.open(t)
	before := len(s.M().Trail())
	s.Press(slices.Concat(keys[:i.at], i.style.keys, keys[i.at:])...)

	got := answersSince(s, before)
	if i.style.name == "undone" { // the undo of the sentence may be an event
		got = slices.DeleteFunc(got, func(b meeting.Body) bool { return b.Kind() == meeting.Undone{}.Kind() })
	}
	if isStopped(s) {
		s.Assert(!i.mustNotStop(), "the stop is needless")
		s.Want("Answers are stopped")
		want = want[:min(len(got), len(want))]
	}
	isSame := slices.EqualFunc(got, want, func(a, b meeting.Body) bool { return reflect.DeepEqual(a, b) })
	s.Assert(isSame, "the events are %+v, want %+v", got, want)
	s.Assert(strings.Contains(currentText(s.M()), "lit."), "the sentence is not in the minutes")
}

// A sentence may stop the answers, but never changes one or gives it to another voter.
func TestSentence_BeforeAnyKeyNeverChangesVote(t *testing.T) {
	t.Parallel()
	undisturbed := map[string][]meeting.Body{}
	for _, i := range seeded.Sample(seeded.Sample(interruptions())) {
		t.Run(fmt.Sprint(i.method.name, "/", i.at, "/", i.style.name), func(t *testing.T) {
			if undisturbed[i.method.name] == nil {
				undisturbed[i.method.name] = enterAnswers(i.method.open(t), i.method.answers)
			}
			i.check(t, undisturbed[i.method.name])
		})
	}
}

// A lapse is a sentence in front of one answer of a vote, after which the secretary does not look up.
type lapse struct {
	method votingMethod
	keys   []string
	at     int // the index of the answer
	unseen int // the number of answers that she types into a stop before she presses Esc
}

// lapses returns sentences, with and without a private note, before every answer of every method.
// The number of unseen answers rotates, except with -long.
func lapses() (all []lapse) {
	sentences := [][]string{
		{"We lit. // ask why", "enter"}, {"We lit // ask why", "enter"}, {"We lit.", "enter", "enter"},
	}
	for _, method := range completeVotes() {
		for at := range method.answers {
			for i, keys := range sentences {
				for _, unseen := range story.Cases([]int{(at + i) % 2}, []int{0, 1, 2}) {
					all = append(all, lapse{method, keys, at, unseen})
				}
			}
		}
	}
	return all
}

// typeOn presses the keys of the whole vote, and Esc at any stop. It repeats no answer.
func (l lapse) typeOn(s *story.Story) {
	s.T.Helper()
	unseen := l.unseen
	for i, answer := range l.method.answers {
		if i == l.at {
			s.Press(l.keys...)
		}
		if isStopped(s) && unseen == 0 {
			s.Press("esc")
		} else if isStopped(s) {
			unseen--
		}
		s.Press(strings.Fields(answer)...)
	}
}

// declareByEnter puts any remaining voters on a motion in favour, and tries to declare the vote without
// Ctrl+Y. It reports whether that worked.
func declareByEnter(s *story.Story) bool {
	s.T.Helper()
	r := closeAnyDialog(s).M().Round("r1")
	hasRest := r.MaxCardsYetToVote() > 0 || (r.Method == meeting.RollCallVote && r.Unanswered() > 0)
	if r.IsMotion() && hasRest {
		closeAnyDialog(s.Press("*", "enter"))
	}

	if s.M().Round("r1").Counted() {
		s.Press("ctrl+r", "enter", "enter")
	}
	return s.M().Round("r1").State == meeting.Declared
}

func TestSentence_TypingPastStopNeverDeclaresOtherResultByEnter(t *testing.T) {
	t.Parallel()
	undisturbed := map[string]string{}
	for _, l := range seeded.Sample(seeded.Sample(lapses())) {
		t.Run(fmt.Sprint(l.method.name, "/", l.at, l.keys, l.unseen), func(t *testing.T) {
			if undisturbed[l.method.name] == "" {
				plain := l.method.open(t)
				enterAnswers(plain, l.method.answers)
				plain.Assert(declareByEnter(plain), "Enter does not declare the undisturbed vote")
				undisturbed[l.method.name] = describeVotes(plain.M())
			}

			s := l.method.open(t)
			l.typeOn(s)
			isDeclared := declareByEnter(s)

			got, want := describeVotes(s.M()), undisturbed[l.method.name]
			s.Assert(!isDeclared || got == want, "Enter declared %s, want %s", got, want)
			s.Assert(!strings.Contains(currentText(s.M()), "ask why"), "the private note is in the minutes")
		})
	}
}

// enterAnswers presses the keys of the answers, and returns their events. Each must record something.
func enterAnswers(s *story.Story, answers []string) []meeting.Body {
	s.T.Helper()
	before := s.Backend.EventCount()
	for _, answer := range answers {
		events := s.Backend.EventCount()
		s.Press(strings.Fields(answer)...)
		s.Assert(s.Backend.EventCount() > events, "%q recorded nothing", answer)
	}
	return answersSince(s, before)
}

// A retreat undoes some answers of a vote, and enters them again.
type retreat struct {
	method        votingMethod
	after, undone int // the numbers of answers entered, and then undone
}

func retreats() (all []retreat) {
	for _, method := range votingMethods() {
		if method.name == "attendance" || method.name == "consent by Enter" { // their keys move, or start
			continue
		}
		for after := 1; after <= len(method.answers); after++ {
			for undone := 1; undone <= after; undone++ {
				all = append(all, retreat{method, after, undone})
			}
		}
	}
	return all
}

// describeVotes returns all that has been entered in the votes of m, in a form that can be compared.
func describeVotes(m *meeting.Meeting) (description string) {
	for _, r := range m.Rounds {
		verdict, err := r.Count()
		description += fmt.Sprintln(verdict.Names, err, r.Votes, r.Papers)
		for _, card := range r.Cards {
			for candidate := range r.Poll {
				votes, _ := r.CardVotes(candidate, card)
				if r.TakesOneAnswer() { // an abstention may be entered on any rival
					votes.Abstain = 0
				}
				description += fmt.Sprint(card.Number, votes)
			}
		}
	}
	return description
}

func TestUndo_OfAnyAnswersAndReenteringGivesSameVote(t *testing.T) {
	t.Parallel()
	for _, r := range seeded.Sample(seeded.Sample(retreats())) {
		t.Run(fmt.Sprint(r.method.name, "/", r.undone, " of ", r.after), func(t *testing.T) {
			plain := r.method.open(t)
			enterAnswers(plain, r.method.answers)

			s := r.method.open(t)
			enterAnswers(s, r.method.answers[:r.after])
			if s.App.Controls().Dialog() != nil { // the question whether to declare
				s.Press("esc")
			}
			s.Press(slices.Repeat([]string{"ctrl+z"}, r.undone)...)
			if s.App.Controls().Dialog() == nil && strings.Contains("totals, hands on rivals", r.method.name) {
				s.Press("f4") // their form has closed
			}
			enterAnswers(s, r.method.answers[r.after-r.undone:])

			got, want := describeVotes(s.M()), describeVotes(plain.M())
			s.Assert(got == want, "the vote is %s, want %s", got, want)
		})
	}
}
