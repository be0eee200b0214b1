package editor

import (
	"strings"

	"thuky/meeting"
	"thuky/meeting/paper"
	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/dialog"
)

// ReadPage returns what pasting page into the first item of m would record, and the
// private notes of the page. It does not change m, which must have begun. It returns
// an error if page is too long.
func ReadPage(
	f widget.Frame, m *meeting.Meeting, page string, newID func() meeting.ID,
) (_ meeting.MinutesEdited, private []PrivateNote, _ error) {
	b := New(newID())
	b.ReadLabels(true)
	b.Load(paper.MinutesSections(m), m.Head().Seq)
	b.GoToSection(meeting.ItemSection(m.Items[0].ID))
	if rejected, ok := b.handlePaste(f.ForMeeting(m), page).(dialog.PasteRejected); ok {
		return meeting.MinutesEdited{}, nil, rejected.Reason
	}
	b.FinishLines(true)
	edit, _ := b.EditsSinceLoad().ToMinutesEditedEvent(m, newID()) // nobody else has edited m
	return edit, DecodePrivateNotes(b.EncodePrivateNotes()), nil
}

// withoutTabsInLabelledLines replaces the tabs within the labelled and private lines
// of a paste with spaces. Such a line would otherwise become a row of a table, and a
// private one would be printed.
func withoutTabsInLabelledLines(pasted string) string {
	var b strings.Builder
	for part := range strings.SplitAfterSeq(pasted, "\n") {
		for line := range strings.SplitAfterSeq(part, "\r") {
			words := strings.TrimLeft(line, " \t")
			if spaced := strings.ReplaceAll(words, "\t", " "); spaced != words {
				if kind := label.Read(spaced).Kind; kind != label.Text && kind != label.Item {
					line = line[:len(line)-len(words)] + spaced
				}
			}
			b.WriteString(line)
		}
	}
	return b.String()
}
