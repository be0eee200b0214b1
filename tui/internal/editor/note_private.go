package editor

import (
	"slices"
	"strings"

	"thuky/meeting/name"
	"thuky/tui/internal/parse/label"
)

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
