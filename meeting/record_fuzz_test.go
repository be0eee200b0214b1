package meeting

import (
	"bytes"
	"encoding/json"
	"maps"
	"slices"
	"testing"
	"time"

	"thuky/meeting/seeded"
)

// FuzzDecodeEvent checks that every accepted line encodes to the same bytes.
func FuzzDecodeEvent(f *testing.F) {
	for _, name := range slices.Sorted(maps.Keys(goldenRecords)) {
		for _, line := range goldenLines(f, name) {
			f.Add(line)
		}
	}
	f.Fuzz(func(t *testing.T, line []byte) {
		e, err := DecodeEvent(line)
		if err != nil {
			return
		}
		if !bytes.Equal(e.Encode(), line) {
			t.Fatalf("written again as %s", e.Encode())
		}
		_ = e.Follows(Event{Seq: e.Seq - 1, Hash: e.Prev})
	})
}

// FuzzDecodeBody checks that every accepted payload encodes to the same bytes,
// and can be tried on a meeting in any state without a panic.
func FuzzDecodeBody(f *testing.F) {
	added := map[string]bool{}
	for _, name := range seeded.Sample(slices.Sorted(maps.Keys(goldenRecords))) {
		for _, line := range goldenLines(f, name) {
			e, err := DecodeEvent(line)
			if err != nil {
				f.Fatal(err)
			}
			if !added[e.Kind] { // one seed per event type is enough
				f.Add(e.Kind, []byte(e.Body), int64(0))
				added[e.Kind] = true
			}
		}
	}
	var rooms []*harness
	for _, s := range states {
		rooms = append(rooms, newHarnessAt(f, s.name))
	}
	f.Fuzz(func(t *testing.T, kind string, body []byte, later int64) {
		b, err := DecodeBody(Event{Kind: kind, Body: json.RawMessage(body)})
		if err != nil {
			return
		}
		if raw, err := EncodeBody(b); err != nil || !bytes.Equal(raw, body) {
			t.Fatalf("written again as %s (%v)", raw, err)
		}
		for _, staged := range rooms {
			m := staged.cloneMeeting()
			r := &harness{t: t, m: m, events: staged.events, now: clock(16, 0)}
			occurred := r.now.Add(-time.Duration(later))
			if e, err := m.Decide(b, r.now, occurred, "secretary"); err == nil {
				if err := m.Apply(e); err != nil {
					t.Fatalf("decided, and refused: %v", err)
				}
				r.events = append(slices.Clip(r.events), e)
				r.checkConsistent()
			}
		}
	})
}
