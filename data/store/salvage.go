package store

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"
	"iter"
	"maps"
	"os"
	"slices"
	"strings"

	"go.etcd.io/bbolt"

	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/data/pages"
	"thuky/data/regular"
	"thuky/meeting"
	"thuky/meeting/lazy"
)

// A rotten database is put together without believing its pages. Each event proves itself by its hash and names its
// predecessor; each line of the index, which tells how a record ends, proves itself by its checksum.
//
//  1. eventsIn and linesIn find them among the bytes of the file, also where nothing points to them any more.
//  2. logsIn walks what is left of the tree, with the code that checks it before opening: it tells in whose log an event stands.
//  3. recordsOf follows the chain back from the newest event until a link is missing. The pieces of one log become one
//     record; what lacks between them and at the end are its gaps (Archive.Gaps).

// Salvage reads what can still be read of a damaged database, without changing it. Every event that proves itself is in one
// of the records. What the database has no place for any more, such as a meeting that was deleted, is a record of its own,
// named "salvaged-" and eight digits of its first event. Where a head page is lost too, a deleted meeting may bear its name.
//
// ErrInUse means that a program holds the file; no meeting at all is an empty list and no error.
func Salvage(path string) ([]archive.Archive, error) { return salvage(path, true) }

// Salvage reads what can still be read of the store's own file.
func (s *Store) Salvage() ([]archive.Archive, error) { return salvage(s.path, false) }

// salvage is Salvage; who holds the database does not wait for its lock.
func salvage(path string, lock bool) (found []archive.Archive, err error) {
	f, err := regular.Open(path)
	if err != nil {
		return nil, fault.Opening(path, err)
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	if lock {
		if err := waitForLock(f, path, lockTimeout); err != nil {
			return nil, fault.Opening(path, err)
		}
	}
	info, err := f.Stat()
	if err != nil {
		return nil, fault.Opening(path, err)
	}
	ends, logs := logsIn(f, info.Size())
	return recordsOf(eventsIn(f, info.Size()), ends, logs), nil
}

// What is taken of a file at most, whoever wrote it.
const (
	mostSearched = 8 * archive.MaxSize // bytes
	mostSalvaged = 2 * archive.MaxSize // bytes of events
)

// parts gives the bytes of a file in parts that overlap by half: whatever begins in the first half of one, and is no longer
// than an event may be, lies in it whole. Sectors that cannot be read are zeros.
func parts(r io.ReaderAt, size int64) iter.Seq2[int64, []byte] {
	const sector = 4096
	return func(yield func(int64, []byte) bool) {
		part := make([]byte, min(size, 2*meeting.MaxEventSize))
		for at := int64(0); at < min(size, mostSearched); at += meeting.MaxEventSize {
			clear(part)
			for i := 0; i < len(part); i += sector {
				_, _ = r.ReadAt(part[i:min(i+sector, len(part))], at+int64(i))
			}
			if !yield(at, part) {
				return
			}
		}
	}
}

// eventBeginning is how an event begins, and nothing in the body of one.
var eventBeginning = lazy.Regexp(`\{"seq":[1-9][0-9]*,"at":"[0-9TZ:.-]{24}","occurred":"`)

// eventsIn finds every event that proves itself: from where one begins to where the next does there is one at most.
func eventsIn(r io.ReaderAt, size int64) map[meeting.Hash]meeting.Event {
	found, room := map[meeting.Hash]meeting.Event{}, mostSalvaged
	for _, part := range parts(r, size) {
		places := append(eventBeginning().FindAllIndex(part, -1), []int{len(part)})
		for i, next := range places[1:] {
			begin := places[i][0]
			if begin >= meeting.MaxEventSize {
				break // the next part has it whole
			}
			var line json.RawMessage
			if json.NewDecoder(bytes.NewReader(part[begin:next[0]])).Decode(&line) != nil {
				continue
			}
			e, err := meeting.DecodeEvent(line)
			if err != nil || e.Follows(meeting.Event{Seq: e.Seq - 1, Hash: e.Prev}) != nil || found[e.Hash].Seq != 0 {
				continue
			}
			if room -= len(line); room < 0 {
				return found
			}
			found[e.Hash] = e
		}
	}
	return found
}

// linesIn finds the lines of the index, each an id and its packed entry, by the page on which they stand. Every save leaves one.
func linesIn(r io.ReaderAt, size int64) map[uint64][]indexEntry {
	const before = archive.MaxIDLength + checksumSize
	found, pageSize := map[uint64][]indexEntry{}, int64(os.Getpagesize())
	for offset, part := range parts(r, size) {
		for at := before; at < before+meeting.MaxEventSize && at+entrySize <= len(part); at++ {
			if binary.BigEndian.Uint32(part[at:])|binary.BigEndian.Uint32(part[at+8:]) != 0 {
				continue // no meeting and no event has a number that large
			}
			end := at - checksumSize
			for id := end - 1; id >= at-before && (part[id] == '-' || archive.ValidID(string(part[id]))); id-- {
				if e, err := parseEntry(part[id:end], part[end:at+entrySize]); err == nil {
					page := uint64((offset + int64(at)) / pageSize)
					found[page] = append(found[page], e)
				}
			}
		}
	}
	return found
}

// logsIn tells how the record of each meeting ends, and in whose log the events stand that can still be reached.
func logsIn(r io.ReaderAt, size int64) (ends map[string]indexEntry, logs map[meeting.Hash]string) {
	lines := linesIn(r, size)
	ends = map[string]indexEntry{}
	for _, page := range lines {
		for _, e := range page {
			if old := ends[e.id]; cmp.Or(cmp.Compare(e.number, old.number), cmp.Compare(e.seq, old.seq)) > 0 {
				ends[e.id] = e
			}
		}
	}
	trees, lost := pages.Trees(r, size)
	if len(trees) == 0 {
		trees = append(trees, treeOf(lines, ends, uint64(size)))
	}
	there, logs := walked(r, size, trees)
	for id, end := range ends {
		if there[id] || len(there) == 0 || lost { // a lost head may have known one more
			logs[end.hash] = id
		} else {
			delete(ends, id) // it was deleted
		}
	}
	return ends, logs
}

// walked tells which meetings are there in the first of the trees that can be read, and in whose log an event stands; an older
// tree is asked where something in a newer one is rotten.
func walked(r io.ReaderAt, size int64, trees []pages.HeadPage) (there map[string]bool, logs map[meeting.Hash]string) {
	there, logs = map[string]bool{}, map[meeting.Hash]string{}
	for _, tree := range trees {
		known := len(there) > 0
		rotten := pages.Walk(r, size, tree, func(bucket string, e pages.Element) {
			id, inLog := strings.CutPrefix(bucket, logPrefix)
			switch {
			case !known && (bucket == "" || bucket == string(indexBucket)):
				there[strings.TrimPrefix(string(e.Key), logPrefix)] = true
			case inLog && there[id]:
				if event, err := meeting.DecodeEvent(e.Value); err == nil {
					logs[event.Hash] = id
				}
			}
		})
		if len(rotten) == 0 {
			break
		}
	}
	return there, logs
}

// treeOf is the newest tree where no head tells it. While the meetings are few the index stands in the root itself: on a page of
// which every line is the newest of its meeting, and which knows the meeting that was made last.
func treeOf(lines map[uint64][]indexEntry, ends map[string]indexEntry, size uint64) pages.HeadPage {
	root, last := uint64(0), uint64(0)
	for _, page := range slices.Sorted(maps.Keys(lines)) {
		number := uint64(0)
		for _, e := range lines[page] {
			if ends[e.id] != e {
				number = 0
				break
			}
			number = max(number, e.number)
		}
		if number > last {
			root, last = page, number
		}
	}
	pageSize := uint64(os.Getpagesize())
	return pages.HeadPage{PageSize: pageSize, Root: root, Freelist: pages.NoFreelist, Pages: size / pageSize}
}

// recordsOf joins events into records.
func recordsOf(
	events map[meeting.Hash]meeting.Event, ends map[string]indexEntry, logs map[meeting.Hash]string,
) []archive.Archive {
	newest := slices.SortedFunc(maps.Values(events), func(a, b meeting.Event) int {
		return cmp.Or(cmp.Compare(b.Seq, a.Seq), bytes.Compare(a.Hash[:], b.Hash[:]))
	})
	next := map[meeting.Hash]meeting.Hash{} // where several name one event, what stands in a log follows it
	for _, e := range newest {
		if _, other := next[e.Prev]; !other || logs[e.Hash] != "" {
			next[e.Prev] = e.Hash
		}
	}
	records, joined := map[string][]meeting.Event{}, map[meeting.Hash]bool{}
	for _, e := range newest {
		if joined[e.Hash] {
			continue
		}
		piece, id := []meeting.Event{e}, logs[e.Hash]
		for before, ok := events[e.Prev]; ok && before.Seq+1 == e.Seq && next[before.Hash] == e.Hash; before, ok = events[e.Prev] {
			e = before
			piece, id = append(piece, e), cmp.Or(id, logs[e.Hash])
			joined[e.Hash] = true
		}
		if later := records[id]; id == "" || later != nil && piece[0].Seq+1 >= later[len(later)-1].Seq {
			id = "salvaged-" + e.Hash.Short()
		}
		records[id] = append(records[id], piece...)
	}
	var all []archive.Archive
	for id, events := range records {
		slices.Reverse(events)
		a, end, last := archive.Archive{ID: id, Events: events}, ends[id], events[len(events)-1]
		if last.Seq > end.seq || last.Seq == end.seq && last.Hash != end.hash {
			end.seq = 0 // the index remembers an older end, or another
		}
		if gaps := archive.GapsIn(events, end.seq); end.seq == 0 || len(gaps.Missing) > 0 {
			a.Gaps = gaps
		}
		all = append(all, a)
	}
	slices.SortFunc(all, func(a, b archive.Archive) int { // what has no number comes last
		return cmp.Or(cmp.Compare(ends[a.ID].number-1, ends[b.ID].number-1), cmp.Compare(a.ID, b.ID))
	})
	return all
}

// restoreLastSave puts back the events of the last save, where its head page is lost and its other pages are not. The
// caller is alone with the store. What cannot be put back is not known: Warnings has ErrMetaLost in any case.
func (s *Store) restoreLastSave() error {
	info, err := s.file.Stat()
	if err != nil {
		return fault.Opening(s.path, err)
	}
	next := map[meeting.Hash][]meeting.Event{}
	for _, e := range eventsIn(s.file, info.Size()) {
		next[e.Prev] = append(next[e.Prev], e)
	}
	return s.write(func(tx *bbolt.Tx) error {
		all, err := entries(tx)
		if err != nil {
			return err
		}
		for _, at := range all {
			log := tx.Bucket([]byte(logPrefix + at.id))
			// Of several nothing tells which was meant.
			for lost := next[at.hash]; len(lost) == 1 && lost[0].Seq == at.seq+1; lost = next[at.hash] {
				if err := s.extend(tx, log, at, at.id, lost, [][]byte{lost[0].Encode()}); err != nil {
					return err
				}
				at.seq, at.hash = lost[0].Seq, lost[0].Hash
				s.warnings = append(s.warnings,
					&fault.Error{Kind: fault.ErrEventRestored, Path: s.path, Meeting: at.id, Seq: at.seq})
			}
		}
		// Even with nothing to put back, the write replaces the unreadable head page.
		return createSchema(tx)
	})
}
