package randomtest

import (
	"cmp"
	"flag"
	"fmt"
	"sync"
	"testing"

	"thuky/meeting/seeded"
	"thuky/tui/internal/story"
)

var (
	onlySeed     = flag.Uint64("seed", 0, "hold only the meeting with this seed or, with -meetings, begin there")
	meetingCount = flag.Uint64("meetings", 0, "how many meetings to hold (default: 2; exhaustive: 16; -long: 2000)")
)

// A check is one property of the program. It may be checked after each key,
// between moves when no dialog is open, and once the meeting has closed. The
// steps and moves report further violations under the same properties.
type check struct{ afterKey, betweenMoves, atEnd func(*session) }

// A property names a promise that the program makes.
type property string

const (
	rightResults property = "results" // each result equals that of the model
	sameFigures  property = "figures" // figures agree everywhere, and totals are sums
	trueActs     property = "acts"    // what a document attributes happened, in that order
	workingKeys  property = "keys"    // offered keys work, and refusals are true
	honestF4     property = "F4"      // F4 does what its label says, and omits nothing
	keptSecrets  property = "secrets" // confidential and private text stays so
	wholeLines   property = "lines"   // no labelled line is lost or doubled
)

func checks() []check {
	return []check{
		{betweenMoves: (*session).checkPapers},
		{betweenMoves: (*session).checkResults, atEnd: (*session).checkExportedResults},
		{afterKey: (*session).watchForReprint, betweenMoves: (*session).watchForReprint},
		{betweenMoves: (*session).checkShownFigures, atEnd: (*session).checkPrintedFigures},
		{atEnd: (*session).checkAttributions},
		{atEnd: (*session).checkOrderOfActs},
		{atEnd: (*session).checkConclusions},
		{atEnd: (*session).checkEndings},
		{afterKey: (*session).checkNotRefused, betweenMoves: (*session).tryKeys},
		{atEnd: (*session).checkElectionsFinished},
		{afterKey: (*session).checkRoomSecrets, atEnd: (*session).checkPublicFiles},
		{atEnd: (*session).checkUnequalPapers},
		{betweenMoves: (*session).checkListedLines, atEnd: (*session).checkPrintedLines},
	}
}

func TestMixedMeetings_KeepEveryPromise(t *testing.T) {
	first, count := uint64(1), cmp.Or(*meetingCount, seeded.SampleSize(story.Repeats(16, 2000)))
	if *onlySeed != 0 {
		first, count = *onlySeed, cmp.Or(*meetingCount, 1)
	}
	var covered sync.Map
	for seed := first; seed < first+count; seed++ {
		t.Run(fmt.Sprint("seed=", seed), func(t *testing.T) {
			t.Parallel()
			newSession(t, seed, &covered).holdMeeting()
		})
	}
	if count >= 2000 { // fewer meetings may miss a rare row by chance
		t.Cleanup(func() { wantTablesCovered(t, &covered) })
	}
}

// wantTablesCovered fails the test if no meeting used some row of the tables. A
// row that is never used checks nothing, as after a change of wording.
func wantTablesCovered(t *testing.T, covered *sync.Map) {
	t.Helper()
	var rows []string
	for _, m := range moves() {
		rows = append(rows, m.name)
	}
	for _, m := range methods() {
		rows = append(rows, m.name)
	}
	for _, p := range paperTypes() {
		rows = append(rows, p.name)
	}
	rows = append(rows, wordingRows()...)
	for _, row := range rows {
		if _, used := covered.Load(row); !used {
			t.Errorf("no meeting has used the row %q", row)
		}
	}
}

// holdMeeting holds the meeting until it closes, and runs all the checks.
func (s *session) holdMeeting() {
	const maxIdleSteps = 12 // more than the optional steps that F4 offers in a row
	for idle := 0; !s.closed; {
		events := s.Backend.EventCount()
		if !s.chance(s.plan.interruptions) || !s.interrupt() {
			s.takeNextStep()
			idle++
		}
		s.closeDialogs()
		if s.Backend.EventCount() > events {
			idle = 0
		}
		s.require(idle < maxIdleSteps, honestF4, "F4 sticks at %q", s.controls().NextStep())
		s.runChecks(func(c check) func(*session) { return c.betweenMoves })
	}
	s.writeDocuments()
	s.runChecks(func(c check) func(*session) { return c.atEnd })
}

// runChecks runs the part of each check that the function when selects.
func (s *session) runChecks(when func(check) func(*session)) {
	for _, c := range checks() {
		if run := when(c); run != nil {
			run(s)
		}
	}
}
