package editor

import (
	"encoding/json"
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// A PrivateNote is a line that the secretary started with "//". It is never part
// of a [MinutesChange], because the meeting record is permanent and is handed
// over. The caller keeps it as a draft.
type PrivateNote struct {
	Section meeting.SectionID `json:"section"`
	After   meeting.EntryKey  `json:"after,omitempty"` // the entry above it in the section, if any
	Text    string            `json:"text"`
}

// newEntryForNote returns the entry for a new private note.
func (b *Buffer) newEntryForNote(section meeting.SectionID) *entry {
	e := b.newEntryForTypedText(section)
	e.private = true
	return e
}

// A placedNote is the row of a private note, and the key of the entry above it.
type placedNote struct {
	row
	after meeting.EntryKey
}

// placedNotes returns the Buffer's private notes, in order.
func (b *Buffer) placedNotes() (notes []placedNote) {
	for i := range b.rows {
		if b.rows[i].private {
			notes = append(notes, placedNote{b.rows[i], b.keyAbove(i)})
		}
	}
	return notes
}

// keyAbove returns the key of the nearest entry above row index that is neither private nor blank. It
// returns "" if the row's section has none.
func (b *Buffer) keyAbove(index int) meeting.EntryKey {
	for i := index - 1; i >= 0 && b.rows[i].section == b.rows[index].section; i-- {
		if r := &b.rows[i]; !r.private && (r.origin != typed || r.text != "") {
			return r.key
		}
	}
	return ""
}

// insertNotes puts private notes among the rows. A note goes to the end of its
// section if the entry above it is gone, and after the items if its section is gone.
func (b *Buffer) insertNotes(notes []placedNote) {
	for _, n := range notes {
		if b.firstRowOfSection(n.section) < 0 {
			section := meeting.OtherSection
			if b.firstRowOfSection(section) < 0 {
				section = b.rows[b.endOfItems()-1].section
			}
			n.entry = &entry{key: n.key, section: section, private: true}
		}
		at := b.firstRowOfSection(n.section)
		if above := b.firstRowOfEntry(n.after); b.isInSection(above, n.section) {
			_, at = b.rowRangeOfEntry(above)
			if b.rows[above].annexedReport() != "" { // a long report has several entries
				_, at = b.rowRangeOfWhole(above)
			}
		} else if n.after != "" || b.rows[at].isHeading() {
			_, at = b.sectionBodyRange(at)
			if at > 0 { // the last text may end with a blank line, which has the cursor
				_, at = b.rowRangeOfEntry(at - 1)
			}
		}
		for b.mergedUp(at) != 0 { // a table can continue in the next entry
			_, at = b.rowRangeOfEntry(at)
		}
		for b.isInSection(at, n.section) && b.rows[at].private {
			at++
		}
		if !b.isInSection(at, n.section) {
			b.rows = slices.Insert(b.rows, at, row{entry: b.newEntryForTypedText(n.section)})
		}
		b.rows = slices.Insert(b.rows, at, n.row)
	}
}

// EncodePrivateNotes returns the private notes as a string for autosaving, or ""
// if there are none. [DecodePrivateNotes] reverses it.
func (b *Buffer) EncodePrivateNotes() string {
	var notes []PrivateNote
	for _, n := range b.placedNotes() {
		if label.Read(n.text).Words != "" {
			notes = append(notes, PrivateNote{n.section, n.after, n.text})
		}
	}
	for _, n := range b.unfinishedNotes {
		if label.Read(n.Text).Words != "" {
			notes = append(notes, *n)
		}
	}
	if notes == nil {
		return ""
	}
	encoded, _ := json.Marshal(notes) // strings cannot fail
	return string(encoded)
}

// BeginPrivateNote autosaves n with the other notes while the caller changes its text. Several notes may
// be unfinished, because a command can interrupt one.
func (b *Buffer) BeginPrivateNote(n *PrivateNote) { b.unfinishedNotes = append(b.unfinishedNotes, n) }

// HasUnfinishedNote reports whether a note from [Buffer.BeginPrivateNote] has yet to be finished.
func (b *Buffer) HasUnfinishedNote() bool { return len(b.unfinishedNotes) > 0 }

// IsOnPrivateNote reports whether the cursor is in a private note.
func (b *Buffer) IsOnPrivateNote() bool { return b.cursorRow().private }

// FinishPrivateNote adds a note from [Buffer.BeginPrivateNote] to the minutes, unless it is empty.
func (b *Buffer) FinishPrivateNote(n *PrivateNote) {
	b.unfinishedNotes = slices.DeleteFunc(b.unfinishedNotes, func(other *PrivateNote) bool { return other == n })
	if label.Read(n.Text).Words != "" {
		b.AddPrivateNotes([]PrivateNote{*n})
	}
}

// DecodePrivateNotes returns the notes that [Buffer.EncodePrivateNotes] encoded.
// It returns nil if encoded is empty or damaged.
func DecodePrivateNotes(encoded string) (notes []PrivateNote) {
	if json.Unmarshal([]byte(encoded), &notes) != nil {
		return nil
	}
	return notes
}

// RestorePrivateNotes adds notes to a Buffer that has loaded the minutes. It does
// not count as an edit.
func (b *Buffer) RestorePrivateNotes(notes []PrivateNote) {
	placed := make([]placedNote, len(notes))
	for i, n := range notes {
		placed[i] = placedNote{row{entry: b.newEntryForNote(n.Section), text: n.Text}, n.After}
	}
	b.insertNotes(placed)
}

// WithPrivateNotesMasked returns a copy of the Buffer, only for drawing in f, that shows
// each private note as a hidden passage.
func (b *Buffer) WithPrivateNotesMasked(f widget.Frame) *Buffer {
	return b.masked(f, func(r row) bool { return r.private })
}

// masked returns a copy of the Buffer in which the rows for which isPrivate is true are
// ordinary text that only says that they are hidden. Not even the cursor reveals their length.
func (b *Buffer) masked(f widget.Frame, isPrivate func(row) bool) *Buffer {
	masked := *b
	masked.rows = slices.Clone(b.rows)
	for i, r := range b.rows {
		if !isPrivate(r) {
			continue
		}
		masked.rows[i] = row{entry: &entry{key: r.key, section: r.section}, text: f.T(text.WritingHiddenPassage)}
		for _, p := range []*position{&masked.cursor, &masked.anchor} {
			if p.row == i {
				p.col = 0
			}
		}
	}
	return &masked
}

// CutPrivateLines removes the private notes from edited, a new version of the text
// recorded, and returns them separately. A line that recorded has is not private.
func CutPrivateLines(edited, recorded string) (public string, private []string) {
	isPrivate := privateLineFunc(recorded)
	var kept []string
	for line := range strings.SplitSeq(edited, "\n") {
		if isPrivate(line) {
			private = append(private, line)
		} else {
			kept = append(kept, line)
		}
	}
	return name.NormalizeText(strings.Join(kept, "\n")), private
}

// privateLineFunc returns a function that reports whether a line that was typed
// into the text recorded is a private note.
func privateLineFunc(recorded string) func(line string) bool {
	stored := strings.Split(recorded, "\n")
	return func(line string) bool { return label.IsPrivate(line) && !slices.Contains(stored, line) }
}

// AddPrivateNotes adds notes that the secretary typed elsewhere, as if she had
// typed them in the minutes. The cursor stays on its line.
func (b *Buffer) AddPrivateNotes(notes []PrivateNote) {
	b.editWithUndo(separate, func() {
		e := b.cursorRow().entry
		from, _ := b.rowRangeOfEntry(b.cursor.row)
		b.RestorePrivateNotes(notes)
		moved := slices.IndexFunc(b.rows, func(r row) bool { return r.entry == e }) - from
		b.placeCursor(position{b.cursor.row + moved, b.cursor.col})
	})
}
