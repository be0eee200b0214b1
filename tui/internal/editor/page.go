package editor

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/meeting/paper/minutes"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/parse/notestext"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// A Page is what notes from another program would record.
type Page struct {
	Edit    meeting.MinutesEdited
	Private []PrivateNote
	Lines   map[int]PlacedLine // by [notestext.PageLine.From]
}

// A PlacedLine is a line of a [Page], with the key of its entry.
type PlacedLine struct {
	Key  meeting.EntryKey
	Text string
}

// ReadPage returns what m would record if lines were pasted into its first item, and marked
// with their roles. It does not change m, which must have begun. It returns an error if the
// lines are too long.
func ReadPage(f widget.Frame, m *meeting.Meeting, lines []notestext.PageLine, newID func() meeting.ID) (Page, error) {
	b := New(newID())
	b.ReadLabels(true)
	b.Load(paper.MinutesSections(m), m.Head().Seq)
	lines = b.fillFixture(minutes.TitleFixture, lines, notestext.Title)
	lines = b.fillFixture(minutes.DateFixture, lines, notestext.Date)
	b.GoToSection(meeting.ItemSection(m.Items[0].ID))
	var content strings.Builder
	for _, l := range lines {
		content.WriteString(l.Text + "\n")
	}
	start := b.cursor.row
	if rejected, ok := b.handlePaste(f.ForMeeting(m), strings.TrimSpace(content.String())).(dialog.PasteRejected); ok {
		return Page{}, rejected.Reason
	}
	lines = slices.DeleteFunc(lines, func(l notestext.PageLine) bool { return l.Text == "" })
	placed := b.markByRoles(start, lines)
	b.FinishLines(true)
	edit, _ := b.EditsSinceLoad().ToMinutesEditedEvent(m, newID()) // nobody else has edited m
	return Page{edit, DecodePrivateNotes(b.EncodePrivateNotes()), placed}, nil
}

// fillFixture replaces the text of a fixture with the lines that have the given role, and
// returns the other lines. It returns all lines if the page has no such fixture.
func (b *Buffer) fillFixture(
	fixture minutes.Fixture, lines []notestext.PageLine, role notestext.Role,
) (others []notestext.PageLine) {
	at := slices.IndexFunc(b.rows, func(r row) bool { return r.isFixture() && r.read.Fixture == fixture })
	var texts []string
	for _, l := range lines {
		if l.Role == role && at >= 0 {
			texts = append(texts, l.Text)
		} else {
			others = append(others, l)
		}
	}
	if texts != nil {
		b.editWithUndo(separate, func() {
			b.makeEntryEditableAtRow(at)
			from, to := b.rowRangeOfEntry(at)
			b.rows = slices.Replace(b.rows, from, to, rowsFromLines(b.rows[at].entry, texts)...)
			b.placeCursor(position{})
		})
	}
	return others
}

// markByRoles turns pasted rows into decisions, actions and other entries,
// according to the roles of lines. start is the index of the first pasted row. A
// line's role overrules its label. Only a row of text with a label after one of its
// sentences is left for [Buffer.FinishLines].
func (b *Buffer) markByRoles(start int, lines []notestext.PageLine) map[int]PlacedLine {
	var indexes []int
	for i := start; i < len(b.rows) && len(indexes) < len(lines); i++ {
		if b.rows[i].text != "" && b.rows[i].origin == typed {
			indexes = append(indexes, i)
		}
	}

	byLabel := map[int]*entry{}
	for _, m := range b.marksFor(indexes) {
		byLabel[m.index] = m.entry
	}

	var marks []rowMark
	placed := map[int]PlacedLine{}
	for n, i := range indexes {
		r, e := &b.rows[i], byLabel[i]
		switch role := lines[n].Role; {
		case role == notestext.Decision && r.canBecomeFact():
			e = b.newEntryForFact(*r, label.Decision)
		case role == notestext.Action && r.canBecomeFact():
			e = b.newEntryForFact(*r, label.Action)
		case role == notestext.Present && e == nil && r.canBecomeFact():
			e = &entry{key: meeting.PresentDetail.Key(b.newID()), section: r.section}
		case role == notestext.Away && e == nil && r.canBecomeFact():
			e = &entry{key: meeting.AbsentDetail.Key(b.newID()), section: r.section}
		case role != notestext.Item && !role.IsRecorded():
			e = nil
		}
		r.fresh = e == nil && b.innerLabels(i) != nil
		if e != nil {
			marks, placed[lines[n].From] = append(marks, rowMark{i, e}), PlacedLine{e.key, r.text}
		}
	}

	b.editWithUndo(separate, func() { b.giveRowsTheirEntries(marks) })
	return placed
}
