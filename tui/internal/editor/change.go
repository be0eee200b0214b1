package editor

import (
	"encoding/json"
	"errors"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
)

// A Change holds the edits that were made in a Buffer since it loaded the
// minutes. It does not refer to the Buffer, so another goroutine may use it.
type Change struct {
	read []paper.Section
	seq  uint64               // the last event that read reflects
	want []paper.SectionState // only the sections that differ from read
}

// Change returns the edits that were made since the last call of Load.
func (b *Buffer) Change() Change {
	read := make(map[meeting.SectionID][]paper.Entry, len(b.read))
	for _, s := range b.read {
		read[s.ID] = s.Entries
	}
	change := Change{read: b.read, seq: b.readSeq}
	for from := 0; from < len(b.rows); {
		_, to := b.rowRangeOfSection(from)
		state := b.sectionState(from, to)
		if !slices.EqualFunc(state.Entries, read[state.ID], entryMatchesState) {
			change.want = append(change.want, state)
		}
		from = to
	}
	return change
}

// entryMatchesState reports whether e, a saved passage of the minutes, already
// has the content that want describes: the same key, the same lines, and the
// same choice of whether to print it.
func entryMatchesState(want paper.EntryState, e paper.Entry) bool {
	return want.Key == e.Key && want.Omit == e.Omit && slices.Equal(want.Lines, e.Lines)
}

// sectionState returns the current content of one section of the minutes, given
// the range of its rows. It groups the rows into passages, and skips any
// passage that is only a blank line. A passage that the program generated is
// listed by its key, without its text.
func (b *Buffer) sectionState(from, to int) paper.SectionState {
	state := paper.SectionState{ID: b.rows[from].section}
	for from < to {
		_, end := b.rowRangeOfEntry(from)
		first := b.rows[from]
		e := paper.EntryState{Key: first.key, Omit: first.omit}
		if first.origin != generated {
			e.Lines = linesToSave(b.rows[from:end])
		}
		if end-from > 1 || first.origin != typed || first.textToSave() != "" {
			state.Entries = append(state.Entries, e)
		}
		from = end
	}
	return state
}

// EventPayload returns the event payload that applies the edits in c to the minutes
// of m. If another device has edited the same passage, both versions are kept.
// The one from c goes below, and is listed in conflicts.
//
// id must be unique. attempts are earlier payloads for the same text, which
// seemed to fail but may have been saved.
//
// If m already has all the edits, recording the payload fails with
// meeting.ErrNoChange.
func (c Change) EventPayload(
	m *meeting.Meeting, id meeting.ID, attempts ...meeting.MinutesEdited,
) (_ meeting.MinutesEdited, conflicts []paper.Conflict) {
	edit, changed := paper.Edit(c.read, c.want)
	if !changed || m.Head().Seq == c.seq {
		return edit, nil
	}
	count := 0
	return paper.MergeEdit(m, edit, c.baseEventSeq(m, attempts), func() meeting.ID {
		count++
		return id + meeting.ID("-"+strconv.Itoa(count))
	})
}

// baseEventSeq returns the sequence number of the event on which the
// edits in c are based. Any later edit to the minutes may conflict with c.
//
// It is normally the last event before the editor loaded the text. But attempts
// to save c may have been recorded although they seemed to fail. c continues
// those, so they count too, up to the first edit by someone else.
func (c Change) baseEventSeq(m *meeting.Meeting, attempts []meeting.MinutesEdited) uint64 {
	seq := c.seq
	for _, s := range m.Trail()[min(c.seq, m.Head().Seq):] {
		edit, isEdit := s.Body.(meeting.MinutesEdited)
		if !isEdit {
			continue
		}
		if !slices.ContainsFunc(attempts, func(a meeting.MinutesEdited) bool { return reflect.DeepEqual(a, edit) }) {
			break
		}
		seq = s.Event.Seq
	}
	return seq
}

// A draft is the form in which a Change is autosaved. It has only the lines
// that differ from the recorded minutes, so that saving it after every key
// stays cheap in a long text.
type draft struct {
	Seq      uint64         `json:"seq"`
	Sections []draftSection `json:"sections"`
}

type draftSection struct {
	ID      meeting.SectionID `json:"id"`
	Entries []draftEntry      `json:"entries"`
}

// A draftEntry stores the unsaved edits to one passage of the minutes. Front
// and Back count the unchanged lines at the start and the end of the passage.
// Lines replaces everything between them.
type draftEntry struct {
	Key   meeting.EntryKey `json:"key"`
	Omit  bool             `json:"omit,omitempty"`
	Front int              `json:"front,omitempty"`
	Lines []string         `json:"lines,omitempty"`
	Back  int              `json:"back,omitempty"`
}

func (c Change) toDraft() draft {
	d, read := draft{Seq: c.seq}, entriesByKey(c.read)
	for _, s := range c.want {
		section := draftSection{ID: s.ID}
		for _, e := range s.Entries {
			section.Entries = append(section.Entries, newDraftEntry(e, lastSavedLines(read[e.Key])))
		}
		d.Sections = append(d.Sections, section)
	}
	return d
}

// lastSavedLines returns the last saved text that the secretary wrote for the
// passage e of the minutes. It returns nil if e is nil.
func lastSavedLines(e *paper.Entry) []string {
	if e == nil {
		return nil
	}
	return e.Lines
}

func newDraftEntry(e paper.EntryState, recorded []string) draftEntry {
	shared, front, back := min(len(e.Lines), len(recorded)), 0, 0
	for front < shared && e.Lines[front] == recorded[front] {
		front++
	}
	for front+back < shared && e.Lines[len(e.Lines)-1-back] == recorded[len(recorded)-1-back] {
		back++
	}
	return draftEntry{Key: e.Key, Omit: e.Omit, Front: front, Lines: e.Lines[front : len(e.Lines)-back], Back: back}
}

// Encode returns c as a string for autosaving, or "" if nothing has changed.
// [DecodeChange] reverses it.
func (c Change) Encode() string {
	if len(c.want) == 0 {
		return ""
	}
	encoded, _ := json.Marshal(c.toDraft()) // strings and numbers cannot fail
	return string(encoded)
}

// ChangedText returns the lines that c adds or alters, with line breaks between them.
func (c Change) ChangedText() string { return c.toDraft().changedText() }

// SalvageDraftText salvages the newly typed lines from an autosaved draft that
// [DecodeChange] rejects. If the draft is malformed, it returns all of it.
func SalvageDraftText(encoded string) string {
	var d draft
	if err := json.Unmarshal([]byte(encoded), &d); err != nil {
		return encoded
	}
	return d.changedText()
}

func (d draft) changedText() string {
	var lines []string
	for _, s := range d.Sections {
		for _, e := range s.Entries {
			lines = append(lines, e.Lines...)
		}
	}
	return strings.TrimSpace(strings.Join(lines, "\n"))
}

// ErrDraft is the error for a draft that does not belong to the meeting record.
var ErrDraft = errors.New("editor: the draft does not match the meeting record")

// DecodeChange parses a result of [Change.Encode]. The Change must have been
// made to the minutes of m, in their current state or an earlier one.
func DecodeChange(m *meeting.Meeting, encoded string) (Change, error) {
	var d draft
	if err := json.Unmarshal([]byte(encoded), &d); err != nil || d.Seq == 0 || d.Seq > m.Head().Seq {
		return Change{}, ErrDraft
	}
	c := Change{read: paper.Entries(m.AsOf(d.Seq)), seq: d.Seq}
	read := entriesByKey(c.read)
	for _, s := range d.Sections {
		state := paper.SectionState{ID: s.ID}
		for _, e := range s.Entries {
			recorded := lastSavedLines(read[e.Key])
			if min(e.Front, e.Back) < 0 || e.Back > len(recorded)-e.Front {
				return Change{}, ErrDraft
			}
			lines := slices.Concat(recorded[:e.Front], e.Lines, recorded[len(recorded)-e.Back:])
			state.Entries = append(state.Entries, paper.EntryState{Key: e.Key, Lines: lines, Omit: e.Omit})
		}
		c.want = append(c.want, state)
	}
	return c, nil
}

// KeepCursorInOwnTextAfterConflicts makes the cursor follow the secretary's
// text if saving has moved it to a new passage. That happens if another device
// edited the same passage. Call it after saving and before [Buffer.Load].
func (b *Buffer) KeepCursorInOwnTextAfterConflicts(conflicts []paper.Conflict) {
	from, _ := b.rowRangeOfEntry(b.cursor.row)
	for _, c := range conflicts {
		if current := b.cursorRow(); c.Key == current.key && c.Copy != "" {
			b.reassignRowsToEntry(from, &entry{key: c.Copy, section: current.section})
		}
	}
}

// RestoreUnsavedChange replaces the Buffer's text with the minutes as edited by
// c, such as a draft recovered after a crash. The Buffer then counts as
// modified.
func (b *Buffer) RestoreUnsavedChange(c Change) {
	b.read, b.readSeq = c.read, c.seq
	b.rows, b.top = b.buildRows(c.want), screenLine{}
	b.placeCursor(position{})
	b.revision++
}
