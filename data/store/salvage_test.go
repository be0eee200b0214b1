package store

import (
	"os"
	"slices"
	"testing"

	"thuky/data/archive"
	"thuky/data/fixture"
	"thuky/meeting"
)

// mustSalvage salvages a closed database. It returns the records in order,
// current meetings first, and by ID.
func mustSalvage(t *testing.T, path string) (found []archive.Archive, byID map[string]archive.Archive) {
	t.Helper()
	found, err := Salvage(path)
	must(t, err)
	byID = map[string]archive.Archive{}
	for _, a := range found {
		byID[a.ID] = a
	}
	return found, byID
}

// A deleted meeting remains on unreachable pages, and must not be mistaken for
// a current one.
func TestSalvage_RenamesDeletedMeeting(t *testing.T) {
	deleted, m := makeChain(meeting.Event{}, 30, "gone"), makeChain(meeting.Event{}, 40, "m")
	s := newStore(t)
	must(t, s.Import("gone", deleted))
	must(t, s.Import("m", m))
	must(t, s.Delete("gone"))
	must(t, s.Close())
	corruptEvent(t, s.Path(), m[9])
	found, byID := mustSalvage(t, s.Path())
	if _, back := byID["gone"]; back || found[0].ID != "m" || found[0].Gaps.Numbers(9) != "10" {
		t.Errorf("%q first, the deleted one back: %v", found[0].ID, back)
	}
	remains, ok := byID["salvaged-"+deleted[0].Hash.Short()]
	if !ok || !sameEvents(remains.Events, deleted) || remains.Gaps == nil {
		t.Errorf("%d events of the deleted meeting were salvaged, gaps %+v", len(remains.Events), remains.Gaps)
	}
}

// If both meta pages are lost, the newest tree in the file still assigns the
// events around a gap to their meeting.
func TestLocateLogs_UsesNewestTreeWithoutMetaPages(t *testing.T) {
	fixture.OutsideSample(t)
	m, other := makeChain(meeting.Event{}, 120, "m"), makeChain(meeting.Event{}, 60, "other")
	s := newStore(t)
	must(t, s.Import("gone", makeChain(meeting.Event{}, 80, "gone")))
	appendAll(t, s, "m", m[:60])
	must(t, s.Delete("gone"))
	appendAll(t, s, "other", other)
	appendAll(t, s, "m", m[60:])
	must(t, s.SaveDraft("m", "paper", []byte("draft")))
	must(t, s.Close())
	for _, e := range []meeting.Event{m[4], m[70], m[90], other[30]} {
		corruptEvent(t, s.Path(), e)
	}
	b := readFile(t, s.Path())
	clear(b[:2*os.Getpagesize()])
	writeFile(t, s.Path(), b)
	_, byID := mustSalvage(t, s.Path())
	for id, missing := range map[string]string{"m": "5, 71, 91", "other": "31"} {
		if a := byID[id]; a.Gaps == nil || a.Gaps.Numbers(9) != missing {
			t.Errorf("%s has %d events, %+v", id, len(a.Events), a.Gaps)
		}
	}
}

// Remains of an earlier record with the same ID must not affect the current
// one.
func TestLocateLogs_GivesReusedIDToNewRecord(t *testing.T) {
	events := makeChain(meeting.Event{}, 12, "")
	s := newStore(t)
	must(t, s.Import("m", append(events[:12:12], makeChain(events[11], 40, "old")...)))
	again := append(events[:12:12], makeChain(events[11], 20, "new")...)
	must(t, s.Put("m", again, true))
	must(t, s.Close())
	_, byID := mustSalvage(t, s.Path())
	if m := byID["m"]; m.Gaps != nil || !sameEvents(m.Events, again) {
		t.Errorf("%d events of %d, %+v", len(m.Events), len(again), m.Gaps)
	}
}

// If two events have the same predecessor, as after a failed save, the one in
// the log continues the record. The other becomes a separate record.
func TestAssembleRecords_PrefersSuccessorInLog(t *testing.T) {
	events := makeChain(meeting.Event{}, 10, "")
	other := makeChain(events[5], 9, "other")
	all, logs := map[meeting.Hash]meeting.Event{}, map[meeting.Hash]string{}
	for _, e := range slices.Concat(events, other) {
		all[e.Hash] = e
	}
	for _, e := range events {
		logs[e.Hash] = "m"
	}
	found := assembleRecords(all, map[string]indexEntry{"m": {"m", 1, 10, events[9].Hash}}, logs)
	if len(found) != 2 || found[0].ID != "m" || found[0].Gaps != nil || !sameEvents(found[0].Events, events) {
		t.Fatalf("%+v", found)
	}
	if !sameEvents(found[1].Events, other) || found[1].Gaps.Numbers(9) != "1-6" {
		t.Errorf("%d others, %+v", len(found[1].Events), found[1].Gaps)
	}
}

// An event of nearly the maximum size is found at any offset, even directly
// after another event.
func TestSalvage_FindsLargestEvent(t *testing.T) {
	fixture.OutsideSample(t)
	t.Parallel()
	body := make([]byte, meeting.MaxEventSize-1000)
	for i := range body {
		body[i] = 'a'
	}
	body[0], body[len(body)-1] = '"', '"'
	events := makeChain(meeting.Event{}, 1, "")
	for range 3 {
		last := events[len(events)-1]
		events = append(events, meeting.Event{Seat: "secretary", Kind: "item-noted/1", Body: body}.Seal(last))
		events = append(events,
			meeting.Event{Seat: "secretary", Kind: "undone/1", Body: []byte(`{"seq":2}`)}.Seal(events[len(events)-1]))
	}
	s := newStore(t)
	must(t, s.Import("m", events))
	must(t, s.Close())
	b := readFile(t, s.Path())
	clear(b[:2*os.Getpagesize()])
	writeFile(t, s.Path(), b)
	found, _ := mustSalvage(t, s.Path())
	if len(found) != 1 || found[0].ID != "m" || found[0].Gaps != nil || !sameEvents(found[0].Events, events) {
		t.Errorf("%d records", len(found))
	}
}

// A badSectorFile is a file in which reads of one offset fail.
type badSectorFile struct {
	bytesAt
	badOffset int64
}

func (h badSectorFile) ReadAt(p []byte, off int64) (int, error) {
	if off <= h.badOffset && h.badOffset < off+int64(len(p)) {
		return 0, os.ErrInvalid
	}
	return h.bytesAt.ReadAt(p, off)
}

func TestSalvage_SkipsOnlyUnreadableSector(t *testing.T) {
	fixture.OutsideSample(t)
	r := newSampleDatabase(t)
	size := int64(len(r.bytes))
	whole := len(scanEvents(bytesAt(r.bytes), size))
	lost := 0
	for at := int64(0); at < size; at += int64(os.Getpagesize()) {
		n := whole - len(scanEvents(badSectorFile{r.bytes, at}, size))
		if n < 0 || n > 12 { // more than a page holds
			t.Errorf("%d events lost with the sector at %d", n, at)
		}
		lost += n
	}
	if lost == 0 {
		t.Error("no sector holds an event")
	}
}
