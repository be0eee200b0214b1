package meeting

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"thuky/meeting/seeded"
	"thuky/meeting/tally"
)

// TestUndo_StopsAtDeclaredResult checks that an announced result can be voided,
// but not undone.
func TestUndo_StopsAtDeclaredResult(t *testing.T) {
	r := newHarnessAt(t, "decided")
	declared := r.m.Head().Seq
	r.wantRefusal(Undone{declared}, ErrDeclaredFinal)
	r.do(ItemNoted{"i2", "Đã công bố"})
	r.undo()
	r.wantRefusal(Undone{declared}, ErrDeclaredFinal)
	r.do(RoundVoided{"r1", "Nhầm"})
	r.undo()
	if r.m.Round("r1").State != Declared {
		t.Error("undoing the voiding did not restore the declared result")
	}
}

// TestUndo_AppliesOnlyToLastAction matters because it keeps two devices from
// undoing each other's work by accident.
func TestUndo_AppliesOnlyToLastAction(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.wantRefusal(Redone{r.m.Head().Seq}, ErrNothingToRedo)
	r.do(ItemNoted{"i1", "một"}, ItemNoted{"i1", "hai"})
	r.wantRefusal(Undone{r.m.Head().Seq - 1}, ErrNothingToUndo)
	r.undo()
	r.undo()
	if note := r.m.Item("i1").Note; note != "" {
		t.Errorf("note %q", note)
	}
	r.redo()
	r.wantRefusal(Redone{2}, ErrNothingToRedo)
	r.do(ItemNoted{"i2", "khác"}) // a new action clears the redo stack
	r.wantRefusal(Redone{r.m.Head().Seq - 4}, ErrNothingToRedo)
	if got := r.m.Item("i1").Note + r.m.Item("i2").Note; got != "mộtkhác" {
		t.Errorf("notes %q", got)
	}
	acts, trail := len(r.m.TimedSteps()), len(r.m.Trail())
	if trail != acts+4 { // two undos, one redo, and the note that stays undone
		t.Errorf("%d actions in force, %d events in the trail", acts, trail)
	}
}

func TestUndo_RejectsSetup(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()})
	r.wantRefusal(Undone{1}, ErrNothingToUndo)
	r.wantRefusal(Retimed{1, plannedStart.Add(-24 * time.Hour)}, ErrUnknown)
}

// TestRetimed_CorrectsTime follows a secretary who pressed a key too late.
func TestRetimed_CorrectsTime(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.now = clock(14, 7)
	begun := r.doBackdated(ItemBegun{"i1"}, clock(14, 0)).Seq // "14:00" typed at 14:07
	began := func(h, m int) {
		t.Helper()
		if got := r.m.Began(); !got.Equal(clock(h, m)) {
			t.Fatalf("began at %v", got)
		}
	}
	began(14, 0)
	r.doAt(14, 8, Retimed{begun, clock(13, 55)})
	began(13, 55)
	r.doAt(14, 9, Retimed{begun, clock(14, 2)})
	began(14, 2)
	r.wantRefusal(Retimed{begun, clock(14, 2)}, ErrNoChange)
	r.wantRefusal(Retimed{r.m.Head().Seq, clock(14, 5)}, ErrUnknown) // a Retimed has no time of its own
	r.wantRefusal(Retimed{begun, clock(15, 0)}, ErrFuture)
	r.wantRefusal(Retimed{begun, clock(14, 0).Add(time.Microsecond)}, ErrTimeOrder)
	r.wantRefusal(Retimed{begun, time.Time{}}, ErrTimeOrder)
	r.undo()
	began(13, 55)
	r.undo()
	began(14, 0)
	r.redo()
	began(13, 55)
	r.redo()
	began(14, 2)
	if got := r.m.TimedSteps()[len(r.m.TimedSteps())-3].Event.Occurred; !got.Equal(clock(14, 2)) {
		t.Errorf("the list of actions says %v", got)
	}
	if got := r.m.Trail()[begun-1].Event.Occurred; !got.Equal(clock(14, 0)) {
		t.Errorf("the recorded time was rewritten to %v", got)
	}
	r.undo()
	r.undo()
	r.undo() // undoes ItemBegun itself
	r.wantRefusal(Retimed{begun, clock(14, 1)}, ErrUnknown)
	r.redo()
	began(14, 0)
	r.do(ItemNoted{"i1", "một"})
	noted := r.m.Head().Seq
	r.undo()
	r.do(Retimed{begun, clock(13, 58)}) // this clears the redo stack, like any other action
	r.wantRefusal(Redone{noted}, ErrNothingToRedo)
	began(13, 58)
	r.checkConsistent()
}

// TestEventTimes_KeepTheirOrder checks that a backdated or corrected time
// cannot cross that of a related earlier or later event.
func TestEventTimes_KeepTheirOrder(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.now = clock(16, 0)
	enter := func(h, m int, b Body) uint64 { t.Helper(); return r.doBackdated(b, clock(h, m)).Seq }
	begun := enter(14, 0, ItemBegun{"i1"})
	next := enter(14, 10, ItemBegun{"i2"})
	speech := enter(14, 15, SpeechBegun{"s1"})
	enter(14, 20, SpeechEnded{"s1"})
	enter(14, 30, ItemFinished{"i2"})
	left := enter(14, 40, UnitsMarked{[]ID{"u1"}, Left})
	enter(14, 50, UnitsMarked{[]ID{"u1"}, Present})
	decided := enter(14, 55, DecisionMade{"d1", "Nhất trí"})

	for _, c := range []struct {
		what string
		b    Body
		h, m int
	}{
		{"an item begins before the last one ended", ItemBegun{"i3"}, 14, 29},
		{"a speech begins before the last one ended", SpeechBegun{"s2"}, 14, 19},
		{"a decision before the meeting", DecisionMade{"d2", "Sớm"}, 13, 59},
		{"a unit leaves before it came back", UnitsMarked{[]ID{"u1"}, Left}, 14, 45},
		{"the meeting ends before its last decision", Closed{}, 14, 54},
	} {
		t.Run(c.what, func(*testing.T) { r.wantRefusalAt(c.b, clock(c.h, c.m), ErrTimeOrder) })
	}
	for _, c := range []struct {
		what string
		seq  uint64
		h, m int
	}{
		{"the first item begins after the second", begun, 14, 11},
		{"the second begins before the first", next, 13, 59},
		{"the speech begins after it ended", speech, 14, 21},
		{"the unit leaves after it came back", left, 14, 51},
		{"the decision is made before the meeting", decided, 13, 59},
	} {
		t.Run(c.what, func(*testing.T) { r.wantRefusal(Retimed{c.seq, clock(c.h, c.m)}, ErrTimeOrder) })
	}
	r.do(Retimed{next, clock(14, 5)}, Retimed{speech, clock(14, 12)}, Retimed{left, clock(14, 45)})
	if got := r.m.Item("i1").Elapsed(r.now); got != 5*time.Minute {
		t.Errorf("the first item took %v", got)
	}
	if got := r.m.Speeches[0].Elapsed(r.now); got != 8*time.Minute {
		t.Errorf("the speech took %v", got)
	}
	r.checkConsistent()
}

// TestRound_TimesKeepTheirOrder checks that a vote ends after it opens, and
// that the next round opens after that.
func TestRound_TimesKeepTheirOrder(t *testing.T) {
	r := newHarnessAt(t, "entered")
	opened := r.m.Round("r1").Opened
	b, err := r.m.Declare(r.m.Round("r1"), "")
	if err != nil {
		t.Fatal(err)
	}
	r.wantRefusalAt(b, opened.Add(-time.Minute), ErrTimeOrder)
	r.wantRefusalAt(RoundVoided{"r1", "Nhầm"}, opened.Add(-time.Minute), ErrTimeOrder)
	ended := r.now
	r.do(b)
	r.wantRefusalAt(RoundVoided{"r1", "Nhầm"}, ended.Add(-time.Minute), ErrTimeOrder)
	voided := r.now
	r.do(RoundVoided{"r1", "Nhầm"})
	if got := r.m.Round("r1"); !got.Ended.Equal(ended) || !got.Voided.Equal(voided) {
		t.Errorf("declared at %v, voided at %v", got.Ended, got.Voided)
	}
	r.wantRefusalAt(RoundOpened{ID: "r2", Election: "flag"}, ended, ErrTimeOrder)
}

func TestDecide_RejectsFutureAndZeroTimes(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.wantRefusalAt(ItemBegun{"i3"}, r.now.Add(time.Millisecond), ErrFuture)
	r.wantRefusalAt(ItemBegun{"i3"}, time.Time{}, ErrTimeOrder)
}

// TestDecide_ToleratesClockSetBack checks that events get the time of the last
// one until the clock catches up.
func TestDecide_ToleratesClockSetBack(t *testing.T) {
	r := newHarnessAt(t, "item")
	last := r.m.Head().At
	r.now = last.Add(-time.Hour)
	e := r.doBackdated(ItemBegun{"i3"}, r.now)
	if !e.At.Equal(last) || !e.Occurred.Equal(last) {
		t.Errorf("recorded at %v as of %v", e.At, e.Occurred)
	}
	r.checkConsistent()
}

func TestClosed_AllowsOnlyCorrections(t *testing.T) {
	r := newHarnessAt(t, "decided")
	a := FormalCorrection{Text: "Đính chính số phiếu phát ra", Reason: "Ghi nhầm", By: "Thư ký"}
	r.do(FormallyCorrected{a}, Closed{})
	ended := r.m.ClosedAt
	r.wantRefusal(Undone{r.m.Head().Seq}, ErrMeetingClosed)
	r.wantRefusal(Retimed{r.m.Head().Seq, ended.Add(-time.Minute)}, ErrMeetingClosed)
	r.wantRefusal(ItemNoted{"i1", "muộn"}, ErrMeetingClosed)
	r.wantRefusalAt(FormallyCorrected{a}, ended.Add(-time.Minute), ErrTimeOrder)
	r.do(FormallyCorrected{a})
	r.wantRefusal(Undone{r.m.Head().Seq}, ErrMeetingClosed)
	if got := r.m.FormalCorrections; len(got) != 2 || got[0].After || !got[1].After || got[1].At.Before(ended) {
		t.Errorf("%+v", got)
	}
	if r.m.Phase() != Ended || r.m.RunningItem() != nil || !r.m.ExpectedEnd(r.now).Equal(ended) {
		t.Error("closing did not end the running item or fix the end time")
	}
}

// TestReplay_VisitsEachEventWithPriorState includes undone events, and checks
// that the meeting itself is unchanged.
func TestReplay_VisitsEachEventWithPriorState(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(ItemNoted{"i1", "một"}, ItemNoted{"i1", "hai"}, ItemNoted{"i1", "nhầm"})
	r.undo()
	r.undo()
	r.do(ItemNoted{"i1", "ba"})
	var notes []string
	seq := uint64(0)
	r.m.Replay(func(before *Meeting, s Step) {
		if before.Head().Seq != seq || s.Event.Seq != seq+1 {
			t.Errorf("event %d is visited after event %d", s.Event.Seq, before.Head().Seq)
		}
		seq++
		if it := before.Item("i1"); it != nil {
			notes = append(notes, it.Note)
		}
	})
	if got := strings.Join(notes[len(notes)-6:], ","); seq != r.m.Head().Seq || got != ",một,hai,hai,hai,một" {
		t.Errorf("%d events were visited, and the notes were %s", seq, got)
	}
	if note := r.m.Item("i1").Note; note != "ba" {
		t.Errorf("the note is %q", note)
	}
}

func TestWithoutLast_PredictsUndo(t *testing.T) {
	r := newHarnessAt(t, "planned")
	state := func(m *Meeting) string { // omits the first line, which has the last hash
		_, rest, _ := strings.Cut(summarizeState(m), "\n")
		return rest
	}
	r.do(ItemNoted{"i1", "một"}, ItemNoted{"i1", "hai"})
	now, left := state(r.m), state(r.m.WithoutLast())
	if state(r.m) != now {
		t.Errorf("WithoutLast changed the meeting to\n%s", state(r.m))
	}
	r.undo()
	if got := state(r.m); got != left || got == now {
		t.Errorf("undo produced\n%s\nwant\n%s", got, left)
	}
}

// TestUndo_TreatsImportAsOneAction checks that imported members, criteria and
// scores are undone and redone together.
func TestUndo_TreatsImportAsOneAction(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.do(ItemNoted{"i1", "trước"})
	before := r.snapshot()
	list := RosterImported{Units: []RosterUnit{{"u9", "Báo Pháp luật", Person{}, "0913", "", ""}}}
	more := RosterImported{Units: []RosterUnit{{"u8", "Tạp chí Dân chủ", Person{}, "0914", "", ""}}, With: true}
	r.do(list, more,
		CriteriaSet{Criteria: append(sampleCriteria(), Criterion{ID: "c9", Name: "Sáng kiến"}), With: true},
		ScoresEntered{Scores: []Score{{"u9", "c9", SelfScored, pointsPtr(1)}}, With: true})
	taken := r.snapshot()
	for range 2 {
		r.undo()
		wantSameState(t, r.m, before)
		r.redo()
		wantSameState(t, r.m, taken)
	}
	r.wantRefusal(Undone{r.m.Head().Seq}, ErrNothingToUndo)
	r.undo()
	r.undo()
	if r.m.Item("i1").Note != "" {
		t.Error("the action before the import was not undone")
	}
	r.redo()
	wantSameState(t, r.m, before)
	r.redo()
	wantSameState(t, r.m, taken)
}

// replayWithout returns the meeting that results from recording only the other
// steps in force, with their corrected times.
func (r *harness) replayWithout(steps []Step) *Meeting {
	r.t.Helper()
	kept := slices.DeleteFunc(slices.Clone(r.m.InForce()), func(s Step) bool {
		return slices.ContainsFunc(steps, func(x Step) bool { return x.Event.Seq == s.Event.Seq })
	})
	m, times := &Meeting{}, collectCorrectedTimes(kept)
	for _, s := range kept {
		if _, ok := s.Body.(Retimed); ok {
			continue
		}
		e := times.applyTo(s.Event)
		e.At = r.now
		m.history.last.Seq = e.Seq - 1 // keep the numbers, by which events refer to each other
		if err := m.Apply(e.Seal(m.Head())); err != nil {
			r.t.Fatalf("event %d, %s, is rejected: %v", s.Event.Seq, e.Kind, err)
		}
	}
	return m
}

// TestTakeBack_UndoesOwnActionOnEachMachine uses random events from two
// machines. Each undo is either rejected, or leaves the meeting as if the
// action had never happened.
func TestTakeBack_UndoesOwnActionOnEachMachine(t *testing.T) {
	t.Parallel()
	kinds, machines := userActionKinds(), []string{"laptop-1", "laptop-2"}
	// replayWithout replays the entries in force, which lack those that a correction struck.
	kinds = slices.DeleteFunc(kinds, func(kind string) bool { return kind == Revised{}.Kind() })
	alone := 0
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		machine := func() string { return rapid.SampledFrom(machines).Draw(t, "machine") }
		for range 30 {
			d.r.useMachine(machine())
			_, _ = d.tryRandomEvent(kinds)
			here := machine()
			last, err := d.r.m.LastActionAt(here)
			if err != nil || d.upTo(2) > 0 {
				continue
			}
			if !last.Event.enteredOnMachine(here) {
				t.Fatalf("%s would undo event %d, which came from %s", here, last.Event.Seq, last.Event.Seat)
			}
			b, err := d.r.m.EventToUndo(last)
			if err != nil {
				if last.Event.Seq == d.r.m.Head().Seq {
					t.Fatalf("%s is the last event, but cannot be undone: %v", last.Event.Kind, err)
				}
				continue
			}
			left := d.r.m.Without(last)
			never := left
			if !left.IsEnteredAfterMeeting() { // a write-up moves earlier events to times that some cannot have
				never = d.r.replayWithout(d.r.m.Together(last))
			}
			d.r.do(b)
			wantSameState(t, d.r.m, never)
			wantSameState(t, d.r.m, left)
			_, among := b.(UndoneAlone)
			if _, err := d.r.m.NextAction(); errors.Is(err, ErrNothingToRedo) != among {
				t.Fatalf("NextAction after %s: unexpected result %v", b.Kind(), err)
			}
			if among {
				alone++
			}
		}
		d.r.checkConsistent()
	})
	if seeded.Exhaustive() && alone == 0 {
		t.Error("no UndoneAlone was recorded, so the test proves nothing")
	}
}

// TestTakeBack_RejectsActionWithDependants checks that later events must remain
// valid, and keep their meaning, without the action.
func TestTakeBack_RejectsActionWithDependants(t *testing.T) {
	motion := Rule{Method: RollCallVote, Rule: tally.Default(tally.Present)}
	about := func(place, city string) Body {
		i := defaultSetup().Info
		i.Place, i.City = place, city
		return InfoChanged{Info: i}
	}
	for _, c := range []struct {
		what, stage string
		here, there Body
		want        error
	}{
		{"a note, and a unit comes", "idle", ItemNoted{"i1", "một"}, UnitsMarked{[]ID{"u5"}, Present}, nil},
		{"a unit comes, and a vote opens", "closed", UnitsMarked{[]ID{"u5"}, Present}, RoundOpened{ID: "r1", Election: "flag"}, nil},
		{"a unit comes, and leaves", "idle", UnitsMarked{[]ID{"u5"}, Present}, UnitsMarked{[]ID{"u5"}, Left}, ErrFollowed},
		{"a unit comes, and answers a roll call", "called", UnitsMarked{[]ID{"u5"}, Present}, VoteCast{"r1", "u5", tally.Marks{tally.Agree}}, ErrFollowed},
		{"a decision, and who carries it out", "idle", DecisionMade{"d9", "Họp hằng quý"}, TaskGiven{"v9", "d9", "Văn phòng Bộ", "", ""}, ErrFollowed},
		{"a nominee, and the list is closed", "idle", Nominated{"flag", NewNominee{ID: "n9", Unit: "u5"}}, NominationsClosed{"flag"}, ErrFollowed},
		{"a unit, and the meeting begins", "planned", UnitAdded{NewUnit{ID: "u9", Name: "Báo Pháp luật"}}, ItemBegun{"i1"}, ErrFollowed},
		{
			"a name, and a ballot that bears it", "closed",
			UnitChanged{NewUnit{ID: "u1", Name: "Báo Pháp luật"}},
			RoundOpened{ID: "r1", Election: "flag"},
			ErrFollowed,
		},
		{"a note, written over", "idle", ItemNoted{"i1", "một"}, ItemNoted{"i1", "một, hai"}, ErrFollowed},
		{"the place, and all of the details", "idle", about("Hội trường", ""), about("Hội trường", "Hà Nội"), ErrFollowed},
		{
			"a paper, and one on top of it", "issued",
			PaperSealed{Round: "r1", Marks: parseMarks(t, "11..")},
			PaperSealed{Round: "r1", Marks: parseMarks(t, "1...")},
			ErrFollowed,
		},
		{"a paper, and a motion is put", "issued", PaperSealed{Round: "r1", Marks: parseMarks(t, "11..")}, RoundOpened{ID: "r2", Question: "Thông qua báo cáo", Rule: &motion}, nil},
		{"a paper, and the pile is counted again", "entered", PaperSealed{Round: "r1", Marks: parseMarks(t, "11..")}, RecountBegun{Round: "r1", Teller: "Trần Thị B"}, ErrFollowed},
		{"a note after a declared result", "decided", ItemNoted{"i1", "một"}, ItemNoted{"i2", "hai"}, nil},
		{"a note, and the end", "decided", ItemNoted{"i1", "một"}, Closed{Draft: true}, ErrMeetingClosed},
		{"a note, and the minutes are signed", "finishing", ItemNoted{"i1", "một"}, MinutesSigned{}, ErrMeetingClosed},
	} {
		t.Run(c.what, func(t *testing.T) {
			r := newHarnessAt(t, c.stage)
			r.useMachine("laptop-1")
			r.do(c.here)
			done := r.m.Head().Seq
			r.useMachine("laptop-2")
			r.do(c.there)
			last, err := r.m.LastActionAt("laptop-1")
			if err == nil {
				_, err = r.m.EventToUndo(last)
			}
			if !errors.Is(err, c.want) {
				t.Fatalf("EventToUndo: %v, want %v", err, c.want)
			}
			if c.want != nil {
				return
			}
			want := r.replayWithout(r.m.Trail()[done-1 : done])
			r.undoAt("laptop-1")
			wantSameState(t, r.m, want)
			r.checkConsistent()
		})
	}
}

func TestUndoneAlone_StopsAtDeclaredResult(t *testing.T) {
	r := newHarnessAt(t, "entered")
	r.useMachine("laptop-1")
	r.do(ItemNoted{"i1", "một"})
	noted := r.m.Head().Seq
	r.useMachine("laptop-2")
	r.declare("r1")
	r.do(ItemNoted{"i2", "hai"})
	last, _ := r.m.LastActionAt("laptop-1")
	if _, err := r.m.EventToUndo(last); !errors.Is(err, ErrDeclaredFinal) {
		t.Errorf("the note before it: %v", err)
	}
	r.wantRefusal(UndoneAlone{noted}, ErrDeclaredFinal)
	r.undoAt("laptop-2")
}

// TestLastActionAt_MatchesEventsWithoutMachine covers events recorded before
// the record was shared.
func TestLastActionAt_MatchesEventsWithoutMachine(t *testing.T) {
	r := newHarnessAt(t, "planned")
	before := r.snapshot()
	r.do(ItemNoted{"i1", "một"})
	r.undoAt("laptop-1")
	wantSameState(t, r.m, before)
	if _, err := r.m.NextActionAt("laptop-2"); err != nil {
		t.Errorf("the other machine cannot redo it: %v", err)
	}
	r.useMachine("laptop-1")
	r.do(ItemNoted{"i1", "hai"})
	if last, err := r.m.LastActionAt("laptop-2"); err == nil && last.Event.Seq == r.m.Head().Seq {
		t.Error("one machine can undo the other's action")
	}
}

// TestUndoneAlone_WithRetimed checks that an action whose time another machine
// corrected cannot be undone, while the correction can.
func TestUndoneAlone_WithRetimed(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.useMachine("laptop-1")
	r.do(ItemBegun{"i1"})
	begun := r.m.Head()
	r.useMachine("laptop-2")
	r.do(Retimed{begun.Seq, begun.Occurred.Add(-1e9)})
	r.wantRefusal(UndoneAlone{begun.Seq}, ErrFollowed)
	r.useMachine("laptop-1")
	r.do(ItemNoted{"i1", "một"})
	r.undoAt("laptop-2")
	if got := r.m.Began(); !got.Equal(begun.Occurred) || r.m.Item("i1").Note == "" {
		t.Errorf("the meeting began at %v", got)
	}
	r.checkConsistent()
}

// TestUndoneAlone_TreatsImportAsOneAction also checks that it must name the
// first event of the import.
func TestUndoneAlone_TreatsImportAsOneAction(t *testing.T) {
	r := newHarnessAt(t, "planned")
	before := r.snapshot()
	r.useMachine("laptop-1")
	r.do(RosterImported{Units: []RosterUnit{{ID: "u9", Name: "Báo Pháp luật"}}},
		RosterImported{Units: []RosterUnit{{ID: "u8", Name: "Tạp chí Dân chủ"}}, With: true})
	list := r.m.Head().Seq - 1
	r.useMachine("laptop-2")
	r.do(ItemNoted{"i1", "một"})
	r.wantRefusal(UndoneAlone{list + 1}, ErrNothingToUndo)
	r.undoAt("laptop-1")
	r.undoAt("laptop-2")
	wantSameState(t, r.m, before)
}

func TestNextActionAt_OnlyOnMachineThatUndid(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.useMachine("laptop-1")
	r.do(ItemNoted{"i1", "một"})
	r.undoAt("laptop-1")
	if _, err := r.m.NextActionAt("laptop-2"); !errors.Is(err, ErrNothingToRedo) {
		t.Errorf("on the other machine: %v", err)
	}
	if next, err := r.m.NextActionAt("laptop-1"); err != nil || next.Event.Kind != "item-noted/1" {
		t.Errorf("on the machine that undid it: %v", err)
	}
}

func TestLastActionAt_SaysWhyNothingCanBeUndone(t *testing.T) {
	r := newHarness(t)
	want := func(machine string, want error) {
		t.Helper()
		if _, err := r.m.LastActionAt(machine); !errors.Is(err, want) {
			t.Errorf("at %q: got %v, want %v", machine, err, want)
		}
	}
	r.useMachine("laptop-1")
	r.do(Created{defaultSetup()})
	want("laptop-2", ErrNothingToUndo)
	r.do(ItemNoted{"i1", "một"})
	want("laptop-2", ErrNothingHere)
}

func TestTogether_FindsNothingForSetupOrUndoneEvent(t *testing.T) {
	r := newHarness(t)
	r.do(Created{defaultSetup()}, ItemNoted{"i1", "một"}, Undone{2}, ItemNoted{"i1", "hai"},
		ItemNoted{"i1", "ba"}, Undone{5})
	for i, want := range []int{0, 0, 0, 1, 0, 0} {
		if got := r.m.Together(&r.m.Trail()[i]); len(got) != want {
			t.Errorf("the action of event %d has %d events, want %d", i+1, len(got), want)
		}
	}
}

func TestTakeBack_RetractsOnlyResultsThatMustLeaveTrace(t *testing.T) {
	stated, closed := statedMotion("m1", "Mua máy", WordCarried), Closed{Draft: true}
	reopened := func(r *harness) { r.do(closed); r.undo() }
	for name, c := range map[string]struct {
		record func(*harness)
		want   bool
	}{
		"a stated result":          {func(r *harness) { r.do(stated) }, false},
		"a result after reopening": {func(r *harness) { reopened(r); r.do(stated) }, true},
		"a note after reopening":   {func(r *harness) { reopened(r); r.do(ItemNoted{"i1", "một"}) }, false},
		"a result that replaces another": {func(r *harness) {
			r.do(statedMotion("m0", "Mua máy", WordLost))
			r.revise(strikingVote("m0"))
			r.do(stated)
		}, true},
	} {
		r := newHarness(t).beginWithFourPresent()
		c.record(r)
		r.undo()
		if got := r.m.Head().Kind; (got == Retracted{}.Kind()) != c.want {
			t.Errorf("%s is undone by %s", name, got)
		}
	}
}

func TestUndo_JoinsNothingToCorrection(t *testing.T) {
	r := newHarnessAt(t, "planned")
	r.revise(striking[SpeechQueued])
	corrected := r.cloneMeeting()
	r.do(RosterImported{Units: []RosterUnit{{ID: "u9", Name: "Phòng Mây"}}, With: true})
	r.undo()
	wantSameState(t, r.m, corrected)
}

func TestUndo_TakesBackItemThatPageResumedForVote(t *testing.T) {
	r := newHarness(t)
	r.now = plannedStart
	r.do(Created{Setup{Info: defaultSetup().Info}}, AgendaLeftOpen{Item: "i1", AsTyped: true}, ItemBegun{"i1"},
		ItemInserted{ID: "i2", Name: "Quỹ", Type: Other})
	before := r.snapshot()
	r.doBackdated(ItemBegun{"i2"}, r.now) // the clock does not advance
	r.do(statedMotion("m1", "Lập quỹ", WordCarried))
	r.undo()
	wantSameState(t, r.m, before)
}

func TestUndoneAlone_RefusesNeededEventInConfidentialItem(t *testing.T) {
	r := newHarnessAt(t, "item")
	r.do(ConfidentialitySet{Item: "i2", Confidential: true}, SpeechBegun{"s1"})
	begun := r.m.Head().Seq
	r.do(SpeechPaused{"s1"}, writeText("t1", ItemSection("i2"), "mật"))

	if err := r.m.Check(UndoneAlone{begun}, r.now); !errors.Is(err, ErrFollowed) {
		t.Errorf("the error is %v, want %v", err, ErrFollowed)
	}
}
