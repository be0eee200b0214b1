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

// Salvage does not trust the page structure of a damaged database. It relies on
// each event's hash and link to its predecessor, and on the checksum of each
// index entry, which gives the end of a record.
//
//  1. scanEvents and scanIndexEntries search the raw bytes of the file, including
//     pages that are no longer reachable.
//  2. findLogEndsAndOwners walks the remains of the tree, with the code that checks a file
//     before opening, to learn which meeting each event belongs to.
//  3. assembleRecords follows the chain back from the newest event until a link
//     is missing. The fragments of one log become one record. Events missing
//     between or after them are listed in Archive.Gaps.

// Salvage recovers the readable events of a damaged database, without changing
// it. Every event with a valid hash appears in one of the returned records.
// Events that belong to no current meeting, such as those of a deleted one,
// form records named "salvaged-" plus eight digits of the first event's hash.
// If a meta page is lost too, a deleted meeting may appear under its own ID.
//
// Salvage returns fault.ErrInUse if a program has the file open for writing.
// Finding no meetings is not an error.
func Salvage(path string) ([]archive.Archive, error) { return salvage(path, true) }

// Salvage recovers the readable events from the store's own file, which may be
// damaged. See the function [Salvage].
func (s *Store) Salvage() ([]archive.Archive, error) { return salvage(s.path, false) }

// salvage recovers the readable events of the database at path, for Salvage.
// Pass false if the caller has already locked the file.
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
	ends, logs := findLogEndsAndOwners(f, info.Size())
	return assembleRecords(scanEvents(f, info.Size()), ends, logs), nil
}

// Limits on salvage, which apply even to a malicious file.
const (
	maxScannedBytes  = 8 * archive.MaxSize // bytes of the file
	maxSalvagedBytes = 2 * archive.MaxSize // bytes of events
)

// overlappingChunks yields the offsets and contents of chunks of a file that
// overlap by half. Any event that starts in the first half of a chunk is wholly
// inside it. Unreadable sectors read as zeros. The buffer is reused.
func overlappingChunks(r io.ReaderAt, size int64) iter.Seq2[int64, []byte] {
	const sector = 4096
	return func(yield func(int64, []byte) bool) {
		chunk := make([]byte, min(size, 2*meeting.MaxEventSize))
		for offset := int64(0); offset < min(size, maxScannedBytes); offset += meeting.MaxEventSize {
			clear(chunk)
			for i := 0; i < len(chunk); i += sector {
				_, _ = r.ReadAt(chunk[i:min(i+sector, len(chunk))], offset+int64(i))
			}
			if !yield(offset, chunk) {
				return
			}
		}
	}
}

// eventStartPattern matches the start of an encoded event, and nothing within
// an event payload.
var eventStartPattern = lazy.Regexp(`\{"seq":[1-9][0-9]*,"at":"[0-9TZ:.-]{24}","occurred":"`)

// scanEvents searches the raw file for events with a valid hash. There is at
// most one between two matches of eventStartPattern.
func scanEvents(r io.ReaderAt, size int64) map[meeting.Hash]meeting.Event {
	found, budget := map[meeting.Hash]meeting.Event{}, maxSalvagedBytes
	for _, chunk := range overlappingChunks(r, size) {
		starts := append(eventStartPattern().FindAllIndex(chunk, -1), []int{len(chunk)})
		for i, next := range starts[1:] {
			begin := starts[i][0]
			if begin >= meeting.MaxEventSize {
				break // the next chunk contains all of it
			}
			var line json.RawMessage
			if json.NewDecoder(bytes.NewReader(chunk[begin:next[0]])).Decode(&line) != nil {
				continue
			}
			e, err := meeting.DecodeEvent(line)
			if err != nil || e.Follows(meeting.Event{Seq: e.Seq - 1, Hash: e.Prev}) != nil || found[e.Hash].Seq != 0 {
				continue
			}
			budget -= len(line)
			if budget < 0 {
				return found
			}
			found[e.Hash] = e
		}
	}
	return found
}

// scanIndexEntries searches the raw bytes of a database file for index entries,
// and groups them by page. An entry is a meeting ID followed by a checksummed
// value that identifies its last event. Every save leaves one in the file.
func scanIndexEntries(r io.ReaderAt, size int64) map[uint64][]indexEntry {
	const maxPrefix = archive.MaxIDLength + checksumSize
	found, pageSize := map[uint64][]indexEntry{}, int64(os.Getpagesize())
	for offset, chunk := range overlappingChunks(r, size) {
		for at := maxPrefix; at < maxPrefix+meeting.MaxEventSize && at+indexEntrySize <= len(chunk); at++ {
			if binary.BigEndian.Uint32(chunk[at:])|binary.BigEndian.Uint32(chunk[at+8:]) != 0 {
				continue // meeting and event numbers are never this large
			}
			idEnd := at - checksumSize
			for idStart := idEnd - 1; idStart >= at-maxPrefix; idStart-- {
				if c := chunk[idStart]; c != '-' && !archive.ValidID(string(c)) {
					break
				}
				if e, err := parseIndexEntry(chunk[idStart:idEnd], chunk[idEnd:at+indexEntrySize]); err == nil {
					page := uint64((offset + int64(at)) / pageSize)
					found[page] = append(found[page], e)
				}
			}
		}
	}
	return found
}

// findLogEndsAndOwners examines a damaged database and returns two maps. The
// first holds the newest index entry, and so the last event, of each meeting
// that has not been deleted. The second maps the hash of each event that is
// still reachable to its meeting's ID.
func findLogEndsAndOwners(r io.ReaderAt, size int64) (ends map[string]indexEntry, owners map[meeting.Hash]string) {
	entriesByPage := scanIndexEntries(r, size)
	ends = map[string]indexEntry{}
	for _, page := range entriesByPage {
		for _, e := range page {
			if old := ends[e.id]; cmp.Or(cmp.Compare(e.number, old.number), cmp.Compare(e.seq, old.seq)) > 0 {
				ends[e.id] = e
			}
		}
	}
	trees, lost := pages.Trees(r, size)
	if len(trees) == 0 {
		trees = append(trees, guessNewestTree(entriesByPage, ends, uint64(size)))
	}
	current, owners := walkLogs(r, size, trees)
	for id, end := range ends {
		if current[id] || len(current) == 0 || lost { // a lost meta page may have had more meetings
			owners[end.hash] = id
		} else {
			delete(ends, id) // the meeting was deleted
		}
	}
	return ends, owners
}

// walkLogs reads a damaged bbolt file, starting from the given meta pages. It
// returns the set of meeting IDs in the first readable tree, and a map from
// each event's hash to its meeting's ID. It tries an older tree only if the
// newer one is corrupt.
func walkLogs(
	r io.ReaderAt, size int64, trees []pages.HeadPage,
) (current map[string]bool, owners map[meeting.Hash]string) {
	current, owners = map[string]bool{}, map[meeting.Hash]string{}
	for _, tree := range trees {
		known := len(current) > 0
		errs := pages.Walk(r, size, tree, func(bucket string, e pages.Element) {
			id, inLog := strings.CutPrefix(bucket, logPrefix)
			switch {
			case !known && (bucket == "" || bucket == string(indexBucket)):
				current[strings.TrimPrefix(string(e.Key), logPrefix)] = true
			case inLog && current[id]:
				if event, err := meeting.DecodeEvent(e.Value); err == nil {
					owners[event.Hash] = id
				}
			}
		})
		if len(errs) == 0 {
			break
		}
	}
	return current, owners
}

// guessNewestTree finds the root page of a bbolt file that has lost both meta
// pages. If there are few meetings, the root page also holds their index. It
// therefore looks for a page on which every index entry is the newest for its
// meeting, and which includes the most recently created meeting.
func guessNewestTree(entriesByPage map[uint64][]indexEntry, ends map[string]indexEntry, size uint64) pages.HeadPage {
	root, last := uint64(0), uint64(0)
	for _, page := range slices.Sorted(maps.Keys(entriesByPage)) {
		number := uint64(0)
		for _, e := range entriesByPage[page] {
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

// assembleRecords joins recovered events into meeting records by following
// their hash links. The ends map gives each meeting's last event, and the
// owners map gives each event's meeting. Both come from findLogEndsAndOwners.
func assembleRecords(
	events map[meeting.Hash]meeting.Event, ends map[string]indexEntry, owners map[meeting.Hash]string,
) []archive.Archive {
	newestFirst := slices.SortedFunc(maps.Values(events), func(a, b meeting.Event) int {
		return cmp.Or(cmp.Compare(b.Seq, a.Seq), bytes.Compare(a.Hash[:], b.Hash[:]))
	})

	// If several events have the same predecessor, prefer one that is in a log.
	next := map[meeting.Hash]meeting.Hash{}
	for _, e := range newestFirst {
		if _, other := next[e.Prev]; !other || owners[e.Hash] != "" {
			next[e.Prev] = e.Hash
		}
	}

	records, joined := map[string][]meeting.Event{}, map[meeting.Hash]bool{}
	for _, e := range newestFirst {
		if joined[e.Hash] {
			continue
		}

		fragment, id := []meeting.Event{e}, owners[e.Hash]
		for {
			before, ok := events[e.Prev]
			if !ok || before.Seq+1 != e.Seq || next[before.Hash] != e.Hash {
				break
			}
			e = before
			fragment, id = append(fragment, e), cmp.Or(id, owners[e.Hash])
			joined[e.Hash] = true
		}

		later := records[id]
		touchesLater := later != nil && fragment[0].Seq+1 >= later[len(later)-1].Seq
		if id == "" || touchesLater {
			id = "salvaged-" + e.Hash.Short()
		}
		records[id] = append(records[id], fragment...)
	}

	var archives []archive.Archive
	for id, events := range records {
		slices.Reverse(events)
		a, end, last := archive.Archive{ID: id, Events: events}, ends[id], events[len(events)-1]
		otherEnd := last.Seq == end.seq && last.Hash != end.hash
		if last.Seq > end.seq || otherEnd {
			end.seq = 0 // the index entry is stale, so the end is unknown
		}
		if gaps := archive.GapsIn(events, end.seq); end.seq == 0 || len(gaps.Missing) > 0 {
			a.Gaps = gaps
		}
		archives = append(archives, a)
	}

	slices.SortFunc(archives, func(a, b archive.Archive) int { // records without a number come last
		return cmp.Or(cmp.Compare(ends[a.ID].number-1, ends[b.ID].number-1), cmp.Compare(a.ID, b.ID))
	})
	return archives
}

// restoreLastSave restores the events of the last save if its meta page is lost
// but its data pages survive. It cannot know whether anything else was lost, so
// Warnings always includes fault.ErrMetaLost. The caller must have exclusive
// access to s.
func (s *Store) restoreLastSave() error {
	info, err := s.file.Stat()
	if err != nil {
		return fault.Opening(s.path, err)
	}
	next := map[meeting.Hash][]meeting.Event{}
	for _, e := range scanEvents(s.file, info.Size()) {
		next[e.Prev] = append(next[e.Prev], e)
	}

	return s.updateLocked(func(tx *bbolt.Tx) error {
		entries, err := readIndex(tx)
		if err != nil {
			return err
		}

		for _, entry := range entries {
			log := tx.Bucket([]byte(logPrefix + entry.id))
			// Stop at an event with several successors: the right one is
			// unknown.
			for lost := next[entry.hash]; len(lost) == 1 && lost[0].Seq == entry.seq+1; lost = next[entry.hash] {
				if err := s.appendToLog(tx, log, entry, entry.id, lost, [][]byte{lost[0].Encode()}); err != nil {
					return err
				}
				entry.seq, entry.hash = lost[0].Seq, lost[0].Hash
				s.warnings = append(s.warnings,
					&fault.Error{Kind: fault.ErrEventRestored, Path: s.path, Meeting: entry.id, Seq: entry.seq})
			}
		}

		// Commit even if nothing was restored, to replace the unreadable meta
		// page.
		return createSchema(tx)
	})
}
