package data

import (
	"cmp"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"

	"thuky/data/archive"
	"thuky/data/fault"
	"thuky/data/handover"
	"thuky/data/regular"
	"thuky/data/store"
	"thuky/meeting"
	"thuky/meeting/paper/awards"
)

// Proposed returns the awards proposed by all meetings in the given year, or in
// every year if it is 0. It verifies each meeting record first. If one is
// invalid, it skips that meeting and passes the error to onSkip.
func Proposed(from store.Source, year int, onSkip func(error)) ([]awards.Proposed, error) {
	ids, err := meetingIDsForYear(from, year)
	if err != nil {
		return nil, err
	}
	var proposals []awards.Proposed
	for _, id := range ids {
		events, err := from.Events(id)
		var record archive.Verified
		if err == nil {
			record, err = archive.Verify(id, events)
		}
		if err != nil {
			onSkip(err)
			continue
		}
		proposals = append(proposals, proposalsInYear(record, year)...)
	}
	return proposals, nil
}

// meetingIDsForYear returns the IDs of the meetings held in the given year. If
// the years cannot be found without reading every record, it returns all IDs.
func meetingIDsForYear(from store.Source, year int) (ids []string, err error) {
	lister, ok := from.(summariser)
	if !ok || year == 0 {
		return from.IDs()
	}
	summaries, err := lister.Summaries()
	for _, s := range summaries {
		if s.Year == year {
			ids = append(ids, s.ID)
		}
	}
	return ids, err
}

// ProposedIn returns the award proposals in the archives and handover files in
// folder and its subfolders. It treats year and onSkip as [Proposed] does. Of
// several copies of a record, it uses the longest.
func ProposedIn(folder string, year int, onSkip func(error)) ([]awards.Proposed, error) {
	type verifiedCopy struct {
		archive.Archive
		record archive.Verified
	}
	records := map[meeting.Hash]verifiedCopy{} // by the hash of the first event
	err := filepath.WalkDir(folder, func(path string, d fs.DirEntry, err error) error {
		switch {
		case err != nil && path == folder:
			return fault.Reading(path, err, fault.ErrNoFolder)
		case err != nil: // such as a system folder on a USB stick
			onSkip(fault.Reading(path, err, fault.ErrNoFolder))
			return fs.SkipDir
		}
		isArchive := handover.Named(path) || strings.EqualFold(filepath.Ext(path), ".jsonl")
		if !regular.IsFile(d.Type()) || !isArchive {
			return nil
		}

		a, err := archive.ReadFile(path)
		var record archive.Verified
		if err == nil {
			record, err = a.Verify(path)
		}
		if err != nil {
			onSkip(err)
			return nil
		}

		firstHash := a.Events[0].Hash
		other, known := records[firstHash]
		if n := min(len(a.Events), len(other.Events)); known && a.Events[n-1].Hash != other.Events[n-1].Hash {
			onSkip(&fault.Error{Kind: fault.ErrConflict, Path: path, Meeting: a.ID}) // the copies have diverged
		}
		if len(a.Events) > len(other.Events) {
			records[firstHash] = verifiedCopy{a, record}
		}
		return nil
	})

	var proposals []awards.Proposed
	for _, a := range records {
		proposals = append(proposals, proposalsInYear(a.record, year)...)
	}
	slices.SortStableFunc(proposals, func(a, b awards.Proposed) int { return cmp.Compare(a.Meeting, b.Meeting) })
	return proposals, err
}

// proposalsInYear returns the award proposals of a valid record. It returns nil
// if year is not 0 and the meeting is in another year.
func proposalsInYear(record archive.Verified, year int) []awards.Proposed {
	if year != 0 && record.Meeting.Info.Year != year {
		return nil
	}
	return awards.ProposedBy(record.ID, record.Meeting)
}
