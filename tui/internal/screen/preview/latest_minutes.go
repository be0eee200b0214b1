package preview

import (
	"cmp"
	"slices"

	"thuky/meeting"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/minutes"
	"thuky/meeting/search"
	"thuky/tui/internal/screen/ui"
	"thuky/tui/internal/text"
	"thuky/tui/internal/widget"
)

// LatestMinutes returns the last lines of the minutes of m, up to the end of the given
// item. If item is empty, it takes the item that began last. A tall frame also shows
// the earlier items, dimmed. minutes comes from [paper.ItemSections].
func LatestMinutes(f widget.Frame, m *meeting.Meeting, minutes []paper.Section, item meeting.ID) widget.Preview {
	const minHeightForEarlier = 8
	p := widget.Preview{Title: f.T(text.MinutesName)}
	if m.Signing.IsZero() {
		p.Note = f.Theme.Dim.Render(f.T(text.LiveMinutesDraft))
	}
	last := meeting.ItemSection(cmp.Or(item, ui.LastBegunItem(m)))
	end := slices.IndexFunc(minutes, func(s paper.Section) bool { return s.ID == last })
	for _, section := range slices.Backward(minutes[:end+1]) {
		if section.ID == last {
			p.Lines = sectionEnd(f, m, section)
		} else if free := f.H - len(p.Lines) - 1; free < 2 || f.H < minHeightForEarlier {
			break
		} else if lines := sectionEnd(f.WithSize(f.W, free), m, section); len(lines) > 1 {
			p.Lines = slices.Concat(lines[:1], dimmed(f, lines[1:]), []string{""}, p.Lines)
		}
		if _, isClosed := m.ClosedSession(section.Item.ID); isClosed {
			p.Note = f.RenderTone(widget.Warning, f.T(text.ConfidentialMark))
		}
	}
	if len(p.Lines) == 0 || (len(p.Lines) == 1 && !minutes[end].Item.Untitled) { // at most a heading
		p.Lines = append(p.Lines, widget.StyleLines(f.Theme.Dim, widget.Wrap(f.T(text.LiveMinutesNone), f.W))...)
	}
	return p
}

// sectionEnd returns the heading of an item's section on one line, followed by as many of
// its last lines as fit in f. It lays out only the entries that are in view.
func sectionEnd(f widget.Frame, m *meeting.Meeting, section paper.Section) []string {
	var heading, lines []string
	if it := section.Item; !it.Untitled {
		heading = []string{f.RenderTone(widget.Current, widget.Truncate(name.Normalize(it.Heading()), f.W))}
	}
	entries, height := section.Entries, max(0, f.H-len(heading))
	for i := len(entries) - 1; i >= 0 && len(lines) < height; i-- {
		s := newSheet(f, m, "")
		section.Entries = []minutes.Entry{withoutGeneratedTables(entries[i])}
		section.Entries[0].Locked = false // an open vote is shown too
		s.addEntries(m, section, search.Finding{})
		if len(lines) > 0 && len(lines)+len(s.Lines) > height {
			break // the last words of an earlier entry would make no sense
		}
		lines = append(s.Lines, lines...)
	}
	return append(heading, lines[max(0, len(lines)-height):]...)
}

// withoutGeneratedTables returns e without the tables that thuky wrote, such as the figures
// of a vote. The pane is too small for them.
func withoutGeneratedTables(e minutes.Entry) minutes.Entry {
	isTable := func(b document.Block) bool { _, ok := b.(document.Table); return ok }
	if e.Kind != minutes.TextEntry {
		e.Printed = slices.DeleteFunc(slices.Clone(e.Printed), isTable)
	}
	return e
}

// dimmed replaces the styles of lines with the dim one, in place.
func dimmed(f widget.Frame, lines []string) []string {
	for i, line := range lines {
		lines[i] = f.Theme.Dim.Render(widget.Strip(line))
	}
	return lines
}
