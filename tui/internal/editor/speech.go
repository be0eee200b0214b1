package editor

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/markup"
	"thuky/meeting/name"
	"thuky/meeting/paper/minutes"
)

// A speechNote is the secretary's note within the generated entry of a speech.
type speechNote struct {
	lead string // the generated words before the note, such as "Ann spoke: "
	text string // the note as the record has it
}

// A NoteEdit is a change that the secretary typed into the note of a speech.
type NoteEdit struct {
	Key      meeting.EntryKey // the entry of the speech
	Was, Now string
}

// AllowEditingNotes lets the secretary type in her notes of the given speeches, although
// their entries are generated. Call it before [Buffer.Load].
func (b *Buffer) AllowEditingNotes(speeches []*meeting.Speech) {
	b.speechNotes = map[meeting.EntryKey]string{}
	for _, s := range speeches {
		b.speechNotes[meeting.SpeechKey(s.ID)] = s.Note
	}
}

// noteIn returns the note that ends the generated text of e, or nil if there is none.
func (b *Buffer) noteIn(e *entry) *speechNote {
	note, lines := b.speechNotes[e.key], e.read.GeneratedLines
	if withoutFinalStop(note) == "" || len(lines) == 0 {
		return nil
	}
	opening, _, _ := strings.Cut(strings.TrimSpace(note), "\n")
	blocks := markup.Parse([]string{opening})
	isParagraph := len(blocks) == 1 && blocks[0].Kind == markup.Paragraph
	// The minutes may have given a plain note its capital and full stop.
	line, opening := withoutFinalStop(lines[0]), withoutFinalStop(opening)
	switch start := len(line) - len(opening); {
	case opening != "" && start > 0 && strings.EqualFold(line[start:], opening):
		return &speechNote{line[:start], note}
	case len(lines) > 1 && (!isParagraph || strings.EqualFold(withoutFinalStop(lines[1]), opening)):
		return &speechNote{lines[0] + "\n", note} // the note starts below its speaker
	}
	return nil
}

// covers reports whether p, a position within the marked lines of n's entry, is in the
// note and not in its lead.
func (n *speechNote) covers(p position) bool { return p.row > 0 || p.col >= len(n.lead) }

// openSpeechNote makes the entry of a speech editable if the cursor and any selection
// are within its note. That alone changes nothing in the minutes.
func (b *Buffer) openSpeechNote() {
	from, to := b.selection()
	e := b.rows[from.row].entry
	if e.origin != generated || e.omit || b.rows[to.row].entry != e {
		return
	}
	first, _ := b.rowRangeOfEntry(from.row)
	inMarkup := func(p position) position {
		return position{p.row, offsetInMarkup(e.read.GeneratedLines[p.row-first], b.rows[p.row].text, p.col)}
	}
	note := b.noteIn(e)
	if note == nil || !note.covers(position{from.row - first, inMarkup(from).col}) {
		return
	}
	b.cursor = inMarkup(b.cursor)
	if b.selecting {
		b.anchor = inMarkup(b.anchor)
	}
	rows := editableCopyOfGeneratedText(e)
	rows[0].note = note
	copy(b.rows[first:], rows)
}

// EditedNote returns an unsaved change to the note of a speech. ok is false if there is
// none. A change to the words before the note is a rewording instead.
func (b *Buffer) EditedNote() (_ NoteEdit, ok bool) {
	for from := 0; from < len(b.rows); {
		r := b.rows[from]
		_, to := b.rowRangeOfEntry(from)
		if r.note != nil {
			lines := linesToSave(b.rows[from:to])
			edited, hasLead := strings.CutPrefix(strings.Join(lines, "\n"), r.note.lead)
			if hasLead && !slices.Equal(lines, r.read.GeneratedLines) {
				shown := strings.TrimPrefix(strings.Join(r.read.GeneratedLines, "\n"), r.note.lead)
				now := r.note.withOwnMarkers(edited, strings.Split(shown, "\n"))
				return NoteEdit{r.key, r.note.text, name.NormalizeText(now)}, true
			}
		}
		from = to
	}
	return NoteEdit{}, false
}

// withOwnMarkers returns edited, a new version of n, with the list markers that the
// secretary typed. The minutes change them to nest the note, as in generatedLines.
func (n *speechNote) withOwnMarkers(edited string, generatedLines []string) string {
	own := slices.DeleteFunc(strings.Split(n.text, "\n"), func(line string) bool { return line == "" })
	if len(own) != len(generatedLines) {
		return edited
	}
	typedFor := map[markup.Marker]markup.Marker{}
	for i, line := range generatedLines {
		shown, _ := markup.CutMarker(line)
		typedFor[shown], _ = markup.CutMarker(own[i])
	}
	lines := strings.Split(edited, "\n")
	for i, line := range lines {
		shown, words := markup.CutMarker(line)
		if marker, known := typedFor[shown]; known && shown != "" {
			lines[i] = strings.TrimSpace(string(marker) + " " + words)
		}
	}
	return strings.Join(lines, "\n")
}

// WithoutRewording returns c without any new words for the entry with the given key.
func (c MinutesChange) WithoutRewording(key meeting.EntryKey) MinutesChange {
	c.want = slices.Clone(c.want)
	for i, s := range c.want {
		if at := slices.IndexFunc(s.Entries, func(e minutes.EntryState) bool { return e.Key == key }); at >= 0 {
			c.want[i].Entries = slices.Clone(s.Entries)
			c.want[i].Entries[at].Lines = nil
		}
	}
	return c
}
