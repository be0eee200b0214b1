package data

import (
	"bytes"
	"path/filepath"
	"testing"
	"time"

	"pgregory.net/rapid"

	"thuky/data/archive"
	"thuky/data/demo"
	"thuky/meeting"
	"thuky/meeting/seeded"
	_ "thuky/meeting/seeded"
)

// randomSession returns a random meeting record. It mostly follows the demo
// conference, but skips, repeats and undoes steps, and uses arbitrary text.
// Steps that the meeting rejects are left out.
func randomSession(rt *rapid.T) []meeting.Event {
	events, err := demo.Planned()
	if err != nil {
		rt.Fatal(err)
	}
	m, err := meeting.Fold(events)
	if err != nil {
		rt.Fatal(err)
	}
	course, at := demo.Course(), 0
	now := course[0].At
	for range rapid.IntRange(0, 150).Draw(rt, "steps") {
		var body meeting.Body
		switch rapid.IntRange(0, 19).Draw(rt, "turn") {
		case 0:
			body = meeting.Undone{Seq: drawRecentSeq(rt, m)}
		case 1:
			body = meeting.Redone{Seq: drawRecentSeq(rt, m)}
		case 2:
			body = meeting.Retimed{Seq: drawRecentSeq(rt, m), Occurred: now.Add(-time.Minute)}
		case 3:
			body = meeting.ItemNoted{
				Item: rapid.SampledFrom(m.Items).Draw(rt, "item").ID, Note: rapid.String().Draw(rt, "note"),
			}
		case 4:
			info := demo.Setup().Info
			info.Place = rapid.String().Draw(rt, "place")
			body = meeting.InfoChanged{Info: info}
		case 5:
			body = rapid.SampledFrom(course).Draw(rt, "step").Body
		case 6:
			at = (at + 1) % len(course)
			continue
		default:
			body, at = course[at].Body, (at+1)%len(course)
		}
		now = now.Add(time.Duration(rapid.IntRange(-500, 90_000).Draw(rt, "milliseconds")) * time.Millisecond)
		e, err := m.Decide(body, now, now, "secretary")
		if err != nil {
			continue
		}
		if err := m.Apply(e); err != nil {
			rt.Fatal(err)
		}
		events = append(events, e)
	}
	return events
}

// drawRecentSeq returns the Seq of one of the last four events.
func drawRecentSeq(rt *rapid.T, m *meeting.Meeting) uint64 {
	return m.Head().Seq - min(m.Head().Seq-1, uint64(rapid.IntRange(0, 3).Draw(rt, "back")))
}

// Archiving any record, restoring it into an empty database and archiving it
// again gives the same bytes. Restoring also verifies it.
func TestRestore_RoundTripsAnySession(t *testing.T) {
	t.Parallel()
	kinds, longest := map[string]int{}, 0
	rapid.Check(t, func(rt *rapid.T) {
		events := randomSession(rt)
		dir := t.TempDir()
		first, again := filepath.Join(dir, "first.jsonl"), filepath.Join(dir, "again.jsonl")
		db := filepath.Join(dir, "new.db")
		must(t, archive.WriteFile(first, "m", events))
		id, err := Restore(db, first)
		must(t, err)
		s, err := openReadOnly(db)
		must(t, err)
		restored, err := s.Events(id)
		must(t, err)
		must(t, s.Close())
		must(t, archive.WriteFile(again, id, restored))
		if !bytes.Equal(readFile(t, first), readFile(t, again)) {
			rt.Fatal("the archives differ")
		}
		for _, e := range events {
			kinds[e.Kind]++
		}
		longest = max(longest, len(events))
	})
	t.Logf("%d kinds of events, up to %d a session", len(kinds), longest)
	if seeded.Exhaustive() && len(kinds) < 15 {
		t.Errorf("too few event types were generated: %v", kinds)
	}
}
