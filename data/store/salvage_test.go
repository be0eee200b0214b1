package store

import (
	"os"
	"slices"
	"testing"

	"thuky/data/archive"
	"thuky/meeting"
)

// salvageOf gives what is salvaged of a closed database by the names of the records, current ones first.
func salvageOf(t *testing.T, path string) (found []archive.Archive, byID map[string]archive.Archive) {
	t.Helper()
	found, err := Salvage(path)
	must(t, err)
	byID = map[string]archive.Archive{}
	for _, a := range found {
		byID[a.ID] = a
	}
	return found, byID
}

// Deleted on purpose, a meeting is still on pages that nothing points to: it must not look like one that is there.
func TestADeletedMeetingIsNotSalvagedUnderItsName(t *testing.T) {
	gone, m := chain(meeting.Event{}, 30, "gone"), chain(meeting.Event{}, 40, "m")
	s := newStore(t)
	must(t, s.Import("gone", gone))
	must(t, s.Import("m", m))
	must(t, s.Delete("gone"))
	must(t, s.Close())
	spoil(t, s.Path(), m[9])
	found, byID := salvageOf(t, s.Path())
	if _, back := byID["gone"]; back || found[0].ID != "m" || found[0].Gaps.Numbers(9) != "10" {
		t.Errorf("%q first, the deleted one back: %v", found[0].ID, back)
	}
	left, there := byID["salvaged-"+gone[0].Hash.Short()]
	if !there || !same(left.Events, gone) || left.Gaps == nil {
		t.Errorf("%d events of it are left, %+v", len(left.Events), left.Gaps)
	}
}

// Without any head the newest of the trees that the file still holds says in whose log the events around a gap stand.
func TestWithoutHeadsTheNewestTreeNamesTheRecords(t *testing.T) {
	m, other := chain(meeting.Event{}, 120, "m"), chain(meeting.Event{}, 60, "other")
	s := newStore(t)
	must(t, s.Import("gone", chain(meeting.Event{}, 80, "gone")))
	appendAll(t, s, "m", m[:60])
	must(t, s.Delete("gone"))
	appendAll(t, s, "other", other)
	appendAll(t, s, "m", m[60:])
	must(t, s.SaveDraft("m", "paper", []byte("draft")))
	must(t, s.Close())
	for _, e := range []meeting.Event{m[4], m[70], m[90], other[30]} {
		spoil(t, s.Path(), e)
	}
	b := read(t, s.Path())
	clear(b[:2*os.Getpagesize()])
	write(t, s.Path(), b)
	_, byID := salvageOf(t, s.Path())
	for id, missing := range map[string]string{"m": "5, 71, 91", "other": "31"} {
		if a := byID[id]; a.Gaps == nil || a.Gaps.Numbers(9) != missing {
			t.Errorf("%s has %d events, %+v", id, len(a.Events), a.Gaps)
		}
	}
}

// What another record of the same name had tells nothing of the one that is there now.
func TestANameThatIsUsedAgainIsThatOfTheNewRecord(t *testing.T) {
	events := chain(meeting.Event{}, 12, "")
	s := newStore(t)
	must(t, s.Import("m", append(events[:12:12], chain(events[11], 40, "old")...)))
	again := append(events[:12:12], chain(events[11], 20, "new")...)
	must(t, s.Put("m", again, true))
	must(t, s.Close())
	_, byID := salvageOf(t, s.Path())
	if m := byID["m"]; m.Gaps != nil || !same(m.Events, again) {
		t.Errorf("%d events of %d, %+v", len(m.Events), len(again), m.Gaps)
	}
}

// Where two events name the same one as theirs, such as after a save that failed, the one in the log follows it; the other
// is kept too.
func TestOfTwoThatFollowTheOneInTheLogDoes(t *testing.T) {
	events := chain(meeting.Event{}, 10, "")
	other := chain(events[5], 9, "other")
	all, logs := map[meeting.Hash]meeting.Event{}, map[meeting.Hash]string{}
	for _, e := range slices.Concat(events, other) {
		all[e.Hash] = e
	}
	for _, e := range events {
		logs[e.Hash] = "m"
	}
	found := recordsOf(all, map[string]indexEntry{"m": {"m", 1, 10, events[9].Hash}}, logs)
	if len(found) != 2 || found[0].ID != "m" || found[0].Gaps != nil || !same(found[0].Events, events) {
		t.Fatalf("%+v", found)
	}
	if !same(found[1].Events, other) || found[1].Gaps.Numbers(9) != "1-6" {
		t.Errorf("%d others, %+v", len(found[1].Events), found[1].Gaps)
	}
}

// An event as long as one may be is found wherever it stands, with another one in front of it.
func TestTheLongestEventIsSalvaged(t *testing.T) {
	t.Parallel()
	body := make([]byte, meeting.MaxEventSize-1000)
	for i := range body {
		body[i] = 'a'
	}
	body[0], body[len(body)-1] = '"', '"'
	events := chain(meeting.Event{}, 1, "")
	for range 3 {
		last := events[len(events)-1]
		events = append(events, meeting.Event{Seat: "secretary", Kind: "item-noted/1", Body: body}.Seal(last))
		events = append(events,
			meeting.Event{Seat: "secretary", Kind: "undone/1", Body: []byte(`{"seq":2}`)}.Seal(events[len(events)-1]))
	}
	s := newStore(t)
	must(t, s.Import("m", events))
	must(t, s.Close())
	b := read(t, s.Path())
	clear(b[:2*os.Getpagesize()])
	write(t, s.Path(), b)
	found, _ := salvageOf(t, s.Path())
	if len(found) != 1 || found[0].ID != "m" || found[0].Gaps != nil || !same(found[0].Events, events) {
		t.Errorf("%d records", len(found))
	}
}

// hurt is a file with a sector that cannot be read.
type hurt struct {
	bytesAt
	at int64
}

func (h hurt) ReadAt(p []byte, off int64) (int, error) {
	if off <= h.at && h.at < off+int64(len(p)) {
		return 0, os.ErrInvalid
	}
	return h.bytesAt.ReadAt(p, off)
}

func TestAroundAnUnreadableSectorAllIsSalvaged(t *testing.T) {
	r := newRotted(t)
	size := int64(len(r.bytes))
	whole := len(eventsIn(bytesAt(r.bytes), size))
	lost := 0
	for at := int64(0); at < size; at += int64(os.Getpagesize()) {
		n := whole - len(eventsIn(hurt{r.bytes, at}, size))
		if n < 0 || n > 12 { // more than a page holds
			t.Errorf("%d events lost with the sector at %d", n, at)
		}
		lost += n
	}
	if lost == 0 {
		t.Error("no sector holds an event")
	}
}
