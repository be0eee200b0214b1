package randomtest

import (
	"errors"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/story"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// A refusal is an error, with a function that says whether the error is true of
// the model. The function receives the names and numbers in the message.
type refusal struct {
	err    error
	isTrue func(s *session, args []string) bool
}

func refusals() []refusal {
	anyElection := func(match func(*election) bool) func(*session, []string) bool {
		return func(s *session, _ []string) bool { return slices.ContainsFunc(s.elections, match) }
	}
	anyVote := func(match func(*vote) bool) func(*session, []string) bool {
		return func(s *session, _ []string) bool { return slices.ContainsFunc(s.votes, match) }
	}
	return []refusal{
		{meeting.ErrNoQuorum, func(s *session, _ []string) bool { return s.spareAttendance() < 0 }},
		{meeting.ErrNotRunning, func(s *session, _ []string) bool { return s.item < 0 }},
		{meeting.ErrMeetingClosed, func(s *session, _ []string) bool { return s.closed }},
		{meeting.ErrSpeaking, func(s *session, args []string) bool { return strings.HasSuffix(args[0], s.speaker) }},
		{meeting.ErrUnitAway, func(s *session, args []string) bool {
			return slices.ContainsFunc(s.members, func(m *member) bool {
				return strings.HasSuffix(args[0], m.name) && !m.isPresent()
			})
		}},
		{meeting.ErrNominationsClosed, anyElection(func(e *election) bool { return e.closed })},
		{meeting.ErrNominationsOpen, anyElection(func(e *election) bool { return !e.closed })},
		{meeting.ErrNoCandidates, anyElection(func(e *election) bool { return len(e.nextCandidates()) == 0 })},
		{meeting.ErrNoSeats, anyElection(func(e *election) bool { return e.settled })},
		{meeting.ErrListFrozen, anyVote(func(v *vote) bool { return v.election != nil })},
		{meeting.ErrRoundsOpen, anyVote(func(v *vote) bool { return !v.declared })},
		{meeting.ErrRoundClosed, anyVote(func(v *vote) bool { return v.declared })},
		{meeting.ErrDeclaredFinal, anyVote(func(v *vote) bool { return v.declared })},
		{meeting.ErrNoCount, anyVote(func(v *vote) bool { return !v.declared && len(v.ballots) == 0 })},
		{meeting.ErrIssuedFirst, anyVote(func(v *vote) bool { return !v.declared && v.cards == nil })},
		{meeting.ErrLotFirst, anyVote(func(v *vote) bool { return !v.declared && v.count().lot != nil })},
		{text.ErrHalfMarked, func(*session, []string) bool { return false }}, // no move ends in the middle of a paper
	}
}

// refusalOn returns the error that the program of a story shows, or "" if there
// is none.
func refusalOn(s *story.Story) string {
	controls := s.App.Controls()
	form, isForm := controls.Dialog().(*dialog.Form)
	if controls.Refusal() != "" || controls.Dialog() == nil || (isForm && !form.Failed()) {
		return controls.Refusal()
	}
	_, isMessage := controls.Dialog().(*dialog.Reader)
	for _, span := range dialog.ControlStripFor(controls.Dialog(), controls.Frame()).Message {
		if span.Tone == widget.Bad || (isMessage && span.Text != "") {
			return strings.TrimPrefix(span.Text, "! ")
		}
	}
	return ""
}

// checkNotRefused checks that the program accepts a key that the model allows.
func (s *session) checkNotRefused() {
	if !s.mayBeRefused {
		refused := refusalOn(s.Story)
		s.require(refused == "", workingKeys, "the key is refused: %s", refused)
	}
}

// matchError returns the details with which err gives the message, and reports
// whether there are any.
func (s *session) matchError(err error, message string) (args []string, ok bool) {
	sentence := text.Explain(s.controls().Frame(), &meeting.Refusal{Why: err})
	return match(strings.ReplaceAll(sentence, "?", "%s"), message, false)
}

// wantRefused makes a mistake, which must be refused with err and record nothing.
func (s *session) wantRefused(err error, mistake func()) {
	events := s.Backend.EventCount()
	s.mayBeRefused = true
	mistake()
	message := refusalOn(s.Story)
	if isOpen[*dialog.Confirm](s) { // it offers a remedy
		message = s.dialogText()
	}
	s.require(s.Backend.EventCount() == events, workingKeys, "a mistake is recorded, want %v", err)
	_, ok := s.matchError(err, message)
	if !ok && errors.Is(err, meeting.ErrNoQuorum) { // a head count words this refusal differently
		_, ok = s.matchError(meeting.ErrTooFewCounted, message)
	}
	s.expect(ok, workingKeys, "the refusal is %q, want %v", message, err)
	s.closeDialogs()
	if s.controls().Gathered() != "" {
		s.press("esc")
	}
	s.mayBeRefused = false
}

// holdEnter holds Enter down as on Windows, where a key first repeats after half a
// second. That must record only the given number of events.
func (s *session) holdEnter(want int) {
	events := s.Backend.EventCount()
	s.press("enter")
	s.send(input{key: "enter", after: 500 * time.Millisecond})
	for range 3 {
		s.send(input{key: "enter", after: 33 * time.Millisecond})
	}
	s.require(s.Backend.EventCount() == events+want, workingKeys, "a held Enter acts again")
}

// keyTrials tries keys on a copy of the program, so that the meeting itself is
// not disturbed. It makes the copy by repeating the inputs since the last start.
type keyTrials struct {
	dice    // apart from the session's, so that the trials do not change the meeting
	backend *story.Backend
	clock   story.Clock
	inputs  []input
	tried   map[string]bool
}

func newKeyTrials(seed uint64) keyTrials {
	return keyTrials{dice: dice{rand.New(rand.NewPCG(seed, 1))}, tried: map[string]bool{}}
}

func (k *keyTrials) rememberStart(s *story.Story) {
	k.backend, k.clock, k.inputs = s.Backend.Clone(), *s.Clock, nil
}

// copyProgram returns a second program in the same state as the session's.
func (s *session) copyProgram() *story.Story {
	twin := &story.Story{T: s.T, Backend: s.keyTrials.backend.Clone(), Clock: new(s.keyTrials.clock)}
	s.start(twin)
	for _, in := range s.keyTrials.inputs {
		in.sendTo(twin)
	}
	twin.Advance(2 * time.Second)
	return twin
}

var (
	// hintPattern matches a key hint anywhere on the screen, such as "Ctrl+A pile".
	hintPattern     = regexp.MustCompile(`(?:  |· )(Ctrl\+[A-Y]) \p{Ll}`)
	rawErrorPattern = regexp.MustCompile(`(^|: )(meeting|tally): |%!`)
	strayKeys       = strings.Fields(
		"enter space + - = delete ctrl+d ctrl+e ctrl+k ctrl+n ctrl+o ctrl+r ctrl+z ctrl+y f5 f8")
)

// tryKeys now and then tries a key that the screen offers, which must work, and
// other keys, whose refusals must be true. A copy costs more the longer the program
// has run, so trials are most frequent after a start. A key that is offered outside
// the footer is tried once in every vote.
func (s *session) tryKeys() {
	k := &s.keyTrials
	// A copy makes its own IDs, so another computer's events would not continue its record.
	if slices.ContainsFunc(k.inputs, func(in input) bool { return in.events != nil }) {
		return
	}
	offered := filter(s.controls().Keys(), func(key string) bool { return key != ui.AnyLetter })
	if len(s.piles) > 0 {
		for _, hint := range hintPattern.FindAllStringSubmatch(s.Screen(), -1) {
			key, subject := strings.ToLower(hint[1]), s.currentPile()[0].subject
			if !slices.Contains(offered, key) && !k.tried[key+subject] {
				k.tried[key+subject] = true
				s.tryOfferedKey(s.copyProgram(), key)
			}
		}
	}
	if k.IntN(30+2*len(k.inputs)) >= 10 {
		return
	}
	twin := s.copyProgram()
	if len(offered) > 0 && k.chance(60) {
		s.tryOfferedKey(twin, oneOf(k.dice, offered...))
		return
	}
	for _, i := range k.Perm(len(strayKeys)) {
		if !s.tryStrayKey(twin, strayKeys[i]) {
			return
		}
	}
}

func (s *session) tryOfferedKey(twin *story.Story, key string) {
	before, events := twin.Screen(), twin.Backend.EventCount()
	twin.Program.Press(key)
	if twin.App.Controls().Gathered() == key {
		twin.Program.Press("enter")
	}
	refused := refusalOn(twin)
	s.expect(refused == "", workingKeys, "the screen offers %s, which is refused: %s", key, refused)
	changed := twin.Screen() != before || twin.Backend.EventCount() > events
	hidden := s.plan.projector == mirrored // the strip may show too little of the effect
	s.expect(changed || hidden, workingKeys, "the screen offers %s, which does nothing", key)
}

// tryStrayKey presses key and checks the reason for any refusal. It reports whether
// the program is still in the session's state.
func (s *session) tryStrayKey(twin *story.Story, key string) bool {
	twin.Press(story.Keys(key)...)
	refused := refusalOn(twin)
	s.expect(!rawErrorPattern.MatchString(refused), workingKeys, "%s is refused with the raw error %q", key, refused)
	for _, r := range refusals() {
		if args, ok := s.matchError(r.err, refused); ok {
			s.expect(r.isTrue(s, args), workingKeys, "%s is refused for a false reason: %s", key, refused)
		}
	}
	controls := twin.App.Controls()
	if refused != "" && controls.Gathered() == key {
		twin.Press("backspace")
	}
	return refused != "" && controls.Dialog() == nil && controls.Gathered() == s.controls().Gathered()
}

// tryPastingNames pastes a list where the open dialog asks for one name, on a copy of
// the program, and accepts whatever follows. The list must not become one name.
func (s *session) tryPastingNames() {
	twin := s.copyProgram()
	twin.Paste("Pasted One\nPasted Two")
	for presses := 0; presses < 4 && twin.App.Controls().Dialog() != nil; presses++ {
		twin.Press("enter")
	}
	for _, e := range twin.Backend.Records[story.MeetingID] {
		s.expect(!joinedNamesPattern.Match(e.Body), trueActs, "a pasted list is saved as one name: %s", e.Body)
	}
}

var joinedNamesPattern = regexp.MustCompile(`Pasted One[^"]*Pasted Two`)
