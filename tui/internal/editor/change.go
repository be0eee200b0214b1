package editor

import (
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
)

// A MinutesChange holds the edits that were made in a Buffer since it loaded the
// minutes. It does not refer to the Buffer, so another goroutine may use it.
type MinutesChange struct {
	read      []paper.Section
	readByKey entryIndex
	seq       uint64               // the last event that read reflects
	want      []paper.SectionState // only the sections that differ from read
	// bases holds, for each action whose line has changed, the words that its
	// owner and due date go with. See ActionReader.Revise.
	bases    map[meeting.EntryKey]string
	headings []meeting.HeadingEdit
	// ends holds the unchanged entries that want leaves out. See withUnchangedEnds.
	ends       map[meeting.SectionID]unchangedEnds
	unfinished lineAddress // the line that has not been read for a label, if any
	drafted    Drafted     // see Superseding
}

// A lineAddress identifies a line of an entry by its index.
type lineAddress struct {
	Key  meeting.EntryKey `json:"key"`
	Line int              `json:"line"`
}

// EditsSinceLoad returns the edits that were made since the last call of Load.
func (b *Buffer) EditsSinceLoad() MinutesChange {
	change := MinutesChange{
		read: b.read, readByKey: b.readByKey, seq: b.readSeq,
		bases: map[meeting.EntryKey]string{}, ends: map[meeting.SectionID]unchangedEnds{},
	}
	for from, last := b.changedRowRange(); from < last; {
		_, to := b.rowRangeOfSection(from)
		id := b.rows[from].section
		start, end, saved, ends := b.trimUnchangedEntries(from, to, withoutWrittenHeading(b.loadedSection(id)))
		entries := b.entryStates(start, end, change.bases)
		if !slices.EqualFunc(entries, saved, entryMatchesState) {
			change.want, change.ends[id] = append(change.want, paper.SectionState{ID: id, Entries: entries}), ends
		}
		from = to
	}

	if b.AwaitsFinishing() {
		first, _ := b.rowRangeOfEntry(b.cursor.row)
		change.unfinished = lineAddress{b.cursorRow().key, b.cursor.row - first}
	}

	change.headings = b.headingEdits()
	for _, h := range change.headings {
		if h.Removed { // its text has been moved or deleted
			change.want = append(change.want, paper.SectionState{ID: meeting.ItemSection(h.Item)})
		}
	}

	if len(b.loadedSection(meeting.DecisionsSection).Entries) > 0 && b.firstRowOfSection(meeting.DecisionsSection) < 0 {
		// Undo removed the list of decisions, and its section with it.
		change.want = append(change.want, paper.SectionState{ID: meeting.DecisionsSection})
	}
	return change
}

// entryMatchesState reports whether e, a saved passage of the minutes, already
// has the content that want describes: the same key, lines and fact, and the
// same choice of whether to print it.
func entryMatchesState(want minutes.EntryState, e minutes.Entry) bool {
	sameFact := want.Fact == e.Reports || want.Fact == e.Fact
	return sameFact && want.Key == e.Key && want.Omit == e.Omit && slices.Equal(want.Lines, e.Lines)
}

// entryStates returns the current content of a range of rows, grouped into
// passages. It skips any passage that is only a blank line, is private or is a
// written heading. A passage that the program generated is listed by its key,
// without its text. It adds any changed actions to bases.
func (b *Buffer) entryStates(startRow, endRow int, bases map[meeting.EntryKey]string) (states []minutes.EntryState) {
	for startRow < endRow {
		_, end := b.rowRangeOfEntry(startRow)
		first := b.rows[startRow]
		e := minutes.EntryState{Key: first.key, Omit: first.omit}
		if first.origin != generated {
			e.Lines = linesToSave(b.rows[startRow:end])
		}
		if first.origin == reworded && !first.isFact() && strings.TrimSpace(strings.Join(e.Lines, "")) == "" {
			e.Lines, e.Omit = nil, true
		}
		if first.isFact() && !first.onlyRepeats() {
			s := first.statement(e.Lines)
			e.Lines, e.Fact = s.lines, s.Fact
			if s.reread {
				bases[e.Key] = s.basis
			}
		}
		isBlank := end-startRow == 1 && first.origin == typed && first.textToSave() == ""
		if !isBlank && !first.private && first.heads == "" {
			states = append(states, e)
		}
		startRow = end
	}
	return states
}

// ToMinutesEditedEvent returns the event payload that applies the edits in c to the
// minutes of m. If m already has all the edits, recording the payload fails
// with meeting.ErrNoChange.
//
// If another device has edited the same passage, both versions are kept. The
// version from c goes below the other, and is listed in conflicts.
//
// idPrefix starts any new IDs, and must be unique. earlierSaveAttempts holds
// the payloads of earlier tries to save this text. Those seemed to fail, but
// may have been saved.
func (c MinutesChange) ToMinutesEditedEvent(
	m *meeting.Meeting, idPrefix meeting.ID, earlierSaveAttempts ...meeting.MinutesEdited,
) (_ meeting.MinutesEdited, conflicts []minutes.Conflict) {
	stationery := c.stationeryWordings(m)
	c = c.withUnchangedEnds()
	c.want = slices.DeleteFunc(c.want, func(s paper.SectionState) bool { return isStationery(s.ID) })
	details := c.detailLines(m, idPrefix)
	edit, changed := paper.DiffMinutes(c.read, c.wantWithDetailsFrom(withPeopleOf(m, details)))
	if m.Head().Seq != c.seq {
		own, rest := c.cutSuperseding(m, edit.Entries)
		if changed {
			seen := c.lastEventSeqAccountedFor(m, earlierSaveAttempts)
			edit.Entries = rest
			edit, conflicts = minutes.MergeEdit(m, edit, seen, numberedIDs(idPrefix+"-"))
		}
		edit.Entries = append(edit.Entries, own...)
	}
	edit.RestoresPlaces = slices.ContainsFunc(edit.Entries, func(e meeting.EntryEdit) bool {
		wasDeleted := m.IsTypedLine(e.Key) && m.Fact(e.Key) == meeting.Fact{}
		return wasDeleted && e.Key.ActionID() != "" && e.Fact.Text != ""
	})
	edit.Entries, edit.Headings = append(edit.Entries, stationery...), c.headings
	for _, l := range details {
		if !slices.ContainsFunc(conflicts, func(c minutes.Conflict) bool { return c.Key == l.Key }) {
			edit.Details = append(edit.Details, l)
		}
	}
	return edit, conflicts
}

// numberedIDs returns a function that returns prefix followed by 1, then by 2, and so on.
func numberedIDs(prefix meeting.ID) func() meeting.ID {
	count := 0
	return func() meeting.ID {
		count++
		return prefix + meeting.ID(strconv.Itoa(count))
	}
}

// wantWithDetailsFrom returns a copy of c.want in which each changed action has
// the owner and due date that its line gives in the meeting m.
func (c MinutesChange) wantWithDetailsFrom(m *meeting.Meeting) []paper.SectionState {
	want, actions := slices.Clone(c.want), NewActionReader(m)
	for i := range want {
		want[i].Entries = slices.Clone(want[i].Entries)
		for j, e := range want[i].Entries {
			if basis, changed := c.bases[e.Key]; changed {
				want[i].Entries[j].Fact = actions.Revise(e.Fact, basis)
			}
		}
	}
	return want
}

// lastEventSeqAccountedFor returns the sequence number of the last meeting event
// that the edits in c take into account. Any later edit to the minutes may
// conflict with c.
//
// This is normally the last event before the editor loaded the text. However,
// unconfirmedSaves lists saves that seemed to fail but may have succeeded. The
// result advances past each one that was recorded, but never past someone
// else's edit.
func (c MinutesChange) lastEventSeqAccountedFor(m *meeting.Meeting, unconfirmedSaves []meeting.MinutesEdited) uint64 {
	seq := c.seq
	for _, s := range m.Trail()[min(c.seq, m.Head().Seq):] {
		edit, isEdit := s.Body.(meeting.MinutesEdited)
		if !isEdit {
			continue
		}
		isThisEdit := func(a meeting.MinutesEdited) bool { return reflect.DeepEqual(a, edit) }
		if !slices.ContainsFunc(unconfirmedSaves, isThisEdit) {
			break
		}
		seq = s.Event.Seq
	}
	return seq
}

// MoveCursorToConflictCopy makes the cursor follow the secretary's text when an
// editing conflict moves that text. A conflict arises if another device edited
// the same passage of the minutes. The secretary's version is then saved as a
// new passage. Call this method after saving and before [Buffer.Load].
func (b *Buffer) MoveCursorToConflictCopy(conflicts []minutes.Conflict) {
	from, _ := b.rowRangeOfEntry(b.cursor.row)
	for _, c := range conflicts {
		if current := b.cursorRow(); c.Key == current.key && c.Copy != "" {
			b.moveRemainingRowsToEntry(from, &entry{key: c.Copy, section: current.section})
		}
	}
}

// RestoreUnsavedChange loads the unsaved edits c into the Buffer, for example
// to recover a draft after a crash. It replaces all of the Buffer's text with
// the edited minutes. The Buffer then counts as modified, and any line that was
// being typed awaits [Buffer.FinishLines].
func (b *Buffer) RestoreUnsavedChange(c MinutesChange) {
	b.setLoaded(withHeadings(c.read, c.headings), c.seq)
	b.rows, b.top = b.buildRows(c.withUnchangedEnds().want), screenLine{}
	if first := b.firstRowOfEntry(c.unfinished.Key); first >= 0 {
		if _, end := b.rowRangeOfEntry(first); c.unfinished.Line >= 0 && c.unfinished.Line < end-first {
			b.rows[first+c.unfinished.Line].fresh = true
		}
	}
	b.setLoaded(c.read, c.seq)
	b.placeCursor(b.documentStart())
	b.revision++
}

// An entryIndex returns the loaded entries by their keys.
type entryIndex func() map[meeting.EntryKey]*minutes.Entry

// indexEntries returns an index of sections, which is built on first use.
func indexEntries(sections []paper.Section) entryIndex {
	return sync.OnceValue(func() map[meeting.EntryKey]*minutes.Entry { return minutes.EntriesByKey(sections) })
}
