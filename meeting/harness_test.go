package meeting

import (
	"encoding/json"
	"errors"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/meeting/tally"
)

// testingT has the methods of *testing.T and *rapid.T that a harness needs.
type testingT interface {
	Helper()
	Fatalf(format string, args ...any)
}

// harness holds a meeting under test and its record. Its clock advances by a
// minute with each event.
type harness struct {
	t      testingT
	m      *Meeting
	now    time.Time
	events []Event
	lastID int
	seat   string // the device on which events are entered
}

var (
	hanoi        = Zone
	plannedStart = clock(13, 30) // the planned start of defaultSetup
)

// clock returns the given time on the day of the test meeting.
func clock(hour, minute int) time.Time {
	return time.Date(2020, time.December, 18, hour, minute, 0, 0, hanoi)
}

func newHarness(t testingT) *harness {
	return &harness{t: t, m: &Meeting{}, now: plannedStart.Add(-30 * time.Minute), seat: SecretarySeat}
}

// defaultSetup returns a meeting of five members with a quorum of four. It has
// two awards; the second takes its candidates from the winners of the first.
func defaultSetup() Setup {
	quorum := tally.Fraction{Num: 2, Den: 3}
	s := Setup{
		Info: Info{
			Title:        "Hội nghị tổng kết",
			Organisation: "Cụm thi đua số 1",
			Year:         2020,
			Start:        plannedStart,
			Letterhead:   Letterhead{Receiver: []string{"- Như trên;", "- Lưu: VT."}},
			Quorum:       quorum,
			Head:         "Trưởng Cụm",
			Deputy:       "Phó Trưởng Cụm",
		},
		Guests: []Guest{
			{"g1", Person{Office: "Lãnh đạo Bộ"}}, {"g2", Person{Office: "Đại diện Vụ Thi đua - Khen thưởng"}},
		},
		Officers: []Officer{
			{"o1", Chair, Person{Name: "Bạch Quốc An"}}, {"o2", HeadTeller, Person{Office: "Đại diện Thanh tra Bộ"}},
		},
		Items: []NewItem{
			{ID: "i1", Name: "Điểm danh", Type: RollCall, Minutes: 10},
			{ID: "i2", Name: "Báo cáo", Type: Report, Minutes: 20},
			{ID: "i3", Name: "Thảo luận", Type: Discussion, Minutes: 30},
			{ID: "i4", Name: "Bế mạc", Type: Closing, Minutes: 5},
		},
	}
	for i, name := range []string{
		"Văn phòng Bộ", "Vụ Tổ chức cán bộ", "Vụ Hợp tác quốc tế", "Thanh tra Bộ", "Cục Công nghệ thông tin",
	} {
		s.Units = append(s.Units, NewUnit{
			ID: ID("u" + strconv.Itoa(i+1)), Name: name, Representative: Person{Office: "Đại diện " + name},
		})
	}
	s.Elections = []NewElection{
		{ID: "flag", Name: "Cờ thi đua Ngành", Rule: newRule(SecretPapers, 2)},
		{ID: "state", Name: "Cờ thi đua Chính phủ", Rule: newRule(SecretPapers, 1), From: "flag"},
	}
	return s
}

// newRule returns a rule that fills up to quota seats with the votes of at
// least half of those present.
func newRule(method Method, quota int) Rule {
	r := Rule{Method: method, Rule: tally.Default(tally.Present)}
	r.Strict, r.Quota, r.Marks = false, quota, quota
	return r
}

// do records each payload at the current time, and fails the test if one is
// rejected.
func (r *harness) do(bodies ...Body) {
	r.t.Helper()
	for _, b := range bodies {
		r.doBackdated(b, r.now)
		r.now = r.now.Add(time.Minute)
	}
}

// doAt sets the clock and then calls do.
func (r *harness) doAt(hour, minute int, bodies ...Body) {
	r.t.Helper()
	r.now = clock(hour, minute)
	r.do(bodies...)
}

// doBackdated records b as having happened at occurred, and returns its event.
func (r *harness) doBackdated(b Body, occurred time.Time) Event {
	r.t.Helper()
	e, err := r.m.Decide(b, r.now, occurred, r.seat)
	if err == nil {
		err = r.m.Apply(e)
	}
	if err != nil {
		r.t.Fatalf("%s at %s: %v", b.Kind(), occurred.Format("15:04"), err)
	}
	r.events = append(r.events, e)
	return e
}

// wantRefusal checks that b is rejected with the error want at the current
// time.
func (r *harness) wantRefusal(b Body, want error) {
	r.t.Helper()
	r.wantRefusalAt(b, r.now, want)
}

// wantRefusalAt checks that Decide and Apply both reject b as happening at
// occurred, and that trying changes nothing.
func (r *harness) wantRefusalAt(b Body, occurred time.Time, want error) {
	r.t.Helper()
	refusal := new(Refusal)
	if _, err := r.m.Decide(b, r.now, occurred, r.seat); !errors.Is(err, want) || !errors.As(err, &refusal) {
		r.t.Fatalf("Decide %s: %v, want %v", b.Kind(), err, want)
	}
	r.wantForgedRefusal(b, occurred, want)
	r.checkConsistent()
}

// wantForgedRefusal checks that Apply rejects an event that was sealed without
// validation. ErrUnknownKind is accepted too, because unknown values are
// attributed to a newer version. A replayChecker may be applied, but must then
// cause no panic.
func (r *harness) wantForgedRefusal(b Body, occurred time.Time, want error) {
	r.t.Helper()
	forged := r.forge(b, occurred)
	_, storesOutcome := b.(replayChecker)
	if storesOutcome || r.m.checkOriginalRules(b, occurred) == nil {
		if m := r.cloneMeeting(); m.Apply(forged) == nil {
			callVoteQueries(m)
		}
	} else if err := r.m.Apply(forged); !errors.Is(err, want) && !errors.Is(err, ErrUnknownKind) {
		r.t.Fatalf("Apply %s: %v, want %v", b.Kind(), err, want)
	}
}

// cloneMeeting returns an independent copy of the meeting.
func (r *harness) cloneMeeting() *Meeting {
	m := &Meeting{}
	for _, s := range r.m.Trail() {
		m.applyStep(s)
	}
	return m
}

// callVoteQueries calls the methods that screens and documents use on votes, to
// check that none panics whatever was replayed.
func callVoteQueries(m *Meeting) {
	_ = summarizeState(m)
	for _, r := range m.Rounds {
		_, _ = r.Count()
		_, _ = m.Declare(r, "")
		_, _, _, _, _ = r.Casting(), r.Differences(), r.Carried(), m.Unserved(r), m.AmendmentsTo(r)
		for i := range r.Candidates {
			_ = r.UnansweredOn(i)
		}
	}
	for _, e := range m.Elections {
		_, _ = m.NextRound(e)
		_ = m.Endings(e)
	}
}

// forge seals an event without validating it.
func (r *harness) forge(b Body, occurred time.Time) Event {
	r.t.Helper()
	raw, err := EncodeBody(b)
	if err != nil {
		r.t.Fatalf("%s: %v", b.Kind(), err)
	}
	return Event{At: r.now, Occurred: occurred, Seat: r.seat, Kind: b.Kind(), Body: raw}.Seal(r.m.Head())
}

func (r *harness) undo() {
	r.t.Helper()
	last, err := r.m.LastAction()
	if err != nil {
		r.t.Fatalf("undo: %v", err)
	}
	b, err := r.m.EventToUndo(last)
	if err != nil {
		r.t.Fatalf("undo: %v", err)
	}
	r.do(b)
}

// useMachine makes later events come from the named machine.
func (r *harness) useMachine(machine string) { r.seat = SecretarySeat + "/" + machine }

// undoAt switches to a machine and undoes the last user action entered there.
func (r *harness) undoAt(machine string) {
	r.t.Helper()
	r.useMachine(machine)
	last, err := r.m.LastActionAt(machine)
	if err != nil {
		r.t.Fatalf("undo at %s: %v", machine, err)
	}
	b, err := r.m.EventToUndo(last)
	if err != nil {
		r.t.Fatalf("undo at %s: %v", machine, err)
	}
	r.do(b)
}

func (r *harness) redo() {
	r.t.Helper()
	next, err := r.m.NextAction()
	if err != nil {
		r.t.Fatalf("redo: %v", err)
	}
	r.do(Redone{Seq: next.Event.Seq})
}

// declare declares the current result of a vote and returns it.
func (r *harness) declare(round ID) tally.Verdict {
	r.t.Helper()
	b, err := r.m.Declare(r.m.Round(round), "")
	if err != nil {
		r.t.Fatalf("declare: %v", err)
	}
	r.do(b)
	return b.Verdict
}

// enterPapers enters ballot papers, given in the text form of tally.Marks and
// separated by spaces.
func (r *harness) enterPapers(round ID, papers string) {
	r.t.Helper()
	for text := range strings.FieldsSeq(papers) {
		r.do(PaperSealed{Round: round, Marks: parseMarks(r.t, text)})
	}
}

// recountPapers is like enterPapers for the second count of the vote r1.
func (r *harness) recountPapers(papers string) {
	r.t.Helper()
	for text := range strings.FieldsSeq(papers) {
		r.do(PaperRecounted{Round: "r1", Marks: parseMarks(r.t, text)})
	}
}

func parseMarks(t testingT, text string) tally.Marks {
	t.Helper()
	var ms tally.Marks
	if err := ms.UnmarshalText([]byte(text)); err != nil {
		t.Fatalf("%v", err)
	}
	return ms
}

// newID returns an ID that has not been used before.
func (r *harness) newID() ID {
	r.lastID++
	return ID("x" + strconv.Itoa(r.lastID))
}

// checkConsistent checks that the meeting equals a replay of its record,
// including unexported fields. It also checks that no recorded payload has been
// modified through memory shared with the state.
func (r *harness) checkConsistent() {
	r.t.Helper()
	folded, err := Fold(r.events)
	if err != nil {
		r.t.Fatalf("fold: %v", err)
	}
	if !reflect.DeepEqual(folded, r.m) {
		r.t.Fatalf("the meeting is not the fold of its record:\n%s\n%s", dumpJSON(folded), dumpJSON(r.m))
	}
	for _, step := range r.m.Trail() {
		if raw, err := EncodeBody(step.Body); err != nil || string(raw) != string(step.Event.Body) {
			r.t.Fatalf("the body of event %d has changed: %s, was %s (%v)", step.Event.Seq, raw, step.Event.Body, err)
		}
	}
}

// withoutHistory returns a copy of m without its history, for comparisons.
func withoutHistory(m *Meeting) Meeting {
	s := *m
	s.history = history{}
	return s
}

// wantSameState checks that two meetings are equal apart from their histories.
func wantSameState(t testingT, got, want *Meeting) {
	t.Helper()
	if !reflect.DeepEqual(withoutHistory(got), withoutHistory(want)) {
		t.Fatalf("got\n%s\nwant\n%s", dumpJSON(got), dumpJSON(want))
	}
}

func dumpJSON(m *Meeting) string {
	out, err := json.MarshalIndent(m, "", " ")
	if err != nil {
		return err.Error()
	}
	return string(out)
}

// snapshot replays the record into a new Meeting, for comparison with a later
// state.
func (r *harness) snapshot() *Meeting {
	r.t.Helper()
	m, err := Fold(r.events)
	if err != nil {
		r.t.Fatalf("fold: %v", err)
	}
	return m
}

var _ testingT = (*testing.T)(nil)
