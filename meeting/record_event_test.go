package meeting

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"thuky/meeting/seeded"
	_ "thuky/meeting/seeded"
)

// fixedEvents returns two events whose content and encoding must never change.
func fixedEvents() (Event, Event) {
	at := time.Date(2020, time.December, 18, 6, 30, 0, 123_456_789, time.UTC)
	one := Event{
		At:       at,
		Occurred: at.Add(-7 * time.Minute),
		Seat:     "secretary",
		Kind:     "item-noted/1",
		Body:     json.RawMessage(`{"item":"i1","note":"Đủ \"13\" đơn vị"}`),
	}.Seal(Event{})
	two := Event{
		At: at.In(hanoi), Occurred: at, Seat: "seat-2", Kind: "adjourned/1", Body: json.RawMessage(`{}`),
	}.Seal(one)
	return one, two
}

// TestEvent_HashAndEncodingAreStable pins the format on which every stored
// record and printed fingerprint depends. If it fails, fix the code and not the
// test.
func TestEvent_HashAndEncodingAreStable(t *testing.T) {
	one, two := fixedEvents()
	for _, c := range []struct {
		e          Event
		hash, line string
	}{
		{
			one, "130fd415273d659e1fb58457e36cfd69031370ac72499c87f94a9b78b9ee3872",
			`{"seq":1,"at":"2020-12-18T06:30:00.123Z","occurred":"2020-12-18T06:23:00.123Z","seat":"secretary","kind":"item-noted/1","body":{"item":"i1","note":"Đủ \"13\" đơn vị"},"prev":"0000000000000000000000000000000000000000000000000000000000000000","hash":"130fd415273d659e1fb58457e36cfd69031370ac72499c87f94a9b78b9ee3872"}`,
		},
		{
			two, "015723358f7309750e3d3a1afc70fc8a3e7302ed3e36d460c9f322124a737b1a",
			`{"seq":2,"at":"2020-12-18T06:30:00.123Z","occurred":"2020-12-18T06:30:00.123Z","seat":"seat-2","kind":"adjourned/1","body":{},"prev":"130fd415273d659e1fb58457e36cfd69031370ac72499c87f94a9b78b9ee3872","hash":"015723358f7309750e3d3a1afc70fc8a3e7302ed3e36d460c9f322124a737b1a"}`,
		},
	} {
		if got := c.e.Hash.String(); got != c.hash || c.e.Hash.Short() != c.hash[:8] {
			t.Errorf("event %d: hash %s, want %s", c.e.Seq, got, c.hash)
		}
		if got := string(c.e.Encode()); got != c.line {
			t.Errorf("event %d:\n%s\nwant\n%s", c.e.Seq, got, c.line)
		}
	}
}

func TestDecodeEvent_RoundTrip(t *testing.T) {
	kinds := userActionKinds()
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		for range 10 {
			_, _ = d.tryRandomEvent(kinds)
		}
		var prev Event
		for _, e := range d.r.events {
			got, err := DecodeEvent(e.Encode())
			if err != nil || fmt.Sprint(got) != fmt.Sprint(e) {
				t.Fatalf("event %d: %v\n%v\n%v", e.Seq, err, got, e)
			}
			if err := got.Follows(prev); err != nil {
				t.Fatal(err)
			}
			prev = got
		}
	})
}

// TestEvent_DetectsAnyChangedByte checks that the format, the chain or the hash
// catches every change.
func TestEvent_DetectsAnyChangedByte(t *testing.T) {
	one, two := fixedEvents()
	line := two.Encode()
	for i := range line {
		for _, c := range []byte("0179ae\x00 \"\\,{}/-Z\xff") {
			if line[i] == c {
				continue
			}
			changed := bytes.Clone(line)
			changed[i] = c
			e, err := DecodeEvent(changed)
			if err == nil {
				err = e.Follows(one)
			}
			if !errors.Is(err, ErrEventForm) && !errors.Is(err, ErrChain) {
				t.Fatalf("byte %d as %q: %v\n%s", i, c, err, changed)
			}
		}
	}
}

// TestFollows_RejectsBrokenChain covers missing, inserted, repeated and swapped
// events.
func TestFollows_RejectsBrokenChain(t *testing.T) {
	one, two := fixedEvents()
	other := Event{
		At: one.At, Occurred: one.At, Seat: "secretary", Kind: "adjourned/1", Body: json.RawMessage(`{}`),
	}.Seal(Event{})
	for _, c := range []struct {
		what    string
		e, prev Event
	}{
		{"the first left out", two, Event{}},
		{"the second twice", two, two},
		{"the first again", one, two},
		{"after another first", two, other},
		{"linked, but out of sequence", two.Seal(Event{Seq: 7, Hash: one.Hash}), one},
		{"the second first", one, Event{Seq: 1, Hash: two.Hash}},
	} {
		if err := c.e.Follows(c.prev); !errors.Is(err, ErrChain) {
			t.Errorf("%s: %v", c.what, err)
		}
	}
	m := &Meeting{}
	if err := m.Apply(two); !errors.Is(err, ErrChain) {
		t.Errorf("applied: %v", err)
	}
}

func TestDecodeEvent_RejectsNonCanonicalForm(t *testing.T) {
	_, two := fixedEvents()
	line := string(two.Encode())
	for _, c := range []struct{ what, from, to string }{
		{"a space", `"seq":2`, `"seq": 2`},
		{"another order", `"kind":"adjourned/1","body":{}`, `"body":{},"kind":"adjourned/1"`},
		{"a field in capitals", `"seq"`, `"Seq"`},
		{"a field twice", `"seq":2`, `"seq":1,"seq":2`},
		{"a field more", `"seq":2`, `"seq":2,"x":1`},
		{"a field less", `"seat":"seat-2",`, ``},
		{"an escape", `"seat-2"`, `"seat\u002d2"`},
		{"a seat in capitals", `"seat-2"`, `"Seat"`},
		{"no seat", `"seat-2"`, `""`},
		{"another zone", `00.123Z`, `00.123+00:00`},
		{"microseconds", `00.123Z`, `00.123000Z`},
		{"no such day", `2020-12-18`, `2020-02-30`},
		{"a hash in capitals", `"hash":"`, `"hash":"A`},
		{"a short hash", `"prev":"1`, `"prev":"`},
		{"a body that is not compact", `{}`, `{ }`},
		{"no body", `,"body":{}`, ``},
		{"a seq below zero", `"seq":2`, `"seq":-2`},
		{"a line break", `}`, "}\n"},
		{"something after it", `"}`, `"}{}`},
		{"nothing", line, ``},
	} {
		changed := strings.Replace(line, c.from, c.to, 1)
		if c.from == `}` || c.from == `"}` {
			changed = strings.TrimSuffix(line, c.from) + c.to
		}
		if _, err := DecodeEvent([]byte(changed)); !errors.Is(err, ErrEventForm) {
			t.Errorf("%s: %v", c.what, err)
		}
	}
}

func TestMaxEventSize_LimitsWritingAndReading(t *testing.T) {
	t.Parallel()
	r := newHarness(t)
	s := defaultSetup()
	s.Info.Receiver = nil
	for range MaxEventSize/MaxText + 1 {
		s.Info.Receiver = append(s.Info.Receiver, strings.Repeat("a", MaxText))
	}
	if _, err := r.m.Decide(Created{s}, r.now, r.now, "secretary"); !errors.Is(err, ErrEventForm) {
		t.Errorf("decided: %v", err)
	}
	if _, err := DecodeEvent(r.forge(Created{s}, r.now).Encode()); !errors.Is(err, ErrEventForm) {
		t.Errorf("read: %v", err)
	}
	s.Info.Receiver = s.Info.Receiver[:len(s.Info.Receiver)-1]
	r.do(Created{s})
}

func TestDecide_RejectsInvalidDeviceName(t *testing.T) {
	r := newHarnessAt(t, "item")
	for _, seat := range []string{"", "Secretary", "thư ký", `a"b`} {
		if _, err := r.m.Decide(ItemBegun{"i3"}, r.now, r.now, seat); !errors.Is(err, ErrEventForm) {
			t.Errorf("%q: %v", seat, err)
		}
	}
}

func TestDecodeBody_IsStrict(t *testing.T) {
	for _, c := range []struct {
		kind, body string
		want       error
	}{
		{"item-noted/1", `{"item":"i1","note":"a"}`, nil},
		{"item-noted/2", `{"item":"i1","note":"a"}`, ErrUnknownKind},
		{"item-noted/1", `{"item":"i1"}`, ErrBody},
		{"item-noted/1", `{"item":"i1","note":"a","x":1}`, ErrBody},
		{"item-noted/1", `{"note":"a","item":"i1"}`, ErrBody},
		{"item-noted/1", `{"Item":"i1","note":"a"}`, ErrBody},
		{"item-noted/1", `{"item":"i1","note":"a","note":"a"}`, ErrBody},
		{"item-noted/1", `{"item":"i1","note":"\u0061"}`, ErrBody},
		{"item-noted/1", "{\"item\":\"i1\",\"note\":\"a\xff\"}", ErrBody},
		{"item-noted/1", `{"item":"i1","note":"a"}{}`, ErrBody},
		{"item-noted/1", `{"item":"i1","note":" a"}`, ErrText},
		{"item-noted/1", "{\"item\":\"i1\",\"note\":\"a\u0301\"}", ErrText},
		{"item-noted/1", "{\"item\":\"i1\",\"note\":\"\U000105D2\u0307\"}", nil}, // composed only since Unicode 16
		{"item-noted/1", "{\"item\":\"i1\",\"note\":\"\U000105D2 a\u0301\"}", ErrText},
		{"item-noted/1", `null`, ErrBody},
		{"item-noted/1", `[]`, ErrBody},
		{"item-noted/1", ``, ErrBody},
		{"papers-issued/1", `{"round":"r1","issued":4.0}`, ErrBody},
		{"papers-issued/1", `{"round":"r1","issued":4e0}`, ErrBody},
		{"paper-sealed/1", `{"round":"r1","marks":"1x","spoiled":""}`, ErrBody},
		{"retimed/1", `{"seq":1,"occurred":"2020-12-18T13:30:00+07:00"}`, nil},
		{"retimed/1", `{"seq":1,"occurred":"2020-12-18 13:30"}`, ErrBody},
	} {
		_, err := DecodeBody(Event{Kind: c.kind, Body: json.RawMessage(c.body)})
		if !errors.Is(err, c.want) {
			t.Errorf("%s %s: %v, want %v", c.kind, c.body, err, c.want)
		}
	}
}

// TestRoundOf_FindsTargetOfAnyEvent checks that RoundOf, DecisionOf and ElectionOf
// work for every event version without code for each.
func TestRoundOf_FindsTargetOfAnyEvent(t *testing.T) {
	m := &Meeting{
		Elections: []*Election{{ID: "t1"}},
		Rounds:    []*Round{{ID: "r1", Election: "t1"}},
		Decisions: []*Decision{{ID: "d1"}},
	}
	for _, c := range []struct {
		body                   Body
		round, decision, title bool
	}{
		{RoundOpened{ID: "r1", Election: "t1"}, true, false, true},
		{RoundOpenedFirst{ID: "r1", Election: "t1"}, true, false, true},
		{PaperSealed{Round: "r1"}, true, false, false},
		{RoundSettled{ID: "s1", Round: "r1"}, true, false, false},
		{Nominated{Election: "t1", ID: "x1"}, false, false, true},
		{HeadsAnnounced{ID: "d1"}, false, true, false},
		{DecisionChanged{Decision: "d1"}, false, false, false},
		{ItemNoted{Item: "r1"}, false, false, false},
		{PaperSealed{Round: "r2"}, false, false, false},
	} {
		round, decision, title := m.RoundOf(c.body) != nil, m.DecisionOf(c.body) != nil, m.ElectionOf(c.body) != nil
		if round != c.round || decision != c.decision || title != c.title {
			t.Errorf("%#v is about a round %v, a decision %v, a title %v", c.body, round, decision, title)
		}
	}
}

// TestCheckDevice_RestrictsAssistants checks that an assistant's device enters
// only its own event types, and undoes only its own events.
func TestCheckDevice_RestrictsAssistants(t *testing.T) {
	own := map[string]string{
		TellerSeat + "/minh":  "recount-begun paper-recounted recount-ended",
		CountSeat + "/lan":    "paper-sealed paper-mended",
		NotesSeat + "/hoa":    "speech-noted directive-given directive-changed",
		ObserverSeat + "/tam": "",
	}
	seats := []string{SecretarySeat + "/main", SecretarySeat + "/main", SecretarySeat + "/main"}
	for seat := range own {
		seats = append(seats, seat)
	}
	slices.Sort(seats)
	kinds, refused, entered := userActionKinds(), 0, 0
	// The assistants' own events would rarely be drawn among so many.
	kinds = append(kinds, slices.Repeat([]string{"speech-noted/1", "directive-given/1"}, 10)...)
	rapid.Check(t, func(t *rapid.T) {
		d := newGenerator(t)
		for range 60 {
			d.r.seat = rapid.SampledFrom(seats).Draw(t, "seat")
			if d.upTo(8) == 0 {
				undo := Undone{Seq: d.r.m.Head().Seq}
				if last, err := d.r.m.LastAction(); err == nil {
					undo.Seq = last.Event.Seq
				}
				if e, err := d.r.m.Decide(undo, d.r.now, d.r.now, d.r.seat); err == nil {
					if undone := d.r.m.Trail()[undo.Seq-1].Event.Seat; own[d.r.seat] != "" && undone != d.r.seat {
						t.Fatalf("%s undid an event of %s", d.r.seat, undone)
					}
					if err := d.r.m.Apply(e); err != nil {
						t.Fatal(err)
					}
				}
				continue
			}
			if _, err := d.tryRandomEvent(kinds); errors.Is(err, ErrSeat) {
				refused++
			}
		}
		for _, s := range d.r.m.Trail() {
			kind, _, _ := strings.Cut(s.Event.Kind, "/")
			allowed, bound := own[s.Event.Seat]
			if !bound || kind == "undone" {
				continue
			}
			entered++
			if !slices.Contains(strings.Fields(allowed), kind) {
				t.Fatalf("%s entered %s", s.Event.Seat, s.Event.Kind)
			}
		}
	})
	noneEntered := seeded.Exhaustive() && entered == 0 // a sample may have none
	if refused == 0 || noneEntered {
		t.Errorf("%d events were refused and %d entered; the test needs some of each", refused, entered)
	}
}

func TestTake_RejectsStepThatDoesNotFollowHead(t *testing.T) {
	r, note := newHarnessAt(t, "planned"), ItemNoted{"i1", "một"}
	head := r.m.Head()
	for name, prev := range map[string]Event{
		"out of sequence":     {Seq: head.Seq + 1, Hash: head.Hash},
		"another predecessor": {Seq: head.Seq},
	} {
		if err := r.cloneMeeting().ApplyValidated(Step{r.forge(note, r.now).Seal(prev), note}); !errors.Is(err,
			ErrChain) {
			t.Errorf("%s: %v", name, err)
		}
	}
}
