package roster_test

import (
	"strconv"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/roster"
	"thuky/meeting/tally"
)

// tb is the part of testing.TB that *rapid.T also implements.
type tb interface {
	Helper()
	Fatalf(format string, args ...any)
}

// testMeeting is a meeting with a fake clock and an ID generator.
type testMeeting struct {
	t   tb
	m   *meeting.Meeting
	now time.Time
	ids int
}

// newTestMeeting returns a planned meeting with the given members and one
// agenda item.
func newTestMeeting(t tb, units ...string) *testMeeting {
	h := &testMeeting{t: t, m: &meeting.Meeting{}, now: time.Date(2020, 12, 18, 7, 0, 0, 0, time.UTC)}
	h.mustRecord(meeting.Created{
		Info: meeting.Info{
			Title: "Hội nghị tổng kết", Organisation: "Cụm thi đua số 1", Year: 2020, Start: h.now,
			Quorum: tally.Fraction{Num: 2, Den: 3}, Head: "Trưởng Cụm", Deputy: "Phó Trưởng Cụm",
		},
		Items: []meeting.NewItem{{ID: "i1", Name: "Điểm danh", Type: meeting.RollCall, Minutes: 10}},
	})
	for _, u := range units {
		h.mustRecord(meeting.UnitAdded{ID: meeting.ID(h.newID()), Name: u})
	}
	return h
}

func (h *testMeeting) newID() string {
	h.ids++
	return "x" + strconv.Itoa(h.ids)
}

// mustRecord records events with the given payloads, and fails the test on
// error.
func (h *testMeeting) mustRecord(bodies ...meeting.Body) {
	h.t.Helper()
	for _, b := range bodies {
		if err := h.record(b); err != nil {
			h.t.Fatalf("%s: %v", b.Kind(), err)
		}
	}
}

// record advances the clock and records an event with payload b.
func (h *testMeeting) record(b meeting.Body) error {
	h.now = h.now.Add(time.Minute)
	e, err := h.m.Decide(b, h.now, h.now, "secretary")
	if err != nil {
		return err
	}
	return h.m.Apply(e)
}

func (h *testMeeting) beginMeeting() { h.mustRecord(meeting.ItemBegun{Item: "i1"}) }
func (h *testMeeting) closeMeeting() { h.mustRecord(meeting.Closed{}) }

// planImport returns the plan for importing rows into the meeting.
func (h *testMeeting) planImport(rows ...[]string) roster.Plan {
	h.t.Helper()
	return roster.NewPlan(h.m, mustFind(h.t, rows...), h.newID)
}

// memberNamed returns the member with the given name, and fails the test if
// there is none.
func (h *testMeeting) memberNamed(memberName string) *meeting.Unit {
	h.t.Helper()
	for _, u := range h.m.Units {
		if name.Equal(u.Name, memberName) {
			return u
		}
	}
	h.t.Fatalf("no unit %q", memberName)
	return nil
}

// newSheet returns a worksheet that contains rows.
func newSheet(rows ...[]string) roster.Sheet {
	var s roster.Sheet
	for i, cells := range rows {
		line := roster.Line{Number: i + 1, Width: len(cells)}
		for _, c := range cells {
			line.Cells = append(line.Cells, name.Clean(c))
		}
		s.Lines = append(s.Lines, line)
	}
	return s
}

// mustFind returns the roster in rows, and fails the test on error.
func mustFind(t tb, rows ...[]string) roster.Roster {
	t.Helper()
	r, err := roster.Find([]roster.Sheet{newSheet(rows...)}, "")
	if err != nil {
		t.Fatalf("%v", err)
	}
	return r
}

// stateSymbols returns one character per entry of p: "+" for New, "~" for
// Changed, "=" for Same and "x" for Refused.
func stateSymbols(p roster.Plan) string {
	symbols := map[roster.State]string{roster.New: "+", roster.Changed: "~", roster.Same: "=", roster.Refused: "x"}
	s := ""
	for _, e := range p.Entries {
		s += symbols[e.State]
	}
	return s
}

var _ tb = (*testing.T)(nil)
