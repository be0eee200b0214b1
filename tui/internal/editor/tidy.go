package editor

import (
	"slices"
	"strings"

	"thuky/meeting/name"
	"thuky/meeting/paper/minutes"
)

// ApplyTidying makes the proposed corrections to the minutes, so that a single
// undo reverses them all. It skips any passage that has changed since its
// correction was proposed. If it corrects a passage that the program generated,
// the passage then counts as reworded by the secretary.
func (b *Buffer) ApplyTidying(proposals []minutes.Tidying) {
	proposals = slices.DeleteFunc(slices.Clone(proposals), b.isTidyingOutdated)
	if len(proposals) == 0 {
		return
	}
	b.editWithUndo(separate, func() {
		b.forgetCells()
		start, _ := b.rowRangeOfEntry(b.cursor.row)
		key, offset := b.cursorRow().key, b.cursor.row-start
		for _, t := range proposals {
			from, to := b.rowRangeOfEntry(b.firstRowOfEntry(t.Key))
			for to > from+1 && strings.TrimSpace(b.rows[to-1].textToSave()) == "" {
				to-- // the proposal lacks the empty line on which the secretary will type next
			}
			b.makeEntryEditableAtRow(from)
			b.rows = slices.Replace(b.rows, from, to, rowsFromLines(b.rows[from].entry, t.After)...)
		}
		from, to := b.rowRangeOfEntry(b.firstRowOfEntry(key))
		b.placeCursor(b.endOfRow(min(from+offset, to-1)))
	})
}

// isTidyingOutdated reports whether a proposed cleanup of capitals and full
// stops no longer applies, because the passage that it would change is gone or
// now has different words.
func (b *Buffer) isTidyingOutdated(cleanup minutes.Tidying) bool {
	at := b.firstRowOfEntry(cleanup.Key)
	if at < 0 {
		return true
	}
	if e := b.rows[at].entry; e.origin == generated {
		return !e.canReword() || !slices.Equal(e.read.GeneratedLines, cleanup.Before)
	}
	from, to := b.rowRangeOfEntry(at)
	return name.NormalizeText(strings.Join(linesToSave(b.rows[from:to]), "\n")) != strings.Join(cleanup.Before, "\n")
}
