package notes

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"thuky/tui/internal/parse/label"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
	"thuky/tui/internal/widget/request"
)

// routePaste returns the request that passes pasted on without its private notes, which go to the
// minutes. Only an editor gets the notes too, because it keeps each in its place.
func (n *Watcher) routePaste(pasted string) request.Request {
	line := n.focusedLine()
	public, notes := separateNotes(line.before, pasted)

	switch {
	case notes == nil, line.inEditor, line.isPath:
		return n.passAndWarn(tea.PasteMsg{Content: pasted})
	case strings.TrimSpace(public) != "":
		return request.Batch{n.passAndWarn(tea.PasteMsg{Content: public}), n.keep(notes)}
	case len(notes) == 1 && line.takesNotes: // the secretary may type on
		_, words, _ := strings.Cut(notes[0], widget.NoteMark)
		return n.openPrivateNote(words)
	}
	return n.keep(notes)
}

// keep returns the request that adds pasted notes to the minutes, and says so. Outside a meeting,
// it says that they were left out.
func (n *Watcher) keep(notes []string) request.Request {
	return ui.WithContext(func(c *ui.Context) request.Request {
		if !n.Screens.IsOpen() {
			return ui.Notify{Text: c.T(text.NoteNotPasted)}
		}

		n.Screens.Editor.AppendPrivateNotes(c, n.Screens.PlaceForTyping(c).Section, notes)
		if n.Screens.Status.IsError { // a warning about the rest of the paste matters more
			return nil
		}
		return ui.Notify{Text: c.T(text.PrivateNotesMoved)}
	})
}

// lineBreaks converts the line breaks of terminals and clipboards to "\n".
var lineBreaks = strings.NewReplacer("\r\n", "\n", "\r", "\n")

// separateNotes returns pasted without the lines and table cells that are private notes, and those
// notes. before is the text that pasted will follow.
func separateNotes(before, pasted string) (public string, notes []string) {
	var lines []string
	for i, line := range strings.Split(lineBreaks.Replace(pasted), "\n") {
		switch {
		case i == 0 && label.ContinuesAddress(before, line):
			lines = append(lines, line)
		case label.IsPrivate(line):
			notes = append(notes, line)
		default:
			cells := strings.Split(line, "\t")
			for j, cell := range cells {
				if label.IsPrivate(cell) {
					notes, cells[j] = append(notes, cell), ""
				}
			}
			lines = append(lines, strings.Join(cells, "\t"))
		}
	}
	return strings.Join(lines, "\n"), notes
}
