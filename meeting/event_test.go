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

	_ "thuky/meeting/seeded"
)

// first2 are two events that never change, nor may their encoding.
func first2() (Event, Event) {
	at := time.Date(2020, time.December, 18, 6, 30, 0, 123_456_789, time.UTC)
	one := Event{
		At:       at,
		Occurred: at.Add(-7 * time.Minute),
		Seat:     "secretary",
		Kind:     "item-noted/1",
		Body:     json.RawMessage(`{"item":"i1","note":"Đủ \"13\" đơn vị"}`),
	}.Seal(Event{})
	two := Event{At: at.In(hanoi), Occurred: at, Seat: "seat-2", Kind: "adjourned/1", Body: json.RawMessage(`{}`)}.Seal(one)
	return one, two
}

// TestTheHashOfAnEventNeverChanges: every record and every printed fingerprint depends on it. Do not mend this test.
func TestTheHashOfAnEventNeverChanges(t *testing.T) {
	one, two := first2()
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

// TestWhatIsEncodedIsDecoded, for every event of a session of anything.
func TestWhatIsEncodedIsDecoded(t *testing.T) {
	kinds := kindsButUndo()
	rapid.Check(t, func(t *rapid.T) {
		d := begin(t)
		for range 10 {
			_, _ = d.throw(kinds)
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

// TestOneChangedByteIsFound, whichever it is and whatever it becomes: by the form, the chain or the hash.
func TestOneChangedByteIsFound(t *testing.T) {
	one, two := first2()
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

// TestAChainHasNoGap: nothing is left out, put in, repeated or exchanged.
func TestAChainHasNoGap(t *testing.T) {
	one, two := first2()
	other := Event{At: one.At, Occurred: one.At, Seat: "secretary", Kind: "adjourned/1", Body: json.RawMessage(`{}`)}.Seal(Event{})
	for _, c := range []struct {
		what    string
		e, prev Event
	}{
		{"the first left out", two, Event{}},
		{"the second twice", two, two},
		{"the first again", one, two},
		{"after another first", two, other},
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

// TestOnlyTheCanonicalFormIsRead.
func TestOnlyTheCanonicalFormIsRead(t *testing.T) {
	_, two := first2()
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

// TestAnEventHasASize: one that is too large is neither written nor read.
func TestAnEventHasASize(t *testing.T) {
	t.Parallel()
	r := newRoom(t)
	s := setup()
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

// TestASeatIsOneWord.
func TestASeatIsOneWord(t *testing.T) {
	r := stage(t, "item")
	for _, seat := range []string{"", "Secretary", "thư ký", `a"b`} {
		if _, err := r.m.Decide(ItemBegun{"i3"}, r.now, r.now, seat); !errors.Is(err, ErrEventForm) {
			t.Errorf("%q: %v", seat, err)
		}
	}
}

// TestABodyIsReadStrictly.
func TestABodyIsReadStrictly(t *testing.T) {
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

// What an event is about is found for every version of its kind, without a line for it.
func TestWhatAnEventIsAbout(t *testing.T) {
	m := &Meeting{
		Titles:    []*Title{{NewTitle: NewTitle{ID: "t1"}}},
		Rounds:    []*Round{{ID: "r1", Title: "t1"}},
		Decisions: []*Decision{{ID: "d1"}},
	}
	for _, c := range []struct {
		body                   Body
		round, decision, title bool
	}{
		{RoundOpened{ID: "r1", Title: "t1"}, true, false, true},
		{RoundOpenedFirst{ID: "r1", Title: "t1"}, true, false, true},
		{PaperSealed{Round: "r1"}, true, false, false},
		{RoundSettled{ID: "s1", Round: "r1"}, true, false, false},
		{Nominated{Title: "t1", NewNominee: NewNominee{ID: "x1"}}, false, false, true},
		{HeadsAnnounced{Heads: Heads{ID: "d1"}}, false, true, false},
		{DecisionChanged{Decision: "d1"}, false, false, false},
		{ItemNoted{Item: "r1"}, false, false, false},
		{PaperSealed{Round: "r2"}, false, false, false},
	} {
		if round, decision, title := m.RoundOf(c.body) != nil, m.DecisionOf(c.body) != nil, m.TitleOf(c.body) != nil; round != c.round || decision != c.decision || title != c.title {
			t.Errorf("%#v is about a round %v, a decision %v, a title %v", c.body, round, decision, title)
		}
	}
}

// Whoever helps enters what is asked of them and nothing else, and takes back nothing that others did.
func TestASeatEntersOnlyWhatIsItsOwn(t *testing.T) {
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
	kinds, refused, entered := kindsButUndo(), 0, 0
	rapid.Check(t, func(t *rapid.T) {
		d := begin(t)
		for range 60 {
			d.r.seat = rapid.SampledFrom(seats).Draw(t, "seat")
			if d.n(8) == 0 {
				undo := Undone{Seq: d.r.m.Head().Seq}
				if last, err := d.r.m.LastAction(); err == nil {
					undo.Seq = last.Event.Seq
				}
				if e, err := d.r.m.Decide(undo, d.r.now, d.r.now, d.r.seat); err == nil {
					if undone := d.r.m.Trail()[undo.Seq-1].Event.Seat; own[d.r.seat] != "" && undone != d.r.seat {
						t.Fatalf("%s took back what %s did", d.r.seat, undone)
					}
					if err := d.r.m.Apply(e); err != nil {
						t.Fatal(err)
					}
				}
				continue
			}
			if _, err := d.throw(kinds); errors.Is(err, ErrSeat) {
				refused++
			}
		}
		for _, s := range d.r.m.Trail() {
			kind, _, _ := strings.Cut(s.Event.Kind, "/")
			allowed, bound := own[s.Event.Seat]
			if !bound || kind == "undone" {
				continue
			}
			if entered++; !slices.Contains(strings.Fields(allowed), kind) {
				t.Fatalf("%s entered %s", s.Event.Seat, s.Event.Kind)
			}
		}
	})
	if refused == 0 || entered == 0 {
		t.Errorf("%d were refused and %d entered: this shows nothing", refused, entered)
	}
}
