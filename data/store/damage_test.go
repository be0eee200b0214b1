package store

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"go.etcd.io/bbolt"

	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/meeting"
)

// A change alters a database behind the back of its store.
type change = func(*bbolt.Tx) error

// storeWith returns a new store in which the meeting "m" has the given events.
func storeWith(t *testing.T, events []meeting.Event) *Store {
	t.Helper()
	s := newStore(t)
	must(t, s.Import("m", events))
	return s
}

func putValue(bucket, key, value []byte) change {
	return func(tx *bbolt.Tx) error { return tx.Bucket(bucket).Put(key, value) }
}

func putEvent(seq uint64, line []byte) change {
	return putValue([]byte(logPrefix+"m"), seqKey(seq), line)
}

func TestHead_RefusesDamagedEnd(t *testing.T) {
	t.Parallel()
	events, id := makeChain(meeting.Event{}, 3, ""), []byte("m")
	for name, damage := range map[string]change{
		"another ending":    putEvent(3, makeChain(events[1], 1, "other")[0].Encode()),
		"a changed word":    putEvent(3, bytes.Replace(events[2].Encode(), []byte("phiếu"), []byte("phieu"), 1)),
		"a wrong length":    indexEntry{id: "m", number: 1, seq: 4, hash: events[2].Hash}.put,
		"a short entry":     putValue(indexBucket, id, addChecksum(indexBucket, id, make([]byte, 16))),
		"a wrong checksum":  putValue(indexBucket, id, make([]byte, checksumSize+indexEntrySize)),
		"no log":            func(tx *bbolt.Tx) error { return tx.DeleteBucket([]byte(logPrefix + "m")) },
		"no entry in index": func(tx *bbolt.Tx) error { return tx.Bucket(indexBucket).Delete(id) },
	} {
		s := storeWith(t, events)
		must(t, s.update(damage))
		_, headErr := s.Head("m")
		_, eventsErr := s.Events("m")
		if !errors.Is(headErr, fault.ErrDamaged) || !errors.Is(eventsErr, fault.ErrDamaged) {
			t.Errorf("%s: Head gives %v, and Events %v", name, headErr, eventsErr)
		}
	}
}

func TestEventsAfter_ChecksLinksAfterFirstEvent(t *testing.T) {
	t.Parallel()
	s := storeWith(t, makeChain(meeting.Event{}, 4, ""))
	must(t, s.update(putEvent(3, makeChain(meeting.Event{}, 3, "other")[2].Encode())))
	_, err := s.EventsAfter("m", 1)
	checkError(t, err, fault.ErrDamaged)
}

func TestOpen_RefusesLogWithoutIndexEntry(t *testing.T) {
	t.Parallel()
	s := storeWith(t, makeChain(meeting.Event{}, 1, ""))
	must(t, s.update(func(tx *bbolt.Tx) error { return tx.Bucket(indexBucket).Delete([]byte("m")) }))
	checkError(t, s.Reopen(), fault.ErrDamaged)
}

func TestOpen_RestoresOnlySoleSuccessorAfterLostMetaPage(t *testing.T) {
	t.Parallel()
	events := makeChain(meeting.Event{}, 2, "")
	for _, c := range []struct{ stray, want []meeting.Event }{
		{events[1:], events},
		{append(makeChain(events[0], 1, "other"), events[1]), events[:1]},
		{makeChain(meeting.Event{Seq: 7, Hash: events[0].Hash}, 1, ""), events[:1]},
	} {
		s := storeWith(t, events[:1])
		must(t, errors.Join(s.SaveSetting("lang", []byte("en")), s.Close())) // both meta pages now have the meeting
		content := readFile(t, s.Path())
		clear(content[:os.Getpagesize()])
		for _, e := range c.stray {
			content = append(content, e.Encode()...)
		}
		writeFile(t, s.Path(), content)
		checkRecord(t, openAt(t, s.Path()), "m", c.want)
	}
}

func TestPut_RefusesToReplaceMeetingWithoutLog(t *testing.T) {
	t.Parallel()
	events := makeChain(meeting.Event{}, 1, "")
	s := storeWith(t, events)
	must(t, s.update(func(tx *bbolt.Tx) error { return tx.DeleteBucket([]byte(logPrefix + "m")) }))
	checkError(t, s.Put("m", events, true), fault.ErrDamaged)
}

func TestIdentify_ReplacesOnlyUnreadableIdentity(t *testing.T) {
	t.Parallel()
	const stored = "abcdefghij"
	for value, want := range map[string]string{
		string(addChecksum(programBucket, identityKey, []byte(stored))): stored,
		string(addChecksum(programBucket, identityKey, []byte("../a"))): "",
		"0000" + stored: "",
	} {
		s := newStore(t)
		must(t, errors.Join(s.update(putValue(programBucket, identityKey, []byte(value))), s.Reopen()))
		read := s.Identity()
		must(t, s.Identify())
		if read != want || !IsIdentity(s.Identity()) || (s.Identity() == stored) != (want == stored) {
			t.Errorf("%q is read as %q, and becomes %q", value, read, s.Identity())
		}
	}
}

func TestOpen_NamesBackupOnlyIfMeetingsAreLost(t *testing.T) {
	t.Parallel()
	full, empty := storeWith(t, makeChain(meeting.Event{}, 1, "")), newStore(t)
	missing := func(string) {}
	blank := func(path string) { writeFile(t, path, nil) }
	foreign := func(path string) { writeFile(t, path, []byte("a letter")) }
	sound := func(path string) { must(t, BackupFile(full, path)) }
	for name, c := range map[string]struct {
		prepare func(path string)
		options Options
		backup  *Store
		want    bool
	}{
		"missing":                 {missing, Options{Create: true}, full, true},
		"missing, to read":        {missing, Options{ReadOnly: true}, full, true},
		"missing, not to be made": {missing, Options{}, full, false},
		"missing, empty backup":   {missing, Options{Create: true}, empty, false},
		"blank":                   {blank, Options{Create: true}, full, true},
		"blank, to read":          {blank, Options{ReadOnly: true}, full, true},
		"blank, not to be made":   {blank, Options{}, full, false},
		"foreign, to read":        {foreign, Options{ReadOnly: true}, full, false},
		"sound":                   {sound, Options{Create: true}, full, false},
	} {
		path := filepath.Join(t.TempDir(), "thuky.db")
		c.prepare(path)
		c.options.Newest = newestOf(c.backup)
		s, err := OpenWith(path, c.options)
		if err == nil {
			err = errors.Join(append(s.Warnings(), s.Close())...)
		}
		if names := err != nil && strings.Contains(err.Error(), c.backup.Path()); names != c.want {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestSalvage_SkipsEventWithWrongHash(t *testing.T) {
	t.Parallel()
	events, path := makeChain(meeting.Event{}, 2, ""), filepath.Join(t.TempDir(), "thuky.db")
	altered := bytes.Replace(events[1].Encode(), []byte("phiếu"), []byte("x"), 1)
	writeFile(t, path, append(events[0].Encode(), altered...))
	if found, _ := mustSalvage(t, path); len(found) != 1 || !sameEvents(found[0].Events, events[:1]) {
		t.Errorf("found %v", found)
	}
}

func TestAssembleRecords_MarksWhatIsMissingOrForeign(t *testing.T) {
	own, other := makeChain(meeting.Event{}, 4, ""), makeChain(meeting.Event{}, 4, "other")
	outOfSequence := makeChain(meeting.Event{Seq: 7, Hash: own[3].Hash}, 1, "")
	for name, c := range map[string]struct {
		owned, loose []meeting.Event
		end          meeting.Event
		want         string
	}{
		"whole":             {own, nil, own[3], "4"},
		"a lost middle":     {slices.Concat(own[:1], own[2:]), nil, own[3], "3, 1 gaps"},
		"a lost end":        {own[:3], nil, own[3], "3, 1 gaps"},
		"an earlier end":    {own, nil, own[2], "4, 0 gaps"},
		"another end":       {own, nil, other[3], "4, 0 gaps"},
		"a foreign start":   {slices.Concat(other[:2], own[2:]), nil, own[3], "2, 1 gaps"},
		"a jump in numbers": {own, outOfSequence, own[3], "4"},
	} {
		events, owners := map[meeting.Hash]meeting.Event{}, map[meeting.Hash]string{}
		for _, e := range c.owned {
			events[e.Hash], owners[e.Hash] = e, "m"
		}
		for _, e := range c.loose {
			events[e.Hash] = e
		}
		ends := map[string]indexEntry{"m": {id: "m", number: 1, seq: c.end.Seq, hash: c.end.Hash}}
		if got := describeRecord(assembleRecords(events, ends, owners)[0]); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

// describeRecord returns the number of events in a, and of its gaps unless it is known to be whole.
func describeRecord(a archive.Archive) string {
	if a.Gaps == nil {
		return strconv.Itoa(len(a.Events))
	}
	return fmt.Sprintf("%d, %d gaps", len(a.Events), len(a.Gaps.Missing))
}

func TestSalvage_FindsEndOfMeetingWithHyphenInID(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	must(t, errors.Join(s.Import("spring-2026", makeChain(meeting.Event{}, 2, "")), s.Close()))
	if _, byID := mustSalvage(t, s.Path()); describeRecord(byID["spring-2026"]) != "2" {
		t.Errorf("found %v", byID)
	}
}

func TestOpen_IgnoresUnknownKeyBesideSchema(t *testing.T) {
	t.Parallel()
	s := newStore(t)
	must(t, s.update(putValue(programBucket, []byte("unknown"), []byte("x"))))
	must(t, s.SaveSetting(string(schemaKey), []byte("x")))
	must(t, s.Reopen())
}

func TestIdentify_DoesNothingToMovedFile(t *testing.T) {
	t.Parallel()
	skipOnWindows(t, "an open file cannot be removed")
	s := newStore(t)
	must(t, errors.Join(s.update(putValue(programBucket, identityKey, nil)), s.Reopen(), os.Remove(s.Path())))
	if err := s.Identify(); err != nil || s.Identity() != "" {
		t.Errorf("the identity is %q, %v", s.Identity(), err)
	}
}

func TestSalvage_NamesNewMeetingAfterEitherMetaPageIsLost(t *testing.T) {
	t.Parallel()
	s, page := storeWith(t, makeChain(meeting.Event{}, 2, "")), os.Getpagesize()
	must(t, s.Close())
	for lost := range 2 {
		content, path := readFile(t, s.Path()), filepath.Join(t.TempDir(), "thuky.db")
		clear(content[lost*page:][:page])
		writeFile(t, path, content)
		if _, byID := mustSalvage(t, path); describeRecord(byID["m"]) != "2" {
			t.Errorf("without meta page %d, found %v", lost, byID)
		}
	}
}
